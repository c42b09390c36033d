package dev.dedalus.certificate.watermark;

import dev.dedalus.semantics.CheckedRule;
import dev.dedalus.semantics.GeneratedNames;
import dev.dedalus.semantics.Relation;
import dev.dedalus.semantics.TermTree;
import dev.dedalus.syntax.BodyItem;
import dev.dedalus.syntax.Span;
import dev.dedalus.syntax.Term;
import dev.dedalus.value.Value;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Checks the condition {@code bound} for one {@code forget} rule, by counting. A variable that
 * depends on a watermark must have one definition, and all its other occurrences must be in places
 * where a higher value cannot falsify the body.
 */
final class BoundCheck {
  private final CheckedRule rule;
  private final List<Term> defined = new ArrayList<>();
  private final List<Term> harmless = new ArrayList<>();
  private final List<BodyItem> guards = new ArrayList<>();

  private BoundCheck(CheckedRule rule) {
    this.rule = rule;
  }

  /** Returns the guards on which the proof rests. */
  static List<BodyItem> require(CheckedRule rule, Map<String, Relation.Register> registers)
      throws WatermarkException {
    BoundCheck check = new BoundCheck(rule);
    for (BodyItem.Literal literal : rule.literals()) {
      Relation.Register register = registers.get(GeneratedNames.shown(literal.relation()));
      if (register != null) {
        check.define(literal, register);
      }
    }
    check.visitBody();
    List<Term> all = TermTree.all(TermTree.of(rule.rule()));
    for (Term variable : check.defined) {
      check.expect(
          Collections.frequency(all, variable)
              == 1 + Collections.frequency(check.harmless, variable));
    }
    return check.guards.stream().distinct().toList();
  }

  private void define(BodyItem.Literal literal, Relation.Register register)
      throws WatermarkException {
    expect(!literal.negated());
    for (int i = 0; i < literal.arguments().size(); i++) {
      Term term = literal.arguments().get(i);
      if (i == register.value() && term instanceof Term.Variable) {
        defined.add(term);
      } else {
        expect(term instanceof Term.Wildcard || register.key().contains(i));
      }
    }
  }

  private void visitBody() {
    Set<BodyItem> definitions = new HashSet<>();
    for (BodyItem item : rule.rule().body()) {
      if (item instanceof BodyItem.Binding(Term.Variable name, Term value, _) && depends(value)) {
        defined.add(name);
        definitions.add(item);
      }
    }
    for (BodyItem item : rule.rule().body()) {
      if (item instanceof BodyItem.Comparison test) {
        switch (test.comparator()) {
          case LESS, LESS_OR_EQUAL -> visit(test.right());
          case GREATER, GREATER_OR_EQUAL -> visit(test.left());
          case EQUAL, NOT_EQUAL -> {}
        }
      } else if (item instanceof BodyItem.Binding binding && definitions.contains(item)) {
        visit(binding.expression());
      }
    }
  }

  /** Descends through the operations that preserve order. */
  private void visit(Term term) {
    if (term instanceof Term.Variable) {
      harmless.add(term);
    } else if (term instanceof Term.Extremum extremum) {
      visit(extremum.left());
      visit(extremum.right());
    } else if (term instanceof Term.Arithmetic(var operator, Term left, Term right, Span span)
        && depends(left)
        && evaluate(right) instanceof Value.IntValue(long by)) {
      if (operator == Term.Operator.SUBTRACT && by > 0) {
        visit(left);
        guards.add(
            new BodyItem.Comparison(
                BodyItem.Comparator.GREATER_OR_EQUAL,
                left,
                new Term.Constant(Value.of(by + Long.MIN_VALUE), span),
                span));
      } else if ((operator == Term.Operator.SUBTRACT && by == 0)
          || (operator == Term.Operator.DIVIDE && by > 0)) {
        visit(left);
      }
    }
  }

  private static @Nullable Value evaluate(Term term) {
    return switch (term) {
      case Term.Constant constant -> constant.value();
      case Term.Named named -> named.value();
      case Term.Arithmetic both ->
          evaluate(both.left()) instanceof Value.IntValue(long a)
                  && evaluate(both.right()) instanceof Value.IntValue(long b)
              ? both.operator().apply(a, b)
              : null;
      default -> null;
    };
  }

  private boolean depends(Term term) {
    return TermTree.all(List.of(term)).stream().anyMatch(defined::contains);
  }

  private void expect(boolean holds) throws WatermarkException {
    WatermarkException.require(
        holds, "bound", rule.id() + " may permit fewer rows under a higher watermark");
  }
}
