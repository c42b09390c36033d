package dev.dedalus.cli.bulk;

import dev.dedalus.cli.query.CellText;
import dev.dedalus.cli.query.ExactColumns;
import dev.dedalus.client.Field;
import dev.dedalus.client.FieldDetails;
import dev.dedalus.client.RequestForm;
import dev.dedalus.value.DeclaredType;
import dev.dedalus.value.Row;
import dev.dedalus.value.Type;
import dev.dedalus.value.Value;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Maps the columns of a CSV header to the fields of a request. A column such as {@code home.city}
 * is a member of a record.
 */
final class CsvColumns {
  private static final int SHOWN_CHARS_MAX = 60;

  private final RequestForm form;
  private final FieldDetails details;
  private final List<String> header;
  private final List<String> ignored;
  private final Set<String> titles = new HashSet<>();
  private final Map<String, Integer> positions = new HashMap<>();
  private final Map<String, List<Integer>> columnsByField = new HashMap<>();
  private final List<String> problems = new ArrayList<>();

  CsvColumns(RequestForm form, FieldDetails details, List<String> header, List<String> ignored) {
    this.form = form;
    this.details = details;
    this.header = header;
    this.ignored = ignored;
    List<String> paths =
        form.fields().stream().flatMap(field -> paths(field.name(), details.type(field))).toList();
    for (int i = 0; i < header.size(); i++) {
      String title =
          header
              .get(i)
              .strip()
              .replace(ExactColumns.MARK, "")
              .replace(ExactColumns.ESCAPED_MARK, "");
      if (title.isEmpty() || ignored.stream().anyMatch(one -> areAlike(one, title))) {
        continue;
      }
      List<String> matching =
          paths.contains(title)
              ? List.of(title)
              : paths.stream().filter(one -> areAlike(one, title)).toList();
      if (matching.size() != 1) {
        problems.add(
            "the column \"%s\" is no field of %s; rename it, or add --ignore '%s'"
                .formatted(title, form.name(), title));
      } else if (has(matching.getFirst())
          || positions.keySet().stream()
              .anyMatch(other -> matching.getFirst().startsWith(other + "."))) {
        problems.add("several columns give " + matching.getFirst());
      } else {
        positions.put(matching.getFirst(), i);
        titles.add(ExactColumns.normalized(title));
      }
    }
    form.fields().stream()
        .filter(field -> has(field.name()) || !details.defaults().containsKey(field.name()))
        .forEach(field -> require(field.name(), details.type(field)));
  }

  private static boolean areAlike(String one, String other) {
    return ExactColumns.normalized(one).equals(ExactColumns.normalized(other));
  }

  private static Stream<String> paths(String path, DeclaredType type) {
    return Stream.concat(
        Stream.of(path),
        IntStream.range(0, type.names().size())
            .boxed()
            .flatMap(i -> paths(path + "." + type.names().get(i), type.part(i))));
  }

  private boolean has(String path) {
    return !columnsOf(path).isEmpty();
  }

  private List<Integer> columnsOf(String path) {
    return positions.entrySet().stream()
        .filter(one -> one.getKey().equals(path) || one.getKey().startsWith(path + "."))
        .map(Map.Entry::getValue)
        .toList();
  }

  private void require(String path, DeclaredType type) {
    if (!has(path) && type.kind() != DeclaredType.Kind.OPTIONAL) {
      problems.add("the column " + path + " is missing");
    } else if (!positions.containsKey(path)) {
      IntStream.range(0, type.names().size())
          .forEach(i -> require(path + "." + type.names().get(i), type.part(i)));
    }
  }

  /** Returns the number of columns that give a field. */
  int matches() {
    return positions.size();
  }

  /** Returns the reasons why the header does not fit the request. */
  List<String> problems() {
    return problems;
  }

  /** Returns the number of cells in the header. */
  int width() {
    return header.size();
  }

  /** Returns the number of cells up to the last title. */
  int titledWidth() {
    return IntStream.range(0, width()).filter(i -> !header.get(i).isBlank()).max().orElse(-1) + 1;
  }

  /** Whether a column gives a field. */
  boolean isSent(int column) {
    return positions.containsValue(column);
  }

  /**
   * Whether a row is another header. It must share a title. If it names several fields, it must be
   * a valid header or no valid row. If it names one and is a valid row, it must equal the header.
   */
  boolean isHeader(List<String> cells) {
    if (cells.stream().noneMatch(cell -> titles.contains(ExactColumns.normalized(cell)))) {
      return false;
    }
    CsvColumns other = new CsvColumns(form, details, cells, ignored);
    return other.matches() > 1
        ? other.problems().isEmpty() || !isRequest(cells)
        : other.problems().isEmpty() && (cells.equals(header) || !isRequest(cells));
  }

  /** Whether {@link #read} accepts a row. */
  boolean isRequest(List<String> cells) {
    try {
      var _ = read(cells);
      return true;
    } catch (IllegalArgumentException invalid) {
      return false;
    }
  }

  /**
   * Returns the fields of a row. An empty cell gives the field's default, if it has one and the
   * column is not exact.
   */
  Row read(List<String> cells) {
    if (cells.size() < titledWidth()) {
      throw new IllegalArgumentException("the row has fewer cells than the header");
    }
    for (int i = 0; i < cells.size(); i++) {
      if (!cells.get(i).isBlank()
          && (i >= width() || (header.get(i).isBlank() && !ignored.contains("")))) {
        throw new IllegalArgumentException(
            "a value has no column in the header; quote text that contains the separator"
                + (i < width() ? ", or leave out the columns without a title with --ignore ''" : "")
                + "; the cell is "
                + shown(cells.get(i)));
      }
    }
    return Row.of(
        form.fields().stream()
            .map(field ->
                fallback(field, cells)
                    .orElseGet(() -> value(field.name(), details.type(field), cells)))
            .toList());
  }

  private Optional<Value> fallback(Field field, List<String> cells) {
    List<Integer> columns = columnsByField.computeIfAbsent(field.name(), this::columnsOf);
    return Optional.ofNullable(details.defaults().get(field.name()))
        .filter(_ -> columns.stream().allMatch(i -> cells.get(i).isEmpty() && !isExact(i)));
  }

  /** Whether an empty cell in a column could be a value, but stands for another default. */
  boolean fillsEmptyCell(int column) {
    return !isExact(column)
        && form.fields().stream()
            .filter(field -> columnsOf(field.name()).contains(column))
            .anyMatch(field ->
                details.defaults().containsKey(field.name())
                    && !CellText.of(details.defaults().get(field.name()), details.type(field))
                        .isEmpty()
                    && canBeEmpty(details.type(field)));
  }

  private static boolean canBeEmpty(DeclaredType type) {
    return type.kind() != DeclaredType.Kind.BASIC
        || type.stored() == Type.Basic.STRING
        || type.stored() == Type.Basic.BYTES;
  }

  private boolean isExact(int column) {
    return header.get(column).contains(ExactColumns.MARK) || isEscaped(column);
  }

  private boolean isEscaped(int column) {
    return header.get(column).contains(ExactColumns.ESCAPED_MARK);
  }

  /** Returns a cell as a message quotes it. */
  static String shown(String cell) {
    return "\""
        + (cell.length() > SHOWN_CHARS_MAX ? cell.substring(0, SHOWN_CHARS_MAX) + "..." : cell)
        + "\"";
  }

  private Value value(String path, DeclaredType type, List<String> cells) {
    Integer at = positions.get(path);
    if (at == null) {
      return type.join(
          IntStream.range(0, type.names().size())
              .mapToObj(i -> value(path + "." + type.names().get(i), type.part(i), cells))
              .toList());
    }
    try {
      return isExact(at)
          ? ExactColumns.parse(
              isEscaped(at) ? ExactColumns.unescaped(cells.get(at)) : cells.get(at), type)
          : CellText.parse(cells.get(at), type);
    } catch (IllegalArgumentException wrong) {
      throw new IllegalArgumentException(
          path + ": " + wrong.getMessage() + "; the cell is " + shown(cells.get(at)), wrong);
    }
  }
}
