package dev.dedalus.cli.bulk;

import dev.dedalus.cli.query.CellText;
import dev.dedalus.client.Field;
import dev.dedalus.client.FieldDetails;
import dev.dedalus.client.RequestForm;
import dev.dedalus.value.DeclaredType;
import dev.dedalus.value.Row;
import dev.dedalus.value.Value;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Maps the columns of a CSV header to the fields of a request. A column such as {@code home.city}
 * is a member of a record.
 */
final class CsvColumns {
  private final RequestForm form;
  private final FieldDetails details;
  private final List<String> header;
  private final Map<String, Integer> positions = new HashMap<>();
  private final Map<String, List<Integer>> columnsByField = new HashMap<>();
  private final List<String> problems = new ArrayList<>();

  CsvColumns(RequestForm form, FieldDetails details, List<String> header, List<String> ignored) {
    this.form = form;
    this.details = details;
    this.header = header;
    List<String> paths =
        form.fields().stream().flatMap(field -> paths(field.name(), details.type(field))).toList();
    for (int i = 0; i < header.size(); i++) {
      String title = header.get(i).strip();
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
      }
    }
    form.fields().stream()
        .filter(field -> has(field.name()) || !details.defaults().containsKey(field.name()))
        .forEach(field -> require(field.name(), details.type(field)));
  }

  private static boolean areAlike(String one, String other) {
    return one.replaceAll("[\\h_-]", "").equalsIgnoreCase(other.replaceAll("[\\h_-]", ""));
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

  /** Returns the fields of a row. An empty cell gives the field's default, if it has one. */
  Row read(List<String> cells) {
    boolean hasStray =
        IntStream.range(0, cells.size())
            .anyMatch(
                i -> !cells.get(i).isBlank() && (i >= header.size() || header.get(i).isBlank()));
    if (hasStray || cells.size() <= Collections.max(positions.values())) {
      throw new IllegalArgumentException(
          hasStray
              ? "a value has no column in the header; quote text that contains the separator"
              : "the row has fewer cells than the header");
    }
    List<Value> values = new ArrayList<>();
    for (Field field : form.fields()) {
      List<Integer> columns = columnsByField.computeIfAbsent(field.name(), this::columnsOf);
      Value fallback = details.defaults().get(field.name());
      values.add(
          fallback != null && columns.stream().map(cells::get).allMatch(String::isEmpty)
              ? fallback
              : value(field.name(), details.type(field), cells));
    }
    return Row.of(values);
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
      return CellText.parse(cells.get(at), type);
    } catch (IllegalArgumentException wrong) {
      throw new IllegalArgumentException(path + ": " + wrong.getMessage(), wrong);
    }
  }
}
