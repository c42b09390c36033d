package dev.dedalus.advice.edit;

import dev.dedalus.advice.source.StatementRules;
import dev.dedalus.semantics.Relation;
import dev.dedalus.semantics.TermTree;
import dev.dedalus.syntax.BodyItem;
import dev.dedalus.syntax.Declaration;
import dev.dedalus.syntax.Reliability;
import dev.dedalus.syntax.Rule;
import dev.dedalus.syntax.Span;
import dev.dedalus.syntax.Term;
import dev.dedalus.syntax.TypeName;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Puts a reliable channel wherever a rule of a component changes its key.
 *
 * <pre>
 * held(q, x) :- publish(t, x), binding(t, q).     to_held@me(t, q, x) :~ publish(t, x), binding(t, q), self(me).
 *                                                 held(q, x)          :- to_held(t, q, x).
 * </pre>
 *
 * No rewrite does that, because the second half then runs in a later step. The keys are guesses
 * from {@link AccessKeys}, so the caller must check that the result can be partitioned.
 */
final class ReliableHops {
  private final CandidateEdit edit;
  private final String component;
  private final ValueFlow flow;
  private final AccessKeys keys;

  /**
   * Whether an event's ignored columns are dropped in a view, which shows that merging is meant.
   */
  private final boolean projectsEvents;

  private final Set<String> constants;
  private final Set<String> names = new HashSet<>();
  private final List<Declaration> channels = new ArrayList<>();
  private final SequencedSet<String> delayed = new LinkedHashSet<>();
  private final List<String> changes = new ArrayList<>();

  /** Items of a rule that run under one key, and the variables that can be that key. */
  private record Stage(List<BodyItem> items, SequencedSet<String> key) {}

  private ReliableHops(CandidateEdit edit, String component, boolean projectsEvents) {
    this.projectsEvents = projectsEvents;
    this.edit = edit;
    this.component = component;
    this.flow = edit.flow();
    this.keys = new AccessKeys(flow, component);
    this.constants = Names.constants(edit.source());
    names.addAll(flow.program().globals().keySet());
    flow.program().components().forEach(one -> names.addAll(one.relations().keySet()));
  }

  /** Returns empty if no rule changes the key, or the edited program has errors. */
  static Optional<CandidateEdit> of(CandidateEdit edit, String component) {
    return new ReliableHops(edit, component, false)
        .apply()
        .or(() -> new ReliableHops(edit, component, true).apply());
  }

  private Optional<CandidateEdit> apply() {
    List<Declaration> body = new ArrayList<>();
    for (Declaration statement : edit.statements(component)) {
      if (statement instanceof Declaration.RuleStatement(Rule rule)) {
        divide(rule).forEach(piece -> body.add(new Declaration.RuleStatement(piece)));
      } else {
        body.add(statement);
      }
    }
    if (channels.isEmpty()) {
      return Optional.empty();
    }
    List<Declaration> all = new ArrayList<>(edit.replaced(component, body));
    List<Declaration.Component> components =
        edit.source().declarations(Declaration.Component.class);
    all.addAll(edit.source().declarations().indexOf(components.getFirst()), channels);
    return edit.with(
        all,
        new Change(
            "send a reliable message where the key changes " + String.join(" and ", changes),
            List.of(
                ("%s now changes in a later step, so a client can get a reply before that, or see it"
                        + " changed for only some keys. Messages keep their order only between the same two keys.")
                    .formatted(Names.listed(delayed))),
            List.of()));
  }

  /** Returns a rule for each stage, or the rule itself if it has one key or cannot be divided. */
  private List<Rule> divide(Rule rule) {
    List<Stage> stages = stages(rule);
    if (stages.size() < 2) {
      return List.of(rule);
    }
    List<Rule> pieces = new ArrayList<>();
    List<BodyItem> first = stages.getFirst().items();
    if (projectsEvents && first.getFirst() instanceof BodyItem.Literal event) {
      String name = Names.fresh("any_" + event.relation(), names);
      names.add(name);
      first.set(0, literal(name, variables(event.arguments())));
      pieces.add(Rule.deriving(literal(name, variables(event.arguments())), List.of(event)));
    }
    List<BodyItem> body = new ArrayList<>();
    for (int i = 0; i + 1 < stages.size(); i++) {
      body.addAll(stages.get(i).items());
      BodyItem.Literal message = message(rule, body, stages.subList(i, stages.size()));
      Term me = new Term.Variable(Names.fresh("me", variables(TermTree.of(rule))), Span.NONE);
      body.add(BodyItem.Literal.of("self", List.of(me), Span.NONE));
      Rule.Head head =
          new Rule.Head(
              message.relation(), Optional.of(me), message.arguments(), List.of(), Span.NONE);
      pieces.add(new Rule(Rule.Kind.SEND, head, body, Span.NONE));
      body = new ArrayList<>(List.of(message));
    }
    body.addAll(stages.getLast().items());
    delayed.add(rule.head().relation());
    return Names.appended(pieces, rule.with(rule.head(), body));
  }

  private List<Stage> stages(Rule rule) {
    List<BodyItem> open = new ArrayList<>(rule.body());
    Optional<BodyItem.Literal> next = rule.literals().stream().filter(keys::isEvent).findFirst();
    Set<String> bound = new HashSet<>();
    List<Stage> stages = new ArrayList<>();
    while (next.isPresent()) {
      stages.add(stage(next.get(), open, bound));
      next =
          Names.literals(open)
              .filter(read -> bound.stream().anyMatch(keys.of(read)::contains))
              .findFirst();
      if (next.filter(keys::isEvent).isPresent()) {
        return List.of();
      }
    }
    if (!open.isEmpty()) {
      return List.of();
    }
    SequencedSet<String> ofHead = keys.of(rule.head().literal());
    ofHead.retainAll(bound);
    if (rule.kind() != Rule.Kind.SEND
        && !ofHead.isEmpty()
        && Collections.disjoint(ofHead, stages.getLast().key())) {
      stages.add(new Stage(List.of(), ofHead));
    }
    return stages.stream().anyMatch(stage -> stage.key().isEmpty()) ? List.of() : stages;
  }

  /** Takes the items that can run under the key of a literal. */
  private Stage stage(BodyItem.Literal first, List<BodyItem> open, Set<String> bound) {
    Stage stage = new Stage(new ArrayList<>(), keys.of(first));
    if (!bound.isEmpty()) {
      stage.key().retainAll(bound);
    }
    for (Optional<BodyItem> next = Optional.of(first); next.isPresent(); ) {
      BodyItem item = next.get();
      open.remove(item);
      stage.items().add(item);
      bound.addAll(variables(TermTree.of(item)));
      if (item instanceof BodyItem.Literal read && flow.changes(component, read.relation())) {
        stage.key().retainAll(keys.of(read));
      }
      next = open.stream().filter(other -> fits(other, stage, bound)).findFirst();
    }
    return stage;
  }

  private boolean fits(BodyItem item, Stage stage, Set<String> bound) {
    return switch (item) {
      case BodyItem.Literal read when flow.changes(component, read.relation()) ->
          !Collections.disjoint(keys.of(read), stage.key());
      case BodyItem.Literal read when !read.negated() -> true;
      case BodyItem.Binding(_, Term value, _) -> bound.containsAll(variables(List.of(value)));
      case BodyItem.Element(_, Term set, _) -> bound.containsAll(variables(List.of(set)));
      case BodyItem.Range(_, Term low, Term high, _) ->
          bound.containsAll(variables(List.of(low, high)));
      default -> bound.containsAll(variables(TermTree.of(item)));
    };
  }

  /** Declares the channel from the first of some stages to the second. */
  private BodyItem.Literal message(Rule rule, List<BodyItem> sending, List<Stage> stages) {
    String from = stages.getFirst().key().getFirst();
    String to = stages.get(1).key().getFirst();
    Set<String> needed = variables(TermTree.of(rule.head()));
    stages.stream().skip(1).forEach(stage -> needed.addAll(variables(TermTree.of(stage.items()))));
    SequencedSet<String> carried = new LinkedHashSet<>(List.of(from, to));
    // The event's variables keep the messages of different events apart.
    carried.addAll(variables(TermTree.of(sending.getFirst())));
    variables(TermTree.of(sending)).stream().filter(needed::contains).forEach(carried::add);
    Map<String, Declaration.Column> columns = new LinkedHashMap<>();
    for (String variable : carried) {
      columns.put(variable, column(rule, variable, columns.values()));
    }
    List<Declaration.ColumnName> ends =
        columns.values().stream()
            .map(one -> new Declaration.ColumnName(one.name(), Span.NONE))
            .toList();
    String name = Names.fresh("to_" + ends.get(1).name(), names);
    names.add(name);
    changes.add("from `%s` to `%s`".formatted(ends.get(0).name(), ends.get(1).name()));
    channels.add(
        new Declaration.Channel(
            name,
            List.copyOf(columns.values()),
            List.of(),
            false,
            Optional.empty(),
            Optional.of(new Reliability(ends.subList(0, 1), ends.subList(1, 2), Span.NONE)),
            Span.NONE));
    return literal(name, carried);
  }

  private static BodyItem.Literal literal(String relation, SequencedSet<String> variables) {
    return BodyItem.Literal.of(
        relation,
        variables.stream().<Term>map(one -> new Term.Variable(one, Span.NONE)).toList(),
        Span.NONE);
  }

  /** Names and types a variable after a declared column with the same kind of value. */
  private Declaration.Column column(
      Rule rule, String variable, Collection<Declaration.Column> taken) {
    Set<String> used = taken.stream().map(Declaration.Column::name).collect(Collectors.toSet());
    Declaration.Column like =
        flow.variable(component, rule, variable)
            .flatMap(flow::declaration)
            .orElse(
                new Declaration.Column(
                    variable, new TypeName.Simple(typeOf(rule, variable), Span.NONE), Span.NONE));
    return new Declaration.Column(Names.fresh(like.name(), used), like.type(), Span.NONE);
  }

  /** A variable that no literal has as a column is taken for a number. */
  private String typeOf(Rule rule, String variable) {
    for (BodyItem.Literal literal : StatementRules.withHead(rule)) {
      int column = literal.arguments().indexOf(new Term.Variable(variable, Span.NONE));
      Optional<Relation> relation = flow.relation(component, literal.relation());
      if (column >= 0 && relation.isPresent()) {
        return relation.get().columns().get(column).type().toString();
      }
    }
    return "int";
  }

  private SequencedSet<String> variables(List<Term> terms) {
    SequencedSet<String> found = new LinkedHashSet<>(TermTree.variables(terms).keySet());
    found.removeAll(constants);
    return found;
  }
}
