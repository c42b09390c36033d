package dev.dedalus.client;

import dev.dedalus.value.DeclaredType;
import dev.dedalus.value.Row;
import dev.dedalus.value.Value;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * What a program declares about the fields of one request or reply, beyond the types in which they
 * are sent.
 *
 * @param types those with a record, a list or an optional value, by field. The rows of a reply are
 *     a set of records.
 * @param defaults the values of the fields that a request may omit
 * @param canWait whether a request has a reply that is marked {@code waits}
 * @param shardKey the field by which a request is sharded
 * @param isDeduplicated whether a retry of a request within 10 minutes is known to have no further
 *     effect
 * @param status the HTTP status of a reply
 */
public record FieldDetails(
    Map<String, DeclaredType> types,
    Map<String, Value> defaults,
    boolean canWait,
    Optional<String> shardKey,
    boolean isDeduplicated,
    int status) {
  /** The status of a reply that declares none. */
  public static final int OK = 200;

  /** The details of a message that has none. */
  public static final FieldDetails NONE = new FieldDetails(Map.of());

  public FieldDetails {
    types = Map.copyOf(types);
    defaults = Map.copyOf(defaults);
  }

  /** Creates details that have only types. */
  public FieldDetails(Map<String, DeclaredType> types) {
    this(types, Map.of(), false, Optional.empty(), false, OK);
  }

  /** Returns the declared type of a field. */
  public DeclaredType type(Field field) {
    DeclaredType declared = types.get(field.name());
    return declared == null ? DeclaredType.of(field.type()) : declared;
  }

  /**
   * Returns some leading values of a request, followed by the defaults of as many further fields as
   * have one.
   */
  Row completed(RequestForm form, Row given) {
    if (given.arity() >= form.fields().size()) {
      return given;
    }
    return Row.of(
        Stream.concat(
                given.values().stream(),
                form.fields().stream()
                    .skip(given.arity())
                    .map(field -> defaults.get(field.name()))
                    .takeWhile(Objects::nonNull))
            .toList());
  }

  /** Returns a row of the right stored types with valid lists and optional values. */
  public Row normalized(List<Field> fields, Row row) {
    return types.isEmpty()
        ? row
        : Row.of(
            IntStream.range(0, row.arity())
                .mapToObj(i -> type(fields.get(i)).normalized(row.get(i)))
                .toList());
  }
}
