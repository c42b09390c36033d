package dev.dedalus.rewrite;

import dev.dedalus.evaluate.Message;
import dev.dedalus.evaluate.NodeState;
import dev.dedalus.evaluate.StepFunction;
import dev.dedalus.evaluate.StepResult;
import dev.dedalus.evaluate.StepSettings;
import dev.dedalus.placement.KeptRelations;
import dev.dedalus.placement.LocalWatermarks;
import dev.dedalus.placement.Part;
import dev.dedalus.placement.Placement;
import dev.dedalus.placement.Routing;
import dev.dedalus.semantics.Component;
import dev.dedalus.value.Fact;
import dev.dedalus.value.Row;
import dev.dedalus.value.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Runs the proof of watermark partitioning: the unsplit node takes the steps of the partitions, and
 * tries to forget exactly the rows that they forget. All requests have two integer fields.
 */
final class WatermarkRun {
  private static final long[] VALUES = {
    Long.MIN_VALUE, Long.MIN_VALUE + 1, -9, -5, -3, -1, 0, 1, 2, 3, 4, 6, 9, 14, Long.MAX_VALUE
  };
  private static final int RUNS = 60;
  private static final int STEPS = 10;

  private final Placement split;
  private final Part part;
  private final Component component;
  private final StepFunction whole;
  private final List<StepFunction> partitions;
  private final List<NodeState> states = new ArrayList<>();
  private final List<Message> sent = new ArrayList<>();
  private NodeState unsplit;
  private boolean hasForgotten;

  WatermarkRun(Placement split) {
    this.split = split;
    this.part = split.parts().getFirst();
    this.component = split.program().component(part.component());
    Placement base = Placement.asWritten(split.program());
    this.whole = StepFunction.of(base, base.nodes().getFirst(), StepSettings.STANDARD);
    this.partitions =
        split.nodes().stream()
            .map(node -> StepFunction.of(split, node, StepSettings.STANDARD))
            .toList();
    this.unsplit = whole.start();
  }

  /** Returns the events of a random run that the unsplit node cannot follow. */
  Optional<String> difference() {
    SplittableRandom random = new SplittableRandom(1);
    for (int run = 0; run < RUNS; run++) {
      List<Object> events = new ArrayList<>();
      boolean follows = start();
      while (follows && events.size() < STEPS) {
        List<Fact> arrivals =
            Stream.generate(() -> request(random)).limit(random.nextInt(5)).distinct().toList();
        events.add(arrivals.isEmpty() ? "crash" : arrivals);
        follows = arrivals.isEmpty() ? crash() : deliver(arrivals);
      }
      if (!follows) {
        return Optional.of(events + ": " + states + " against " + unsplit);
      }
    }
    return Optional.empty();
  }

  private Fact request(SplittableRandom random) {
    return request(
        List.of("put", "put", "put", "mark", "get").get(random.nextInt(5)),
        random.nextInt(3),
        VALUES[random.nextInt(VALUES.length)]);
  }

  static Fact request(String name, long k, long p) {
    return new Fact(
        name, Row.of(new Value.ClientValue(0, 1), Value.of(1), Value.of(k), Value.of(p)));
  }

  /** Starts without data. Like the other events, returns whether the unsplit node has followed. */
  boolean start() {
    states.clear();
    partitions.forEach(partition -> states.add(partition.start()));
    unsplit = whole.start();
    return firstSteps();
  }

  private boolean crash() {
    for (int i = 0; i < states.size(); i++) {
      states.set(i, recover(partitions.get(i), states.get(i)));
    }
    unsplit = recover(whole, unsplit);
    return firstSteps();
  }

  private NodeState recover(StepFunction function, NodeState state) {
    List<String> kept = KeptRelations.of(split, part);
    return function.start(
        state.facts().stream().filter(fact -> kept.contains(fact.relation())).toList(),
        kept::contains);
  }

  private boolean firstSteps() {
    IntStream.range(0, states.size()).forEach(partition -> step(partition, List.of()));
    return follow(List.of());
  }

  boolean deliver(List<Fact> arrivals) {
    boolean follows = true;
    for (int partition : arrivals.stream().map(this::partition).distinct().toList()) {
      List<Fact> own = arrivals.stream().filter(fact -> partition(fact) == partition).toList();
      step(partition, own);
      follows &= follow(own);
    }
    return follows;
  }

  int partition(Fact arrival) {
    return Routing.partitions(part, arrival.relation(), arrival.row()).findFirst().orElseThrow();
  }

  private void step(int partition, List<Fact> arrivals) {
    StepResult result =
        partitions
            .get(partition)
            .step(
                states.get(partition),
                arrivals,
                _ -> {
                  hasForgotten = true;
                  return true;
                });
    states.set(partition, result.state());
    sent.addAll(result.sends());
  }

  private boolean follow(List<Fact> arrivals) {
    StepResult result =
        whole.step(unsplit, arrivals, fact -> !rows(fact.relation()).contains(fact.row()));
    unsplit = result.state();
    boolean isEqual =
        Set.copyOf(sent).equals(Set.copyOf(result.sends()))
            && KeptRelations.carried(part.rules())
                .allMatch(name -> rows(name).equals(carried(unsplit, name)));
    sent.clear();
    return isEqual;
  }

  /** The rows of the logical node, according to its partitions. */
  Set<Row> rows(String table) {
    List<Row> all = states.stream().flatMap(state -> carried(state, table).stream()).toList();
    return Set.copyOf(
        LocalWatermarks.merge(
            split, component.name(), split.relation(component, table).orElseThrow(), all));
  }

  private static Set<Row> carried(NodeState state, String table) {
    return state.carried().getOrDefault(table, new TreeSet<>());
  }

  boolean hasForgotten() {
    return hasForgotten;
  }
}
