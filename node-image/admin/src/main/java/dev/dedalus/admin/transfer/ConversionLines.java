package dev.dedalus.admin.transfer;

import dev.dedalus.plan.Conversion;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** The lines of the {@link TransferProtocol} that tell a node its {@link Conversion}. */
public final class ConversionLines {
  private final Set<String> discard = new TreeSet<>();
  private final SortedMap<String, Conversion.Table> tables = new TreeMap<>();
  private final List<Conversion.Deadline> deadlines = new ArrayList<>();
  private Optional<String> cloned = Optional.empty();

  /** Returns the lines of a conversion. There are none if it changes nothing. */
  public static List<String> of(Conversion conversion) {
    List<String> lines = discardLines(conversion.discard());
    conversion.tables().forEach((name, table) -> lines.add(line(name + " " + table.name(), table)));
    conversion.cloned().ifPresent(component -> lines.add(TransferProtocol.CLONE + component));
    conversion
        .deadlines()
        .forEach(one ->
            lines.add(
                TransferProtocol.DEADLINE
                    + one.relation()
                    + " "
                    + one.column()
                    + " "
                    + one.former()));
    return lines;
  }

  /** Divides the names among as few lines as the length limit allows. */
  private static List<String> discardLines(Set<String> relations) {
    List<String> lines = new ArrayList<>();
    for (String relation : new TreeSet<>(relations)) {
      if (!lines.isEmpty()
          && lines.getLast().length() + 1 + relation.length()
              <= TransferConnection.LINE_BYTES_MAX) {
        lines.add(lines.removeLast() + " " + relation);
      } else {
        lines.add(TransferProtocol.DISCARD + relation);
      }
    }
    return lines;
  }

  private static String line(String names, Conversion.Table table) {
    return table
        .columns()
        .map(columns -> columns.stream().map(index -> " " + index).collect(Collectors.joining()))
        .map(columns ->
            table.statement().isPresent()
                ? TransferProtocol.COMPUTE + names + " " + table.statement().getAsInt() + columns
                : TransferProtocol.CONVERT + names + columns)
        .orElse(TransferProtocol.REPLACE + names);
  }

  /**
   * Reads a line, and returns false if it does not belong to a conversion.
   *
   * @throws IOException if it does, but is malformed
   */
  public boolean read(String line) throws IOException {
    List<String> words = List.of(line.split(" ", -1));
    List<String> rest = words.subList(1, words.size());
    try {
      if (line.startsWith(TransferProtocol.DISCARD)) {
        discard.addAll(rest);
      } else if (line.startsWith(TransferProtocol.CONVERT)) {
        List<Integer> columns = rest.stream().skip(2).map(Integer::valueOf).toList();
        tables.put(rest.get(0), new Conversion.Table(rest.get(1), Optional.of(columns)));
      } else if (line.startsWith(TransferProtocol.COMPUTE)) {
        List<Integer> columns = rest.stream().skip(3).map(Integer::valueOf).toList();
        tables.put(
            rest.get(0),
            new Conversion.Table(
                rest.get(1),
                Optional.of(columns),
                OptionalInt.of(Integer.parseUnsignedInt(rest.get(2)))));
      } else if (line.startsWith(TransferProtocol.REPLACE)) {
        tables.put(rest.get(0), new Conversion.Table(rest.get(1), Optional.empty()));
      } else if (line.startsWith(TransferProtocol.CLONE)) {
        cloned = Optional.of(rest.get(0));
      } else if (line.startsWith(TransferProtocol.DEADLINE)) {
        deadlines.add(
            new Conversion.Deadline(rest.get(0), rest.get(1), Integer.parseInt(rest.get(2))));
      } else {
        return false;
      }
    } catch (NumberFormatException | IndexOutOfBoundsException malformed) {
      throw new IOException("the coordinator sent a malformed line: " + line, malformed);
    }
    return true;
  }

  /** Returns the conversion that the lines so far describe. */
  public Conversion conversion() {
    return new Conversion(discard, tables, cloned, false, deadlines);
  }
}
