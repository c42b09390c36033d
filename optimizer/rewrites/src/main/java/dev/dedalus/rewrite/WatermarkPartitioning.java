package dev.dedalus.rewrite;

import dev.dedalus.analysis.Violation;
import dev.dedalus.analysis.WatermarkProgress;
import dev.dedalus.analysis.Watermarks;
import dev.dedalus.placement.Gate;
import dev.dedalus.placement.Part;
import dev.dedalus.placement.Placement;
import dev.dedalus.semantics.CheckedRule;
import dev.dedalus.syntax.BodyItem;
import dev.dedalus.syntax.Printer;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.stream.Stream;

/**
 * Partitions a part by key, and gives each partition its own copy of the registers that only {@code
 * forget} rules read.
 *
 * <pre>
 * before: unit                              after: unit 0 .. n - 1 by p, each with its own highest
 *   highest(p) :- put(_, _, p, _).            highest(p) :- put(_, _, p, _).
 *   forget page(p, _) :-                      forget page(p, _) :-
 *     highest(h), p &lt; h - 100.                  highest(h), p &lt; h - 100, h &gt;= MIN + 100.
 * </pre>
 *
 * Precondition: the registers without a key in the step satisfy {@link Watermarks} and {@link
 * WatermarkProgress}, and the remaining rules allow {@link CoHashPartitioning}.
 *
 * <p>Proof (docs/internals/rewrites.md#watermark-partitioning): a partition's watermark never
 * exceeds that of the unsplit node. That node may therefore forget each row that a partition
 * forgets, and it may keep all others.
 */
final class WatermarkPartitioning implements Rewrite.Partitioning {
  @Override
  public String name() {
    return "watermark-partitioning";
  }

  /** Partitions as many registers as it can, because a local one takes space in every partition. */
  @Override
  public Step complete(Placement placement, Step step) {
    try {
      Watermarks local = unkeyed(placement, step).eligible();
      Step complete = StepKeys.complete(placement, local.remainder(), step);
      for (String name : local.registers().keySet()) {
        Watermarks fewer = local.filter(other -> !other.equals(name));
        Optional<Step> keyed = fewer.isEmpty() ? Optional.empty() : agreeing(fewer, step);
        if (keyed.isPresent()) {
          local = fewer;
          complete = keyed.get();
        }
      }
      return local.isEmpty() ? step : complete;
    } catch (RefusedException refused) {
      return step;
    }
  }

  private static Optional<Step> agreeing(Watermarks local, Step step) {
    try {
      Step complete = StepKeys.complete(local.placement(), local.remainder(), step);
      var _ = StepKeys.claims(local.placement(), local.remainder(), complete);
      return Optional.of(complete);
    } catch (RefusedException refused) {
      return Optional.empty();
    }
  }

  @Override
  public Verdict precondition(Placement placement, Step step) {
    try {
      if (placement.gateAt(step.component()).filter(Gate::hasLinksUp).isPresent()) {
        throw RefusedException.wrongStep(step, "a part with links up cannot have local watermarks");
      }
      Watermarks local = unkeyed(placement, step);
      require(step, local.violation());
      Part remainder = local.remainder();
      SequencedMap<String, List<String>> claims = new LinkedHashMap<>();
      claims.put("watermarks", List.copyOf(local.registers().keySet()));
      claims.put(
          "guards",
          local.part().rules().stream()
              .flatMap(rule ->
                  local.guards(rule).stream().map(guard -> rule.id() + ": " + Printer.print(guard)))
              .toList());
      claims.putAll(StepKeys.claims(placement, remainder, step));
      require(
          step,
          WatermarkProgress.check(local, StepKeys.distribution(placement, remainder, step).keys()));
      return new Evidence(claims);
    } catch (RefusedException refused) {
      return refused.refusal();
    }
  }

  private static void require(Step step, Optional<Violation> violation) throws RefusedException {
    if (violation.isPresent()) {
      throw RefusedException.of(step, violation.get());
    }
  }

  private static Watermarks unkeyed(Placement placement, Step step) throws RefusedException {
    Watermarks found =
        Watermarks.readByForget(placement, WholePart.keyed(placement, step))
            .filter(name -> !step.keys().containsKey(name));
    if (found.isEmpty()) {
      throw RefusedException.wrongStep(
          step,
          "no `forget` rule of \""
              + step.component()
              + "\" reads a register without a partition key: use co-hash-partitioning");
    }
    return found;
  }

  @Override
  public Placement rewrite(Placement placement, Step step, int number) {
    Watermarks local = Admissible.of(() -> unkeyed(placement, step));
    List<CheckedRule> rules =
        local.part().rules().stream().map(rule -> guarded(rule, local.guards(rule))).toList();
    return Partitions.of(
        placement,
        local.part().withRules(rules),
        step,
        Admissible.of(() -> StepKeys.distribution(placement, local.remainder(), step)));
  }

  private static CheckedRule guarded(CheckedRule rule, List<BodyItem> guards) {
    return rule.changed(
        rule.id(),
        one -> one.with(one.head(), Stream.concat(one.body().stream(), guards.stream()).toList()));
  }
}
