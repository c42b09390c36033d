package dev.dedalus.advice;

import dev.dedalus.semantics.Relation;
import dev.dedalus.syntax.BodyItem;
import dev.dedalus.syntax.Declaration;
import dev.dedalus.syntax.Rule;
import dev.dedalus.syntax.Span;
import dev.dedalus.syntax.Term;
import dev.dedalus.syntax.TypeName;
import dev.dedalus.value.Type;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Lets all relations of a component carry one column of what arrives, so that its rules agree on a
 * key: relations that lack it get it, and rules that do not look at it compare it.
 */
final class CarriedColumn {
  private final CandidateEdit edit;
  private final String component;
  private final Relation.Column column;
  private final TypeName type;
  private final KeyPlaces places;
  private final SequencedSet<String> widened = new TreeSet<>();
  private final SequencedSet<String> initialized = new TreeSet<>();
  private boolean possible = true;

  private CarriedColumn(
      CandidateEdit edit, String component, Relation.Column column, TypeName type) {
    this.edit = edit;
    this.component = component;
    this.column = column;
    this.type = type;
    this.places = KeyPlaces.of(edit.program(), component, column);
  }

  /** The program with this column everywhere in a component; empty if its rules do not allow it. */
  static Optional<CandidateEdit> of(
      CandidateEdit edit, String component, Relation.Column column, TypeName type) {
    return new CarriedColumn(edit, component, column, type).draft();
  }

  private Optional<CandidateEdit> draft() {
    List<Declaration> statements = edit.statements(component);
    statements.forEach(this::collect);
    if (!possible) {
      return Optional.empty();
    }
    List<Declaration> carrying = statements.stream().map(this::statement).toList();
    List<Declaration> changed =
        carrying.stream().flatMap(one -> initialized(one, carrying)).toList();
    List<Declaration> whole = edit.replaced(component, changed);
    for (String arrival : widened) {
      if (!places.isLocal(arrival)) {
        whole = widen(arrival, whole);
      }
    }
    return possible ? edit.with(whole, change(), meaning()) : Optional.empty();
  }

  private String change() {
    return widened.isEmpty()
        ? "compare `" + column.name() + "` in all rules"
        : "carry `" + column.name() + "` in " + Names.listed(widened);
  }

  private List<String> meaning() {
    List<String> asked = widened.stream().filter(this::isRequest).toList();
    String apart = "Facts with different values of `" + column.name() + "` no longer join.";
    List<String> meaning = new ArrayList<>(List.of(apart));
    if (!initialized.isEmpty()) {
      meaning.add(
          "Each `%s` has its own %s, starting from `init`, so the values are ordered and unique only within one `%s`."
              .formatted(column.name(), Names.listed(initialized), column.name()));
    }
    if (!asked.isEmpty()) {
      meaning.add("Clients must send `" + column.name() + "` with " + Names.listed(asked) + ".");
    }
    return meaning;
  }

  private boolean isRequest(String name) {
    return edit.program().requests().stream().anyMatch(one -> one.relation().equals(name));
  }

  /** Finds the relations that lack the column. */
  private void collect(Declaration statement) {
    switch (statement) {
      case Declaration.RuleStatement(Rule rule) -> {
        rule.body().forEach(this::collect);
        if (rule.kind() != Rule.Kind.SEND) {
          collect(rule.head().relation());
        }
      }
      case Declaration.Forget forget -> forget.body().forEach(this::collect);
      case Declaration.Table table -> {
        collect(table.name());
        table.until().ifPresent(this::collect);
      }
      case Declaration.Timer timer -> {
        collect(timer.name());
        possible &= timer.after().isPresent();
      }
      default -> {}
    }
  }

  private void collect(BodyItem item) {
    if (item instanceof BodyItem.Literal literal) {
      collect(literal.relation());
    }
  }

  private void collect(String relation) {
    if (places.changes(relation) && places.of(relation).isEmpty()) {
      widened.add(relation);
    }
  }

  private Declaration statement(Declaration statement) {
    return switch (statement) {
      case Declaration.RuleStatement(Rule rule) -> new Declaration.RuleStatement(rule(rule));
      case Declaration.Forget forget -> forget(forget);
      case Declaration.Table table -> table(table);
      case Declaration.Timer timer -> timer(timer);
      default -> statement;
    };
  }

  private Optional<CarryingRule> carrying(List<Term> columns, boolean heads, List<BodyItem> body) {
    Optional<CarryingRule> found =
        CarryingRule.of(columns, heads, body, places, widened, column.name());
    possible &= found.isPresent();
    return found;
  }

  private Rule rule(Rule rule) {
    if (!places.changes(rule.head().relation())) {
      return rule;
    }
    boolean heads = rule.kind() != Rule.Kind.SEND || widened.contains(rule.head().relation());
    Optional<CarryingRule> found = carrying(rule.head().arguments(), heads, rule.body());
    if (found.isEmpty()) {
      return rule;
    }
    CarryingRule carrying = found.get();
    possible &= rule.kind() == Rule.Kind.SEND || carrying.isCarried(rule.head());
    return carrying.of(rule);
  }

  /** What may be forgotten is told to all nodes where its row does not say which one has it. */
  private Declaration forget(Declaration.Forget forget) {
    List<BodyItem> body = new ArrayList<>(forget.body());
    body.add(
        new BodyItem.Literal(
            false, false, forget.relation(), forget.arguments(), List.of(), forget.span()));
    return carrying(forget.arguments(), false, body)
        .<Declaration>map(carrying ->
            new Declaration.Forget(
                forget.relation(),
                carrying.columns(forget.relation(), forget.arguments()),
                carrying.body(forget.body()),
                forget.span()))
        .orElse(forget);
  }

  private Declaration table(Declaration.Table table) {
    boolean lacks = widened.contains(table.name());

    List<Declaration.Column> columns = new ArrayList<>(table.columns());
    if (lacks) {
      columns.add(new Declaration.Column(column.name(), type, table.span()));
    }
    String name = columns.get(places.of(table.name()).orElse(columns.size() - 1)).name();
    Optional<List<String>> key =
        table
            .key()
            .map(names -> Stream.concat(names.stream(), Stream.of(name)).distinct().toList());
    Term value = new Term.Variable(name, table.span());
    return new Declaration.Table(
        table.name(),
        columns,
        table.until().map(until -> ending(until, value)),
        table.init(),
        key,
        table.keep(),
        table.shardedBy(),
        table.storesAnswers(),
        table.expiresAt(),
        table.firesAt(),
        table.checks(),
        table.span());
  }

  /** Replaces the {@code init} rows of a table that gets the column with rules. */
  private Stream<Declaration> initialized(Declaration statement, List<Declaration> statements) {
    if (!(statement instanceof Declaration.Table table)
        || !widened.contains(table.name())
        || table.init().isEmpty()) {
      return Stream.of(statement);
    }
    initialized.add(table.name());
    Optional<List<Declaration>> replaced =
        InitialRowsPerKey.of(table, statements, column.name(), this::keyOfArrival);
    possible &= replaced.isPresent() && isChosenByClients();
    return replaced.orElse(List.of()).stream();
  }

  /**
   * Whether the column can name a thing that deserves its own counter. A session, a payload, or a
   * value of the protocol such as a ballot does not.
   */
  private boolean isChosenByClients() {
    return column.type() != Type.Basic.CLIENT
        && column.type() != Type.Basic.BYTES
        && edit.program().requests().stream()
            .anyMatch(
                request -> edit.program().global(request.relation()).columns().contains(column));
  }

  /** The position of the column in a literal of a request or channel; empty for other literals. */
  private Optional<Integer> keyOfArrival(BodyItem.Literal literal) {
    String name = literal.relation();
    if (places.isLocal(name)) {
      return Optional.empty();
    }
    return widened.contains(name) ? Optional.of(literal.arguments().size() - 1) : places.of(name);
  }

  private BodyItem.Literal ending(BodyItem.Literal until, Term value) {
    List<Term> columns = new ArrayList<>(until.arguments());
    if (widened.contains(until.relation())) {
      columns.add(value);
    } else {
      places
          .of(until.relation())
          .filter(place -> columns.get(place) instanceof Term.Wildcard)
          .ifPresent(place -> columns.set(place, value));
    }
    return Names.literal(until, until.relation(), columns);
  }

  private Declaration timer(Declaration.Timer timer) {
    Optional<CarryingRule> found =
        timer.after().flatMap(after -> carrying(timer.key(), true, List.<BodyItem>of(after)));
    if (found.isEmpty()) {
      return timer;
    }
    return new Declaration.Timer(
        timer.name(),
        found.get().columns(timer.name(), timer.key()),
        timer.periodMillis(),
        timer.jitterMillis(),
        timer.after().map(found.get()::literal),
        timer.span());
  }

  /** A request or channel with the column; who sends it must know the value. */
  private List<Declaration> widen(String arrival, List<Declaration> whole) {
    return whole.stream()
        .map(statement ->
            switch (statement) {
              case Declaration.Request request when request.name().equals(arrival) ->
                  new Declaration.Request(
                      request.name(),
                      longer(request.columns(), request.span()),
                      request.shardedBy(),
                      request.target(),
                      request.replies(),
                      request.exemptFromQuota(),
                      request.span());
              case Declaration.Channel channel when channel.name().equals(arrival) ->
                  new Declaration.Channel(
                      channel.name(),
                      longer(channel.columns(), channel.span()),
                      channel.rows(),
                      channel.mayRepeat(),
                      channel.span());
              case Declaration.Component other when !other.name().equals(component) ->
                  CandidateEdit.withBody(other, senders(other, arrival));
              default -> statement;
            })
        .toList();
  }

  private List<Declaration.Column> longer(List<Declaration.Column> columns, Span span) {
    return Stream.concat(
            columns.stream(), Stream.of(new Declaration.Column(column.name(), type, span)))
        .toList();
  }

  /** Rules of another component that send the channel: of what one reads, something has it. */
  private List<Declaration> senders(Declaration.Component sender, String channel) {
    KeyPlaces there = KeyPlaces.of(edit.program(), sender.name(), column);
    List<Declaration> statements = new ArrayList<>();
    for (Declaration statement : sender.body()) {
      if (statement instanceof Declaration.RuleStatement(Rule rule)
          && rule.head().relation().equals(channel)) {
        Optional<CarryingRule> found =
            CarryingRule.of(
                rule.head().arguments(),
                true,
                rule.body(),
                there,
                new TreeSet<>(List.of(channel)),
                column.name());
        possible &= found.isPresent();
        found.ifPresent(
            carrying -> statements.add(new Declaration.RuleStatement(carrying.of(rule))));
      } else {
        statements.add(statement);
      }
    }
    return statements;
  }
}
