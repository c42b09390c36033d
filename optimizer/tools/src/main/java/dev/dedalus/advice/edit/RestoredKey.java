package dev.dedalus.advice.edit;

import dev.dedalus.advice.source.StatementRules;
import dev.dedalus.advice.source.TableCopy;
import dev.dedalus.semantics.Relation;
import dev.dedalus.semantics.TermTree;
import dev.dedalus.syntax.BodyItem;
import dev.dedalus.syntax.Declaration;
import dev.dedalus.syntax.Rule;
import dev.dedalus.syntax.Span;
import dev.dedalus.syntax.Term;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/**
 * Carries a key to the rules of a component that lack it, from the earlier rule that has dropped
 * it. The way can lead through views, tables and other components.
 *
 * <pre>
 * involved(t, m)    :- placed(t, a, m).                 involved(t, m, a)    :- placed(t, a, m).
 * decision@m(t)     :~ decide(t), involved(t, m).       decision@m(t, a)     :~ decide(t), involved(t, m, a).
 * apply(a)          :- decision(t), redo(t, a).         apply(a)             :- decision(t, a), redo(t, a).
 * </pre>
 *
 * Unlike for a {@link CarriedColumn}, a request can have several values of the key. A row or a
 * message then becomes one for each of them.
 */
final class RestoredKey {
  /** The limit on the relations that get the key. The search tries smaller limits first. */
  private static final int RELATIONS_MAX = 6;

  private final CandidateEdit edit;
  private final String component;
  private final ValueFlow flow;
  private final KeyCandidate key;
  private final int relationsMax;

  /** The names of the relations that get the key, by their qualified names. */
  private final SequencedMap<String, String> widened = new LinkedHashMap<>();

  /** For each rule of those relations, the literal that has the key, or gets it. */
  private final Map<Rule, BodyItem.Literal> suppliers = new HashMap<>();

  private RestoredKey(CandidateEdit edit, String component, KeyCandidate key, int relationsMax) {
    this.relationsMax = relationsMax;
    this.edit = edit;
    this.component = component;
    this.flow = key.flow();
    this.key = key;
  }

  /** Returns an edit for each field of the component's tables that can be restored. */
  static List<CandidateEdit> of(CandidateEdit edit, String component) {
    ValueFlow flow = edit.flow();
    List<KeyCandidate> keys = new ArrayList<>();
    for (Declaration.Table table : edit.component(component).statements(Declaration.Table.class)) {
      for (int i = 0; i < table.columns().size(); i++) {
        Domain domain = flow.column(component, table.name(), i);
        Declaration.Column column = table.columns().get(i);
        if (domain.is(Domain.Mark.FIELD)
            && keys.stream().noneMatch(key -> key.domain().is(domain))) {
          keys.add(
              new KeyCandidate(
                  flow, domain, new Declaration.Column(column.name(), column.type(), Span.NONE)));
        }
      }
    }
    return keys.stream().flatMap(key -> shortest(edit, component, key).stream()).toList();
  }

  private static Optional<CandidateEdit> shortest(
      CandidateEdit edit, String component, KeyCandidate key) {
    return IntStream.rangeClosed(1, RELATIONS_MAX)
        .mapToObj(limit -> new RestoredKey(edit, component, key, limit).apply())
        .flatMap(Optional::stream)
        .findFirst();
  }

  private Optional<CandidateEdit> apply() {
    boolean isPossible =
        StatementRules.of(edit.statements(component)).stream()
            .filter(rule -> keyOf(rule).isPresent())
            .flatMap(rule -> rule.literals().stream())
            .filter(literal -> lacksKey(component, literal))
            .allMatch(literal -> tryWiden(component, literal.relation()));
    if (!isPossible || widened.isEmpty()) {
      return Optional.empty();
    }
    String names = Names.listed(widened.values());
    return edit.with(
        edit.source().declarations().stream().map(this::declaration).toList(),
        new Change(
            "carry `%s` in %s".formatted(key.name(), names),
            List.of(),
            List.of(
                ("A message with several values of `%s` becomes one for each, so their effects can happen at"
                        + " different times, and a crash can lose only some of them.")
                    .formatted(key.name()))));
  }

  private boolean lacksKey(String of, BodyItem.Literal literal) {
    return flow.changes(of, literal.relation()) && position(of, literal).isEmpty();
  }

  private Optional<Integer> position(String of, BodyItem.Literal literal) {
    return key.positions(of, literal.relation(), literal.arguments().size()).stream().findFirst();
  }

  /** Returns the key's variable among the literals that a rule of the component joins. */
  private Optional<Term> keyOf(Rule rule) {
    return StatementRules.joined(rule).stream()
        .filter(literal -> !literal.negated() && flow.changes(component, literal.relation()))
        .flatMap(literal -> position(component, literal).map(literal.arguments()::get).stream())
        .filter(Term.Variable.class::isInstance)
        .findFirst();
  }

  /** Widens a relation if each of its rules can supply the key. A failure changes nothing. */
  private boolean tryWiden(String of, String name) {
    String qualified = flow.qualified(of, name);
    if (widened.containsKey(qualified)) {
      return true;
    }
    Relation relation = flow.relation(of, name).orElseThrow();
    if (widened.size() == relationsMax
        || (relation.kind() != Relation.Kind.LOCAL && relation.kind() != Relation.Kind.CHANNEL)
        || relation
            .table()
            .filter(table -> table.register().isPresent() || !table.init().isEmpty())
            .isPresent()) {
      return false;
    }
    Set<String> before = Set.copyOf(widened.keySet());
    widened.put(qualified, name);
    boolean isSupplied =
        edit.source().declarations(Declaration.Component.class).stream()
            .allMatch(writer ->
                StatementRules.of(writer.body()).stream()
                    .filter(rule ->
                        rule.kind().isWritten()
                            && flow.qualified(writer.name(), rule.head().relation())
                                .equals(qualified))
                    .allMatch(rule -> trySupply(writer.name(), rule)));
    if (!isSupplied) {
      widened.keySet().retainAll(before);
    }
    return isSupplied;
  }

  /** A new column would divide the groups of an aggregate. */
  private boolean trySupply(String of, Rule rule) {
    List<BodyItem.Literal> reads =
        rule.literals().stream()
            .filter(read -> !read.negated() && flow.changes(of, read.relation()))
            .filter(_ -> KeyCandidate.group(rule.head()).isEmpty())
            .toList();
    Optional<BodyItem.Literal> supplier =
        reads.stream()
            .filter(read -> position(of, read).isPresent())
            .findFirst()
            .or(() -> reads.stream().filter(read -> tryWiden(of, read.relation())).findFirst());
    supplier.ifPresent(read -> suppliers.put(rule, read));
    return supplier.isPresent();
  }

  private boolean isWidened(String of, String relation) {
    return widened.containsKey(flow.qualified(of, relation));
  }

  private Declaration declaration(Declaration declaration) {
    return switch (declaration) {
      case Declaration.Channel channel when widened.containsKey(channel.name()) ->
          channel.with(
              channel.name(), Names.appended(channel.columns(), key.column()), channel.rows());
      case Declaration.Component one ->
          one.withBody(
              one.body().stream().map(statement -> statement(one.name(), statement)).toList());
      case Declaration.Test test -> AdaptedTests.withNewColumn(test, widened.keySet());
      default -> declaration;
    };
  }

  private Declaration statement(String of, Declaration statement) {
    Declaration changed = StatementRules.map(statement, rule -> rule(of, rule));
    return changed instanceof Declaration.Table table && isWidened(of, table.name())
        ? new TableCopy(table).addKeyColumn(key.column()).build()
        : changed;
  }

  private Rule rule(String of, Rule rule) {
    Term any = new Term.Wildcard(Span.NONE);
    Optional<BodyItem.Literal> supplier =
        Optional.ofNullable(suppliers.get(rule)).filter(_ -> isWidened(of, rule.head().relation()));
    Term fresh =
        new Term.Variable(
            Names.fresh(key.name(), TermTree.variables(TermTree.of(rule)).keySet()), Span.NONE);
    Optional<Term> joined = of.equals(component) ? keyOf(rule) : Optional.empty();
    Term value =
        supplier
            .flatMap(read -> position(of, read).map(read.arguments()::get))
            .filter(Predicate.not(any::equals))
            .or(() -> joined)
            .orElse(supplier.isPresent() ? fresh : any);
    return StatementRules.mapLiterals(
        rule,
        literal -> {
          boolean supplies = supplier.filter(literal::equals).isPresent();
          List<Term> columns = new ArrayList<>(literal.arguments());
          if (isWidened(of, literal.relation())) {
            boolean isHead = literal.equals(rule.head().literal());
            columns.add(supplies || isHead || joined.isPresent() ? value : any);
          } else if (supplies) {
            columns.set(position(of, literal).orElseThrow(), value);
          }
          return literal.with(columns, literal.rows());
        });
  }
}
