package dev.dedalus.node;

import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.dedalus.evaluate.ClockReading;
import dev.dedalus.evaluate.Message;
import dev.dedalus.evaluate.NodeState;
import dev.dedalus.evaluate.StepFunction;
import dev.dedalus.evaluate.StepResult;
import dev.dedalus.evaluate.TimerRowChange;
import dev.dedalus.placement.KeptRelations;
import dev.dedalus.placement.Part;
import dev.dedalus.placement.Placement;
import dev.dedalus.semantics.CheckedProgram;
import dev.dedalus.semantics.Component;
import dev.dedalus.semantics.Relation;
import dev.dedalus.value.Fact;
import dev.dedalus.value.Value.ClientValue;
import dev.dedalus.value.Value.NodeValue;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The states in which the unsplit node can be, given what a plan has shown so far. It tries every
 * way to put the inputs of a round into steps.
 */
final class UnsplitOutcomes {
  private final StepFunction function;
  private final Component component;
  private final Set<String> durable;
  private List<Run> runs;

  /**
   * The messages of the earlier rounds in this incarnation. A partition may repeat one that stands.
   */
  private final Set<Message> earlier = new HashSet<>();

  /**
   * One way to continue.
   *
   * @param timers the event of each row that a keyed timer waits for
   * @param sent the messages of the current round
   */
  private record Run(NodeState state, Map<Fact, Fact> timers, List<Message> sent) {
    Run then(StepResult result) {
      Map<Fact, Fact> rows = new HashMap<>(timers);
      for (TimerRowChange change : result.standing()) {
        rows.compute(
            new Fact(change.timer(), change.row()),
            (_, _) -> change.stands() ? new Fact(change.timer(), change.key()) : null);
      }
      return new Run(
          result.state(), rows, Stream.concat(sent.stream(), result.sends().stream()).toList());
    }
  }

  UnsplitOutcomes(CheckedProgram program, NodeValue node) {
    Placement placement = Placement.asWritten(program);
    Part part = placement.part(node.component());
    this.function = StepFunction.of(placement, part, node);
    this.component = program.component(node.component());
    this.durable = Set.copyOf(KeptRelations.durable(placement, part));
    this.runs = List.of(new Run(function.start(), Map.of(), List.of()));
  }

  /** Returns the largest number of rows that keyed timers wait for. */
  int timerRows() {
    return runs.stream().mapToInt(run -> run.timers().size()).max().orElseThrow();
  }

  /**
   * Concurrent inputs.
   *
   * @param late those that arrive a millisecond after the others. Their steps and all later ones
   *     must read the later time.
   * @param firesRows whether the rows of keyed timers are due as well
   * @param mayLose whether a crash may have lost any of them
   */
  record Round(
      List<Fact> inputs, List<Fact> late, boolean firesRows, long millis, boolean mayLose) {}

  void take(Round round) {
    List<Run> next = new ArrayList<>();
    for (Run run : runs) {
      Map<Fact, Fact> open = new LinkedHashMap<>(round.firesRows() ? run.timers() : Map.of());
      round.inputs().forEach(input -> open.put(input, input));
      round.late().forEach(input -> open.put(input, input));
      explore(run, open, round, round.millis(), next);
    }
    runs = next;
  }

  private void explore(Run run, Map<Fact, Fact> open, Round round, long millis, List<Run> ends) {
    if (open.isEmpty() || round.mayLose()) {
      ends.add(run);
    }
    List<Fact> all = List.copyOf(open.keySet());
    long latest = round.millis() + (round.late().isEmpty() ? 0 : 1);
    for (int subset = 1; subset < 1 << all.size(); subset++) {
      Map<Fact, Fact> others = new LinkedHashMap<>(open);
      Set<Fact> arrivals = new LinkedHashSet<>();
      BitSet.valueOf(new long[] {subset}).stream()
          .forEach(i -> arrivals.add(others.remove(all.get(i))));
      List<Fact> taken = List.copyOf(arrivals);
      boolean mayBeEarly = function.readsClock() && Collections.disjoint(taken, round.late());
      for (long now = mayBeEarly ? millis : latest; now <= latest; now++) {
        StepResult result =
            function.step(
                run.state(),
                function.readsClock() ? new ClockReading(0, now).addedTo(taken) : taken);
        Map<Fact, Fact> rest = new LinkedHashMap<>(others);
        result.standing().forEach(change -> rest.remove(new Fact(change.timer(), change.row())));
        explore(run.then(result), rest, round, now, ends);
      }
    }
  }

  /** Starts a number of times, of which only the last must have completed its first step. */
  void start(int times) {
    earlier.clear();
    List<Run> next = new ArrayList<>();
    for (Run run : runs) {
      Run started = run;
      for (int i = 0; i < times; i++) {
        started =
            new Run(started.state(), Map.of(), started.sent())
                .then(function.step(function.start(rows(started), durable::contains), List.of()));
        next.add(started);
      }
    }
    runs = next;
  }

  private Set<Fact> rows(Run run) {
    return run.state().facts().stream()
        .filter(fact -> durable.contains(fact.relation()))
        .collect(Collectors.toSet());
  }

  /**
   * Keeps the runs that have these durable rows and messages, and requires that one does.
   *
   * @param mayLose whether a crash may have lost messages
   */
  void require(Set<Fact> stored, List<Message> sent, boolean mayLose) {
    Map<List<Object>, Run> matching = new LinkedHashMap<>();
    for (Run run : runs) {
      if (winners(rows(run)).equals(winners(stored)) && explains(run.sent(), sent, mayLose)) {
        matching.putIfAbsent(
            List.of(run.state().facts(), run.timers()),
            new Run(run.state(), run.timers(), List.of()));
      }
    }
    assertFalse(
        matching.isEmpty(),
        () ->
            "the plan has %s and has sent %s; the unsplit node could have%n%s"
                .formatted(
                    stored,
                    sent,
                    runs.stream()
                        .map(run -> rows(run) + " and " + run.sent())
                        .distinct()
                        .limit(5)
                        .collect(Collectors.joining("\n"))));
    runs = List.copyOf(matching.values());
    earlier.addAll(sent);
  }

  /** Leaves out the losing writes to registers, which only the reference evaluator stores. */
  private Set<Fact> winners(Set<Fact> rows) {
    return rows.stream()
        .filter(row -> rows.stream().noneMatch(other -> beats(other, row)))
        .collect(Collectors.toSet());
  }

  private boolean beats(Fact one, Fact other) {
    Relation.Register register =
        Optional.ofNullable(component.relations().get(one.relation()))
            .flatMap(Relation::table)
            .flatMap(Relation.Table::register)
            .orElse(null);
    if (register == null
        || !one.relation().equals(other.relation())
        || !register.key().stream()
            .allMatch(column -> one.row().get(column).equals(other.row().get(column)))) {
      return false;
    }
    int order = one.row().get(register.value()).compareTo(other.row().get(register.value()));
    return order == 0 ? one.row().compareTo(other.row()) < 0 : register.max() == (order > 0);
  }

  private boolean explains(List<Message> expected, List<Message> sent, boolean mayLose) {
    return (mayLose || sent.containsAll(expected))
        && sent.stream()
            .allMatch(message -> {
              int surplus =
                  Collections.frequency(sent, message) - Collections.frequency(expected, message);
              boolean mayRepeat =
                  earlier.contains(message)
                      || (expected.contains(message)
                          && (mayLose || message.location() instanceof ClientValue));
              return surplus == 0 || (surplus < 0 ? mayLose : mayRepeat);
            });
  }
}
