package dev.dedalus.convert;

import dev.dedalus.syntax.BodyItem;
import dev.dedalus.syntax.Declaration;
import dev.dedalus.syntax.Rule;
import dev.dedalus.syntax.Span;
import dev.dedalus.syntax.Term;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Ticks of Molly are time: all nodes take them together, a message needs one, what holds is sent
 * again in each, and the last one ends what would go on for ever. Here ticks without arrivals take
 * no time, repeats are left out, and a run ends when all is quiet. So a timer is the clock of rules
 * that count ticks, of sends that go on, and of messages that lead to one another:
 *
 * <pre>
 * left(T - 1) :+ left(T), T > 0, tick().           left(N, T - 1)@next :- left(N, T), T > 0;
 * left(T)     :+ left(T), T > 0, !tick().
 * told@to(P)  :~ log(P), node(M), .., clock().     told(M, P)@async :- log(N, P), node(N, M);
 * told@to(P)  :~ new log(P), node(M), ..
 *
 * echo_due(to, P) :- echo(P), node(M), ..          echo(M, P)@async :- echo(N, P), node(N, M);
 * echo_due(to, P) :+ echo_due(to, P), !clock().
 * echo@to(P)      :~ echo_due(to, P), clock().
 * </pre>
 *
 * The rule with {@code new} spares what is new the time to the next tick; a message that stands
 * would be the same as that of the clock, and left out. Nodes do not start at one time, so {@code
 * tick} leaves out the first times that a node's timer fires.
 */
final class MollyClock {
  private static final long PERIOD_MILLIS = 1000;
  private static final long FIRST_TICKS = 3;

  private final Names names;
  private final Problems problems;
  private final MollyTicks ticks;
  private final List<LocalRule> timed = new ArrayList<>();
  private String clock = "";
  private String tick = "";

  /** A clock for the rules of a node. */
  MollyClock(List<LocalRule> rules, MollyTicks ticks, Names names, Problems problems) {
    this.ticks = ticks;
    this.names = names;
    this.problems = problems;
    rules.forEach(this::add);
  }

  /** The rules, and those that the clock adds. */
  List<LocalRule> rules() {
    return timed;
  }

  /** Whether a rule counts ticks. */
  boolean isCounted() {
    return !tick.isEmpty();
  }

  /** What declares the clock; nothing where no rule needs it. */
  List<Declaration> statements() {
    List<Declaration> statements = new ArrayList<>();
    if (!clock.isEmpty()) {
      statements.add(
          new Declaration.Timer(clock, List.of(), PERIOD_MILLIS, 0, Optional.empty(), Span.NONE));
    }
    if (!tick.isEmpty()) {
      String up = names.free("up");
      Term passed = Trees.variable("n");
      Term next = new Term.Arithmetic(Term.Operator.ADD, passed, Trees.number(1), Span.NONE);
      Term first = Trees.number(FIRST_TICKS);
      statements.add(
          new Declaration.Table(
              up,
              List.of(new Declaration.Column("n", Trees.type("int"), Span.NONE)),
              Optional.empty(),
              List.of(List.of(Trees.number(0))),
              Optional.empty(),
              Optional.of(new Declaration.Keep(true, "n", Span.NONE)),
              Optional.empty(),
              Span.NONE));
      statements.add(
          new Declaration.RuleStatement(
              new Rule(
                  Rule.Kind.NEXT,
                  Trees.head(up, List.of(next)),
                  List.of(
                      Trees.literal(up, List.of(passed)),
                      Trees.literal(clock, List.of()),
                      new BodyItem.Comparison(BodyItem.Comparator.LESS, passed, first, Span.NONE)),
                  Span.NONE)));
      statements.add(
          Trees.rule(
              Trees.head(tick, List.of()),
              List.of(Trees.literal(clock, List.of()), Trees.literal(up, List.of(first)))));
    }
    return statements;
  }

  private void add(LocalRule rule) {
    Optional<BodyItem.Literal> counted = ticks.counts(rule);
    if (counted.isPresent()) {
      count(rule, counted.get());
    } else if (ticks.isRelay(rule)) {
      relay(rule);
    } else if (ticks.isRepeated(rule)) {
      timed.add(with(rule, rule.rule().head(), rule.rule().body(), false, clock()));
      MollyTicks.positive(rule).stream()
          .filter(literal -> ticks.isOnlyKept(literal.relation()))
          .findFirst()
          .ifPresent(row -> timed.add(atOnce(rule, row)));
    } else {
      timed.add(rule);
    }
  }

  private void relay(LocalRule rule) {
    Rule.Head head = rule.rule().head();
    String due = names.free(head.relation() + "_due");
    Term to = head.location().orElseThrow();
    List<Term> columns = new ArrayList<>(List.of(to));
    for (Term column : head.arguments()) {
      columns.add(
          column instanceof Term.Variable && !columns.contains(column)
              ? column
              : Trees.variable(names.free("x")));
    }
    List<Term> found = new ArrayList<>(List.of(to));
    found.addAll(head.arguments());
    timed.add(
        new LocalRule(
            new Rule(Rule.Kind.NOW, Trees.head(due, found), rule.rule().body(), Span.NONE),
            rule.source()));
    List<BodyItem> waits = List.of(Trees.literal(due, columns));
    LocalRule next =
        new LocalRule(
            new Rule(Rule.Kind.NEXT, Trees.head(due, columns), waits, Span.NONE), rule.source());
    timed.add(with(next, next.rule().head(), waits, true, clock()));
    Rule.Head sent =
        new Rule.Head(
            head.relation(),
            head.location(),
            columns.subList(1, columns.size()),
            List.of(),
            head.span());
    timed.add(with(rule, sent, waits, false, clock()));
  }

  private static LocalRule atOnce(LocalRule rule, BodyItem.Literal row) {
    BodyItem fresh =
        new BodyItem.Literal(false, true, row.relation(), row.arguments(), row.rows(), row.span());
    List<BodyItem> body = new ArrayList<>(rule.rule().body());
    body.replaceAll(item -> item.equals(row) ? fresh : item);
    return new LocalRule(
        new Rule(Rule.Kind.SEND, rule.rule().head(), body, rule.rule().span()), rule.source());
  }

  private void count(LocalRule rule, BodyItem.Literal row) {
    if (tick.isEmpty()) {
      tick = names.free("tick");
    }
    var _ = clock();
    problems.add(
        ConversionCode.ASSUMED,
        rule.source().text(),
        rule.source().span(),
        "the rule counts ticks, but the source does not specify the duration of a tick",
        PERIOD_MILLIS + "ms is assumed; choose a period within which all messages arrive");
    List<Term> columns = new ArrayList<>();
    for (Term column : row.arguments()) {
      columns.add(column instanceof Term.Wildcard ? Trees.variable(names.free("same")) : column);
    }
    BodyItem same = Trees.literal(row.relation(), columns);
    List<BodyItem> body = new ArrayList<>(rule.rule().body());
    body.replaceAll(item -> item.equals(row) ? same : item);
    timed.add(with(rule, rule.rule().head(), rule.rule().body(), false, tick));
    timed.add(with(rule, Trees.head(row.relation(), columns), body, true, tick));
  }

  private String clock() {
    if (clock.isEmpty()) {
      clock = names.free("clock");
    }
    return clock;
  }

  private static LocalRule with(
      LocalRule rule, Rule.Head head, List<BodyItem> body, boolean negated, String timer) {
    List<BodyItem> all = new ArrayList<>(body);
    all.add(new BodyItem.Literal(negated, false, timer, List.of(), List.of(), Span.NONE));
    return new LocalRule(
        new Rule(rule.rule().kind(), head, all, rule.rule().span()), rule.source());
  }
}
