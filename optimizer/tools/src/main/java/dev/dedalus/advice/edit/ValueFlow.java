package dev.dedalus.advice.edit;

import dev.dedalus.advice.source.StatementRules;
import dev.dedalus.analysis.EdbRelations;
import dev.dedalus.placement.Placement;
import dev.dedalus.semantics.CheckedProgram;
import dev.dedalus.semantics.ObservedRelations;
import dev.dedalus.semantics.Relation;
import dev.dedalus.semantics.Request;
import dev.dedalus.semantics.TermTree;
import dev.dedalus.syntax.BodyItem;
import dev.dedalus.syntax.Declaration;
import dev.dedalus.syntax.Rule;
import dev.dedalus.syntax.Span;
import dev.dedalus.syntax.Term;
import dev.dedalus.value.Type;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds the columns of a program that hold the same kind of value, such as an account or a
 * transaction number. It unifies their {@link Domain}s through rules, as type inference does.
 */
final class ValueFlow {
  private final CheckedProgram program;
  private final Set<String> constants;
  private final Map<String, EdbRelations> edb = new HashMap<>();
  private final Map<String, Domain> relations = new HashMap<>();
  private final List<FlowRule> rules = new ArrayList<>();
  private final Domain clients = new Domain();
  private final List<Domain> counters = new ArrayList<>();
  private final List<Domain> replied = new ArrayList<>();
  private final List<Declared> declared = new ArrayList<>();
  private final List<Computation> computations = new ArrayList<>();

  /** A remainder or a function's result, whose values are of another kind than its input's. */
  private record Computation(Domain input, Domain result) {}

  /** A rule of a component, with the domains of its variables. */
  record FlowRule(String component, Rule rule, Map<String, Domain> variables) {
    /** Returns the variables in some terms whose domains satisfy a condition. */
    Set<String> variables(List<Term> terms, Predicate<Domain> condition) {
      return TermTree.variables(terms).keySet().stream()
          .filter(name -> Optional.ofNullable(variables.get(name)).filter(condition).isPresent())
          .collect(Collectors.toCollection(TreeSet::new));
    }
  }

  /** A column of a request, channel or table. */
  record Declared(Declaration owner, Declaration.Column column, Domain domain) {}

  ValueFlow(CheckedProgram program) {
    this.program = program;
    this.constants = Names.constants(program.source());
    Placement written = Placement.asWritten(program);
    written.parts().forEach(part -> edb.put(part.component(), EdbRelations.of(written, part)));
    declareRequests();
    for (Declaration.Channel channel : program.source().declarations(Declaration.Channel.class)) {
      declare(
          "",
          channel,
          channel.name(),
          Stream.concat(channel.columns().stream(), channel.rows().stream()).toList());
    }
    for (Declaration.Component component :
        program.source().declarations(Declaration.Component.class)) {
      for (Declaration.Table table : component.statements(Declaration.Table.class)) {
        declare(component.name(), table, table.name(), table.columns());
        if (isCounter(component.name(), table)) {
          counters.add(column(component.name(), table.name(), 0));
          counters.getLast().mark(Domain.Mark.COUNTER);
        }
      }
      StatementRules.of(component.body())
          .forEach(rule -> follow(new FlowRule(component.name(), rule, new HashMap<>())));
    }
  }

  CheckedProgram program() {
    return program;
  }

  /** The sessions that send requests. */
  Domain clients() {
    return clients;
  }

  List<FlowRule> rules() {
    return rules;
  }

  /** The columns of requests, followed by those of channels and tables. */
  List<Declared> declared() {
    return declared;
  }

  /**
   * Returns the first declared column of a domain, from which a new column can take its name and
   * type.
   */
  Optional<Declaration.Column> declaration(Domain domain) {
    return declared.stream()
        .filter(one -> one.domain().is(domain))
        .findFirst()
        .map(one -> new Declaration.Column(one.column().name(), one.column().type(), Span.NONE));
  }

  /** Returns the domain of a column. The columns of a message's rows follow its other columns. */
  Domain column(String component, String relation, int index) {
    return relations
        .computeIfAbsent(qualified(component, relation), _ -> new Domain())
        .part(String.valueOf(index));
  }

  /** Returns the domain of a variable, in the rule that begins where this one does. */
  Optional<Domain> variable(String component, Rule rule, String name) {
    return rules.stream()
        .filter(
            one -> one.component().equals(component) && one.rule().span().hasSameStart(rule.span()))
        .flatMap(one -> Stream.ofNullable(one.variables().get(name)))
        .findFirst();
  }

  /** Returns the name that a relation has in tests, which is unique in the program. */
  String qualified(String component, String relation) {
    return program.globals().containsKey(relation)
        ? relation
        : ObservedRelations.name(component, relation);
  }

  Optional<Relation> relation(String component, String name) {
    return program.relation(program.component(component), name);
  }

  Optional<Relation.Register> register(String component, String name) {
    return relation(component, name).flatMap(Relation::table).flatMap(Relation.Table::register);
  }

  boolean hasKind(String component, String name, Relation.Kind kind) {
    return relation(component, name).filter(found -> found.kind() == kind).isPresent();
  }

  /**
   * Whether a relation's rows differ between ticks. Replies do not count, because no node holds
   * them.
   */
  boolean changes(String component, String name) {
    return relation(component, name)
        .filter(found ->
            found.isArrival()
                || (found.kind() == Relation.Kind.LOCAL
                    && !Objects.requireNonNull(edb.get(component)).isConstant(name)))
        .isPresent();
  }

  /** Whether a table holds a single integer. */
  boolean isCounter(String component, Declaration.Table table) {
    return table.columns().size() == 1
        && (table.keep().isPresent() || table.init().size() == 1)
        && relation(component, table.name()).orElseThrow().columns().getFirst().type()
            == Type.Basic.INT;
  }

  /** Counts the counters of a domain. A log has one for its end, and others for its progress. */
  long counters(Domain domain) {
    return counters.stream().filter(domain::is).count();
  }

  /**
   * Whether a reply contains the values or a result computed from them, or a rule compares such a
   * result with a constant.
   */
  boolean reachesClients(Domain domain) {
    List<Domain> reached = new ArrayList<>(List.of(domain));
    for (int i = 0; i < reached.size(); i++) {
      for (Computation one : computations) {
        if (one.input().contains(reached.get(i)::is)
            && reached.stream().noneMatch(one.result()::is)) {
          reached.add(one.result());
        }
      }
    }
    return reached.stream().skip(1).anyMatch(result -> result.is(Domain.Mark.BOUNDED))
        || reached.stream()
            .anyMatch(one -> replied.stream().anyMatch(column -> column.contains(one::is)));
  }

  private void declareRequests() {
    clients.mark(Domain.Mark.CLIENT);
    Map<Relation.Column, Domain> byName = new HashMap<>();
    for (Declaration.Request request : program.source().declarations(Declaration.Request.class)) {
      clients.merge(column("", request.name(), 0));
      for (int i = 1; i <= request.columns().size(); i++) {
        Relation.Column field = program.global(request.name()).columns().get(i);
        Domain domain = column("", request.name(), i);
        byName.computeIfAbsent(field, _ -> domain).merge(domain);
        domain.mark(
            Request.AUTOMATIC_COLUMNS.contains(field.name())
                ? Domain.Mark.REQUEST_ID
                : Domain.Mark.FIELD);
        declared.add(new Declared(request, request.columns().get(i - 1), domain));
      }
    }
  }

  private void declare(
      String component, Declaration owner, String name, List<Declaration.Column> columns) {
    for (int i = 0; i < columns.size(); i++) {
      declared.add(new Declared(owner, columns.get(i), column(component, name, i)));
    }
  }

  private void follow(FlowRule rule) {
    rules.add(rule);
    BodyItem.Literal head = rule.rule().head().literal();
    if (rule.rule().kind() == Rule.Kind.SEND
        && !hasKind(rule.component(), head.relation(), Relation.Kind.CHANNEL)) {
      TermTree.of(head).forEach(term -> replied.add(domain(term, rule)));
    } else {
      follow(head, rule);
    }
    rule.rule().body().forEach(item -> follow(item, rule));
  }

  private void follow(BodyItem item, FlowRule rule) {
    List<Domain> terms = TermTree.of(item).stream().map(term -> domain(term, rule)).toList();
    switch (item) {
      case BodyItem.Literal literal -> {
        if (changes(rule.component(), literal.relation())) {
          for (int i = 0; i < terms.size(); i++) {
            column(rule.component(), literal.relation(), i).merge(terms.get(i));
          }
        } else if (program.functions().containsKey(literal.relation())) {
          terms.forEach(result -> terms.forEach(input -> computed(input, result)));
        }
      }
      case BodyItem.Element _ -> terms.getLast().part("element").merge(terms.getFirst());
      case BodyItem.Binding _ -> terms.getFirst().merge(terms.getLast());
      case BodyItem.Range _ -> merged(terms).mark(Domain.Mark.NUMERIC);
      case BodyItem.Comparison test -> {
        Domain both = merged(terms);
        if (TermTree.of(test).stream()
            .anyMatch(side -> rule.variables(List.of(side), _ -> true).isEmpty())) {
          both.mark(Domain.Mark.BOUNDED);
        } else if (isOrdering(test)) {
          both.mark(Domain.Mark.NUMERIC);
        }
      }
    }
  }

  static boolean isOrdering(BodyItem.Comparison test) {
    return test.comparator() != BodyItem.Comparator.EQUAL
        && test.comparator() != BodyItem.Comparator.NOT_EQUAL;
  }

  private Domain domain(Term term, FlowRule rule) {
    return switch (term) {
      case Term.Variable(String name, _) when !constants.contains(name) ->
          rule.variables().computeIfAbsent(name, _ -> new Domain());
      case Term.Tuple tuple -> composed("", tuple.elements(), rule);
      case Term.Call call -> {
        Domain result = composed(call.function(), call.arguments(), rule);
        computed(result, result); // The arguments are its parts.
        yield result;
      }
      case Term.Extremum(_, Term left, Term right, _) ->
          merged(List.of(domain(left, rule), domain(right, rule)));
      case Term.Arithmetic(var operator, Term left, Term right, _)
          when operator != Term.Operator.REMAINDER -> {
        Domain result = merged(List.of(domain(left, rule), domain(right, rule)));
        result.mark(Domain.Mark.NUMERIC);
        yield result;
      }
      case Term.Arithmetic(_, Term left, Term right, _) -> {
        Domain remainder = new Domain();
        computed(domain(left, rule), remainder);
        computed(domain(right, rule), remainder);
        yield remainder;
      }
      case Term.Aggregate aggregate -> aggregated(aggregate, rule);
      default -> new Domain();
    };
  }

  private void computed(Domain input, Domain result) {
    computations.add(new Computation(input, result));
  }

  private Domain aggregated(Term.Aggregate aggregate, FlowRule rule) {
    Domain result = new Domain();
    switch (aggregate.kind()) {
      case INDEX -> result.mark(Domain.Mark.INDEXED);
      case COLLECT -> result.part("element").merge(domain(aggregate.arguments().getFirst(), rule));
      case MIN, MAX, CHOOSE, SUM -> result.merge(domain(aggregate.arguments().getFirst(), rule));
      case COUNT -> {}
    }
    return result;
  }

  private Domain composed(String function, List<Term> parts, FlowRule rule) {
    Domain whole = new Domain();
    for (int i = 0; i < parts.size(); i++) {
      whole.part(function + i).merge(domain(parts.get(i), rule));
    }
    return whole;
  }

  private static Domain merged(List<Domain> domains) {
    domains.forEach(domains.getFirst()::merge);
    return domains.getFirst();
  }
}
