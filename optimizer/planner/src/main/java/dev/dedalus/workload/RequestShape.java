package dev.dedalus.workload;

import dev.dedalus.plan.FieldValues;
import dev.dedalus.plan.WorkloadData;
import dev.dedalus.semantics.CheckedProgram;
import dev.dedalus.semantics.IntRange;
import dev.dedalus.semantics.Relation;
import dev.dedalus.semantics.Request;
import dev.dedalus.simulation.RequestGenerator;
import dev.dedalus.value.Type;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What is needed to generate one kind of request.
 *
 * @param fields without the client, {@code id} and {@code low}
 * @param ranges the declared ranges, by field
 * @param shardKey the field by which the request is sharded
 * @param payloadBytes the size of each value of type bytes or string
 */
public record RequestShape(
    String name,
    List<Relation.Column> fields,
    Map<String, IntRange> ranges,
    Optional<String> shardKey,
    int payloadBytes) {
  public RequestShape {
    fields = List.copyOf(fields);
    ranges = Map.copyOf(ranges);
  }

  /**
   * Returns the shape of a program's request.
   *
   * @throws IllegalArgumentException if the program has no such request
   */
  public static RequestShape of(CheckedProgram program, String name, int payloadBytes) {
    Request request = program.request(name);
    List<Relation.Column> columns = program.global(name).columns();
    return new RequestShape(
        name,
        columns.stream().skip(1).filter(column -> !RequestGenerator.isAutomatic(column)).toList(),
        request.ranges(),
        program.sharding().requestKey(name).stream()
            .mapToObj(key -> columns.get(key).name())
            .findFirst(),
        payloadBytes);
  }

  /** Returns the values of a field, as the data describes them or else by default. */
  public FieldValues values(Relation.Column field, WorkloadData data) {
    return data.of(name, field.name())
        .orElseGet(() ->
            shardKey.equals(Optional.of(field.name()))
                ? new FieldValues.Recurring(FieldValues.Recurring.KEYS, 0)
                : byDefault(field.type()));
  }

  /** Strings and integers recur, so that a store stops growing. Payloads do not. */
  static FieldValues byDefault(Type type) {
    List<Type> leaves = leaves(type).toList();
    if (leaves.contains(Type.Basic.BYTES)) {
      return new FieldValues.Unique();
    }
    return new FieldValues.Recurring(
        leaves.contains(Type.Basic.STRING)
            ? FieldValues.Recurring.KEYS
            : FieldValues.Recurring.INTEGERS,
        0);
  }

  private static Stream<Type> leaves(Type type) {
    return switch (type) {
      case Type.Basic _ -> Stream.of(type);
      case Type.Tuple tuple -> tuple.elements().stream().flatMap(RequestShape::leaves);
      case Type.SetOf set -> leaves(set.element());
    };
  }

  /**
   * Returns the field that links this request to some others: the shard key, or else the first
   * field with recurring values that one of the others has too.
   */
  Optional<Relation.Column> link(List<RequestShape> others, WorkloadData data) {
    return fields.stream()
        .filter(field -> values(field, data) instanceof FieldValues.Recurring)
        .filter(field ->
            shardKey
                .map(field.name()::equals)
                .orElseGet(() ->
                    field.type() != Type.Basic.BOOL
                        && others.stream()
                            .anyMatch(
                                other -> !other.name.equals(name) && other.fields.contains(field))))
        .findFirst();
  }
}
