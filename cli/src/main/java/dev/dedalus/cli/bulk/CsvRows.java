package dev.dedalus.cli.bulk;

import dev.dedalus.client.Field;
import dev.dedalus.client.FieldDetails;
import dev.dedalus.client.RequestForm;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.apache.commons.csv.CSVException;
import org.apache.commons.csv.CSVFormat;
import org.apache.commons.csv.CSVParser;
import org.apache.commons.csv.CSVRecord;
import org.apache.commons.csv.QuoteMode;

/**
 * A CSV file. Its header is the line, among the first ones, that names the most fields with one of
 * the usual separators.
 */
final class CsvRows implements RowReader {
  private static final String SEPARATORS = ",;\t|";

  private final TextInput text;
  private final Header header;
  private final CSVParser parser;
  private final Iterator<CSVRecord> records;

  /** A possible header, at a line from 1. */
  record Header(int line, CSVFormat format, CsvColumns columns) {}

  CsvRows(TextInput text, Header header) throws IOException {
    this.text = text;
    this.header = header;
    BufferedReader rest = new BufferedReader(text);
    for (int line = 1; line <= header.line(); line++) {
      var _ = rest.readLine();
    }
    // In this mode, an empty cell without quotes is null.
    this.parser = header.format().builder().setQuoteMode(QuoteMode.ALL_NON_NULL).get().parse(rest);
    this.records = parser.iterator();
  }

  /** Finds the header among the first lines of a file. */
  static Header header(
      List<String> lines, RequestForm form, FieldDetails details, List<String> ignored)
      throws IOException {
    List<Header> candidates = new ArrayList<>();
    for (int line = 1; line <= lines.size(); line++) {
      for (int i = 0; i < SEPARATORS.length(); i++) {
        CSVFormat format = CSVFormat.RFC4180.builder().setDelimiter(SEPARATORS.charAt(i)).get();
        candidates.add(
            new Header(
                line,
                format,
                new CsvColumns(form, details, cells(lines.get(line - 1), format), ignored)));
      }
    }
    Header best =
        candidates.stream()
            .filter(one -> one.columns().matches() > 0)
            .max(
                Comparator.<Header>comparingInt(one -> one.columns().matches())
                    .thenComparingInt(one -> -one.line()))
            .orElseThrow(() ->
                new IOException(
                    "it is neither JSON lines, nor CSV with a header that names the fields "
                        + form.fields().stream().map(Field::name).toList()));
    if (!best.columns().problems().isEmpty()) {
      throw new IOException(
          "in the header at line "
              + best.line()
              + ", "
              + String.join("; ", best.columns().problems()));
    }
    return best;
  }

  private static List<String> cells(String line, CSVFormat format) {
    try (CSVParser one = CSVParser.parse(line, format)) {
      return one.stream().flatMap(CSVRecord::stream).toList();
    } catch (IOException | UncheckedIOException notCsv) {
      return List.of();
    }
  }

  @Override
  public Optional<InputRow> next() throws IOException {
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
      if (record.stream().anyMatch(Objects::nonNull) && !isPadding(cells)) {
        return Optional.of(
            new InputRow(
                line,
                cells.stream().mapToLong(cell -> cell.length() + 1).sum(),
                () -> header.columns().read(cells)));
      }
    }
  }

  /** Blank text can be a row of an export, unless the request needs other values. */
  private boolean isPadding(List<String> cells) {
    if (!cells.stream().allMatch(String::isBlank)) {
      return false;
    }
    try {
      var _ = header.columns().read(cells);
      return false;
    } catch (IllegalArgumentException noRequest) {
      return true;
    }
  }

  @Override
  public void close() throws IOException {
    parser.close();
  }
}
