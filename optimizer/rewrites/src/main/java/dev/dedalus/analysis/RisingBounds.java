package dev.dedalus.analysis;

import dev.dedalus.semantics.CheckedRule;
import dev.dedalus.semantics.Relation;
import dev.dedalus.semantics.TermTree;
import dev.dedalus.syntax.BodyItem;
import dev.dedalus.syntax.Printer;
import dev.dedalus.syntax.Span;
import dev.dedalus.syntax.Term;
import dev.dedalus.value.Value;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.Set;

/**
 * Proves that a {@code forget} rule permits no fewer rows when its watermarks rise
 * (docs/internals/rewrites.md#watermark-partitioning, condition {@code bound}).
 */
final class RisingBounds {
  private final CheckedRule rule;

  /** The variables whose values in a partition can be lower than in the unsplit node. */
  private final Set<String> lagging = new HashSet<>();

  private final SequencedSet<BodyItem> guards = new LinkedHashSet<>();

  private RisingBounds(CheckedRule rule) {
    this.rule = rule;
  }

  /**
   * Returns the comparisons that keep the rule's subtractions from wrapping.
   *
   * @param registers the watermarks, by the relations that bodies read for them
   */
  static AnalysisResult<List<BodyItem>> guards(
      CheckedRule rule, Map<String, Relation.Register> registers) {
    return new RisingBounds(rule).prove(registers);
  }

  private AnalysisResult<List<BodyItem>> prove(Map<String, Relation.Register> registers) {
    List<BodyItem> uses = new ArrayList<>();
    for (BodyItem item : rule.rule().body()) {
      if (item instanceof BodyItem.Literal read && registers.containsKey(read.relation())) {
        Relation.Register register = registers.get(read.relation());
        if (read.negated()) {
          return refuse(
              read,
              "tests whether the watermark is absent, which it can be in one partition "
                  + "alone; remove the `!` or `else`");
        }
        if (!bind(read, register)) {
          return refuse(
              read,
              "matches a row of the watermark, which differs between partitions; read its"
                  + " value into a new variable, and write `_` for the other columns outside "
                  + "its key");
        }
        uses.add(read.with(register.key().stream().map(read.arguments()::get).toList(), List.of()));
      } else {
        uses.add(item);
      }
    }
    return proveAll(uses);
  }

  private AnalysisResult<List<BodyItem>> proveAll(List<BodyItem> uses) {
    List<BodyItem> tests = new ArrayList<>();
    for (BodyItem item : uses) {
      if (item instanceof BodyItem.Binding(Term.Variable name, Term value, _)
          && lags(value)
          && !lags(name)) {
        lagging.add(name.name());
      } else {
        tests.add(item);
      }
    }
    for (BodyItem item : uses) {

      boolean isProved =
          tests.contains(item) ? guardTest(item) : guard(TermTree.of(item).getLast());
      if (!isProved) {
        return refuse(
            item,
            "could forget a row under a partition's watermark that it must keep under a "
                + "higher one; compare as in `p < h - c`, with a constant c >= 0");
      }
    }
    return new AnalysisResult.Found<>(List.copyOf(guards));
  }

  /**
   * Records the variable for a watermark's value, and returns whether the literal takes any row of
   * its key.
   */
  private boolean bind(BodyItem.Literal read, Relation.Register register) {
    for (int column = 0; column < read.arguments().size(); column++) {
      Term term = read.arguments().get(column);
      if (!register.key().contains(column)
          && !(term instanceof Term.Wildcard)
          && !(column == register.value()
              && term instanceof Term.Variable value
              && lagging.add(value.name()))) {
        return false;
      }
    }
    return true;
  }

  /** Adds the guards of an item, and returns whether it still holds under higher watermarks. */
  private boolean guardTest(BodyItem item) {
    if (TermTree.of(item).stream().noneMatch(this::lags)) {
      return true;
    }
    return item instanceof BodyItem.Comparison test
        && switch (test.comparator()) {
          case LESS, LESS_OR_EQUAL -> !lags(test.left()) && guard(test.right());
          case GREATER, GREATER_OR_EQUAL -> !lags(test.right()) && guard(test.left());
          case EQUAL, NOT_EQUAL -> false;
        };
  }

  /** Adds the guards of a term, and returns whether it then never falls as the watermarks rise. */
  private boolean guard(Term term) {
    if (!lags(term) || term instanceof Term.Variable) {
      return true;
    }
    if (term instanceof Term.Extremum both) {
      return guard(both.left()) && guard(both.right());
    }
    if (!(term instanceof Term.Arithmetic(var operator, Term left, Term right, Span span))
        || !guard(left)) {
      return false;
    }
    long operand = constant(right).orElse(-1L);
    if (operator == Term.Operator.SUBTRACT && operand > 0) {
      Term least = new Term.Constant(Value.of(Long.MIN_VALUE + operand), span);
      guards.add(new BodyItem.Comparison(BodyItem.Comparator.GREATER_OR_EQUAL, left, least, span));
    }
    return operator == Term.Operator.SUBTRACT
        ? operand >= 0
        : operator == Term.Operator.DIVIDE && operand > 0;
  }

  private static Optional<Long> constant(Term term) {
    return switch (term) {
      case Term.Constant(Value.IntValue(long value), _) -> Optional.of(value);
      case Term.Named(_, Value.IntValue(long value), _) -> Optional.of(value);
      case Term.Arithmetic(var operator, Term left, Term right, _) ->
          constant(left)
              .flatMap(a -> constant(right).filter(operator::takes).map(b -> operator.of(a, b)));
      default -> Optional.empty();
    };
  }

  private boolean lags(Term term) {
    return !Collections.disjoint(lagging, TermTree.variables(List.of(term)).keySet());
  }

  private AnalysisResult<List<BodyItem>> refuse(BodyItem item, String reason) {
    String message = "`forget " + rule.rule().head().relation() + "` " + reason;
    return new AnalysisResult.None<>(
        item instanceof BodyItem.Literal literal
            ? Violation.of("bound", rule, literal, message)
            : new Violation("bound", rule.id(), Printer.print(item), item.span(), message));
  }
}
