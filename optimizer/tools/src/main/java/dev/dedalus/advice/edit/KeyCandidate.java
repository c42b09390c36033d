package dev.dedalus.advice.edit;

import dev.dedalus.advice.edit.ValueFlow.FlowRule;
import dev.dedalus.advice.source.StatementRules;
import dev.dedalus.semantics.Relation;
import dev.dedalus.semantics.TermTree;
import dev.dedalus.syntax.BodyItem;
import dev.dedalus.syntax.Declaration;
import dev.dedalus.syntax.Printer;
import dev.dedalus.syntax.Rule;
import dev.dedalus.syntax.Span;
import dev.dedalus.syntax.Term;
import dev.dedalus.syntax.TypeName;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/**
 * A kind of value by which an edit could divide the state: a field of requests, or a request's id
 * or number. The conditions here refute keys that would separate rows which the program needs
 * together. They prove nothing.
 *
 * @param column the name and type for a new column
 */
record KeyCandidate(ValueFlow flow, Domain domain, Declaration.Column column) {
  static List<KeyCandidate> of(ValueFlow flow) {
    List<KeyCandidate> keys = new ArrayList<>();
    for (ValueFlow.Declared declared : flow.declared()) {
      Domain domain = declared.domain();
      if (!declared.column().name().equals("low")
          && keys.stream().noneMatch(key -> key.domain.is(domain))) {
        keys.add(new KeyCandidate(flow, domain, flow.declaration(domain).orElseThrow()));
      }
    }
    return keys.stream()
        .filter(key -> key.domain.identifiesRequest() || key.isPlausibleField())
        .toList();
  }

  /** Returns the client, as the second half of a key that has the id. */
  static KeyCandidate client(ValueFlow flow) {
    return new KeyCandidate(
        flow,
        flow.clients(),
        flow.declaration(flow.clients())
            .orElse(
                new Declaration.Column(
                    "client", new TypeName.Simple("client", Span.NONE), Span.NONE)));
  }

  String name() {
    return column.name();
  }

  /** Whether clients choose the key. Otherwise it follows from the identity of a request. */
  boolean isField() {
    return !domain.identifiesRequest() && !domain.is(Domain.Mark.CLIENT);
  }

  /** Returns the positions at which a relation with so many columns has the key. */
  List<Integer> positions(String component, String relation, int arity) {
    return IntStream.range(0, arity)
        .filter(i -> flow.column(component, relation, i).is(domain))
        .boxed()
        .toList();
  }

  /** Returns the name of the key in a request. */
  Optional<String> fieldOf(Declaration.Request request) {
    return positions("", request.name(), request.columns().size() + 1).stream()
        .filter(at -> at > 0)
        .findFirst()
        .map(at -> request.columns().get(at - 1).name());
  }

  /**
   * A value that the program only stores or forwards is a payload. One that it ignores can be a
   * tenant.
   */
  private boolean isPlausibleField() {
    List<ValueFlow.Declared> holders =
        flow.declared().stream().filter(one -> one.domain().contains(domain::is)).toList();
    List<ValueFlow.Declared> fields =
        holders.stream().filter(one -> one.owner() instanceof Declaration.Request).toList();
    boolean isOnePerRequest =
        fields.stream()
                .filter(one -> one.domain().is(domain))
                .map(ValueFlow.Declared::owner)
                .distinct()
                .count()
            == fields.size();
    boolean isIgnored =
        holders.size() == fields.size() && Printer.print(column.type()).equals("string");
    return domain.is(Domain.Mark.FIELD)
        && !domain.is(Domain.Mark.NUMERIC)
        && !domain.is(Domain.Mark.COUNTER)
        && isOnePerRequest
        && (isIgnored || flow.rules().stream().anyMatch(this::looksUp));
  }

  /** Whether a rule finds rows by the key, without the help of an id or a number. */
  private boolean looksUp(FlowRule rule) {
    List<List<Term>> lookups = new ArrayList<>();
    registerKey(rule).ifPresent(lookups::add);
    lookups.addAll(sharedVariables(joined(rule).stream().map(TermTree::of).toList()));
    return lookups.stream()
        .anyMatch(terms ->
            !rule.variables(terms, domain::is).isEmpty()
                && !has(
                    rule, terms, one -> one.identifiesRequest() || one.is(Domain.Mark.COUNTER)));
  }

  /**
   * Whether a rule relates requests with different keys. It does if it has two keys, or if it joins
   * or groups rows by another field alone, as a lock or a uniqueness check does.
   */
  boolean isCrossedBy(FlowRule rule) {
    List<List<Term>> meetings = new ArrayList<>(sharedVariables(linked(rule, joined(rule))));
    registerKey(rule).ifPresent(meetings::add);
    group(rule.rule().head()).ifPresent(meetings::add);
    return rule.variables(TermTree.of(rule.rule()), domain::is).size() > 1
        || meetings.stream()
            .anyMatch(terms ->
                !has(rule, terms, this::determinesKey)
                    && has(rule, terms, one -> one.is(Domain.Mark.FIELD)));
  }

  /**
   * Whether a rule keeps its matches if all its literals must have the same key. A field may also
   * divide registers, such as a counter.
   */
  boolean canBeAddedTo(FlowRule rule) {
    List<BodyItem.Literal> plain =
        joined(rule).stream()
            .filter(literal -> !dividesRegister(rule.component(), literal))
            .toList();
    Rule.Head head = rule.rule().head();
    boolean feedsCounter =
        IntStream.range(0, head.arguments().size())
            .anyMatch(i ->
                head.arguments().get(i) instanceof Term.Aggregate
                    && flow.column(rule.component(), head.relation(), i).is(Domain.Mark.COUNTER));
    return !isCrossedBy(rule)
        && linked(rule, plain).size() <= 1
        && (dividesRegister(rule.component(), head.literal())
            || registerKey(rule).stream().allMatch(terms -> has(rule, terms, this::determinesKey)))
        && ((isField() && feedsCounter)
            || group(head).stream().allMatch(terms -> has(rule, terms, this::determinesKey)));
  }

  private boolean dividesRegister(String component, BodyItem.Literal literal) {
    return isField()
        && flow.register(component, literal.relation()).isPresent()
        && positions(component, literal.relation(), literal.arguments().size()).isEmpty();
  }

  /** Whether each row of a table belongs to one key. */
  boolean ownsRows(String component, Declaration.Table table) {
    return !flow.isCounter(component, table)
        && flow
            .register(component, table.name())
            .map(Relation.Register::key)
            .orElse(IntStream.range(0, table.columns().size()).boxed().toList())
            .stream()
            .anyMatch(i -> flow.column(component, table.name(), i).contains(this::determinesKey));
  }

  boolean determinesKey(Domain other) {
    return other.is(domain) || other.identifiesRequest();
  }

  private List<BodyItem.Literal> joined(FlowRule rule) {
    return StatementRules.joined(rule.rule()).stream()
        .filter(literal -> flow.changes(rule.component(), literal.relation()))
        .toList();
  }

  /**
   * Merges the literals that a shared variable ties to the same key, and returns the terms of each
   * class.
   */
  private List<List<Term>> linked(FlowRule rule, List<BodyItem.Literal> literals) {
    List<BodyItem> items = new ArrayList<>(literals);
    rule.rule().body().stream().filter(BodyItem.Binding.class::isInstance).forEach(items::add);
    List<List<Term>> classes = new ArrayList<>();
    for (BodyItem item : items) {
      List<Term> terms = new ArrayList<>(TermTree.of(item));
      List<List<Term>> tied =
          classes.stream()
              .filter(other -> has(rule, shared(terms, other), this::determinesKey))
              .toList();
      classes.removeAll(tied);
      tied.forEach(terms::addAll);
      if (item instanceof BodyItem.Literal || !tied.isEmpty()) {
        classes.add(terms);
      }
    }
    return classes;
  }

  /** Returns the variables that each pair of the lists has in common. */
  private static List<List<Term>> sharedVariables(List<List<Term>> lists) {
    return IntStream.range(0, lists.size())
        .boxed()
        .flatMap(i -> lists.stream().limit(i).map(earlier -> shared(earlier, lists.get(i))))
        .toList();
  }

  private static List<Term> shared(List<Term> one, List<Term> other) {
    List<Term> variables = new ArrayList<>(TermTree.variables(one).values());
    variables.retainAll(TermTree.variables(other).values());
    return variables;
  }

  private Optional<List<Term>> registerKey(FlowRule rule) {
    Rule.Head head = rule.rule().head();
    return flow.register(rule.component(), head.relation())
        .filter(_ -> rule.rule().kind() != Rule.Kind.FORGET)
        .map(register -> register.key().stream().map(head.arguments()::get).toList());
  }

  /** Returns the terms by which a head groups, if it has an aggregate. */
  static Optional<List<Term>> group(Rule.Head head) {
    List<Term> terms = TermTree.of(head);
    return terms.stream()
        .filter(Term.Aggregate.class::isInstance)
        .map(Term.Aggregate.class::cast)
        .findFirst()
        .map(aggregate ->
            aggregate.kind() == Term.AggregateKind.INDEX
                ? aggregate.keys()
                : terms.stream().filter(term -> !(term instanceof Term.Aggregate)).toList());
  }

  private static boolean has(FlowRule rule, List<Term> terms, Predicate<Domain> condition) {
    return !rule.variables(terms, one -> one.contains(condition)).isEmpty();
  }
}
