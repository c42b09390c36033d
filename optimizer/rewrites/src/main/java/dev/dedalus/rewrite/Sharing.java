package dev.dedalus.rewrite;

import dev.dedalus.analysis.FanOut;
import dev.dedalus.placement.Part;
import dev.dedalus.placement.Placement;
import dev.dedalus.semantics.CheckedRule;
import dev.dedalus.semantics.Relation;
import dev.dedalus.semantics.TermTree;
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
 * Merges the broadcasts of rules that send the same message to the same nodes, so that the
 * broadcast can move. It is {@link Factoring} for several rules.
 *
 * <pre>
 * before: p2a@a(b, s, x) :~ leads(b), fresh(s, x), acceptor(a).
 *         p2a@a(b, s, x) :~ leads(b), again(s, x), acceptor(a).
 * after:  p2a's1(b, s, x) :- leads(b), fresh(s, x).
 *         p2a's1(b, s, x) :- leads(b), again(s, x).
 *         p2a@a(b, s, x) :~ p2a's1(b, s, x), acceptor(a).
 * </pre>
 *
 * Precondition (docs/internals/rewrites.md#sharing): the rules send the same relation. The halves
 * of their bodies that select the destinations are equal up to variable names, and read no changing
 * relation ({@link FanOut}).
 *
 * <p>Proof: the new relation is the union of the rows that the rules select. The destinations of a
 * row depend only on the row, and are the same in every rule. The node therefore sends the same
 * messages in the same tick. A single rule now sends them, as case (i) of S1 requires for a later
 * decoupling.
 *
 * <p>Mechanism: the broadcast keeps the id of the first rule, so that a later step can move it. The
 * rules of the new relation are generated. This is one of the normalizing rewrites in section 3 of
 * the paper's technical report.
 */
final class Sharing implements Rewrite {
  @Override
  public String name() {
    return "sharing";
  }

  @Override
  public Verdict precondition(Placement placement, Step step) {
    try {
      Part part = WholePart.of(placement, step);
      SequencedMap<CheckedRule, FanOut> rules = rules(placement, part, step);
      SequencedMap<String, List<String>> claims = new LinkedHashMap<>();
      claims.put("shared", rules.keySet().stream().map(CheckedRule::id).toList());
      claims.put("receivers", rules.firstEntry().getValue().shape());
      return new Evidence(claims);
    } catch (RefusedException refused) {
      return refused.refusal();
    }
  }

  /** The named rules in the order of the part, each with its two halves. */
  private static SequencedMap<CheckedRule, FanOut> rules(Placement placement, Part part, Step step)
      throws RefusedException {
    List<CheckedRule> named =
        NamedRules.of(part, step, 2, "name two or more rules that share a broadcast");
    SequencedMap<CheckedRule, FanOut> found = new LinkedHashMap<>();
    for (CheckedRule rule : named) {
      FanOut fanOut = RefusedException.unlessFound(step, FanOut.of(placement, part, rule));
      found.put(rule, fanOut);
      var first = found.firstEntry();
      var difference = FanOut.difference(first.getKey(), first.getValue(), rule, fanOut);
      if (difference.isPresent()) {
        throw RefusedException.of(step, difference.get());
      }
    }
    return found;
  }

  @Override
  public Placement rewrite(Placement placement, Step step, int number) {
    Part part = Admissible.part(placement, step);
    SequencedMap<CheckedRule, FanOut> shared = Admissible.of(() -> rules(placement, part, step));
    String message = shared.firstEntry().getKey().rule().head().relation();
    String name = message + "'s" + number;
    List<CheckedRule> rules = new ArrayList<>();
    int halves = 0;
    for (CheckedRule rule : part.rules()) {
      FanOut fanOut = shared.get(rule);
      if (fanOut == null) {
        rules.add(rule);
        continue;
      }
      halves++;
      rules.add(rule.changed("s" + number + "." + halves, form -> local(form, name, fanOut)));
      if (halves == 1) {
        rules.add(rule.changed(rule.id(), form -> broadcast(placement, form, name, fanOut)));
      }
    }
    List<Relation.Column> columns =
        placement.relation(part.component(), message).orElseThrow().columns();
    return placement.with(
        new Relation(name, Relation.Kind.LOCAL, columns, Optional.empty()),
        WholePart.replaced(placement, part, List.of(part.withRules(rules))));
  }

  private static Rule local(Rule rule, String name, FanOut fanOut) {
    Rule.Head head =
        new Rule.Head(name, Optional.empty(), rule.head().arguments(), List.of(), Span.NONE);
    return new Rule(Rule.Kind.NOW, head, FanOut.items(rule, fanOut.local()), rule.span());
  }

  /** Builds the shared broadcast from the first rule, with a distinct variable in each column. */
  private static Rule broadcast(Placement placement, Rule rule, String name, FanOut fanOut) {
    Rule.Head head = rule.head();
    List<BodyItem> sending = FanOut.items(rule, fanOut.sending());
    List<Term> taken = new ArrayList<>(TermTree.of(head));
    sending.forEach(item -> taken.addAll(TermTree.of(item)));
    FreshNames names = new FreshNames(placement, taken);
    List<Term> columns = new ArrayList<>();
    for (Term argument : head.arguments()) {
      columns.add(
          argument instanceof Term.Variable && !columns.contains(argument)
              ? argument
              : new Term.Variable(names.take("x" + (columns.size() + 1)), Span.NONE));
    }
    List<BodyItem> body = new ArrayList<>();
    body.add(new BodyItem.Literal(false, false, name, columns, List.of(), Span.NONE));
    body.addAll(sending);
    Rule.Head sent =
        new Rule.Head(head.relation(), head.location(), columns, List.of(), head.span());
    return new Rule(rule.kind(), sent, body, rule.span());
  }
}
