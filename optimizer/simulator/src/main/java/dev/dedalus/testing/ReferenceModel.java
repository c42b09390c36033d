package dev.dedalus.testing;

import dev.dedalus.evaluate.NodeState;
import dev.dedalus.evaluate.StepException;
import dev.dedalus.evaluate.StepFunction;
import dev.dedalus.evaluate.StepResult;
import dev.dedalus.linearizability.LinearizationSearch;
import dev.dedalus.placement.Placement;
import dev.dedalus.semantics.CheckedProgram;
import dev.dedalus.semantics.RejectReply;
import dev.dedalus.semantics.ScriptedTest;
import dev.dedalus.simulation.History;
import dev.dedalus.syntax.TestProperties;
import dev.dedalus.value.Fact;
import dev.dedalus.value.Value;
import dev.dedalus.value.Value.NodeValue;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Checks histories against the one-node program of a {@code linearizable} block. */
final class ReferenceModel {
  /** The number of transitions that are cached. The cache is emptied when it is full. */
  static final int TRANSITIONS_MAX = 50_000;

  /** A history has the client before the columns of a reply. */
  private static final int KIND_COLUMN = 1 + RejectReply.KIND_COLUMN;

  private final StepFunction function;
  private final TestProperties.Model block;

  /** Whether {@code client::reject} can only be a reply that the program declares itself. */
  private final boolean comparesDeclaredReply;

  private final List<Fact> initial;
  private final Map<Input, Transition> transitions = new HashMap<>();

  private record Input(List<Fact> state, Fact request) {}

  private record Transition(List<Fact> next, List<Fact> replies) {}

  /** The model's rows, and the requests that may take effect although they have failed. */
  private record State(List<Fact> facts, Set<Fact> inDoubt) {}

  private enum Role {
    ANSWERED,
    UNANSWERED,
    /** The model must send the same rejection, and its rows do not change. */
    REJECTED,
    /** Optional, and at any time after the rejection, so that it cannot justify the rejection. */
    EFFECT_OF_FAILED
  }

  /** A point of a linearization. */
  private record Event(Role role, History.Operation operation)
      implements LinearizationSearch.Interval {
    @Override
    public long start() {
      return operation.start();
    }

    @Override
    public long end() {
      return switch (role) {
        case ANSWERED, REJECTED -> operation.end();
        case UNANSWERED, EFFECT_OF_FAILED -> LinearizationSearch.PENDING;
      };
    }
  }

  ReferenceModel(CheckedProgram model, ScriptedTest test, CheckedProgram program) {
    Placement placement = Placement.asWritten(model);
    this.function =
        StepFunction.of(
            placement, placement.part(ScriptedTest.MODEL), new NodeValue(ScriptedTest.MODEL, 0));
    this.block = test.properties().model().orElseThrow();
    this.comparesDeclaredReply = block.comparesRejections() && !RejectReply.isSentBy(program);
    this.initial = function.start().facts();
  }

  /**
   * Searches for a linearization.
   *
   * @throws StepException if a step of the model exceeds a limit
   */
  LinearizationSearch.Verdict check(List<History.Operation> operations) {
    List<Event> events = new ArrayList<>();
    for (History.Operation operation : operations) {
      String reply = operation.reply().map(Fact::relation).orElse("");
      if (comparesDeclaredReply || !reply.equals(RejectReply.NAME)) {
        if (!block.ignored().contains(reply)) {
          events.add(new Event(reply.isEmpty() ? Role.UNANSWERED : Role.ANSWERED, operation));
        }
      } else if (block.comparesRejections()) {
        events.add(new Event(Role.REJECTED, operation));
        if (kind(operation.reply().orElseThrow()) == RejectReply.Kind.FAILED) {
          events.add(new Event(Role.EFFECT_OF_FAILED, operation));
        }
      } else if (saysFailed(operation.reply().orElseThrow())) {
        events.add(new Event(Role.UNANSWERED, operation));
      }
    }
    return LinearizationSearch.check(new State(initial, Set.of()), this::after, events);
  }

  /** Records which request types have replies that {@link #check} skips, and which have others. */
  void cover(List<History.Operation> operations, RunCoverage coverage) {
    for (History.Operation operation : operations) {
      if (operation.reply().isPresent()) {
        boolean isSkipped = !block.comparesRejections() && isRejection(operation.reply().get());
        (isSkipped ? coverage.skippedRequests : coverage.acceptedRequests)
            .add(operation.request().relation());
      }
    }
  }

  private List<State> after(State state, Event event) {
    if (transitions.size() >= TRANSITIONS_MAX) {
      transitions.clear();
    }
    History.Operation operation = event.operation();
    Transition transition =
        transitions.computeIfAbsent(new Input(state.facts(), operation.request()), this::evaluate);
    List<State> executed = List.of(new State(transition.next(), state.inDoubt()));
    return switch (event.role()) {
      case ANSWERED ->
          transition.replies().contains(operation.reply().orElseThrow()) ? executed : List.of();
      case UNANSWERED -> executed;
      case REJECTED -> afterRejection(state, operation, transition);
      case EFFECT_OF_FAILED -> state.inDoubt().contains(operation.request()) ? executed : List.of();
    };
  }

  private static List<State> afterRejection(
      State state, History.Operation operation, Transition transition) {
    Fact reject = operation.reply().orElseThrow();
    if (transition.replies().stream().noneMatch(reply -> isSameRejection(reply, reject))) {
      return List.of();
    }
    boolean executes =
        !transition.next().equals(state.facts())
            || !transition.replies().stream().allMatch(ReferenceModel::isRejection);
    if (kind(reject) != RejectReply.Kind.FAILED || !executes) {
      return List.of(state);
    }
    Set<Fact> inDoubt = new HashSet<>(state.inDoubt());
    inDoubt.add(operation.request());
    return List.of(new State(state.facts(), inDoubt));
  }

  private static boolean isRejection(Fact reply) {
    return reply.relation().equals(RejectReply.NAME);
  }

  /** Compares the client, the id and the kind. The detail is a text for people. */
  private static boolean isSameRejection(Fact reply, Fact reject) {
    return isRejection(reply)
        && reply.row().slice(0, KIND_COLUMN).equals(reject.row().slice(0, KIND_COLUMN))
        && kind(reply) == kind(reject);
  }

  /** Returns the kind that a client sees. A router reports an unknown kind as {@code failed}. */
  private static RejectReply.Kind kind(Fact reject) {
    String text = ((Value.StringValue) reject.row().get(KIND_COLUMN)).value();
    return RejectReply.Kind.of(text).orElse(RejectReply.Kind.FAILED);
  }

  private static boolean saysFailed(Fact reject) {
    return reject.row().get(KIND_COLUMN).equals(Value.of(RejectReply.Kind.FAILED.text()));
  }

  private Transition evaluate(Input input) {
    NodeState started =
        function.step(function.start(input.state(), all -> true), List.of()).state();
    StepResult result = function.step(started, List.of(input.request()));
    List<Fact> replies =
        result.sends().stream()
            .map(sent -> History.withClient(sent.relation(), sent.location(), sent.row().values()))
            .toList();
    return new Transition(result.state().facts(), replies);
  }
}
