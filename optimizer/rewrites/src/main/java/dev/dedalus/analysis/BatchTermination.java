package dev.dedalus.analysis;

import static dev.dedalus.analysis.FirstStepRules.head;

import dev.dedalus.function.FunctionRegistry;
import dev.dedalus.placement.Placement;
import dev.dedalus.semantics.CheckedRule;
import dev.dedalus.semantics.GeneratedNames;
import dev.dedalus.semantics.StronglyConnected;
import dev.dedalus.semantics.TermTree;
import dev.dedalus.syntax.BodyItem;
import dev.dedalus.syntax.Rule;
import dev.dedalus.syntax.Term;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Checks that the step of every batch ends, and throws no exception. The upstream node has already
 * committed that step. The condition and its proof are in
 * docs/internals/gates.md#batches-that-cannot-fail.
 */
final class BatchTermination {
  static final String CONDITION = "batch";

  private final Placement placement;
  private final GateDataflow flow;

  /** The reached rules that derive local relations. */
  private final List<CheckedRule> rules;

  private BatchTermination(Placement placement, GateDataflow flow) {
    this.placement = placement;
    this.flow = flow;
    this.rules =
        flow.reached().stream()
            .filter(rule -> FirstStepRules.derives(rule) && !flow.isGuarded(head(rule)))
            .toList();
  }

  /** Finds a rule whose evaluation could fail. */
  static Optional<Violation> checkRules(Placement placement, GateDataflow flow) {
    BatchTermination check = new BatchTermination(placement, flow);
    return first(flow.reached(), check::callsCustomFunction, "calls a custom function")
        .or(() ->
            first(flow.reached(), ConstantRanges::hasOther, "has a range that may be too large"));
  }

  /** Finds a rule whose head could change for ever. */
  static Optional<Violation> checkCycles(Placement placement, GateDataflow flow) {
    BatchTermination check = new BatchTermination(placement, flow);
    return check.computingCycle().or(check::oscillation);
  }

  private static Optional<Violation> first(
      List<CheckedRule> candidates, Predicate<CheckedRule> violates, String fault) {
    return candidates.stream()
        .filter(violates)
        .findFirst()
        .map(rule ->
            Violation.ofHead(
                CONDITION,
                rule,
                "%s %s, so a batch could fail after the upstream node has committed its step"
                    .formatted(rule.id(), fault)));
  }

  private boolean callsCustomFunction(CheckedRule rule) {
    return Stream.concat(
            rule.literals().stream().map(BodyItem.Literal::relation),
            TermTree.all(TermTree.of(rule.rule())).stream()
                .flatMap(term ->
                    term instanceof Term.Call call ? Stream.of(call.function()) : Stream.empty()))
        .anyMatch(name -> isFunction(name) && FunctionRegistry.INSTALLED.isCustom(name));
  }

  private boolean isFunction(String name) {
    return placement.program().functions().containsKey(name);
  }

  private Optional<Violation> computingCycle() {
    Map<String, Set<String>> cycles = components(literal -> !literal.negated());
    return first(
        rules,
        rule ->
            computes(rule)
                && !Collections.disjoint(rule.positiveRelations(), componentOf(rule, cycles)),
        "computes new values in a cycle");
  }

  private boolean computes(CheckedRule rule) {
    String table = GeneratedNames.shown(head(rule));
    if (head(rule).equals(GeneratedNames.best(table))
        || head(rule).equals(GeneratedNames.top(table))) {
      return false;
    }
    Set<String> stored = new HashSet<>();
    rule.literals().stream()
        .filter(literal -> !literal.negated() && !isFunction(literal.relation()))
        .flatMap(literal -> literal.arguments().stream())
        .flatMap(pattern -> TermTree.binds(pattern).stream())
        .forEach(variable -> stored.add(variable.name()));
    return !rule.rule().head().arguments().stream()
        .allMatch(column ->
            isConstant(column)
                || (column instanceof Term.Variable variable && stored.contains(variable.name())));
  }

  private static boolean isConstant(Term term) {
    return term instanceof Term.Constant || term instanceof Term.Named;
  }

  private Optional<Violation> oscillation() {
    Map<String, Set<String>> cycles = components(_ -> true);
    return first(
        rules,
        rule -> {
          Set<String> cycle = componentOf(rule, cycles);
          return rule.rule().kind() == Rule.Kind.NEXT
              && cycle.stream().anyMatch(rule::reads)
              && !settles(head(rule), cycle);
        },
        "can insert and delete rows without end");
  }

  private boolean settles(String relation, Set<String> cycle) {
    List<CheckedRule> inner =
        rules.stream()
            .filter(rule -> head(rule).equals(relation) && cycle.stream().anyMatch(rule::reads))
            .toList();
    return inner.stream().allMatch(BatchTermination::retainsSubset)
        || inner.stream().anyMatch(retention -> grows(retention, inner, cycle));
  }

  private static boolean retainsSubset(CheckedRule rule) {
    List<Term> columns = rule.rule().head().arguments();
    return rule.rule().kind() == Rule.Kind.NEXT
        && rule.literals().stream()
            .filter(literal -> !literal.negated() && literal.arguments().equals(columns))
            .map(BodyItem.Literal::relation)
            .anyMatch(List.of(head(rule), GeneratedNames.top(head(rule)))::contains);
  }

  private boolean grows(CheckedRule retention, List<CheckedRule> inner, Set<String> cycle) {
    List<Term> columns = retention.rule().head().arguments();
    List<BodyItem> others = new ArrayList<>(retention.rule().body());
    boolean copies =
        retention.rule().kind() == Rule.Kind.NEXT
            && columns.stream().filter(Term.Variable.class::isInstance).distinct().count()
                == columns.size()
            && others.removeIf(item ->
                item instanceof BodyItem.Literal own
                    && !own.negated()
                    && own.relation().equals(head(retention))
                    && own.arguments().equals(columns));
    if (!copies || others.isEmpty()) {
      return copies;
    }
    return others.size() == 1
        && others.getFirst() instanceof BodyItem.Literal until
        && until.negated()
        && !cycle.contains(until.relation())
        && inner.stream()
            .allMatch(rule ->
                renamed(until, columns, rule).filter(absent -> excludes(rule, absent)).isPresent());
  }

  private boolean excludes(CheckedRule rule, BodyItem.Literal absent) {
    return has(rule, absent)
        || rule.literals().stream().anyMatch(read -> !read.negated() && implies(read, absent));
  }

  /** Whether every rule that can derive the row of a literal requires the absence of another. */
  private boolean implies(BodyItem.Literal present, BodyItem.Literal absent) {
    List<CheckedRule> sources =
        flow.unguarded().stream()
            .filter(rule -> FirstStepRules.derives(rule) && head(rule).equals(present.relation()))
            .toList();
    return !sources.isEmpty()
        && !flow.isRetained(present.relation())
        && sources.stream()
            .allMatch(source ->
                renamed(absent, present.arguments(), source)
                    .filter(literal -> has(source, literal))
                    .isPresent());
  }

  private static boolean has(CheckedRule rule, BodyItem.Literal absent) {
    return rule.literals().stream()
        .anyMatch(one ->
            one.negated()
                && one.relation().equals(absent.relation())
                && one.arguments().equals(absent.arguments()));
  }

  /** Rewrites a literal over the columns of a row for the variables in the head of its rule. */
  private static Optional<BodyItem.Literal> renamed(
      BodyItem.Literal literal, List<Term> columns, CheckedRule rule) {
    List<Term> arguments = new ArrayList<>();
    for (Term argument : literal.arguments()) {
      int column = argument instanceof Term.Variable ? columns.indexOf(argument) : -1;
      if (column >= 0 && rule.rule().head().arguments().get(column) instanceof Term.Variable own) {
        arguments.add(own);
      } else if (isConstant(argument) || argument instanceof Term.Wildcard) {
        arguments.add(argument);
      } else {
        return Optional.empty();
      }
    }
    return Optional.of(literal.with(arguments, List.of()));
  }

  private static Set<String> componentOf(CheckedRule rule, Map<String, Set<String>> components) {
    return components.getOrDefault(head(rule), Set.of());
  }

  /** The strongly connected component of each derived relation, along some of the literals. */
  private Map<String, Set<String>> components(Predicate<BodyItem.Literal> isEdge) {
    List<String> names = rules.stream().map(FirstStepRules::head).distinct().toList();
    List<List<Integer>> reads = new ArrayList<>();
    names.forEach(_ -> reads.add(new ArrayList<>()));
    for (CheckedRule rule : rules) {
      rule.literals().stream()
          .filter(isEdge)
          .map(literal -> names.indexOf(literal.relation()))
          .filter(index -> index >= 0)
          .forEach(reads.get(names.indexOf(head(rule)))::add);
    }
    Map<String, Set<String>> components = new HashMap<>();
    for (List<Integer> members : StronglyConnected.of(reads)) {
      Set<String> component = members.stream().map(names::get).collect(Collectors.toSet());
      component.forEach(name -> components.put(name, component));
    }
    return components;
  }
}
