package dev.dedalus.cli.bulk;

import dev.dedalus.client.Field;
import dev.dedalus.client.FieldDetails;
import dev.dedalus.client.RequestForm;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;
import org.apache.commons.csv.CSVFormat;
import org.apache.commons.csv.CSVParser;
import org.apache.commons.csv.CSVRecord;

/** The header of a CSV file, at a line from 1. */
record CsvHeader(int line, CSVFormat format, CsvColumns columns) {
  private static final String SEPARATORS = ",;\t|";

  /**
   * Finds the first line that is a valid header or names several fields. A title above it may name
   * one field by chance.
   */
  static CsvHeader find(
      List<String> lines, RequestForm form, FieldDetails details, List<String> ignored)
      throws IOException {
    List<CsvHeader> candidates =
        IntStream.range(0, lines.size())
            .mapToObj(i ->
                SEPARATORS
                    .chars()
                    .mapToObj(separator ->
                        CSVFormat.RFC4180.builder().setDelimiter((char) separator).get())
                    .map(format ->
                        new CsvHeader(
                            i + 1,
                            format,
                            new CsvColumns(form, details, cells(lines.get(i), format), ignored)))
                    .max(Comparator.comparingInt(one -> one.columns().matches()))
                    .orElseThrow())
            .filter(one -> one.columns().matches() > 0)
            .toList();
    if (candidates.isEmpty()) {
      throw new IOException(
          "it is neither JSON lines, nor CSV with a header that names the fields "
              + form.fields().stream().map(Field::name).toList());
    }
    CsvHeader first =
        candidates.stream()
            .filter(one -> one.columns().problems().isEmpty() || one.columns().matches() > 1)
            .findFirst()
            .orElse(candidates.getFirst());
    if (!first.columns().problems().isEmpty()) {
      throw new IOException(
          "in the header at line "
              + first.line()
              + ", "
              + String.join("; ", first.columns().problems()));
    }
    return first;
  }

  /** Splits one line, and returns no cells if its quotes are misplaced. */
  static List<String> cells(String line, CSVFormat format) {
    try (CSVParser one = CSVParser.parse(line, format)) {
      return one.stream().flatMap(CSVRecord::stream).toList();
    } catch (IOException | UncheckedIOException notCsv) {
      return List.of();
    }
  }
}
