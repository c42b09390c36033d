package dev.dedalus.advice.edit;

import dev.dedalus.advice.edit.ValueFlow.FlowRule;
import dev.dedalus.advice.source.StatementRules;
import dev.dedalus.semantics.Relation;
import dev.dedalus.semantics.TermTree;
import dev.dedalus.syntax.BodyItem;
import dev.dedalus.syntax.Declaration;
import dev.dedalus.syntax.Rule;
import dev.dedalus.syntax.Term;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;

/**
 * The rules of a component that number its requests: those on which a counter depends.
 *
 * @param relations the counter, the requests, and the relations between them
 * @param events the relations, other than the counter, that the remaining rules read
 */
record NumberingRules(
    ValueFlow flow,
    Declaration.Component component,
    String counter,
    Set<String> relations,
    List<String> events) {
  /**
   * Returns empty unless one message for each request can connect these rules with the remaining
   * ones.
   */
  static Optional<NumberingRules> of(
      ValueFlow flow, Declaration.Component component, String counter) {
    Set<String> relations = inputs(component, counter);
    if (relations.stream()
        .anyMatch(name -> flow.hasKind(component.name(), name, Relation.Kind.INCARNATION))) {
      return Optional.empty();
    }
    relations.removeIf(name -> !flow.changes(component.name(), name));
    List<String> events =
        StatementRules.of(component.body()).stream()
            .filter(rule -> !relations.contains(rule.head().relation()))
            .flatMap(rule -> rule.literals().stream())
            .map(BodyItem.Literal::relation)
            .filter(name -> relations.contains(name) && !name.equals(counter))
            .distinct()
            .toList();
    return Optional.of(new NumberingRules(flow, component, counter, relations, events))
        .filter(NumberingRules::isSeparable);
  }

  /** Returns a relation and everything that it depends on within its component. */
  static Set<String> inputs(Declaration.Component component, String relation) {
    return inputs(component, relation, "");
  }

  private static Set<String> inputs(
      Declaration.Component component, String relation, String opaque) {
    Set<String> found = new TreeSet<>(Set.of(relation));
    List<Rule> rules = StatementRules.of(component.body());
    for (int known = 0; known < found.size(); ) {
      known = found.size();
      for (Rule rule : rules) {
        if (rule.kind() != Rule.Kind.SEND
            && found.contains(rule.head().relation())
            && !rule.head().relation().equals(opaque)) {
          rule.literals().forEach(read -> found.add(read.relation()));
        }
      }
    }
    return found;
  }

  Domain numbers() {
    return flow.column(component.name(), counter, 0);
  }

  boolean contains(Rule rule) {
    return relations.contains(rule.head().relation());
  }

  boolean isRequest(String relation) {
    return flow.hasKind(component.name(), relation, Relation.Kind.REQUEST);
  }

  /** Returns the literals of a rule that read the numbering rules' relations, the counter last. */
  List<BodyItem.Literal> reads(Rule rule) {
    return rule.literals().stream()
        .filter(read -> relations.contains(read.relation()))
        .sorted(Comparator.comparing(read -> read.relation().equals(counter)))
        .toList();
  }

  /** Whether a statement forgets rows that are far behind the counter. */
  boolean usesCounterAsWatermark(Declaration statement) {
    return statement instanceof Declaration.Forget forget
        && Names.literals(forget.body())
            .map(BodyItem.Literal::relation)
            .filter(relations::contains)
            .toList()
            .equals(List.of(counter));
  }

  /** Whether a rule reads one event, and at most the counter's value at that event. */
  boolean readsOneEvent(Rule rule) {
    List<BodyItem.Literal> reads = reads(rule);
    return !reads.isEmpty()
        && reads.size() <= 2
        && events.contains(reads.getFirst().relation())
        && reads.stream().skip(1).allMatch(read -> read.relation().equals(counter))
        && reads.stream()
            .noneMatch(read ->
                read.negated()
                    || read.fresh()
                    || read.arguments().stream()
                        .anyMatch(term ->
                            term instanceof Term.Sugar sugar
                                && sugar.kind() == Term.SugarKind.ELSE));
  }

  private boolean isSeparable() {
    List<String> sources =
        events.stream()
            .flatMap(event -> inputs(component, event, counter).stream())
            .filter(this::isRequest)
            .toList();
    return !sources.isEmpty()
        && Set.copyOf(sources).size() == sources.size()
        && relations.stream()
            .allMatch(name -> name.equals(counter) || isRequest(name) || isTransient(name))
        && StatementRules.of(
                component.body().stream().filter(one -> !usesCounterAsWatermark(one)).toList())
            .stream()
            .allMatch(rule -> contains(rule) || reads(rule).isEmpty() || readsOneEvent(rule))
        && flow.rules().stream().noneMatch(this::needsUnbrokenSequence);
  }

  /** Whether a relation has rows only in a step with a request. */
  private boolean isTransient(String name) {
    return flow.relation(component.name(), name)
            .filter(found -> found.kind() == Relation.Kind.LOCAL && found.table().isEmpty())
            .isPresent()
        && StatementRules.of(component.body()).stream()
            .filter(rule -> rule.head().relation().equals(name))
            .allMatch(rule ->
                reads(rule).stream()
                    .anyMatch(read ->
                        !read.negated()
                            && !read.relation().equals(counter)
                            && !inputs(component, read.relation(), counter).contains(name)));
  }

  /**
   * The new message can be lost or overtaken. So no rule may step from one number to the next, and
   * the remaining rules may not rely on getting the numbers in order.
   */
  private boolean needsUnbrokenSequence(FlowRule flowRule) {
    Rule rule = flowRule.rule();
    boolean isOwn = flowRule.component().equals(component.name());
    if (rule.kind() == Rule.Kind.FORGET || (isOwn && contains(rule))) {
      return false;
    }
    Predicate<Term> isNumber =
        term ->
            term instanceof Term.Variable
                && !flowRule.variables(List.of(term), one -> one.contains(numbers()::is)).isEmpty();
    List<Term> terms = TermTree.all(TermTree.of(rule));
    boolean computesNumber = isOwn && reads(rule).size() == 2;
    boolean steps =
        terms.stream()
                .anyMatch(term ->
                    term instanceof Term.Arithmetic(var operator, Term left, Term right, _)
                        && operator != Term.Operator.REMAINDER
                        && (isNumber.test(left) || isNumber.test(right)))
            || rule.body().stream()
                .anyMatch(item ->
                    item instanceof BodyItem.Range range && isNumber.test(range.variable()));
    boolean orders =
        terms.stream()
                .anyMatch(term ->
                    term instanceof Term.Aggregate aggregate
                        && aggregate.arguments().stream().anyMatch(isNumber))
            || rule.body().stream()
                .anyMatch(item ->
                    item instanceof BodyItem.Comparison test
                        && ValueFlow.isOrdering(test)
                        && TermTree.of(test).stream().allMatch(isNumber));
    return (steps && !computesNumber) || (isOwn && orders && dependsOnEvent(rule));
  }

  /** Another role of the component gets the numbers by messages, which already have no order. */
  private boolean dependsOnEvent(Rule rule) {
    return rule.literals().stream()
        .anyMatch(read -> !Collections.disjoint(inputs(component, read.relation()), relations));
  }
}
