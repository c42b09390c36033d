package dev.dedalus.trace;

import dev.dedalus.evaluate.ir.Bindings;
import dev.dedalus.placement.Part;
import dev.dedalus.semantics.CheckedProgram;
import dev.dedalus.semantics.CheckedRule;
import dev.dedalus.semantics.Stratification;
import dev.dedalus.syntax.BodyItem;
import dev.dedalus.syntax.Rule;
import dev.dedalus.syntax.Term;
import dev.dedalus.trace.BodySearch.Solution;
import dev.dedalus.trace.Derivation.SourceRule;
import dev.dedalus.value.Fact;
import dev.dedalus.value.Row;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/** The rules of one part, for finding those that derive a given row. */
final class PartRules {
  private final CheckedProgram program;
  private final RuleSources author;
  private final Bindings unbound;
  private final Map<Head, List<CheckedRule>> byHead = new HashMap<>();
  private final Map<String, Set<String>> recursive = new HashMap<>();
  private final IdentityHashMap<CheckedRule, SourceRule> sources = new IdentityHashMap<>();

  private record Head(Rule.Kind kind, String relation) {}

  /** A rule that derives a row, and the solutions of its body that it needs for that. */
  record Match(CheckedRule rule, List<Solution> solutions) {
    List<Fact> facts() {
      return solutions.stream().flatMap(solution -> solution.facts().stream()).distinct().toList();
    }
  }

  /** A rule, and a row that one of its negations matches. */
  record Blocked(CheckedRule rule, Fact row) {}

  PartRules(CheckedProgram program, Part part, RuleSources author) {
    this.author = author;
    this.program = program;
    this.unbound = Bindings.none(program);
    for (CheckedRule rule : part.rules()) {
      Head head = new Head(rule.rule().kind(), rule.rule().head().relation());
      byHead.computeIfAbsent(head, none -> new ArrayList<>()).add(rule);
    }
    List<Rule> plain = part.rules().stream().map(CheckedRule::rule).toList();
    for (Set<String> group : Stratification.of(plain).components()) {
      String first = group.iterator().next();
      if (group.size() > 1 || of(Rule.Kind.NOW, first).stream().anyMatch(one -> one.reads(first))) {
        group.forEach(relation -> recursive.put(relation, group));
      }
    }
  }

  private List<CheckedRule> of(Rule.Kind kind, String relation) {
    return byHead.getOrDefault(new Head(kind, relation), List.of());
  }

  /** Whether a {@code :-} rule derives the relation. */
  boolean derives(String relation) {
    return !of(Rule.Kind.NOW, relation).isEmpty();
  }

  /**
   * Returns the relations that depend on each other and on this one; none if it is not recursive.
   */
  Set<String> recursiveWith(String relation) {
    return recursive.getOrDefault(relation, Set.of());
  }

  SourceRule source(CheckedRule rule) {
    return sources.computeIfAbsent(rule, _ -> author.of(rule.shown()));
  }

  /**
   * Finds a rule that would derive an absent row, but for the rows that one of its negations
   * matches.
   */
  Optional<Blocked> blocked(Fact absent, TickRows rows, Runnable visit) {
    List<Blocked> found = new ArrayList<>();
    for (CheckedRule rule : of(Rule.Kind.NOW, absent.relation())) {
      Bindings known = unbound.match(columns(rule), absent.row().values(), (_, _) -> {});
      List<BodyItem> positive =
          rule.rule().body().stream().filter(item -> !isNegated(item)).toList();
      for (BodyItem item : rule.rule().body()) {
        if (known != null
            && found.isEmpty()
            && item instanceof BodyItem.Literal no
            && isNegated(no)) {
          List<BodyItem> body = new ArrayList<>(positive);
          body.add(BodyItem.Literal.of(no.relation(), no.arguments(), no.span()));
          Predicate<Solution> blocks =
              solution ->
                  yields(columns(rule), solution.bindings(), absent.row())
                      && found.add(new Blocked(rule, solution.facts().getLast()));
          var _ = new BodySearch(rows, program.functions(), visit, body, blocks).run(known);
        }
      }
    }
    return found.stream().findFirst();
  }

  private boolean isNegated(BodyItem item) {
    return item instanceof BodyItem.Literal literal
        && literal.negated()
        && !program.functions().containsKey(literal.relation());
  }

  /**
   * Finds the matches that derive a row.
   *
   * @param fact for a message, with the location first; for a timer, with the awaited row last
   * @param visit runs for each row or value that is tried, and may throw
   * @param done receives each match, and returns true to end the search
   */
  void search(Rule.Kind kind, Fact fact, TickRows rows, Runnable visit, Predicate<Match> done) {
    for (CheckedRule rule : of(kind, fact.relation())) {
      List<Term> columns = columns(rule);
      Bindings known = unbound.match(columns, fact.row().values(), (term, value) -> {});
      if (known == null) {
        continue;
      }
      boolean aggregates = columns.stream().anyMatch(Term.Aggregate.class::isInstance);
      List<Solution> members = new ArrayList<>();
      Predicate<Solution> found =
          solution -> {
            if (!yields(columns, solution.bindings(), fact.row())) {
              return false;
            }
            if (aggregates) {
              members.add(solution);
              return false;
            }
            return done.test(new Match(rule, List.of(solution)));
          };
      if (new BodySearch(rows, program.functions(), visit, rule.rule().body(), found).run(known)) {
        return;
      }
      List<Solution> witnesses = new AggregateGroup(columns, members).witnesses(fact.row());
      if (!witnesses.isEmpty() && done.test(new Match(rule, witnesses))) {
        return;
      }
    }
  }

  private static List<Term> columns(CheckedRule checked) {
    Rule rule = checked.rule();
    List<Term> columns = new ArrayList<>();
    if (rule.kind() == Rule.Kind.SEND) {
      columns.add(rule.head().location().orElseThrow());
    }
    columns.addAll(rule.head().arguments());
    if (rule.kind() == Rule.Kind.AFTER) {
      columns.addAll(checked.literals().getFirst().arguments());
    }
    return columns;
  }

  /** Whether a solution yields the row or, with aggregates, belongs to the row's group. */
  private static boolean yields(List<Term> columns, Bindings bindings, Row row) {
    for (int column = 0; column < columns.size(); column++) {
      boolean agrees =
          columns.get(column) instanceof Term.Aggregate aggregate
              ? bindings.values(AggregateGroup.inputs(aggregate)).isPresent()
              : row.get(column).equals(bindings.value(columns.get(column)));
      if (!agrees) {
        return false;
      }
    }
    return true;
  }
}
