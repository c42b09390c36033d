package dev.dedalus.rewrite;

import dev.dedalus.analysis.Violation;
import dev.dedalus.placement.Part;
import dev.dedalus.placement.Placement;
import dev.dedalus.semantics.CheckedRule;
import dev.dedalus.semantics.Relation;
import dev.dedalus.syntax.BodyItem;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Protects the components that read {@code self::clock} from all rewrites except those for shards.
 * The clock accompanies every arrival, so it joins all of them, and two processes would read two
 * clocks. The same holds for {@link Relation#SIGNALS}, except under a relay, which leaves all rules
 * in their process.
 */
final class ClockReaders {
  private ClockReaders() {}

  /** Refuses a step whose own part reads the clock. */
  static Optional<Refusal> beforeStep(Placement placement, Step step) {
    return refusal(placement, step, part -> part.name().equals(step.component()));
  }

  /** Refuses a step that has changed another part which reads the clock, such as a receiver. */
  static Optional<Refusal> afterStep(Placement before, Step step, Placement after) {
    return refusal(before, step, part -> !after.parts().contains(part));
  }

  private static Optional<Refusal> refusal(
      Placement placement, Step step, Predicate<Part> isChanged) {
    return placement.parts().stream()
        .filter(step.rewrite().equals("relay") ? placement::readsClock : placement::observesSteps)
        .filter(isChanged)
        .findFirst()
        .map(part -> RefusedException.of(step, violation(part)).refusal());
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
