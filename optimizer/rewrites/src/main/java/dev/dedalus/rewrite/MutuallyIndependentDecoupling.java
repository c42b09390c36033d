package dev.dedalus.rewrite;

import dev.dedalus.analysis.ArrivalFree;
import dev.dedalus.analysis.Independence;
import dev.dedalus.analysis.Violation;
import dev.dedalus.placement.Placement;
import dev.dedalus.semantics.CheckedRule;
import java.util.List;
import java.util.Optional;

/**
 * Moves rules that share no changing relation with the rules that stay.
 *
 * <pre>
 * before: leader                       after: leader           collector
 *           ask@p(c) :~ command(c), ..          ask@p(c) :~ ..   votes(c) :- vote(c).
 *           votes(c) :- vote(c).
 * </pre>
 *
 * Precondition (docs/internals/rewrites.md#mutually-independent-decoupling):
 *
 * <ul>
 *   <li>each half is independent of the other ({@link Independence});
 *   <li>the halves do not both send the same relation without an arrival ({@link ArrivalFree}, S1);
 *   <li>every moved rule has a changing literal, and none reads {@code incarnation} (S7).
 * </ul>
 *
 * <p>Proof: an arrival affects only the half that reads it. The unoptimized node can therefore take
 * the steps of both parts one after another, with the same results. Only the first steps of the two
 * parts merge into one step, which would send a common message once instead of twice. The second
 * condition excludes such a message. {@link dev.dedalus.analysis.FirstStepLoss} covers a crash
 * between their commits.
 *
 * <p>Mechanism: the senders of the arrivals that the moved rules read send them to the new part.
 */
final class MutuallyIndependentDecoupling implements Rewrite.PlainDecoupling {
  @Override
  public String name() {
    return "mutually-independent-decoupling";
  }

  @Override
  public Verdict precondition(Placement placement, Step step) {
    try {
      Split split = Split.of(placement, step);
      Optional<Violation> dependence =
          Independence.check(split.stays(), split.moves(), split.edb())
              .or(() -> Independence.check(split.moves(), split.stays(), split.edb()))
              .or(() -> sharedMessage(split));
      if (dependence.isPresent()) {
        throw RefusedException.of(step, dependence.get());
      }
      return new Evidence(split.claims());
    } catch (RefusedException refused) {
      return refused.refusal();
    }
  }

  /** Reports a message that both halves can send in a first step. */
  static Optional<Violation> sharedMessage(Split split) {
    ArrivalFree arrivalFree = ArrivalFree.of(split.placement(), split.part());
    for (CheckedRule moved : split.moves()) {
      String head = moved.rule().head().relation();
      for (CheckedRule staying : split.stays()) {
        if (staying.rule().head().relation().equals(head)
            && arrivalFree.isDerivable(moved)
            && arrivalFree.isDerivable(staying)) {
          String message =
              moved.id() + " and " + staying.id() + " may both send `" + head + "` at the start";
          return Optional.of(Violation.ofHead("S1", moved, message));
        }
      }
    }
    return Optional.empty();
  }

  @Override
  public Placement rewrite(Placement placement, Step step, int number) {
    Split split = Admissible.split(placement, step);
    return placement.with(
        placement.generated(), split.parts(step.into().orElseThrow(), List.of(), List.of()));
  }
}
