package dev.dedalus.rewrite;

import dev.dedalus.analysis.EdbRelations;
import dev.dedalus.analysis.Independence;
import dev.dedalus.analysis.SharedInputs;
import dev.dedalus.analysis.Violation;
import dev.dedalus.placement.KeptRelations;
import dev.dedalus.placement.Part;
import dev.dedalus.placement.Placement;
import dev.dedalus.semantics.CheckedRule;
import dev.dedalus.syntax.Rule;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;

/**
 * Moves rules that share only channels with the rules that stay.
 *
 * <pre>
 * before: server                           after: server              learner
 *           learn@p(s) :~ chosen(s), ..             learn@p(s) :~ ..    log(s) :- learn(s).
 *           log(s) :- learn(s).
 * </pre>
 *
 * Precondition (docs/internals/rewrites.md#role-decoupling): that of {@link
 * MutuallyIndependentDecoupling}, except that a half may read the channels on which the other
 * sends. Both may also read a periodic timer, and one may read the clock ({@link SharedInputs}).
 *
 * <p>Proof: a message may have any delay, even if a node sends it to itself. The unoptimized node
 * can therefore take the steps of both parts one after another. Its crash loses all messages to
 * itself, and so does the reset of a restart group that contains every part.
 *
 * <p>Mechanism: the senders of the arrivals that the moved rules read send them to the new part.
 * All parts of the component restart together ({@link dev.dedalus.placement.CarryingParts}).
 */
public final class RoleDecoupling implements Rewrite {
  /** The name of the step in plans. */
  public static final String NAME = "role-decoupling";

  RoleDecoupling() {}

  @Override
  public String name() {
    return NAME;
  }

  @Override
  public Verdict precondition(Placement placement, Step step) {
    try {
      Split split = Split.of(placement, step);
      EdbRelations edb = split.edb();
      Set<String> timers = split.shared();
      timers.retainAll(placement.unkeyedTimers(split.part()));
      Optional<Violation> violation =
          Independence.apartFromChannels(split.stays(), split.moves(), timers, edb)
              .or(() -> Independence.apartFromChannels(split.moves(), split.stays(), timers, edb))
              .or(() -> MutuallyIndependentDecoupling.sharedMessage(split))
              .or(() -> SharedInputs.checkTimers(edb, timers))
              .or(() -> SharedInputs.checkClock(edb));
      if (violation.isPresent()) {
        throw RefusedException.of(step, violation.get());
      }
      SequencedMap<String, List<String>> claims = split.claims();
      claims.put("shared", List.copyOf(timers));
      return new Evidence(claims);
    } catch (RefusedException refused) {
      return refused.refusal();
    }
  }

  /**
   * Refuses to forward retained rows within a durable role that sends to another part. A row that
   * is forwarded again after a crash could cause a message which the unoptimized node has lost in
   * that crash.
   */
  static void requireNoLateMessage(Split split, Step step) throws RefusedException {
    Placement placement = split.placement();
    Part part = split.part();
    if (!placement.hasRoles(part) || KeptRelations.of(placement, part).isEmpty()) {
      return;
    }
    for (CheckedRule rule : part.rules()) {
      for (Part other : placement.partsOf(part.component())) {
        if (rule.rule().kind() == Rule.Kind.SEND
            && !other.name().equals(part.name())
            && other.reads(rule.rule().head().relation())) {
          throw RefusedException.of(
              step,
              Violation.ofHead(
                  "roles",
                  rule,
                  "%s sends to `%s` of the same node, and forwarded rows could delay that message beyond a crash"
                      .formatted(rule.id(), other.name())));
        }
      }
    }
  }

  @Override
  public Placement rewrite(Placement placement, Step step, int number) {
    Split split = Admissible.split(placement, step);
    return placement
        .with(placement.generated(), split.parts(step.into().orElseThrow(), List.of(), List.of()))
        .withRolesIn(split.part().component());
  }
}
