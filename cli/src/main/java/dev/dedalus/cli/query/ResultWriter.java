package dev.dedalus.cli.query;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.dedalus.cli.running.ReplyText;
import dev.dedalus.cli.terminal.Terminal;
import dev.dedalus.encoding.JsonValues;
import dev.dedalus.query.Query;
import dev.dedalus.query.TableSource;
import dev.dedalus.value.DeclaredType;
import dev.dedalus.value.Row;
import dev.dedalus.value.Value;
import java.io.BufferedWriter;
import java.io.IOException;
import java.io.OutputStream;
import java.io.OutputStreamWriter;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.apache.commons.csv.CSVFormat;
import org.apache.commons.csv.QuoteMode;

/** Prints the rows of a query as they arrive. */
public final class ResultWriter implements TableSource.Sink {
  /** The formats of a result. */
  public enum Format {
    text,
    csv,
    json
  }

  /** All text is quoted, because a spreadsheet may split cells at semicolons. */
  private static final CSVFormat CSV =
      CSVFormat.RFC4180.builder().setQuoteMode(QuoteMode.NON_NUMERIC).get();

  /** A table takes its column widths from its first rows, up to this many characters. */
  private static final int HELD_CHARS_MAX = 1 << 16;

  private static final int WIDTH_MAX = 60;

  private final Query query;
  private final Format format;
  private final Writer out;
  private final ExactColumns exact;
  private final int[] widths;
  private final List<List<String>> held = new ArrayList<>();
  private long chars;
  private long rows;

  private ResultWriter(Query query, Format format, Writer out) {
    this.query = query;
    this.format = format;
    this.out = out;
    this.exact = new ExactColumns(query);
    this.widths = new int[query.names().size()];
  }

  /** Runs a query, and prints its result. */
  public static void print(Query query, TableSource source, Format format, OutputStream to)
      throws IOException {
    ResultWriter writer =
        new ResultWriter(
            query, format, new BufferedWriter(new OutputStreamWriter(to, StandardCharsets.UTF_8)));
    switch (format) {
      case text -> writer.addLine(query.names());
      case csv -> {
        writer.exact.scan(source);
        // Without a byte order mark, Excel assumes the host's legacy encoding.
        writer.out.write(writer.exact.isAscii() ? "" : "\ufeff");
        CSV.printRecord(
            writer.out,
            IntStream.range(0, query.names().size()).mapToObj(writer.exact::title).toArray());
      }
      case json -> {}
    }
    query.run(source, Query.BYTES_MAX, writer);
    if (format == Format.text) {
      writer.printHeld();
      writer.out.write(writer.rows == 1 ? "(1 row)\n" : "(" + writer.rows + " rows)\n");
    }
    writer.out.flush();
  }

  /** Returns the cells of a row as people read them. */
  public static List<String> cells(Row row, List<DeclaredType> types) {
    return IntStream.range(0, row.arity())
        .mapToObj(i -> Terminal.printable(ReplyText.text(row.get(i), types.get(i))))
        .toList();
  }

  @Override
  public void add(Row row) throws IOException {
    rows++;
    switch (format) {
      case text -> addLine(cells(row, query.types()));
      case csv ->
          CSV.printRecord(
              out, IntStream.range(0, row.arity()).mapToObj(i -> csvCell(i, row.get(i))).toArray());
      case json -> {
        ObjectNode json = JsonNodeFactory.instance.objectNode();
        for (int i = 0; i < row.arity(); i++) {
          json.set(query.names().get(i), JsonValues.write(row.get(i), query.types().get(i)));
        }
        out.write(json + "\n");
      }
    }
  }

  private Object csvCell(int column, Value value) {
    JsonNode json = JsonValues.write(value, query.types().get(column));
    return json.isNumber() ? json.numberValue() : exact.cell(column, value);
  }

  private void addLine(List<String> cells) throws IOException {
    held.add(cells);
    if (chars >= HELD_CHARS_MAX) {
      printHeld();
      return;
    }
    for (int i = 0; i < widths.length; i++) {
      widths[i] = Math.clamp(cells.get(i).length(), widths[i], WIDTH_MAX);
      chars += cells.get(i).length();
    }
  }

  private void printHeld() throws IOException {
    for (List<String> cells : held) {
      StringBuilder line = new StringBuilder();
      for (int i = 0; i < widths.length; i++) {
        line.append(cells.get(i)).repeat(' ', 2 + Math.max(0, widths[i] - cells.get(i).length()));
      }
      out.write(line.toString().stripTrailing() + "\n");
    }
    held.clear();
  }
}
