package dev.dedalus.certificate;

import dev.dedalus.placement.Part;
import dev.dedalus.semantics.CheckedRule;
import dev.dedalus.semantics.GeneratedNames;
import dev.dedalus.semantics.Relation;
import dev.dedalus.syntax.BodyItem;
import dev.dedalus.syntax.Rule;
import dev.dedalus.syntax.Term;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Checks an inlining, which replaces each literal of a relation with the bodies of the relation's
 * rules (docs/internals/rewrites.md#inlining).
 *
 * <p>The relation has a row exactly when one of these bodies holds for it ({@link Substitution}).
 * Every reader is positive and has no aggregate, so the number of derivations of a row does not
 * matter. The readers therefore derive the same facts in the same tick.
 */
final class InliningCheck implements StepCheck {
  private static final String CONDITION = "inline";
  private static final int RULES_MAX = 64;

  @Override
  public VerifiedStep check(PartView view, StatedStep step) throws UnprovenException {
    List<CheckedRule> named = StepCheck.named(view, step, 1);
    String name = named.getFirst().rule().head().relation();
    requireAllOf(view, name, named);
    requireAcyclic(view, name, named);
    List<CheckedRule> readers = readers(view, name);
    if (readers.isEmpty() || readers.size() * named.size() > RULES_MAX) {
      throw UnprovenException.head(
          CONDITION, named.getFirst(), readers.size() + " rules read the relation");
    }
    List<CheckedRule> rules = new ArrayList<>();
    int more = 0;
    for (CheckedRule rule : view.part().rules()) {
      if (!readers.contains(rule)) {
        if (!named.contains(rule)) {
          rules.add(rule);
        }
        continue;
      }
      for (int i = 0; i < named.size(); i++) {
        CheckedRule by = named.get(i);
        rules.add(
            new CheckedRule(
                i == 0 ? rule.id() : "s" + step.number() + "." + (more + i),
                Substitution.in(view, rule.rule(), name, by.rule()),
                Optional.of(Substitution.in(view, rule.shown(), name, by.shown())),
                false));
      }
      more += named.size() - 1;
    }
    SortedMap<String, List<String>> evidence = new TreeMap<>();
    evidence.put("inlined", named.stream().map(CheckedRule::id).toList());
    evidence.put("readers", readers.stream().map(CheckedRule::id).toList());
    return new VerifiedStep(StepCheck.replace(view, view.part().withRules(rules)), evidence);
  }

  /**
   * Requires that the named rules are plain {@code :-} rules of the program, that no other rule
   * derives the relation, and that no other part uses it.
   */
  private static void requireAllOf(PartView view, String name, List<CheckedRule> named)
      throws UnprovenException {
    Optional<Relation> relation = view.relation(name);
    for (CheckedRule rule : named) {
      if (!rule.rule().head().relation().equals(name)
          || !rule.shown().head().relation().equals(name)
          || rule.rule().kind() != Rule.Kind.NOW
          || rule.shown().kind() != Rule.Kind.NOW
          || rule.generatingStep() > 0
          || relation.filter(known -> known.kind() == Relation.Kind.LOCAL).isEmpty()
          || relation.flatMap(Relation::table).isPresent()) {
        throw UnprovenException.head(
            CONDITION,
            rule,
            rule.id() + " is not a plain `:-` rule for the local relation to inline");
      }
      Substitution.requireRow(view, rule);
    }
    for (Part part : view.placement().partsOf(view.part().component())) {
      boolean own = part.name().equals(view.part().name());
      for (CheckedRule rule : part.rules()) {
        boolean derives = GeneratedNames.shown(rule.rule().head().relation()).equals(name);
        if (own ? derives && !named.contains(rule) : derives || reads(rule, name)) {
          throw UnprovenException.head(
              CONDITION,
              rule,
              "\"" + part.name() + "\" has another rule that derives or reads the relation");
        }
      }
    }
  }

  private static boolean reads(CheckedRule rule, String name) {
    return rule.literals().stream()
        .anyMatch(read -> GeneratedNames.shown(read.relation()).equals(name));
  }

  /** Requires that the relation does not depend on itself within a tick. */
  private static void requireAcyclic(PartView view, String name, List<CheckedRule> named)
      throws UnprovenException {
    Set<String> sources = new TreeSet<>();
    named.forEach(rule -> rule.literals().forEach(read -> sources.add(read.relation())));
    int before;
    do {
      before = sources.size();
      for (CheckedRule rule : view.part().rules()) {
        if (rule.rule().kind() == Rule.Kind.NOW
            && sources.contains(rule.rule().head().relation())) {
          rule.literals().forEach(read -> sources.add(read.relation()));
        }
      }
    } while (sources.size() > before);
    if (sources.contains(name)) {
      throw UnprovenException.head(CONDITION, named.getFirst(), "`" + name + "` depends on itself");
    }
  }

  private static List<CheckedRule> readers(PartView view, String name) throws UnprovenException {
    List<CheckedRule> readers = new ArrayList<>();
    for (CheckedRule rule : view.part().rules()) {
      if (!reads(rule, name)) {
        continue;
      }
      int positive = 0;
      for (BodyItem.Literal read : rule.literals()) {
        if (GeneratedNames.shown(read.relation()).equals(name)) {
          positive++;
          boolean whole =
              read.arguments().stream()
                  .allMatch(term -> term instanceof Term.Variable || term instanceof Term.Wildcard);
          if (read.negated() || !read.relation().equals(name) || positive > 1 || !whole) {
            throw UnprovenException.literal(
                CONDITION,
                read,
                "the relation must be read once, without negation, and with only variables as arguments");
          }
        }
      }
      Rule.Head head = rule.shown().head();
      boolean sets =
          rule.rule().head().arguments().stream().noneMatch(Term.Aggregate.class::isInstance)
              && head.rows().isEmpty()
              && head.relation().equals(rule.rule().head().relation());
      boolean written =
          !rule.implied() && rule.generatingStep() == 0 && rule.shown().kind().isWritten();
      if (!sets || !written) {
        throw UnprovenException.head(
            CONDITION, rule, rule.id() + " aggregates, or was generated by a rewrite");
      }
      readers.add(rule);
    }
    return readers;
  }
}
