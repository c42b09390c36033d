package dev.dedalus.rewrite;

import dev.dedalus.analysis.GateRecovery;
import dev.dedalus.analysis.SharedInputs;
import dev.dedalus.analysis.Violation;
import dev.dedalus.placement.Gate;
import dev.dedalus.placement.Placement;
import dev.dedalus.semantics.Relation;
import dev.dedalus.syntax.Span;
import java.util.Optional;
import java.util.Set;

/**
 * Moves the rules of rare events to a coordinator, so that the other rules can be partitioned. A
 * step that changes what those rules read is a joint step, which commits atomically.
 *
 * <pre>
 * before: leader                          after: coordinator
 *   epoch(e) :- elect(e).                   epoch(e) :- elect(e).
 *   mark(p, n) :+ match(p, e, n),           coordinator::epoch@me(x1) :~ epoch(x1), self(me).
 *                 epoch(e).
 *                                         leader, behind the gate
 *                                           epoch(x1) :- coordinator::epoch(x1).
 *                                           mark(p, n) :+ match(p, e, n), epoch(e).
 * </pre>
 *
 * The halves are those of {@link KeyedDecoupling}, but a batch may change any durable row and may
 * fail. The remaining rules may also read the clock and {@code incarnation}. The precondition and
 * the proof are in docs/internals/joint-steps.md.
 */
final class JointDecoupling implements Rewrite.GatedDecoupling {
  static final String NAME = "joint-decoupling";

  private static final String INCARNATION = "incarnation";

  @Override
  public String name() {
    return NAME;
  }

  @Override
  public Verdict precondition(Placement placement, Step step) {
    try {
      Split split = Split.of(placement, step);
      if (split.stays().isEmpty()) {
        throw RefusedException.wrongStep(step, "some rules must remain for the partitions");
      }
      KeyedDecoupling.require(
          step,
          KeyedDecoupling.halves(split)
              .or(() -> blankStart(split))
              .or(() -> failedStep(split))
              .or(() -> SharedInputs.checkClock(split.edb())));
      return KeyedDecoupling.evidence(split, step, inputs(split, step), Gate.Delivery.JOINT);
    } catch (RefusedException refused) {
      return refused.refusal();
    }
  }

  /** Each process ends such a recovery alone, possibly in the middle of a joint step. */
  private static Optional<Violation> blankStart(Split split) {
    String component = split.part().component();
    boolean startsBlank =
        split.placement().recoversFromPeers(split.part())
            || GateRecovery.isRepaired(split.placement(), component);
    String message =
        "`recovers from peers` replaces the rows of `%s`, which joint steps do not allow"
            .formatted(component);
    return Optional.of(new Violation("keeps", "", "", Span.NONE, message)).filter(_ -> startsBlank);
  }

  /** Only the process whose step has failed would know of the failure. */
  private static Optional<Violation> failedStep(Split split) {
    return split.part().rules().stream()
        .filter(rule -> rule.reads(Relation.FAILED))
        .findFirst()
        .map(rule ->
            Violation.ofHead(
                "S7", rule, rule.id() + " reads `self::failed`, which belongs to one process"));
  }

  /** The arrivals that pass the gate, and the coordinator's incarnation if partitions read one. */
  private static Set<String> inputs(Split split, Step step) {
    Set<String> inputs = KeyedDecoupling.arrivals(split);
    step.keys().keySet().stream().filter(name -> mayRedirect(split, name)).forEach(inputs::add);
    if (split.stays().stream().anyMatch(split.edb()::readsIncarnation)) {
      inputs.add(INCARNATION);
    }
    // The clock of a joint step travels beside its batch.
    inputs.removeIf(
        name -> name.equals(Relation.CLOCK) && split.placement().readsClock(split.part()));
    return inputs;
  }

  /** Whether the remaining rules read an arrival that they neither send nor wait for. */
  private static boolean mayRedirect(Split split, String name) {
    return split.edb().isArrival(name)
        && !name.equals(Relation.STOPPING)
        && split.stays().stream().anyMatch(rule -> rule.reads(name))
        && split.stays().stream().noneMatch(rule -> rule.rule().head().relation().equals(name));
  }

  @Override
  public Placement rewrite(Placement placement, Step step, int number) {
    Split split = Admissible.split(placement, step);
    return KeyedDecoupling.gated(split, step, number, inputs(split, step), Gate.Delivery.JOINT);
  }
}
