package dev.dedalus.cli.bulk;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/** Finds what is valid in a CSV file, but may not be meant. Each kind is reported once. */
record CsvWarnings(InputFile file, CsvHeader header) {
  /** Returns the warnings, given the first lines of the file. */
  List<String> find(List<String> lines) throws IOException {
    List<String> warnings = new ArrayList<>();
    if (lines.stream()
        .limit(header.line() - 1)
        .anyMatch(line -> !line.matches("sep=.|[\\s,;|]*"))) {
      warnings.add(
          "the header is at line " + header.line() + ", so the lines above it are skipped");
    }
    if (file.usualWidth(header) > header.columns().width()) {
      warnings.add(
          "every row has more cells than the header; check that no text contains the separator without quotes");
    }
    if (!file.trims()) {
      padding().ifPresent(warnings::add);
    }
    return warnings;
  }

  /** Finds the first cell that {@code --trim} would change. Spaces around a number mean nothing. */
  private Optional<String> padding() throws IOException {
    try (CsvRecords plain = file.records(header, false);
        CsvRecords trimmed = file.records(header, true)) {
      for (var row = plain.next(); row.isPresent(); row = plain.next()) {
        List<String> cells = row.get().texts();
        List<String> others = nextOrNone(trimmed);
        Optional<String> padded =
            IntStream.range(0, cells.size())
                .filter(i ->
                    (i >= others.size() || !cells.get(i).equals(others.get(i)))
                        && header.columns().isSent(i))
                .mapToObj(cells::get)
                .filter(cell -> !cell.equals(cell.strip()))
                .findFirst();
        if (padded.isPresent() && !giveSameRequest(cells, others)) {
          return Optional.of(
              "line %d has spaces around cells, as in %s, and text keeps them; --trim removes them"
                  .formatted(row.get().line(), CsvColumns.shown(padded.get())));
        }
      }
      return Optional.empty();
    }
  }

  /** A quote after a space is valid text, but can be misplaced once the space is removed. */
  private static List<String> nextOrNone(CsvRecords trimmed) {
    try {
      return trimmed.next().map(CsvRecords.Cells::texts).orElse(List.of());
    } catch (IOException misplacedQuote) {
      return List.of();
    }
  }

  private boolean giveSameRequest(List<String> one, List<String> other) {
    CsvColumns columns = header.columns();
    return columns.isRequest(one)
        && columns.isRequest(other)
        && columns.read(one).equals(columns.read(other));
  }
}
