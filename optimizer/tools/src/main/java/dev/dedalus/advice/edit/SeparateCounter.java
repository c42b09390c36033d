package dev.dedalus.advice.edit;

import dev.dedalus.advice.source.StatementRules;
import dev.dedalus.semantics.Relation;
import dev.dedalus.syntax.BodyItem;
import dev.dedalus.syntax.Declaration;
import dev.dedalus.syntax.IncludedText;
import dev.dedalus.syntax.Parser;
import dev.dedalus.syntax.Printer;
import dev.dedalus.syntax.Rule;
import dev.dedalus.syntax.Span;
import dev.dedalus.syntax.Term;
import dev.dedalus.syntax.TypeName;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Moves the rules that number requests to a new component, so that the remaining work can be
 * partitioned by the number. Each instance of the new component serves the instance with the same
 * ordinal.
 *
 * <pre>
 * begin(n + i, x) :- turn(x, i), counter(n).     component leader_counter { ..
 * open(n, x)      :- begin(n, x).                  numbered@p(n, x) :~ begin(n, x), partner(p). }
 *                                                open(n, x) :- numbered(n, x).
 * </pre>
 *
 * Unlike behind a keyed gate, a crash can lose the message and leave a gap in the numbers. The edit
 * helps where the gate is refused, or where its log and its barriers cost too much.
 */
final class SeparateCounter {
  private final CandidateEdit edit;
  private final NumberingRules numbering;
  private final Declaration.Component component;
  private final String newComponent;
  private final String partner;
  private final SequencedMap<String, String> channelsByEvent = new LinkedHashMap<>();

  /** Whether the remaining rules keep a copy of the counter for {@code forget}. */
  private final boolean keepsWatermark;

  private SeparateCounter(CandidateEdit edit, NumberingRules numbering) {
    this.edit = edit;
    this.numbering = numbering;
    this.component = numbering.component();
    this.keepsWatermark = component.body().stream().anyMatch(numbering::usesCounterAsWatermark);
    Set<String> taken = Names.constants(edit.source());
    taken.addAll(edit.program().globals().keySet());
    edit.program().components().forEach(one -> taken.addAll(one.relations().keySet()));
    this.newComponent = reserve(component.name() + "_counter", taken);
    this.partner = reserve("partner", taken);
    numbering.events().forEach(event -> channelsByEvent.put(event, reserve("numbered", taken)));
  }

  static List<CandidateEdit> of(CandidateEdit edit, String name) {
    ValueFlow flow = edit.flow();
    Declaration.Component component = edit.component(name);
    if (edit.program().component(name).recoversFromPeers()
        || component.statements(Declaration.Table.class).size() < 2) {
      return List.of();
    }
    return component.statements(Declaration.Table.class).stream()
        .filter(table -> flow.isCounter(name, table))
        .flatMap(table -> NumberingRules.of(flow, component, table.name()).stream())
        .flatMap(numbering -> new SeparateCounter(edit, numbering).apply().stream())
        .toList();
  }

  private Optional<CandidateEdit> apply() {
    Set<String> moved =
        numbering.relations().stream()
            .map(name -> numbering.flow().qualified(component.name(), name))
            .collect(Collectors.toSet());
    List<Declaration> whole = new ArrayList<>();
    for (Declaration declaration : edit.source().declarations()) {
      switch (declaration) {
        case Declaration.Request request when moved.contains(request.name()) ->
            whole.add(retargeted(request));
        case Declaration.Component one when one.name().equals(component.name()) ->
            whole.addAll(List.of(numberer(), remainder()));
        case Declaration.Test test ->
            whole.add(AdaptedTests.afterMove(test, moved, component.name(), newComponent));
        default -> whole.add(declaration);
      }
    }
    int afterMessages =
        (int)
            whole.stream()
                .takeWhile(one ->
                    !(one instanceof Declaration.Component) && one.span().included().isEmpty())
                .count();
    channelsByEvent
        .reversed()
        .forEach((event, channel) ->
            whole.addAll(
                afterMessages,
                parsed("channel %s(%s);".formatted(channel, Printer.print(columns(event))))));
    return edit.with(whole, change());
  }

  private Declaration retargeted(Declaration.Request request) {
    return new Declaration.Request(
        request.name(),
        request.columns(),
        request.shardedBy(),
        request.target().map(old -> new Declaration.Target(old.all(), newComponent, old.span())),
        request.replies(),
        request.exemptFromQuota(),
        request.span());
  }

  /** The moved rules still name the old node where they read {@code self}, as in a ballot. */
  private Declaration numberer() {
    Set<String> needed = NumberingRules.inputs(component, numbering.counter());
    List<Declaration> body = new ArrayList<>();
    for (Declaration statement : component.body()) {
      if (needed.contains(defined(statement))) {
        body.add(
            StatementRules.map(
                statement,
                rule ->
                    StatementRules.mapLiterals(
                        rule,
                        read ->
                            read.relation().equals("self")
                                ? Names.literal(read, partner, read.arguments())
                                : read)));
      }
    }
    Set<String> constants = Names.constants(edit.source());
    body.addAll(
        parsed(
            "%s(%s) :- self(%s), ordinal(%3$s, %s), %s(%2$s), ordinal(%2$s, %4$s)."
                .formatted(
                    partner,
                    Names.fresh("p", constants),
                    Names.fresh("me", constants),
                    Names.fresh("i", constants),
                    component.name())));
    channelsByEvent.forEach((event, channel) -> body.addAll(sending(event, channel)));
    return componentLike(newComponent, numbering.relations()::contains, body, Span.NONE);
  }

  private List<Declaration> sending(String event, String channel) {
    List<String> all = columns(event).stream().map(Declaration.Column::name).toList();
    Set<String> used = Names.constants(edit.source());
    used.addAll(all);
    String reads =
        carriesCounter(event)
            ? "%s(%s), %s(%s)"
                .formatted(
                    event,
                    String.join(", ", all.subList(0, all.size() - 1)),
                    numbering.counter(),
                    all.getLast())
            : "%s(%s)".formatted(event, String.join(", ", all));
    return parsed(
        "%s@%s(%s) :~ %s, %s(%2$s)."
            .formatted(channel, Names.fresh("p", used), String.join(", ", all), reads, partner));
  }

  private Declaration remainder() {
    return componentLike(
        component.name(),
        this::remains,
        remaining().stream().map(one -> StatementRules.map(one, this::receiving)).toList(),
        component.span());
  }

  private List<Declaration> remaining() {
    return component.body().stream().filter(one -> remains(defined(one))).toList();
  }

  private boolean remains(String relation) {
    return !numbering.relations().contains(relation)
        || (keepsWatermark && relation.equals(numbering.counter()));
  }

  private Declaration componentLike(
      String name, Predicate<String> has, List<Declaration> body, Span span) {
    return new Declaration.Component(
        name,
        component.instances(),
        component.survives(),
        component.keeps().map(kept -> kept.stream().filter(has).toList()),
        Optional.empty(),
        body,
        span,
        span);
  }

  private Rule receiving(Rule rule) {
    if (!numbering.readsOneEvent(rule)) {
      return rule;
    }
    List<BodyItem.Literal> reads = numbering.reads(rule);
    String event = reads.getFirst().relation();
    List<Term> columns = reads.stream().flatMap(read -> read.arguments().stream()).toList();
    if (reads.size() == 1 && carriesCounter(event)) {
      columns = Names.appended(columns, new Term.Wildcard(Span.NONE));
    }
    List<BodyItem> body = new ArrayList<>(rule.body());
    body.set(
        body.indexOf(reads.getFirst()),
        Names.literal(
            reads.getFirst(), Objects.requireNonNull(channelsByEvent.get(event)), columns));
    body.removeAll(reads);
    return rule.with(rule.head(), body);
  }

  private boolean carriesCounter(String event) {
    return StatementRules.of(remaining()).stream()
        .map(numbering::reads)
        .anyMatch(reads -> reads.size() == 2 && reads.getFirst().relation().equals(event));
  }

  /** Names each column of an event's message after a declared column with the same values. */
  private List<Declaration.Column> columns(String event) {
    ValueFlow flow = numbering.flow();
    Set<String> used = Names.constants(edit.source());
    List<Declaration.Column> columns = new ArrayList<>();
    for (String relation :
        carriesCounter(event) ? List.of(event, numbering.counter()) : List.of(event)) {
      List<Relation.Column> inferred =
          flow.relation(component.name(), relation).orElseThrow().columns();
      for (int i = 0; i < inferred.size(); i++) {
        Declaration.Column like =
            flow.declaration(flow.column(component.name(), relation, i))
                .orElse(
                    new Declaration.Column(
                        "value",
                        new TypeName.Simple(inferred.get(i).type().toString(), Span.NONE),
                        Span.NONE));
        columns.add(new Declaration.Column(reserve(like.name(), used), like.type(), Span.NONE));
      }
    }
    return columns;
  }

  private Change change() {
    List<String> differences = new ArrayList<>();
    List<String> notes = new ArrayList<>();
    (numbering.flow().reachesClients(numbering.numbers()) ? differences : notes)
        .add(
            "Requests can reach `%s` out of the order of their numbers, and a crash can leave a number unused."
                .formatted(component.name()));
    if (!edit.program().durable()
        || !edit.program().component(component.name()).keeps(numbering.counter())) {
      differences.add(
          "`%s` is not durable, so after a crash it repeats numbers that `%s` may still be using."
              .formatted(numbering.counter(), component.name()));
    }
    if (edit.source().declarations(Declaration.Request.class).stream()
        .filter(request -> remains(request.name()))
        .flatMap(request -> request.target().stream())
        .anyMatch(target -> !target.all() && target.component().equals(component.name()))) {
      differences.add(
          "The requests of one session can reach different instances of `%s`."
              .formatted(component.name()));
    }
    return new Change(
        "move `%s` from `%s` to a component of its own"
            .formatted(numbering.counter(), component.name()),
        differences,
        notes);
  }

  /** Returns the relation that a statement declares or derives, or else the empty string. */
  private static String defined(Declaration statement) {
    return switch (statement) {
      case Declaration.Table table -> table.name();
      case Declaration.Fact fact -> fact.relation();
      default -> StatementRules.of(statement).map(rule -> rule.head().relation()).orElse("");
    };
  }

  private static String reserve(String name, Set<String> used) {
    String free = Names.fresh(name, used);
    used.add(free);
    return free;
  }

  private static List<Declaration> parsed(String statement) {
    return Parser.statements(new IncludedText("", statement)).statements();
  }
}
