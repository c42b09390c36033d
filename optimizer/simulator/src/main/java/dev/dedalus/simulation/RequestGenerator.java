package dev.dedalus.simulation;

import dev.dedalus.semantics.CheckedProgram;
import dev.dedalus.semantics.Relation;
import dev.dedalus.semantics.Request;
import dev.dedalus.value.Type;
import dev.dedalus.value.Value;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;

/**
 * Generates requests from the types of their fields. All fields of a type share a few values, so
 * that unrelated requests collide.
 */
public final class RequestGenerator {
  private static final List<Integer> VALUE_COUNTS = List.of(1, 2, 2, 2, 4);

  private final CheckedProgram program;
  private final SplittableRandom random;
  private final Pools pools;
  private final Map<String, Integer> valueCounts = new HashMap<>();

  /**
   * The values that fields prefer to the simple ones of their type.
   *
   * @param keys for three in four fields of the keys' type, because that is how a request usually
   *     reaches another shard's data
   * @param intQuarters the share of the integers that come from {@code ints}, in quarters
   * @param words for one in four strings
   */
  public record Pools(List<Value> keys, List<Integer> ints, int intQuarters, List<Value> words) {}

  public RequestGenerator(CheckedProgram program, SplittableRandom random, Pools pools) {
    this.program = program;
    this.random = random;
    this.pools = pools;
  }

  /** Returns the declared columns of a request, within their ranges. */
  public List<Value> columns(Request request, int id, int low) {
    List<Value> columns = new ArrayList<>();
    List<Relation.Column> declared = program.global(request.relation()).columns();
    for (Relation.Column column : declared.subList(1, declared.size())) {
      columns.add(
          isAutomatic(column)
              ? Value.of(column.name().equals("id") ? id : low)
              : request.fitted(column.name(), value(column.name(), column.type())));
    }
    return columns;
  }

  /** Whether a client library fills in a column, as it does {@code id} and {@code low}. */
  public static boolean isAutomatic(Relation.Column column) {
    return column.type() == Type.Basic.INT && Request.AUTOMATIC_COLUMNS.contains(column.name());
  }

  /**
   * Gives each field more values, so that the next requests are likely to differ from earlier ones.
   */
  public void widen() {
    valueCounts.replaceAll((_, count) -> count + 2);
  }

  private Value value(String field, Type type) {
    if (!pools.keys().isEmpty()
        && type.equals(keyColumn(program).type())
        && random.nextInt(4) > 0) {
      return any(pools.keys());
    }
    if (type == Type.Basic.INT && random.nextInt(4) < pools.intQuarters()) {
      return Value.of(any(pools.ints()));
    }
    if (type == Type.Basic.STRING && !pools.words().isEmpty() && random.nextInt(4) == 0) {
      return any(pools.words());
    }
    return switch (type) {
      case Type.Basic basic ->
          nth(
              program,
              basic,
              random.nextInt(valueCounts.computeIfAbsent(field, _ -> any(VALUE_COUNTS))));
      case Type.Tuple tuple ->
          new Value.TupleValue(tuple.elements().stream().map(each -> value(field, each)).toList());
      case Type.SetOf set -> new Value.SetValue(List.of(value(field, set.element())));
    };
  }

  /** Returns a random element. */
  public <T> T any(List<T> choices) {
    return choices.get(random.nextInt(choices.size()));
  }

  /**
   * Returns a simple key of a sharded program. Different indexes give different keys where
   * possible.
   */
  public static Value nthKey(CheckedProgram program, int index) {
    Relation.Column key = keyColumn(program);
    return program.requests().getFirst().fitted(key.name(), nth(program, key.type(), index));
  }

  private static Relation.Column keyColumn(CheckedProgram program) {
    String request = program.requests().getFirst().relation();
    return program
        .global(request)
        .columns()
        .get(program.sharding().requestKey(request).orElseThrow());
  }

  private static Value nth(CheckedProgram program, Type type, int index) {
    String letter = String.valueOf((char) ('a' + index));
    return switch (type) {
      case Type.Basic basic ->
          switch (basic) {
            case INT -> Value.of(index + 1);
            case BOOL -> Value.of(index % 2 == 1);
            case STRING -> Value.of(letter);
            case BYTES -> Value.bytes(letter);
            case CLIENT -> new Value.ClientValue(0, index + 1);
            case NODE -> {
              List<Value.NodeValue> nodes =
                  program.components().stream().flatMap(each -> each.nodes().stream()).toList();
              yield nodes.get(index % nodes.size());
            }
          };
      case Type.Tuple tuple ->
          new Value.TupleValue(
              tuple.elements().stream().map(each -> nth(program, each, index)).toList());
      case Type.SetOf set -> new Value.SetValue(List.of(nth(program, set.element(), index)));
    };
  }
}
