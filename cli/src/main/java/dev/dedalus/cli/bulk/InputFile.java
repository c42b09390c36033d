package dev.dedalus.cli.bulk;

import com.dynatrace.hash4j.hashing.HashStream64;
import com.dynatrace.hash4j.hashing.Hashing;
import dev.dedalus.client.FieldDetails;
import dev.dedalus.client.RequestForm;
import dev.dedalus.encoding.CanonicalBytes;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * A CSV or JSON lines file, which can be read several times.
 *
 * @param ignored the columns or members that are not sent
 * @param trims whether the spaces around CSV cells are removed
 */
record InputFile(Path path, Charset encoding, List<String> ignored, boolean trims) {
  /** The lines in which the header is searched. */
  static final int HEADER_LINES_MAX = 20;

  /** The number of rows, and a hash of the requests that they give. */
  record Summary(long rows, String hash) {}

  /** Opens the file. Its first character decides the format. */
  RowReader open(RequestForm form, FieldDetails details) throws IOException {
    List<String> lines = firstLines();
    if (isJson(lines)) {
      return new JsonRows(TextInput.open(path, encoding), form, details, ignored);
    }
    CsvHeader header = CsvHeader.find(lines, form, details, ignored);
    int width = usualWidth(header);
    boolean isPadded;
    try (CsvRecords records = records(header, trims)) {
      isPadded = CsvRows.hasPadding(records, header.columns());
    }
    return new CsvRows(records(header, trims), header.columns(), width, isPadded);
  }

  /** Returns what its author should know before the rows are sent. */
  List<String> warnings(RequestForm form, FieldDetails details) throws IOException {
    List<String> lines = firstLines();
    if (isJson(lines)) {
      return trims ? List.of("--trim has no effect on JSON lines") : List.of();
    }
    return new CsvWarnings(this, CsvHeader.find(lines, form, details, ignored)).find(lines);
  }

  /**
   * Refuses a file that has more than one reading.
   *
   * @param usesDefaults whether the user has said that {@code ""} stands for a field's default
   */
  void requireUnambiguous(RequestForm form, FieldDetails details, boolean usesDefaults)
      throws IOException {
    List<String> lines = firstLines();
    if (isJson(lines)) {
      return;
    }
    CsvAmbiguity check = new CsvAmbiguity(this, CsvHeader.find(lines, form, details, ignored));
    check.requireNoRowAboveHeader(lines);
    if (!usesDefaults) {
      check.requireNoEmptyTextForDefault();
    }
  }

  CsvRecords records(CsvHeader header, boolean isTrimmed) throws IOException {
    return new CsvRecords(TextInput.open(path, encoding), header, isTrimmed);
  }

  int usualWidth(CsvHeader header) throws IOException {
    try (CsvRecords records = records(header, trims)) {
      return CsvRows.usualWidth(records, header.columns());
    }
  }

  private List<String> firstLines() throws IOException {
    List<String> lines = new ArrayList<>();
    try (TextInput text = TextInput.open(path, encoding)) {
      BufferedReader reader = new BufferedReader(text);
      for (String line = reader.readLine();
          line != null && lines.size() < HEADER_LINES_MAX;
          line = reader.readLine()) {
        lines.add(line);
        text.startRow(lines.size() + 1);
      }
    }
    return lines;
  }

  private static boolean isJson(List<String> lines) {
    return lines.stream()
        .filter(line -> !line.isBlank())
        .limit(1)
        .allMatch(line -> line.strip().startsWith("{"));
  }

  /** Reads the whole file, so that an error in its structure is found before any row is sent. */
  Summary scan(RequestForm form, FieldDetails details) throws IOException {
    HashStream64 hash = Hashing.xxh3_64().hashStream().putString(form.name());
    long rows = 0;
    try (RowReader reader = open(form, details)) {
      for (Optional<InputRow> row = reader.next(); row.isPresent(); row = reader.next()) {
        hash.putByteArray(bytes(row.get()));
        rows++;
      }
    }
    return new Summary(rows, Long.toHexString(hash.getAsLong()));
  }

  private static byte[] bytes(InputRow row) {
    try {
      return CanonicalBytes.ofKey(row.fields().get().values());
    } catch (IllegalArgumentException invalid) {
      return new byte[0];
    }
  }
}
