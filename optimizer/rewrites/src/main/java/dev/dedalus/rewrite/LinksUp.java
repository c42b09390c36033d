package dev.dedalus.rewrite;

import dev.dedalus.analysis.CommonBody;
import dev.dedalus.analysis.EdbRelations;
import dev.dedalus.analysis.Violation;
import dev.dedalus.placement.Part;
import dev.dedalus.placement.Placement;
import dev.dedalus.semantics.CheckedRule;
import dev.dedalus.semantics.GeneratedNames;
import dev.dedalus.semantics.Relation;
import dev.dedalus.semantics.TermTree;
import dev.dedalus.syntax.BodyItem;
import dev.dedalus.syntax.Rule;
import dev.dedalus.syntax.Term;
import dev.dedalus.value.Type;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Divides the rules that a joint decoupling names, and adds the channels on which the coordinator
 * reads the partitions' rows (docs/internals/joint-steps.md#the-rewrite).
 *
 * <pre>
 * age(g) :- prepare(g, k).       partitions    to::age'up1@me'(g) :~ prepare(g, k), self(me').
 *                                coordinator   age(x1) :- to::age'up1(x1).
 *
 * log(n, v) :+ go(v), last(n).   coordinator   log'down2::part(n, v) :- go(v), last(n).
 *                                partitions    log(x1, x2) :+ log'down2::part(x1, x2).
 *
 * idle() :- ask(), !open(_).     partitions    to::open'up@me(x1) :~ open(x1), self(me).
 *                                coordinator   idle() :- ask(), !to::open'up(_).
 * </pre>
 */
final class LinksUp {
  private static final Term ME = GeneratedRules.variable("me" + GeneratedNames.MARK);

  private final Split split;
  private final Step step;
  private final GeneratedRules numbers;
  private final SortedMap<String, Relation> generated;
  private final SortedSet<String> channels = new TreeSet<>();

  /** All rules of the part by their ids, and the ids of the coordinator's. */
  private final SequencedMap<String, CheckedRule> rules = new LinkedHashMap<>();

  private final Set<String> central = new HashSet<>();

  /**
   * The halves with their new rules.
   *
   * @param channels the links up
   * @param read the partitions' relations that the coordinator reads whole
   */
  record Result(Split split, SortedSet<String> channels, Set<String> read) {}

  private LinksUp(Split split, Step step, GeneratedRules numbers) {
    this.split = split;
    this.step = step;
    this.numbers = numbers;
    this.generated = new TreeMap<>(split.placement().generated());
    split.part().rules().forEach(rule -> rules.put(rule.id(), rule));
    split.moves().forEach(rule -> central.add(rule.id()));
  }

  static Result of(Split split, Step step, GeneratedRules numbers) throws RefusedException {
    LinksUp links = new LinksUp(split, step, numbers);
    for (int i = 0; i < step.links().divided().size(); i++) {
      links.divide(links.divided(i), i + 1);
    }
    Split divided = links.result();
    Set<String> read = divided.forwarded();
    for (String relation : read) {
      links.link(relation, divided);
    }
    links.central.forEach(id ->
        links.rules.computeIfPresent(
            id,
            (_, rule) -> GeneratedRules.reading(rule, read, name -> links.channelName(name, ""))));
    return new Result(links.result(), links.channels, read);
  }

  private Split result() {
    Part part = split.part().withRules(List.copyOf(rules.values()));
    Placement placement =
        split
            .placement()
            .with(generated, WholePart.replaced(split.placement(), part, List.of(part)));
    EdbRelations edb = EdbRelations.of(placement, part);
    Map<Boolean, List<CheckedRule>> halves =
        edb.idbRules().stream()
            .collect(Collectors.partitioningBy(rule -> central.contains(rule.id())));
    return new Split(
        placement,
        part,
        edb,
        halves.getOrDefault(false, List.of()),
        halves.getOrDefault(true, List.of()));
  }

  private CheckedRule divided(int index) throws RefusedException {
    String id = step.links().divided().get(index);
    CheckedRule rule = rules.get(id);
    if (rule == null
        || rule.implied()
        || !rule.rule().kind().isWritten()
        || split.edb().isEdbRule(rule)
        || step.links().divided().indexOf(id) < index) {
      throw RefusedException.wrongStep(
          step, "\"divided\" must name different rules that the part's steps evaluate, not " + id);
    }
    return rule;
  }

  private void divide(CheckedRule checked, int number) throws RefusedException {
    Rule rule = checked.rule();
    boolean isGathered = central.contains(checked.id());
    boolean folds =
        isGathered && rule.head().arguments().stream().anyMatch(Term.Aggregate.class::isInstance);
    List<Relation.Column> columns = folds ? foldedVariables(checked) : headColumns(rule);
    Relation between =
        isGathered
            ? addChannel(channelName(rule.head().relation(), String.valueOf(number)), columns)
            : add(
                new Relation(
                    rule.head().relation() + "'down" + number + "::" + split.part().name(),
                    Relation.Kind.LOCAL,
                    columns,
                    Optional.empty()));
    List<Term> sent =
        folds
            ? columns.stream().map(column -> GeneratedRules.variable(column.name())).toList()
            : TermTree.of(rule.head());
    List<Term> received = folds ? sent : GeneratedRules.columns(between);
    add(
        rule.with(
            folds ? rule.head() : headOf(rule.head(), received),
            List.of(GeneratedRules.literal(between.name(), received))),
        isGathered);
    Rule.Head head =
        new Rule.Head(
            between.name(),
            Optional.of(ME).filter(_ -> isGathered),
            sent,
            List.of(),
            rule.head().span());
    if (isGathered) {
      central.remove(checked.id());
      gather(checked, head, folds ? List.of(List.of()) : filters(rule));
    } else {
      central.add(checked.id());
      rules.put(
          checked.id(),
          new CheckedRule(
              checked.id(), new Rule(Rule.Kind.NOW, head, rule.body(), rule.span()), false));
    }
  }

  /** Replaces a rule by one that sends on a link up, for each of some further conditions. */
  private void gather(CheckedRule original, Rule.Head head, List<List<BodyItem>> conditions) {
    for (int i = 0; i < conditions.size(); i++) {
      List<BodyItem> body = new ArrayList<>(original.rule().body());
      body.addAll(conditions.get(i));
      body.add(GeneratedRules.literal("self", List.of(ME)));
      Rule sending = new Rule(Rule.Kind.SEND, head, body, original.rule().span());
      if (i == 0) {
        rules.put(original.id(), new CheckedRule(original.id(), sending, false));
      } else {
        add(sending, false);
      }
    }
  }

  private List<List<BodyItem>> filters(Rule write) {
    WriteFilter filter =
        WriteFilter.of(write, relation(write.head().relation()), split).orElse(null);
    if (filter == null) {
      return List.of(List.of());
    }
    if (!generated.containsKey(filter.kept().name())) {
      add(filter.kept());
      add(filter.keeping(), true);
    }
    return filter.conditions();
  }

  private static Rule.Head headOf(Rule.Head head, List<Term> terms) {
    int first = head.location().isPresent() ? 1 : 0;
    return new Rule.Head(
        head.relation(),
        head.location().map(_ -> terms.getFirst()),
        terms.subList(first, terms.size()),
        List.of(),
        head.span());
  }

  /** The columns of a rule's head, after the destination of a message. */
  private List<Relation.Column> headColumns(Rule rule) {
    Relation head = relation(rule.head().relation());
    List<Relation.Column> columns = new ArrayList<>(head.columns());
    if (rule.kind() == Rule.Kind.SEND) {
      columns.addFirst(
          new Relation.Column(
              "to" + GeneratedNames.MARK,
              head.kind() == Relation.Kind.REPLY ? Type.Basic.CLIENT : Type.Basic.NODE));
    }
    return columns;
  }

  /** The variables whose distinct values the aggregates of a rule see. */
  private List<Relation.Column> foldedVariables(CheckedRule rule) throws RefusedException {
    Map<String, Relation.Column> typed = new HashMap<>();
    for (BodyItem.Literal literal : rule.literals()) {
      split
          .placement()
          .relation(split.part().component(), literal.relation())
          .ifPresent(read ->
              IntStream.range(0, read.arity())
                  .forEach(i ->
                      CommonBody.typed(
                          literal.arguments().get(i), read.columns().get(i).type(), typed)));
    }
    List<Term> head = TermTree.of(rule.rule().head());
    boolean countsMatches =
        head.stream()
            .anyMatch(term ->
                term instanceof Term.Aggregate(var kind, var of, _, _)
                    && kind == Term.AggregateKind.COUNT
                    && of.isEmpty());
    Set<String> names =
        new TreeSet<>(TermTree.variables(countsMatches ? TermTree.of(rule.rule()) : head).keySet());
    if (!typed.keySet().containsAll(names)) {
      throw RefusedException.of(
          step,
          Violation.ofHead(
              "links", rule, rule.id() + " aggregates a computed value, so it cannot be divided"));
    }
    return names.stream().map(typed::get).toList();
  }

  private void link(String name, Split divided) throws RefusedException {
    for (CheckedRule rule : divided.moves()) {
      if (rule.rule().head().relation().equals(name)) {
        String message =
            "both halves derive `%s`, which the moved rules read: divide the rules of one half"
                .formatted(GeneratedNames.shown(name));
        throw RefusedException.of(step, Violation.ofHead("links", rule, message));
      }
    }
    Relation relation = relation(name);
    CheckedRule sending =
        numbers.forward(relation, addChannel(channelName(name, ""), relation.columns()));
    rules.put(sending.id(), sending);
  }

  private String channelName(String relation, String number) {
    return step.into().orElseThrow() + "::" + relation + "'up" + number;
  }

  private Relation addChannel(String name, List<Relation.Column> columns) {
    channels.add(name);
    return add(new Relation(name, Relation.Kind.CHANNEL, columns, Optional.empty()));
  }

  private Relation add(Relation relation) {
    generated.put(relation.name(), relation);
    return relation;
  }

  private void add(Rule rule, boolean isCentral) {
    CheckedRule added = numbers.numbered(rule);
    rules.put(added.id(), added);
    if (isCentral) {
      central.add(added.id());
    }
  }

  private Relation relation(String name) {
    return Optional.ofNullable(generated.get(name))
        .or(() -> split.placement().relation(split.part().component(), name))
        .orElseThrow();
  }
}
