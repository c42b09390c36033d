package dev.dedalus.testing;

import dev.dedalus.evaluate.NodeState;
import dev.dedalus.evaluate.StepFunction;
import dev.dedalus.evaluate.StepResult;
import dev.dedalus.linearizability.LinearizationSearch;
import dev.dedalus.placement.Placement;
import dev.dedalus.semantics.CheckedProgram;
import dev.dedalus.semantics.RejectReply;
import dev.dedalus.semantics.ScriptedTest;
import dev.dedalus.value.Fact;
import dev.dedalus.value.Value;
import dev.dedalus.value.Value.NodeValue;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Checks histories against the one-node program of a {@code linearizable} block. */
final class ReferenceModel {
  /** The number of transitions that are cached. The cache is emptied when it is full. */
  static final int TRANSITIONS_MAX = 50_000;

  private final StepFunction function;
  private final List<String> ignored;
  private final List<Fact> initial;
  private final Map<Input, Transition> transitions = new HashMap<>();

  private record Input(List<Fact> state, Fact request) {}

  private record Transition(List<Fact> next, List<Fact> replies) {}

  ReferenceModel(CheckedProgram model, ScriptedTest test) {
    Placement placement = Placement.asWritten(model);
    this.function =
        StepFunction.of(
            placement, placement.part(ScriptedTest.MODEL), new NodeValue(ScriptedTest.MODEL, 0));
    this.ignored = test.properties().model().orElseThrow().ignored();
    this.initial = function.start().facts();
  }

  /**
   * Searches for a linearization.
   *
   * @throws StepException if a step of the model exceeds a limit
   */
  LinearizationSearch.Verdict check(List<History.Operation> operations) {
    List<History.Operation> effective = new ArrayList<>();
    for (History.Operation operation : operations) {
      String reply = operation.reply().map(Fact::relation).orElse("");
      if (reply.equals(RejectReply.NAME) && mayHaveHadAnEffect(operation.reply().orElseThrow())) {
        effective.add(
            new History.Operation(
                operation.id(),
                operation.request(),
                operation.start(),
                LinearizationSearch.PENDING,
                Optional.empty()));
      } else if (!reply.equals(RejectReply.NAME) && !ignored.contains(reply)) {
        effective.add(operation);
      }
    }
    return LinearizationSearch.check(initial, this::after, effective);
  }

  private static boolean mayHaveHadAnEffect(Fact reject) {
    return reject
        .row()
        .get(1 + RejectReply.KIND_COLUMN)
        .equals(Value.of(RejectReply.Kind.FAILED.text()));
  }

  private List<List<Fact>> after(List<Fact> state, History.Operation operation) {
    if (transitions.size() >= TRANSITIONS_MAX) {
      transitions.clear();
    }
    Transition transition =
        transitions.computeIfAbsent(new Input(state, operation.request()), this::evaluate);
    return operation.reply().map(transition.replies()::contains).orElse(true)
        ? List.of(transition.next())
        : List.of();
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
