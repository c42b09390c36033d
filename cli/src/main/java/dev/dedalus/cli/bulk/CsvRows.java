package dev.dedalus.cli.bulk;

import dev.dedalus.value.Row;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/**
 * The requests in a CSV file.
 *
 * @param width the number of cells that a row may have instead of the header's
 * @param isPadded see {@link #hasPadding}
 */
record CsvRows(CsvRecords records, CsvColumns columns, int width, boolean isPadded)
    implements RowReader {
  /** Whether the header ends with separators, and so do at least half of the rows. */
  static boolean hasPadding(CsvRecords records, CsvColumns columns) throws IOException {
    if (columns.width() == columns.titledWidth()) {
      return false;
    }
    long surplus = 0;
    for (var row = records.next(); row.isPresent(); row = records.next()) {
      surplus += row.get().texts().size() >= columns.width() ? 1 : -1;
    }
    return surplus >= 0;
  }

  /**
   * Returns the width of the shortest complete row, because some programs end every row with a
   * separator. A single row is no evidence of that.
   */
  static int usualWidth(CsvRecords records, CsvColumns columns) throws IOException {
    int least = Integer.MAX_VALUE;
    long rows = 0;
    for (var row = records.next();
        row.isPresent() && least > columns.titledWidth();
        row = records.next()) {
      if (row.get().texts().size() >= columns.titledWidth()) {
        least = Math.min(least, row.get().texts().size());
        rows++;
      }
    }
    return rows > 1 ? least : Math.min(least, columns.width());
  }

  @Override
  public Optional<InputRow> next() throws IOException {
    Optional<CsvRecords.Cells> next = records.next();
    if (next.isPresent() && columns.isHeader(next.get().texts())) {
      throw new IOException(
          "line "
              + next.get().line()
              + " is a second header; split the file there, or use JSON lines if it is a row");
    }
    return next.map(row ->
        new InputRow(
            row.line(),
            row.texts().stream().mapToLong(cell -> cell.length() + 1).sum(),
            () -> fields(row.texts())));
  }

  private Row fields(List<String> cells) {
    if (cells.size() > Math.max(width, columns.width()) && cells.getLast().isBlank()) {
      throw new IllegalArgumentException(
          "the row has %d cells, but the header has %d; quote text that contains the separator"
              .formatted(cells.size(), columns.width()));
    }
    // The empty cell may be the row's padding, so that a cell is missing before it.
    if (isPadded && cells.size() < columns.width() && cells.getLast().isBlank()) {
      throw new IllegalArgumentException(
          "the row has %d cells, but the header has %d".formatted(cells.size(), columns.width()));
    }
    return columns.read(cells);
  }

  @Override
  public void close() throws IOException {
    records.close();
  }
}
