package dev.dedalus.testing.sharding;

import dev.dedalus.placement.Shard;
import dev.dedalus.semantics.CheckedProgram;
import dev.dedalus.semantics.Relation;
import dev.dedalus.semantics.Request;
import dev.dedalus.value.Type;
import dev.dedalus.value.Value;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.stream.IntStream;

/**
 * Generates scenarios from the types of a program's requests. Values come from small pools, so that
 * requests meet each other's data. Other columns of the key's type mostly hold keys too, because
 * that is how a request usually reaches another shard's data.
 */
final class ScenarioGenerator {
  /** The requests of a scenario before its split, and again after it. */
  private static final int CALLS = 16;

  /** The limit on the requests that visit every key directly after a split. */
  private static final int SWEEP_CALLS_MAX = 12;

  private static final int KEY_CANDIDATES = 26;
  private static final List<Integer> INTS = List.of(1, 2, 5, 100, 300);

  /**
   * Elections after a split take several rounds, in which a lease of a few seconds would expire.
   */
  private static final List<Integer> LARGE_INTS = List.of(100, 200, 300);

  private final CheckedProgram program;
  private final Type keyType;
  private final List<Value> keys;
  private final int count;
  private final SplittableRandom random = new SplittableRandom(0);
  private List<Integer> ints = INTS;

  private ScenarioGenerator(CheckedProgram program, Type keyType, List<Value> keys, int count) {
    this.program = program;
    this.keyType = keyType;
    this.keys = keys;
    this.count = count;
  }

  /**
   * Chooses up to three keys, of which the second is in another shard than the first.
   *
   * @return empty if no two generated keys are ever in different shards
   */
  static Optional<ScenarioGenerator> of(CheckedProgram program) {
    Request request = program.requests().getFirst();
    int position = program.sharding().requestKey(request.relation()).orElseThrow();
    Relation.Column column = program.global(request.relation()).columns().get(position);
    Type type = column.type();
    List<Value> candidates =
        IntStream.range(0, KEY_CANDIDATES)
            .mapToObj(i -> request.fitted(column.name(), SimpleValues.nth(program, type, i)))
            .distinct()
            .toList();
    for (int count = 2; count <= Shard.COUNT_MAX; count *= 2) {
      Shard first = Shard.ofKey(candidates.getFirst(), count);
      Optional<Value> other = candidates.stream().filter(key -> !first.owns(key)).findFirst();
      if (other.isPresent()) {
        List<Value> keys = new ArrayList<>(List.of(candidates.getFirst(), other.get()));
        candidates.stream().filter(key -> !keys.contains(key)).findFirst().ifPresent(keys::add);
        return Optional.of(new ScenarioGenerator(program, type, keys, count));
      }
    }
    return Optional.empty();
  }

  /**
   * Generates the next scenario. Every other one has a split, and every other pair has twice as
   * many shards.
   *
   * @param number the number of earlier scenarios
   */
  Scenario next(int number) {
    int finalCount = number % 4 < 2 ? count : Math.min(2 * count, Shard.COUNT_MAX);
    boolean splits = number % 2 == 1;
    ints = splits && number % 8 < 4 ? LARGE_INTS : INTS;
    List<Scenario.Event> events = new ArrayList<>(randomCalls());
    if (splits) {
      events.add(new Scenario.Split(finalCount));
      events.addAll(sweep());
    }
    events.addAll(randomCalls());
    return new Scenario(splits ? finalCount / 2 : finalCount, events);
  }

  private List<Scenario.Call> randomCalls() {
    return IntStream.range(0, CALLS)
        .mapToObj(i -> call(any(program.requests()), any(keys)))
        .toList();
  }

  /**
   * Visits every key before later writes hide what a split has lost. The requests with the fewest
   * columns come first, because they are most likely to read.
   */
  private List<Scenario.Call> sweep() {
    return program.requests().stream()
        .sorted(Comparator.comparingInt(request -> program.global(request.relation()).arity()))
        .flatMap(request -> keys.stream().map(key -> call(request, key)))
        .limit(SWEEP_CALLS_MAX)
        .toList();
  }

  private Scenario.Call call(Request request, Value key) {
    List<Relation.Column> declared = program.global(request.relation()).columns();
    int keyColumn = program.sharding().requestKey(request.relation()).orElseThrow();
    List<Value> columns = new ArrayList<>();
    for (int column = 1; column < declared.size(); column++) {
      Value value = column == keyColumn ? key : value(declared.get(column).type());
      columns.add(request.fitted(declared.get(column).name(), value));
    }
    return new Scenario.Call(request, columns.get(keyColumn - 1), columns, random.nextInt(4) > 0);
  }

  private Value value(Type type) {
    if (type.equals(keyType) && random.nextInt(4) > 0) {
      return any(keys);
    }
    return switch (type) {
      case Type.Basic basic when basic == Type.Basic.INT -> Value.of(any(ints));
      case Type.Basic basic ->
          SimpleValues.nth(program, basic, KEY_CANDIDATES - 1 - random.nextInt(2));
      case Type.Tuple tuple ->
          new Value.TupleValue(tuple.elements().stream().map(this::value).toList());
      case Type.SetOf set -> new Value.SetValue(List.of(value(set.element())));
    };
  }

  private <T> T any(List<T> choices) {
    return choices.get(random.nextInt(choices.size()));
  }
}
