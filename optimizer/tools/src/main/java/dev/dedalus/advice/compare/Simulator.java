package dev.dedalus.advice.compare;

import dev.dedalus.placement.Placement;
import dev.dedalus.placement.Shard;
import dev.dedalus.planner.search.CancellationToken;
import dev.dedalus.semantics.CheckedProgram;
import dev.dedalus.semantics.Relation;
import dev.dedalus.semantics.TermTree;
import dev.dedalus.simulation.CompiledPlacement;
import dev.dedalus.simulation.RequestGenerator;
import dev.dedalus.syntax.Declaration;
import dev.dedalus.syntax.Term;
import dev.dedalus.value.Value;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A compiled program with its recent runs. */
final class Simulator {
  private static final int CACHED_RUNS_MAX = 2_000;
  private static final int SHARDS_MAX = 16;

  private final CheckedProgram program;
  private final CompiledPlacement compiled;
  private final CancellationToken cancellation;

  private final List<Value> words;
  private final SequencedMap<Key, Outcome> runs = new LinkedHashMap<>();

  private record Key(Workload workload, Schedule schedule) {}

  Simulator(CheckedProgram program, CancellationToken cancellation) {
    this.program = program;
    this.compiled = new CompiledPlacement(Placement.asWritten(program));
    this.cancellation = cancellation;
    this.words =
        program.components().stream()
            .flatMap(component -> component.rules().stream())
            .flatMap(rule -> TermTree.all(TermTree.of(rule.rule().body())).stream())
            .flatMap(Simulator::constant)
            .filter(value -> value instanceof Value.StringValue(String text) && !text.isEmpty())
            .distinct()
            .sorted()
            .toList();
  }

  private static Stream<Value> constant(Term term) {
    return switch (term) {
      case Term.Constant constant -> Stream.of(constant.value());
      case Term.Named named -> Stream.of(named.value());
      default -> Stream.empty();
    };
  }

  CheckedProgram program() {
    return program;
  }

  CompiledPlacement compiled() {
    return compiled;
  }

  /** Returns the strings that the bodies of rules mention, such as the names of operations. */
  List<Value> words() {
    return words;
  }

  /** Returns the periods of the timers and of the clients' retries, in ascending order. */
  List<Long> periodsMillis() {
    return Stream.concat(
            Stream.of(ClientRun.RETRY_MILLIS),
            compiled.timers().map(Declaration.Timer::periodMillis))
        .distinct()
        .sorted()
        .toList();
  }

  Set<String> tables() {
    return program.components().stream()
        .flatMap(component -> component.relations().values().stream())
        .filter(relation -> relation.table().isPresent())
        .map(Relation::name)
        .collect(Collectors.toSet());
  }

  /** Returns the least number of shards that separates the two most frequent keys. */
  int shards() {
    if (!program.sharding().isDeclared()) {
      return 1;
    }
    Value first = RequestGenerator.nthKey(program, 0);
    Value second = RequestGenerator.nthKey(program, 1);
    int count = 2;
    while (count < SHARDS_MAX && Shard.ofKey(first, count).owns(second)) {
      count *= 2;
    }
    return count;
  }

  Outcome run(Workload workload, Schedule schedule) {
    cancellation.throwIfCancelled();
    Key key = new Key(workload, schedule);
    Outcome cached = runs.get(key);
    Outcome outcome = cached != null ? cached : ClientRun.run(this, workload, schedule);
    runs.putLast(key, outcome);
    if (runs.size() > CACHED_RUNS_MAX) {
      runs.pollFirstEntry();
    }
    return outcome;
  }
}
