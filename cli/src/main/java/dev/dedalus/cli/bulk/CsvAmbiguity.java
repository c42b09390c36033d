package dev.dedalus.cli.bulk;

import dev.dedalus.cli.query.ExactColumns;
import java.io.IOException;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;

/** Refuses a CSV file of which an import could lose rows or change values. */
record CsvAmbiguity(InputFile file, CsvHeader header) {
  /**
   * Refuses a valid row above the header. A title has one cell, which a spreadsheet pads with
   * separators.
   *
   * @param lines the first lines of the file
   */
  void requireNoRowAboveHeader(List<String> lines) throws IOException {
    int filledMin = Math.min(2, header.columns().titledWidth());
    for (int line = 1; line < header.line(); line++) {
      String text = lines.get(line - 1);
      List<String> cells = CsvHeader.cells(text, header.format());
      if (!text.matches("sep=.")
          && cells.stream().filter(cell -> !cell.isBlank()).count() >= filledMin
          && header.columns().isRequest(cells)) {
        throw new IOException(
            "line %d is a valid row, but the header is at line %d; move the header above it, or delete the line"
                .formatted(line, header.line()));
      }
    }
  }

  /** An export of another program, or of an earlier release, did not know of the default. */
  void requireNoEmptyTextForDefault() throws IOException {
    int[] filled =
        IntStream.range(0, header.columns().width())
            .filter(header.columns()::fillsEmptyCell)
            .toArray();
    try (CsvRecords records = file.records(header, file.trims())) {
      for (var row = records.next(); filled.length > 0 && row.isPresent(); row = records.next()) {
        for (int column : filled) {
          if (column < row.get().texts().size()
              && Objects.equals(row.get().parsed().get(column), "")) {
            throw new IOException(
                ("line %d has \"\" in column %d, which can mean an empty value or the field's default;"
                        + " end the column's title with %s for the first, or add --use-defaults for the second")
                    .formatted(row.get().line(), column + 1, ExactColumns.MARK));
          }
        }
      }
    }
  }
}
