package dev.dedalus.rewrite;

import dev.dedalus.analysis.CommonBody;
import dev.dedalus.placement.Part;
import dev.dedalus.placement.Placement;
import dev.dedalus.semantics.CheckedRule;
import dev.dedalus.semantics.Relation;
import dev.dedalus.syntax.BodyItem;
import dev.dedalus.syntax.Rule;
import dev.dedalus.syntax.Span;
import dev.dedalus.syntax.Term;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;

/**
 * Extracts a join that several rules share into a new relation, so that the rest of these rules can
 * move.
 *
 * <pre>
 * before: kept(k, x) :- item(k, x), wanted(k).
 *         done@c(id) :~ item(j, y), wanted(j), asked(c, id, y).
 * after:  kept's1(k, x) :- item(k, x), wanted(k).
 *         kept(k, x) :- kept's1(k, x).
 *         done@c(id) :~ kept's1(j, y), asked(c, id, y).
 * </pre>
 *
 * Precondition (docs/internals/rewrites.md#naming): the rules have at least two changing literals
 * in common ({@link CommonBody}). No rule aggregates, because the new relation has only the columns
 * that some rule uses elsewhere, and can have fewer rows than the join.
 *
 * <p>Proof: the new relation holds in exactly the ticks in which the common literals hold together.
 * Each rule therefore derives or sends the same facts in the same tick.
 *
 * <p>Mechanism: the rules keep their ids, so that a later step can move them. The rule of the new
 * relation is generated. This is one of the normalizing rewrites in section 3 of the paper's
 * technical report.
 */
final class Naming implements Rewrite {
  @Override
  public String name() {
    return "naming";
  }

  @Override
  public Verdict precondition(Placement placement, Step step) {
    try {
      CommonBody common = common(placement, WholePart.of(placement, step), step);
      SequencedMap<String, List<String>> claims = new LinkedHashMap<>();
      claims.put("joining", common.uses().keySet().stream().map(CheckedRule::id).toList());
      claims.put("columns", common.columns().stream().map(Relation.Column::name).toList());
      return new Evidence(claims);
    } catch (RefusedException refused) {
      return refused.refusal();
    }
  }

  private static CommonBody common(Placement placement, Part part, Step step)
      throws RefusedException {
    List<CheckedRule> named =
        NamedRules.of(part, step, 2, "name two or more rules that share a join");
    return RefusedException.unlessFound(step, CommonBody.of(placement, part, named));
  }

  @Override
  public Placement rewrite(Placement placement, Step step, int number) {
    Part part = Admissible.part(placement, step);
    CommonBody common = Admissible.of(() -> common(placement, part, step));
    CheckedRule first = common.uses().firstEntry().getKey();
    String name = first.rule().head().relation() + "'s" + number;
    List<CheckedRule> rules = new ArrayList<>();
    for (CheckedRule rule : part.rules()) {
      CommonBody.Use use = common.uses().get(rule);
      if (use == null) {
        rules.add(rule);
        continue;
      }
      if (rule.equals(first)) {
        rules.add(rule.changed("s" + number + ".1", form -> joined(form, name, use)));
      }
      rules.add(rule.changed(rule.id(), form -> reading(form, name, use)));
    }
    return placement.with(
        new Relation(name, Relation.Kind.LOCAL, common.columns(), Optional.empty()),
        WholePart.replaced(placement, part, List.of(part.withRules(rules))));
  }

  private static Rule joined(Rule rule, String name, CommonBody.Use use) {
    List<Term> variables = use.variables();
    Rule.Head head = new Rule.Head(name, Optional.empty(), variables, List.of(), Span.NONE);
    List<BodyItem> body = use.places().stream().map(rule.body()::get).toList();
    return new Rule(Rule.Kind.NOW, head, body, rule.span());
  }

  /** Rewrites a rule to read the new relation, followed by the rest of its body. */
  private static Rule reading(Rule rule, String name, CommonBody.Use use) {
    List<BodyItem> body = new ArrayList<>();
    body.add(new BodyItem.Literal(false, false, name, use.variables(), List.of(), Span.NONE));
    for (int i = 0; i < rule.body().size(); i++) {
      if (!use.places().contains(i)) {
        body.add(rule.body().get(i));
      }
    }
    return new Rule(rule.kind(), rule.head(), body, rule.span());
  }
}
