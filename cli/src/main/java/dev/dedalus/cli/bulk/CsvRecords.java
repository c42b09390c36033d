package dev.dedalus.cli.bulk;

import java.io.BufferedReader;
import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.apache.commons.csv.CSVException;
import org.apache.commons.csv.CSVParser;
import org.apache.commons.csv.CSVRecord;
import org.apache.commons.csv.QuoteMode;

/**
 * The lines below the header of a CSV file, divided into cells. Lines that only pad the file are
 * skipped.
 */
final class CsvRecords implements Closeable {
  private final TextInput text;
  private final CsvHeader header;
  private final CSVParser parser;
  private final Iterator<CSVRecord> records;

  /**
   * The cells of a row that starts at a line. In {@code parsed}, an empty cell without quotes is
   * null.
   */
  record Cells(long line, List<String> texts, CSVRecord parsed) {}

  CsvRecords(TextInput text, CsvHeader header, boolean trims) throws IOException {
    this.text = text;
    this.header = header;
    BufferedReader rest = new BufferedReader(text);
    for (int line = 1; line <= header.line(); line++) {
      var _ = rest.readLine();
    }
    this.parser =
        header
            .format()
            .builder()
            .setQuoteMode(QuoteMode.ALL_NON_NULL)
            .setIgnoreSurroundingSpaces(trims)
            .get()
            .parse(rest);
    this.records = parser.iterator();
  }

  /** Returns the next row, or empty at the end. */
  Optional<Cells> next() throws IOException {
    while (true) {
      long line = header.line() + parser.getCurrentLineNumber() + 1;
      text.startRow(line);
      try {
        if (!records.hasNext()) {
          return Optional.empty();
        }
      } catch (UncheckedIOException failed) {
        throw failed.getCause() instanceof CSVException
            ? new IOException("the row at line " + line + " has a misplaced or missing quote")
            : Objects.requireNonNull(failed.getCause());
      }
      CSVRecord record = records.next();
      List<String> cells = record.stream().map(cell -> Objects.toString(cell, "")).toList();

      // Blank text can be a row of an export, unless the request needs other values.
      if (record.stream().anyMatch(Objects::nonNull)
          && (!cells.stream().allMatch(String::isBlank) || header.columns().isRequest(cells))) {
        return Optional.of(new Cells(line, cells, record));
      }
    }
  }

  @Override
  public void close() throws IOException {
    parser.close();
  }
}
