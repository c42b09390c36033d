package dev.dedalus.cli.bulk;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.dedalus.cli.query.CellText;
import dev.dedalus.cli.running.RequestArguments;
import dev.dedalus.cli.terminal.CommandException;
import dev.dedalus.client.FieldDetails;
import dev.dedalus.client.RequestForm;
import dev.dedalus.encoding.JsonValues;
import dev.dedalus.value.Row;
import java.io.BufferedReader;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/** A file with one JSON object on each line, as in the body of an HTTP request. */
final class JsonRows implements RowReader {
  private final TextInput text;
  private final BufferedReader lines;
  private final RequestForm form;
  private final FieldDetails details;
  private final List<String> ignored;
  private long line;

  JsonRows(TextInput text, RequestForm form, FieldDetails details, List<String> ignored) {
    this.text = text;
    this.lines = new BufferedReader(text);
    this.form = form;
    this.details = details;
    this.ignored = ignored;
  }

  @Override
  public Optional<InputRow> next() throws IOException {
    while (true) {
      text.startRow(++line);
      String json = lines.readLine();
      if (json == null) {
        return Optional.empty();
      }
      if (!json.isBlank()) {
        return Optional.of(new InputRow(line, json.length(), () -> fields(json)));
      }
    }
  }

  private Row fields(String json) {
    if (!(CellText.json(json) instanceof ObjectNode object)) {
      throw new IllegalArgumentException("expected a JSON object");
    }
    try {
      return Row.of(
          new RequestArguments(form, details).readJson(object.remove(ignored), JsonValues::read));
    } catch (CommandException wrong) {
      throw new IllegalArgumentException(wrong.getMessage(), wrong);
    }
  }

  @Override
  public void close() throws IOException {
    lines.close();
  }
}
