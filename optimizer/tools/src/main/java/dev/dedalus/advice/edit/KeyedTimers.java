package dev.dedalus.advice.edit;

import dev.dedalus.advice.source.TableCopy;
import dev.dedalus.syntax.BodyItem;
import dev.dedalus.syntax.Declaration;
import dev.dedalus.syntax.Rule;
import dev.dedalus.syntax.Span;
import dev.dedalus.syntax.Term;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.SequencedSet;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * Replaces a periodic timer with one timer for each row that is read together with it.
 *
 * <pre>
 * timer sweep every 10s;             timer sweep(item) 10s after held(item);
 * over(i) :- sweep(), held(i).       over(i) :- sweep(i), held(i).
 * hot(s) :+ hot(s), !sweep().        hot(s) :+ hot(s), !sweep(s).
 * </pre>
 *
 * A timer without a key fires on one node, which must then have all rows (S10). A timer with a key
 * fires on the partition of its row.
 *
 * <p>A changed row restarts its timer, so a register that is written often would never be gossiped.
 * The timer of a rule that sends such rows waits for their keys instead:
 *
 * <pre>
 * timer round(k) 1s after round_keys(k);
 * round_keys(k) :- value(k, _).
 * sync@p(k, v) :~ round(k), value(k, v), peer(p).
 * </pre>
 */
final class KeyedTimers {
  private final RetainedRows retained;
  private final Map<String, Declaration.Timer> periodic = new HashMap<>();

  /** Periodic timers that some statement still needs. */
  private final Set<String> unkeyed = new HashSet<>();

  /** Relations that sending rules read. */
  private final Set<String> sent = new HashSet<>();

  private final SequencedMap<Wait, Declaration.Timer> keyed = new LinkedHashMap<>();
  private final Map<Wait, Declaration> keyRules = new HashMap<>();

  /** Whether a row that keeps changing would never be sent. */
  private boolean mayStarve;

  private final SequencedSet<String> resent = new LinkedHashSet<>();

  /** A periodic timer's replacement, which waits for some columns of a relation. */
  private record Wait(String timer, String relation, List<Integer> columns, boolean byKey) {}

  private KeyedTimers(CandidateEdit edit, String component) {
    this.retained = new RetainedRows(edit, component);
    List<Declaration> statements = edit.statements(component);
    for (Declaration statement : statements) {
      if (statement instanceof Declaration.Timer timer && timer.after().isEmpty()) {
        periodic.put(timer.name(), timer);
      }
    }
    for (Declaration statement : statements) {
      switch (statement) {
        case Declaration.RuleStatement(Rule rule) -> {
          Optional<BodyItem.Literal> replaced = timerOf(rule);
          Names.literals(rule.body())
              .filter(read -> !replaced.equals(Optional.of(read)))
              .forEach(read -> unkeyed.add(read.relation()));
          if (rule.kind() == Rule.Kind.SEND) {
            Names.literals(rule.body()).forEach(read -> sent.add(read.relation()));
          }
        }
        case Declaration.Forget forget ->
            Names.literals(forget.body()).forEach(read -> unkeyed.add(read.relation()));
        case Declaration.Table table when table.columns().isEmpty() ->
            table.until().ifPresent(until -> unkeyed.add(until.relation()));
        default -> {}
      }
    }
  }

  /** Gives a key to every timer of a component that can have one; empty if there is none. */
  static Optional<CandidateEdit> of(CandidateEdit edit, String component) {
    KeyedTimers change = new KeyedTimers(edit, component);
    List<Declaration> readers = edit.statements(component).stream().map(change::reader).toList();
    if (change.keyed.isEmpty() || change.mayStarve) {
      return Optional.empty();
    }
    List<Declaration> changed =
        readers.stream().flatMap(one -> change.declared(one).stream()).toList();
    String names =
        Names.listed(change.keyed.keySet().stream().map(Wait::relation).distinct().toList());
    List<String> meaning = new ArrayList<>();
    meaning.add(
        "Each row of " + names + " times out on its own, instead of all rows at the same time.");
    if (!change.resent.isEmpty()) {
      meaning.add(
          "The timer sends a row of "
              + Names.listed(change.resent)
              + " only after it has been unchanged for a whole period.");
    }
    return edit.with(
            edit.replaced(component, changed),
            "use a separate timer for each row of " + names,
            meaning)
        .map(CandidateEdit::withOtherTimers);
  }

  /** Replaces the declaration of a periodic timer with those of its keyed timers. */
  private List<Declaration> declared(Declaration statement) {
    if (!(statement instanceof Declaration.Timer timer)) {
      return List.of(statement);
    }
    List<Declaration> declared = new ArrayList<>();
    keyed.forEach((wait, replacement) -> {
      if (wait.timer().equals(timer.name())) {
        declared.add(replacement);
        Optional.ofNullable(keyRules.get(wait)).ifPresent(declared::add);
      }
    });
    if (declared.isEmpty() || unkeyed.contains(timer.name())) {
      declared.addFirst(timer);
    }
    return Collections.unmodifiableList(declared);
  }

  private Declaration reader(Declaration statement) {
    return switch (statement) {
      case Declaration.RuleStatement(Rule rule) -> new Declaration.RuleStatement(rule(rule));
      case Declaration.Table table -> table(table);
      default -> statement;
    };
  }

  /** The periodic timer of a rule that can get a key. A negated one must end a retained row. */
  private Optional<BodyItem.Literal> timerOf(Rule rule) {
    return Names.literals(rule.body())
        .filter(read -> periodic.containsKey(read.relation()))
        .filter(read -> !read.negated() || RetainedRows.retains(rule))
        .findFirst()
        .filter(_ -> retained.readBy(rule).isPresent());
  }

  private Rule rule(Rule rule) {
    Optional<BodyItem.Literal> timer = timerOf(rule);
    if (timer.isEmpty()) {
      return rule;
    }
    BodyItem.Literal rows = retained.readBy(rule).orElseThrow();
    boolean sends =
        rule.kind() == Rule.Kind.SEND
            || (rule.kind() == Rule.Kind.NOW && sent.contains(rule.head().relation()));
    boolean byKey = sends && !retained.keyVariables(rows).isEmpty();
    mayStarve |= sends && !byKey && retained.replacesRows(rows.relation());
    if (rule.kind() == Rule.Kind.SEND && !byKey) {
      resent.add(rows.relation());
    }
    List<BodyItem> body = new ArrayList<>(rule.body());
    body.set(body.indexOf(timer.get()), keyedLiteral(timer.get(), rows, byKey));
    return new Rule(rule.kind(), rule.head(), body, rule.span());
  }

  private Declaration table(Declaration.Table table) {
    if (table.columns().isEmpty()) {
      return table;
    }
    List<Term> columns =
        table.columns().stream()
            .<Term>map(column -> new Term.Variable(column.name(), column.span()))
            .toList();
    BodyItem.Literal rows = literal(table.name(), columns);
    return new TableCopy(table)
        .until(
            table
                .until()
                .map(until ->
                    periodic.containsKey(until.relation())
                        ? keyedLiteral(until, rows, false)
                        : until))
        .build();
  }

  private BodyItem.Literal keyedLiteral(
      BodyItem.Literal timer, BodyItem.Literal rows, boolean byKey) {
    List<Integer> columns = byKey ? retained.keyVariables(rows) : retained.variables(rows);
    Wait wait = new Wait(timer.relation(), rows.relation(), columns, byKey);
    Declaration.Timer replacement = keyed.get(wait);
    if (replacement == null) {
      replacement = declare(wait, rows);
      keyed.put(wait, replacement);
    }
    return Names.literal(
        timer, replacement.name(), columns.stream().map(rows.arguments()::get).toList());
  }

  private Declaration.Timer declare(Wait wait, BodyItem.Literal rows) {
    Declaration.Timer old = Objects.requireNonNull(periodic.get(wait.timer()));
    String name = wait.timer();
    for (int i = 1; isTaken(name); i++) {
      name = wait.timer() + "_" + wait.relation() + (i == 1 ? "" : i);
    }
    List<Term> key = wait.columns().stream().map(column -> retained.name(rows, column)).toList();
    List<Term> pattern =
        IntStream.range(0, rows.arguments().size())
            .mapToObj(i ->
                wait.columns().contains(i) ? retained.name(rows, i) : new Term.Wildcard(Span.NONE))
            .toList();
    BodyItem.Literal after = literal(wait.relation(), pattern);
    if (wait.byKey()) {
      Rule.Head keys = new Rule.Head(name + "_keys", Optional.empty(), key, List.of(), Span.NONE);
      keyRules.put(
          wait,
          new Declaration.RuleStatement(new Rule(Rule.Kind.NOW, keys, List.of(after), Span.NONE)));
      after = literal(keys.relation(), key);
    }
    Span span = name.equals(old.name()) ? old.span() : Span.NONE;
    return new Declaration.Timer(name, key, old.periodMillis(), 0, Optional.of(after), span);
  }

  private boolean isTaken(String name) {
    return unkeyed.contains(name)
        || keyed.values().stream().anyMatch(timer -> timer.name().equals(name));
  }

  private static BodyItem.Literal literal(String relation, List<Term> columns) {
    return new BodyItem.Literal(false, false, relation, columns, List.of(), Span.NONE);
  }
}
