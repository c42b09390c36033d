package dev.dedalus.analysis;

import static dev.dedalus.analysis.FirstStepRules.head;

import dev.dedalus.placement.CarryingParts;
import dev.dedalus.placement.KeptRelations;
import dev.dedalus.placement.Part;
import dev.dedalus.placement.Placement;
import dev.dedalus.semantics.CheckedRule;
import dev.dedalus.semantics.GeneratedNames;
import dev.dedalus.semantics.Relation;
import dev.dedalus.syntax.BodyItem;
import dev.dedalus.syntax.Rule;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Checks that clients cannot notice if a crash loses the first step of one process after another
 * process of its logical node has committed its own.
 *
 * <pre>
 * seen(k)       :+ age(k, _).               // volatile
 * age(k, n + 1) :+ age(k, n), !seen(k).     // durable: each partition would count its own starts
 * </pre>
 *
 * The condition is in docs/internals/rewrites.md#first-steps, and its proof in
 * docs/internals/recovery.md#consistency-of-the-wals.
 */
public final class FirstStepLoss {
  /** The name of the condition in refusals. */
  public static final String CONDITION = "first-step";

  private final Placement placement;
  private final Part part;
  private final Set<String> durable;
  private final Set<String> volatiles = new HashSet<>();

  /** The part's built-in relations and gate channels that can differ between two first steps. */
  private final Set<String> varying = new HashSet<>();

  private FirstStepLoss(Placement placement, Part part) {
    this.placement = placement;
    this.part = part;
    this.durable = Set.copyOf(KeptRelations.of(placement, part));
    for (CheckedRule rule : part.rules()) {
      if (rule.rule().kind() == Rule.Kind.NEXT && !durable.contains(head(rule))) {
        volatiles.add(head(rule));
      }
      for (BodyItem.Literal literal : rule.literals()) {
        placement
            .relation(part.component(), literal.relation())
            .map(Relation::kind)
            .filter(kind -> kind == Relation.Kind.INCARNATION || kind == Relation.Kind.SIGNAL)
            .ifPresent(_ -> varying.add(literal.relation()));
      }
    }
    varying.addAll(FirstStepRules.firstBatch(placement, part));
    // A start rebuilds what `new` has seen from the recovered rows.
    durable.forEach(name -> volatiles.remove(name + GeneratedNames.SEEN));
  }

  /** Returns the first violation in any part. */
  public static Optional<Violation> check(Placement placement) {
    return placement.parts().stream()
        .filter(part -> CarryingParts.commitsSeparately(placement, part))
        .filter(part -> noticesRestarts(placement, part.component()))
        .flatMap(part -> new FirstStepLoss(placement, part).violation().stream())
        .findFirst();
  }

  private static boolean noticesRestarts(Placement placement, String component) {
    return placement.partsOf(component).stream()
        .map(part -> new FirstStepLoss(placement, part))
        .anyMatch(one -> !one.volatiles.isEmpty() || !one.varying.isEmpty() || one.readsClock());
  }

  /** The elapsed time can be reset by a restart. */
  private boolean readsClock() {
    return part.rules().stream().anyMatch(rule -> rule.reads(Relation.CLOCK));
  }

  private Optional<Violation> violation() {
    FirstStepRules rules = new FirstStepRules(placement, part, durable);
    return rules.live().stream()
        // Authors can find their own rules more easily than those that a declaration implies.
        .sorted(
            Comparator.comparing(CheckedRule::implied)
                .thenComparing(rule -> !durable.contains(head(rule))))
        .flatMap(rule -> violation(rule, rules).stream())
        .findFirst();
  }

  private Optional<Violation> violation(CheckedRule rule, FirstStepRules rules) {
    List<String> inputs = rules.inputs(rule);
    Optional<String> effect;
    if (FirstStepRules.derives(rule) && durable.contains(head(rule))) {
      effect =
          inputs.stream()
              .filter(name -> volatiles.contains(name) || varying.contains(name))
              .findFirst()
              .map(name ->
                  "can change the durable %s at every start, because it depends on %s%s"
                      .formatted(
                          quoted(head(rule)),
                          volatiles.contains(name) ? "the volatile " : "",
                          quoted(name)));
    } else {
      effect =
          inputs.stream()
              .filter(name -> durable.contains(name) && !rules.preserves(name))
              .findFirst()
              .flatMap(name ->
                  boundToIncarnation(rule, inputs)
                      .map(action ->
                          "%s at a start, depending on the durable %s, which the same step can change"
                              .formatted(action, quoted(name))));
    }
    return effect.map(text ->
        Violation.ofHead(
            CONDITION,
            rule,
            "%s %s, and the processes of `%s` commit their first steps separately"
                .formatted(rule.id(), text, part.component())));
  }

  /** Describes the result of a rule, if an earlier incarnation could not have produced it. */
  private Optional<String> boundToIncarnation(CheckedRule rule, List<String> inputs) {
    String name = head(rule);
    return switch (rule.rule().kind()) {
      case NOW, NEXT ->
          Optional.of("fills the volatile " + quoted(name)).filter(_ -> volatiles.contains(name));
      case FORGET -> Optional.of("forgets rows of " + quoted(name));
      case SEND ->
          inputs.stream().anyMatch(varying::contains)
                  || placement.partsOf(part.component()).stream().anyMatch(own -> own.reads(name))
              ? Optional.of("sends " + quoted(name))
              : Optional.empty();
      case AFTER -> Optional.empty();
    };
  }

  private static String quoted(String relation) {
    return "`" + GeneratedNames.shown(relation) + "`";
  }
}
