package dev.dedalus.semantics;

import dev.dedalus.syntax.BodyItem;
import dev.dedalus.syntax.Rule;
import dev.dedalus.syntax.Term;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Finds the relations that make a rule fire again and again, with nothing in the rule to stop it.
 * Only such rules can keep messages circulating unconditionally.
 *
 * <p>This is a heuristic for a warning, so it prefers silence. A rule can stop a loop if it tests
 * changing values, negates, needs a second changing relation, counts down, or moves on to the next
 * instance of a component. Looking up rows that never disappear does not stop a loop.
 */
public final class LoopTriggers {
  private final CheckedProgram program;
  private final Component component;
  private final Set<String> changing = new HashSet<>();
  private final Map<String, List<Rule>> deriving = new HashMap<>();

  /** Relations whose rules can produce values that did not occur before. */
  private final Set<String> computed = new HashSet<>();

  /** Constant relations that lead from one instance to another and never wrap around. */
  private final Set<String> successors = new HashSet<>();

  /** Tables from which no row disappears, unless a register replaces it. */
  private final Set<String> lasting = new HashSet<>();

  /** Analyzes the rules of a component. */
  public LoopTriggers(CheckedProgram program, Component component) {
    this.program = program;
    this.component = component;
    findChanging();
    for (CheckedRule rule : component.rules()) {
      String head = rule.shown().head().relation();
      if (!rule.implied()) {
        deriving.computeIfAbsent(head, _ -> new ArrayList<>()).add(rule.shown());
      }
      if (rule.copiesItself()) {
        lasting.add(head);
      }
    }
    deriving.forEach((head, rules) -> {
      if (rules.stream().anyMatch(this::computes)) {
        computed.add(head);
      }
      if (!changing.contains(head) && rules.stream().allMatch(LoopTriggers::stepsToNextInstance)) {
        successors.add(head);
      }
    });
  }

  private void findChanging() {
    Map<String, List<String>> heads = new HashMap<>();
    for (CheckedRule rule : component.rules()) {
      for (Rule form : List.of(rule.rule(), rule.shown())) {
        for (BodyItem.Literal literal : form.literals()) {
          heads
              .computeIfAbsent(literal.relation(), _ -> new ArrayList<>())
              .add(form.head().relation());
          if (relation(literal).filter(Relation::isArrival).isPresent()) {
            changing.add(literal.relation());
          }
        }
      }
    }
    Deque<String> open = new ArrayDeque<>(changing);
    while (!open.isEmpty()) {
      heads.getOrDefault(open.remove(), List.of()).stream()
          .filter(changing::add)
          .forEach(open::add);
    }
  }

  /**
   * Returns the relations of which every new row makes the rule fire.
   *
   * @param rule a rule as it is written
   */
  public List<String> of(Rule rule) {
    List<BodyItem.Literal> reads =
        rule.literals().stream().filter(read -> changing.contains(read.relation())).toList();
    if (canStop(rule, reads)) {
      return List.of();
    }
    Set<String> joined = joined(rule);
    List<BodyItem.Literal> events = reads.stream().filter(read -> !isLookup(read, joined)).toList();
    if (events.size() > 1) {
      return List.of();
    }
    // An unchanged row sends nothing again, so a table drives a loop only with new values.
    boolean computes = computes(rule);
    return (events.isEmpty() ? reads : events)
        .stream()
            .map(BodyItem.Literal::relation)
            .filter(name -> !lasting.contains(name) || computes || computed.contains(name))
            .toList();
  }

  private boolean canStop(Rule rule, List<BodyItem.Literal> reads) {
    List<Term> read = reads.stream().flatMap(literal -> TermTree.of(literal).stream()).toList();
    Set<String> varying = new HashSet<>(TermTree.variables(read).keySet());
    for (BodyItem item : rule.body()) {
      boolean computes =
          item instanceof BodyItem.Binding
              || (item instanceof BodyItem.Literal literal && relation(literal).isEmpty());
      if (computes) {
        varying.addAll(TermTree.variables(TermTree.of(item)).keySet());
      }
    }
    return TermTree.all(read).stream().anyMatch(LoopTriggers::selects)
        || rule.body().stream().anyMatch(item -> isGuard(item, varying))
        || stepsToNextInstance(rule)
        || expressions(rule).stream().anyMatch(term -> hasOperator(term, Term.Operator.SUBTRACT));
  }

  /** Whether a part of a pattern matches only certain values. */
  private static boolean selects(Term term) {
    return term instanceof Term.Constant || term instanceof Term.Named || TermTree.isComputed(term);
  }

  private boolean isGuard(BodyItem item, Set<String> varying) {
    return switch (item) {
      case BodyItem.Literal literal -> literal.negated() || successors.contains(literal.relation());
      case BodyItem.Comparison _, BodyItem.Range _ ->
          TermTree.variables(TermTree.of(item)).keySet().stream().anyMatch(varying::contains);
      case BodyItem.Binding _, BodyItem.Element _ -> false;
    };
  }

  /** Whether a literal that has matched once matches again whenever the rest of the rule does. */
  private boolean isLookup(BodyItem.Literal literal, Set<String> joined) {
    if (literal.fresh() || !lasting.contains(literal.relation())) {
      return false;
    }
    Optional<Relation.Register> register =
        relation(literal).flatMap(Relation::table).flatMap(Relation.Table::register);
    for (int i = 0; register.isPresent() && i < literal.arguments().size(); i++) {
      Set<String> variables = TermTree.variables(List.of(literal.arguments().get(i))).keySet();
      if (!register.get().key().contains(i) && variables.stream().anyMatch(joined::contains)) {
        return false;
      }
    }
    return true;
  }

  /** The variables that occur in several literals. */
  private static Set<String> joined(Rule rule) {
    Set<String> seen = new HashSet<>();
    Set<String> joined = new HashSet<>();
    for (BodyItem.Literal literal : rule.literals()) {
      TermTree.variables(TermTree.of(literal)).keySet().stream()
          .filter(variable -> !seen.add(variable))
          .forEach(joined::add);
    }
    return joined;
  }

  /** Whether a rule reads {@code ordinal(n, i + 1)}, which the last instance does not match. */
  private static boolean stepsToNextInstance(Rule rule) {
    return rule.literals().stream()
        .filter(literal -> literal.relation().equals("ordinal"))
        .map(literal -> literal.arguments().getLast())
        .anyMatch(number ->
            hasOperator(number, Term.Operator.ADD) || hasOperator(number, Term.Operator.SUBTRACT));
  }

  private boolean computes(Rule rule) {
    return expressions(rule).stream()
            .anyMatch(term -> term instanceof Term.Arithmetic || term instanceof Term.Call)
        || rule.literals().stream().anyMatch(literal -> relation(literal).isEmpty());
  }

  /** All parts of the head's columns and of the bound expressions. */
  private static List<Term> expressions(Rule rule) {
    List<Term> terms = new ArrayList<>(TermTree.of(rule.head()));
    for (BodyItem item : rule.body()) {
      if (item instanceof BodyItem.Binding binding) {
        terms.add(binding.expression());
      }
    }
    return TermTree.all(terms);
  }

  private static boolean hasOperator(Term term, Term.Operator operator) {
    return term instanceof Term.Arithmetic arithmetic && arithmetic.operator() == operator;
  }

  /** Empty for a call of a function. */
  private Optional<Relation> relation(BodyItem.Literal literal) {
    return program.relation(component, literal.relation());
  }
}
