package dev.dedalus.rewrite;

import dev.dedalus.analysis.Violation;
import dev.dedalus.placement.Part;
import dev.dedalus.placement.Placement;
import dev.dedalus.semantics.CheckedRule;
import dev.dedalus.semantics.Relation;
import dev.dedalus.syntax.BodyItem;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Protects the components that read {@code self::clock} from all rewrites except those for shards
 * and {@link RoleDecoupling}, {@link KeyedDecoupling} and {@link JointDecoupling}, which have their
 * own conditions. The clock accompanies every arrival, so it joins all of them, and two processes
 * would read two clocks.
 *
 * <p>The {@link Relation#SIGNALS} are inputs of one process that can come in any tick, or never.
 * They also allow the rewrites after which the rules that stay behave as before for every input,
 * provided that the readers of signals are among those rules.
 */
final class ClockReaders {

  private static final Set<String> ALLOWED_BESIDE_SIGNALS =
      Set.of(
          "factoring",
          "naming",
          "mutually-independent-decoupling",
          RoleDecoupling.NAME,
          "functional-decoupling",
          "monotone-decoupling");

  private ClockReaders() {}

  /** Refuses a step whose own part reads the clock. */
  static Optional<Refusal> beforeStep(Placement placement, Step step) {
    return refusal(
        placement,
        step,
        part -> part.name().equals(step.component()) && forbids(placement, part, step));
  }

  /**
   * Refuses a step that has changed another part which reads the clock, such as a receiver, or that
   * has moved or changed a rule with a signal.
   */
  static Optional<Refusal> afterStep(Placement before, Step step, Placement after) {
    return refusal(
        before,
        step,
        part ->
            !after.parts().contains(part)
                && (forbids(before, part, step)
                    || (!isRelay(step) && !retainsSignalRules(part, after))));
  }

  private static Optional<Refusal> refusal(
      Placement placement, Step step, Predicate<Part> isViolated) {
    return placement.parts().stream()
        .filter(placement::observesSteps)
        .filter(isViolated)
        .findFirst()
        .map(part -> RefusedException.of(step, violation(part)).refusal());
  }

  /** A rewrite could take work out of a budget, so a part that uses one is only relayed. */
  private static boolean forbids(Placement placement, Part part, Step step) {
    boolean isAllowed =
        isRelay(step)
            || (ALLOWED_BESIDE_SIGNALS.contains(step.rewrite()) && !part.reads(Relation.BUDGET));
    boolean isBehindCoordinator =
        step.rewrite().equals("co-hash-partitioning")
            && placement.jointGateTo(part.name()).isPresent();
    if (step.rewrite().equals(KeyedDecoupling.NAME)
        || step.rewrite().equals(JointDecoupling.NAME)
        || isBehindCoordinator) {
      return Relation.SIGNALS.stream().anyMatch(name -> placement.readsSignal(part, name));
    }
    return (placement.readsClock(part) && !step.rewrite().equals(RoleDecoupling.NAME))
        || !isAllowed;
  }

  /** A relay leaves all rules in their process. */
  private static boolean isRelay(Step step) {
    return step.rewrite().equals("relay");
  }

  private static boolean retainsSignalRules(Part part, Placement after) {
    List<CheckedRule> pinned =
        part.rules().stream()
            .filter(rule ->
                Relation.SIGNALS.stream().anyMatch(rule::reads)
                    || rule.rule().head().relation().equals(Relation.BUDGET))
            .toList();
    return after.parts().stream()
        .anyMatch(one -> one.name().equals(part.name()) && one.rules().containsAll(pinned));
  }

  private static Violation violation(Part part) {
    String read =
        Stream.concat(Stream.of(Relation.CLOCK), Relation.SIGNALS.stream())
            .filter(part::reads)
            .findFirst()
            .orElseThrow();
    CheckedRule rule =
        part.rules().stream().filter(one -> one.reads(read)).findFirst().orElseThrow();
    BodyItem.Literal literal =
        rule.literals().stream()
            .filter(one -> one.relation().equals(read))
            .findFirst()
            .orElseThrow();
    return Violation.of(
        "clock",
        rule,
        literal,
        part.component()
            + " reads "
            + (read.equals(Relation.CLOCK) ? "the clock" : "`" + read + "`")
            + " of one process, so only `sharded by` can scale it");
  }
}
