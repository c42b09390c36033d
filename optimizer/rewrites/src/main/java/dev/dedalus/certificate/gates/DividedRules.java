package dev.dedalus.certificate.gates;

import dev.dedalus.placement.Part;
import dev.dedalus.placement.Placement;
import dev.dedalus.semantics.CheckedRule;
import dev.dedalus.semantics.Relation;
import dev.dedalus.semantics.TermTree;
import dev.dedalus.syntax.BodyItem;
import dev.dedalus.syntax.Rule;
import dev.dedalus.syntax.Span;
import dev.dedalus.syntax.Term;
import dev.dedalus.value.Type;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Derives the rules of a joint decoupling before its links down are added: the two pieces of each
 * divided rule, and the links up (docs/internals/joint-steps.md#the-rewrite).
 */
public final class DividedRules {
  private static final Term SELF = variable("me'");

  private final PartRules written;
  private final String coordinator;
  private final int step;
  private final List<CheckedRule> rules;
  private final Set<String> central;
  private final SortedMap<String, Relation> relations;
  private final SortedSet<String> up = new TreeSet<>();
  private int count;

  /**
   * Starts with the undivided rules.
   *
   * @param central the ids of the rules whose heads belong to the coordinator
   */
  public DividedRules(
      Placement placement, Part part, String coordinator, int step, Set<String> central) {
    this.written = new PartRules(placement, part);
    this.coordinator = coordinator;
    this.step = step;
    this.rules = new ArrayList<>(part.rules());
    this.central = new HashSet<>(central);
    this.relations = new TreeMap<>(placement.generated());
  }

  /** Divides a rule, which is at a position of the step's list, counted from 1. */
  public void divide(CheckedRule rule, int position) throws LinkException {
    if (central.remove(rule.id())) {
      gather(rule, position);
      return;
    }
    String name = PartRules.head(rule) + "'down" + position + "::" + written.part().name();
    Relation rows = declare(name, Relation.Kind.LOCAL, columnsOf(rule.rule()));
    append(copying(rule.rule(), rows));
    Rule.Head head =
        new Rule.Head(
            name,
            Optional.empty(),
            TermTree.of(rule.rule().head()),
            List.of(),
            rule.rule().head().span());
    replace(rule, new Rule(Rule.Kind.NOW, head, rule.rule().body(), rule.rule().span()));
    central.add(rule.id());
  }

  private void gather(CheckedRule checked, int position) throws LinkException {
    Rule rule = checked.rule();
    String name = coordinator + "::" + PartRules.head(checked) + "'up" + position;
    up.add(name);
    List<Term> columns = TermTree.of(rule.head());
    List<List<BodyItem>> variants = List.of(List.of());
    if (columns.stream().anyMatch(column -> column instanceof Term.Aggregate)) {
      Relation matches = declare(name, Relation.Kind.CHANNEL, aggregated(checked));
      columns = matches.columns().stream().map(column -> variable(column.name())).toList();
      central.add(append(rule.with(rule.head(), List.of(read(name, columns)))));
    } else {
      central.add(append(copying(rule, declare(name, Relation.Kind.CHANNEL, columnsOf(rule)))));
      variants = filtered(rule);
    }
    Rule.Head head = new Rule.Head(name, Optional.of(SELF), columns, List.of(), rule.head().span());
    List<Rule> sending =
        variants.stream()
            .map(variant ->
                Stream.of(rule.body(), variant, List.<BodyItem>of(read("self", List.of(SELF)))))
            .map(body ->
                new Rule(Rule.Kind.SEND, head, body.flatMap(List::stream).toList(), rule.span()))
            .toList();
    replace(checked, sending.getFirst());
    sending.subList(1, sending.size()).forEach(this::append);
  }

  /**
   * Returns the conditions of which a write must meet one. A write has no effect if the table's own
   * rule has retained a row that is equal or better, and that row is still there when it lands.
   */
  private List<List<BodyItem>> filtered(Rule write) {
    String table = write.head().relation();
    List<CheckedRule> own =
        written.part().rules().stream().filter(rule -> PartRules.head(rule).equals(table)).toList();
    List<Rule> retention =
        own.stream()
            .filter(
                rule -> rule.implied() && PartRules.retains(rule) && central.contains(rule.id()))
            .map(CheckedRule::rule)
            .toList();
    if (retention.size() != 1
        || own.stream().anyMatch(rule -> rule.rule().kind() == Rule.Kind.FORGET)
        || (write.kind() != Rule.Kind.NOW && retention.getFirst().body().size() != 1)) {
      return List.of(List.of());
    }
    Relation declared = written.relation(table).orElseThrow();
    String kept = table + "'kept::" + written.part().name();
    if (!relations.containsKey(kept)) {
      var _ = declare(kept, Relation.Kind.LOCAL, declared.columns());
      Rule rule = retention.getFirst();
      central.add(
          append(rule.with(Rule.Head.of(read(kept, rule.head().arguments())), rule.body())));
    }
    List<Term> row = write.head().arguments();
    BodyItem unknown = read(kept, row).negation();
    Relation.Register register = declared.table().flatMap(Relation.Table::register).orElse(null);
    if (register == null) {
      return List.of(List.of(unknown));
    }
    Term any = new Term.Wildcard(Span.NONE);
    Function<Term, BodyItem.Literal> holding =
        value ->
            read(
                kept,
                IntStream.range(0, row.size())
                    .mapToObj(i ->
                        i == register.value()
                            ? value
                            : register.key().contains(i) ? row.get(i) : any)
                    .toList());
    Term value = row.get(register.value());
    Term held = variable("held'");
    BodyItem wins =
        new BodyItem.Comparison(
            register.max() ? BodyItem.Comparator.GREATER : BodyItem.Comparator.LESS,
            value,
            held,
            Span.NONE);
    List<List<BodyItem>> variants =
        List.of(
            List.of(holding.apply(any).negation()),
            List.of(holding.apply(held), wins),
            List.of(holding.apply(value), unknown));
    return variants.subList(0, row.size() == register.key().size() + 1 ? 2 : 3);
  }

  /** The variables of the head, or all of them for {@code count(*)}, with their types. */
  private List<Relation.Column> aggregated(CheckedRule rule) throws LinkException {
    List<Term> terms = TermTree.of(rule.rule().head());
    for (Term column : rule.rule().head().arguments()) {
      if (column instanceof Term.Aggregate fold
          && fold.kind() == Term.AggregateKind.COUNT
          && fold.arguments().isEmpty()) {
        terms = TermTree.of(rule.rule());
      }
    }
    List<Relation.Column> columns = new ArrayList<>();
    for (String name : new TreeSet<>(TermTree.variables(terms).keySet())) {
      Type type =
          rule.literals().stream()
              .flatMap(literal ->
                  written.relation(literal.relation()).stream()
                      .flatMap(read ->
                          typesOf(
                              name,
                              literal.arguments(),
                              read.columns().stream().map(Relation.Column::type).toList())))
              .findFirst()
              .orElseThrow(() ->
                  new LinkException("links", rule.id() + " aggregates the computed value " + name));
      columns.add(new Relation.Column(name, type));
    }
    return columns;
  }

  private static Stream<Type> typesOf(String name, List<Term> patterns, List<Type> types) {
    return IntStream.range(0, types.size())
        .boxed()
        .flatMap(i ->
            switch (patterns.get(i)) {
              case Term.Variable variable when variable.name().equals(name) ->
                  Stream.of(types.get(i));
              case Term.Tuple tuple when types.get(i) instanceof Type.Tuple(List<Type> elements) ->
                  typesOf(name, tuple.elements(), elements);
              default -> Stream.empty();
            });
  }

  private List<Relation.Column> columnsOf(Rule rule) {
    Relation head = written.relation(rule.head().relation()).orElseThrow();
    Type address = head.kind() == Relation.Kind.REPLY ? Type.Basic.CLIENT : Type.Basic.NODE;
    return Stream.concat(
            rule.head().location().stream().map(_ -> new Relation.Column("to'", address)),
            head.columns().stream())
        .toList();
  }

  /** The rule that derives or sends each row of a relation as the given rule would. */
  private static Rule copying(Rule rule, Relation rows) {
    List<Term> columns = variables(rows);
    Rule.Head head = rule.head();
    return rule.with(
        head.location().isEmpty()
            ? head.with(columns, List.of())
            : new Rule.Head(
                head.relation(),
                Optional.of(columns.getFirst()),
                columns.subList(1, columns.size()),
                List.of(),
                head.span()),
        List.of(read(rows.name(), columns)));
  }

  /** Lets the coordinator read a relation of the partitions through a link. */
  public void link(String name) throws LinkException {
    if (rules.stream()
        .anyMatch(rule -> central.contains(rule.id()) && PartRules.head(rule).equals(name))) {
      throw new LinkException("links", "both halves derive `" + name + "`");
    }
    Relation source =
        Optional.ofNullable(relations.get(name)).or(() -> written.relation(name)).orElseThrow();
    Relation channel =
        declare(coordinator + "::" + name + "'up", Relation.Kind.CHANNEL, source.columns());
    up.add(channel.name());
    rules.replaceAll(rule ->
        central.contains(rule.id())
            ? rule.changed(rule.id(), form -> reading(form, name, channel.name()))
            : rule);
    Term me = variable("me");
    Rule.Head head =
        new Rule.Head(channel.name(), Optional.of(me), variables(source), List.of(), Span.NONE);
    var _ =
        append(
            new Rule(
                Rule.Kind.SEND,
                head,
                List.of(read(name, variables(source)), read("self", List.of(me))),
                Span.NONE));
  }

  private static Rule reading(Rule rule, String name, String channel) {
    return rule.with(
        rule.head(),
        rule.body().stream()
            .map(item ->
                item
                            instanceof
                            BodyItem.Literal(
                                var negated,
                                var fresh,
                                var read,
                                var columns,
                                var rows,
                                var span)
                        && read.equals(name)
                    ? new BodyItem.Literal(negated, fresh, channel, columns, rows, span)
                    : item)
            .toList());
  }

  private Relation declare(String name, Relation.Kind kind, List<Relation.Column> columns) {
    Relation relation = new Relation(name, kind, columns, Optional.empty());
    relations.put(name, relation);
    return relation;
  }

  private String append(Rule rule) {
    rules.add(new CheckedRule("s" + step + "." + ++count, rule, false));
    return rules.getLast().id();
  }

  private void replace(CheckedRule old, Rule by) {
    rules.set(rules.indexOf(old), new CheckedRule(old.id(), by, false));
  }

  private static List<Term> variables(Relation relation) {
    return IntStream.rangeClosed(1, relation.arity()).mapToObj(i -> variable("x" + i)).toList();
  }

  private static Term variable(String name) {
    return new Term.Variable(name, Span.NONE);
  }

  private static BodyItem.Literal read(String name, List<Term> columns) {
    return BodyItem.Literal.of(name, columns, Span.NONE);
  }

  /** The placement in which the part has all rules so far. */
  public Placement placement() {
    return written
        .placement()
        .with(
            relations,
            written.placement().parts().stream()
                .map(part ->
                    part.name().equals(written.part().name()) ? part.withRules(rules) : part)
                .toList());
  }

  /** Whether a rule of that part belongs to the coordinator. */
  public boolean isCentral(CheckedRule rule) {
    return central.contains(rule.id());
  }

  /** The links up. */
  public SortedSet<String> up() {
    return up;
  }

  /** The number of generated rules. */
  public int count() {
    return count;
  }
}
