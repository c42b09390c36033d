package dev.dedalus.testing.sharding;

import dev.dedalus.placement.Shard;
import dev.dedalus.semantics.CheckedProgram;
import dev.dedalus.semantics.Request;
import dev.dedalus.simulation.RequestGenerator;
import dev.dedalus.value.Value;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.stream.IntStream;

/** Generates scenarios for a few keys in different shards. */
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

  private final List<Value> keys;
  private final int count;
  private final SplittableRandom random = new SplittableRandom(0);

  private ScenarioGenerator(CheckedProgram program, List<Value> keys, int count) {
    this.program = program;

    this.keys = keys;
    this.count = count;
  }

  /**
   * Chooses up to three keys, of which the second is in another shard than the first.
   *
   * @return empty if no two generated keys are ever in different shards
   */
  static Optional<ScenarioGenerator> of(CheckedProgram program) {
    List<Value> candidates =
        IntStream.range(0, KEY_CANDIDATES)
            .mapToObj(i -> RequestGenerator.nthKey(program, i))
            .distinct()
            .toList();
    for (int count = 2; count <= Shard.COUNT_MAX; count *= 2) {
      Shard first = Shard.ofKey(candidates.getFirst(), count);
      Optional<Value> other = candidates.stream().filter(key -> !first.owns(key)).findFirst();
      if (other.isPresent()) {
        List<Value> keys = new ArrayList<>(List.of(candidates.getFirst(), other.get()));
        candidates.stream().filter(key -> !keys.contains(key)).findFirst().ifPresent(keys::add);
        return Optional.of(new ScenarioGenerator(program, keys, count));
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
    List<Integer> ints = splits && number % 8 < 4 ? LARGE_INTS : INTS;
    RequestGenerator requests =
        new RequestGenerator(program, random, new RequestGenerator.Pools(keys, ints, 4, List.of()));
    List<Scenario.Event> events = new ArrayList<>(randomCalls(requests));
    if (splits) {
      events.add(new Scenario.Split(finalCount));
      events.addAll(sweep(requests));
    }
    events.addAll(randomCalls(requests));
    return new Scenario(splits ? finalCount / 2 : finalCount, events);
  }

  private List<Scenario.Call> randomCalls(RequestGenerator requests) {
    return IntStream.range(0, CALLS)
        .mapToObj(i -> call(requests, requests.any(program.requests()), requests.any(keys)))
        .toList();
  }

  /**
   * Visits every key before later writes hide what a split has lost. The requests with the fewest
   * columns come first, because they are most likely to read.
   */
  private List<Scenario.Call> sweep(RequestGenerator requests) {
    return program.requests().stream()
        .sorted(Comparator.comparingInt(request -> program.global(request.relation()).arity()))
        .flatMap(request -> keys.stream().map(key -> call(requests, request, key)))
        .limit(SWEEP_CALLS_MAX)
        .toList();
  }

  private Scenario.Call call(RequestGenerator requests, Request request, Value key) {
    int keyColumn = program.sharding().requestKey(request.relation()).orElseThrow();
    Value fitted =
        request.fitted(program.global(request.relation()).columns().get(keyColumn).name(), key);
    List<Value> columns = new ArrayList<>(requests.columns(request, 0, 0));
    columns.set(keyColumn - 1, fitted);
    return new Scenario.Call(request, fitted, columns, random.nextInt(4) > 0);
  }
}
