package dev.dedalus.equivalence.protocols;

import dev.dedalus.evaluate.Message;
import dev.dedalus.evaluate.NodeState;
import dev.dedalus.evaluate.StepFunction;
import dev.dedalus.evaluate.StepResult;
import dev.dedalus.evaluate.StepSettings;
import dev.dedalus.evaluate.TimerRowChange;
import dev.dedalus.placement.PhysicalNode;
import dev.dedalus.placement.Placement;
import dev.dedalus.placement.Shard;
import dev.dedalus.semantics.CheckedProgram;
import dev.dedalus.semantics.GeneratedNames;
import dev.dedalus.semantics.Relation;
import dev.dedalus.simulation.network.SimulatedClocks;
import dev.dedalus.value.Fact;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The transitions of a node of the unsplit program, each evaluated once. Forgetting a row is a
 * transition of its own, because a plan may forget later than the unsplit node could.
 */
final class UnsplitNode {
  private final Placement placement;
  private final PhysicalNode node;
  private final List<StepFunction> incarnations = new ArrayList<>();
  private final Map<Contents, State> states = new HashMap<>();

  /** The rows of a state, those that it may forget, and the number of earlier starts. */
  private record Contents(Set<Fact> rows, Set<Fact> forgettable, int restarts) {}

  record Transition(State to, List<Message> sends) {}

  UnsplitNode(Placement placement, PhysicalNode node) {
    this.placement = placement;
    this.node = node;
    incarnations.add(StepFunction.of(placement, node, StepSettings.STANDARD));
  }

  Transition start() {
    return step(function(0).start(), List.of(), Set.of(), Set.of(), 0);
  }

  /** Returns the rows for which keyed timers wait after a step. */
  static Set<TimerRowChange> timedRows(Set<TimerRowChange> before, StepResult result) {
    Set<TimerRowChange> rows = new LinkedHashSet<>(before);
    for (TimerRowChange change : result.standing()) {
      TimerRowChange row = new TimerRowChange(change.timer(), change.key(), change.row(), true);
      if (change.stands()) {
        rows.add(row);
      } else {
        rows.remove(row);
      }
    }
    return rows;
  }

  private StepFunction function(int restarts) {
    while (incarnations.size() <= restarts) {
      StepSettings settings = StepSettings.STANDARD.withIncarnation(incarnations.size() + 1L);
      incarnations.add(incarnations.getFirst().forNode(placement, node, settings));
    }
    return incarnations.get(restarts);
  }

  private Transition step(
      NodeState from,
      List<Fact> arrivals,
      Set<Fact> permitted,
      Set<TimerRowChange> timed,
      int restarts) {
    StepFunction function = function(restarts);
    List<Fact> input =
        function.readsClock() && !arrivals.isEmpty()
            ? SimulatedClocks.STOPPED.read(Shard.WHOLE, node.logical()).addedTo(arrivals)
            : arrivals;
    Set<Fact> forgettable = new LinkedHashSet<>(permitted);
    StepResult result =
        function.step(
            from,
            input,
            row -> {
              forgettable.add(row);
              return false;
            });
    Set<Fact> rows = new LinkedHashSet<>(result.state().facts());
    forgettable.retainAll(rows);
    State to =
        states.computeIfAbsent(
            new Contents(rows, forgettable, restarts),
            contents -> new State(contents, result.state(), timedRows(timed, result)));
    return new Transition(to, result.sends());
  }

  /** A quiet node. Equal states are identical. */
  final class State {
    private final Contents contents;
    private final NodeState evaluated;
    private final Set<TimerRowChange> timed;
    private final Map<Set<Fact>, Transition> steps = new HashMap<>();
    private final Map<Set<Fact>, Transition> removals = new HashMap<>();
    private @Nullable Transition restart;

    private State(Contents contents, NodeState evaluated, Set<TimerRowChange> timed) {
      this.contents = contents;
      this.evaluated = evaluated;
      this.timed = timed;
    }

    Set<Fact> forgettable() {
      return contents.forgettable();
    }

    /** Whether a fact can arrive. A keyed timer needs its row. */
    boolean accepts(Fact arrival) {
      return !placement.part(node.part()).hasKeyedTimer(arrival.relation())
          || timed.stream().anyMatch(row -> arrival.equals(new Fact(row.timer(), row.key())));
    }

    Transition receive(List<Fact> arrivals) {
      return steps.computeIfAbsent(
          Set.copyOf(arrivals),
          _ -> step(evaluated, arrivals, forgettable(), timed, contents.restarts()));
    }

    /** The messages that follow from the rows alone, which a history may contain again. */
    List<Message> repeats() {
      return without(Set.of()).sends();
    }

    Transition forget(Fact row) {
      Transition removal = without(Set.of(row));
      return new Transition(
          removal.to(),
          removal.sends().stream().filter(sent -> !repeats().contains(sent)).toList());
    }

    private Transition without(Set<Fact> gone) {
      return removals.computeIfAbsent(
          gone,
          _ -> {
            NodeState rest =
                function(contents.restarts()).start(written(row -> !gone.contains(row)), _ -> true);
            return step(rest, List.of(), forgettable(), Set.of(), contents.restarts());
          });
    }

    Transition crash() {
      if (restart == null) {
        CheckedProgram program = placement.program();
        Predicate<String> durable =
            name -> program.durable() && program.component(node.component()).keeps(name);
        int restarts = contents.restarts() + 1;
        NodeState recovered =
            function(restarts).start(written(row -> durable.test(row.relation())), durable);
        restart = step(recovered, List.of(), Set.of(), Set.of(), restarts);
      }
      return restart;
    }

    private List<Fact> written(Predicate<Fact> chosen) {
      return contents.rows().stream()
          .filter(row -> GeneratedNames.isWritten(row.relation()))
          .filter(chosen)
          .toList();
    }

    /**
     * Whether the parts of a split node have these rows, apart from a partition's own registers.
     */
    boolean resembles(Set<Fact> split) {
      return split.containsAll(written(_ -> true))
          && split.stream()
              .allMatch(row -> contents.rows().contains(row) || !isPlain(row.relation()));
    }

    private boolean isPlain(String name) {
      return GeneratedNames.isWritten(name)
          && placement
              .relation(node.component(), name)
              .filter(relation -> relation.table().flatMap(Relation.Table::register).isEmpty())
              .isPresent();
    }
  }
}
