package dev.dedalus.plan.search;

import dev.dedalus.plan.Replay;
import dev.dedalus.rewrite.Step;
import dev.dedalus.semantics.CheckedProgram;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * A list of steps, split at the first step that creates a gate, so that further steps can be
 * inserted before it (a part at a gate cannot be rewritten).
 *
 * @param before the replay of the steps before the first gate
 * @param gates the steps from the first gate onwards
 */
record GatedSuffix(Replay before, List<Step> gates) {
  /** The rewrite that moves rules before a gate, so that their replies wait for the other side. */
  static final String BEFORE = "asymmetric-decoupling";

  /** The rewrite that moves rules before a keyed gate. */
  static final String KEYED = "keyed-decoupling";

  /** The rewrites that make the other gates. */
  static final List<String> GATED = List.of(BEFORE, "state-machine-decoupling");

  GatedSuffix {
    gates = List.copyOf(gates);
  }

  static GatedSuffix of(CheckedProgram program, Replay replay) {
    List<Step> steps = replay.plainSteps();
    int first = 0;
    while (first < steps.size() && !addsGate(steps.get(first))) {
      first++;
    }
    if (first == steps.size()) {
      return new GatedSuffix(replay, List.of());
    }
    return switch (Replay.of(program, steps.subList(0, first))) {
      case Replay.Followed(Replay before) ->
          new GatedSuffix(before, steps.subList(first, steps.size()));
      case Replay.Stopped(int number, var refusal) ->
          throw new IllegalStateException("step " + number + " applied: " + refusal.message());
    };
  }

  private static boolean addsGate(Step step) {
    return GATED.contains(step.rewrite()) || step.rewrite().equals(KEYED);
  }

  /**
   * The part from which the gated steps split the given part, or the given part if they did not.
   */
  String origin(String part) {
    List<Step> reversed = new ArrayList<>(gates).reversed();
    String origin = part;
    for (Step step : reversed) {
      if (step.into().filter(origin::equals).isPresent()) {
        origin = step.component();
      }
    }
    return origin;
  }

  /** Appends the gated steps to a replay; empty if one of them is no longer admissible. */
  Optional<Replay> after(Replay further) {
    Replay replay = further;
    for (Step step : gates) {
      if (!(replay.then(step) instanceof Replay.Followed(Replay next))) {
        return Optional.empty();
      }
      replay = next;
    }
    return Optional.of(replay);
  }
}
