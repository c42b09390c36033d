package dev.dedalus.engine.plan;

import dev.dedalus.evaluate.StepRules;
import dev.dedalus.evaluate.ir.Catalog;
import dev.dedalus.evaluate.ir.Catalog.Role;
import dev.dedalus.evaluate.ir.PlainItem;
import dev.dedalus.evaluate.ir.PlainRule;
import dev.dedalus.evaluate.ir.Variables;
import dev.dedalus.semantics.TermTree;
import dev.dedalus.syntax.Term;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Decides which stores propagate their changes before a node's first step, while recovered rows are
 * still inserted and deleted.
 *
 * <p>Everything that happens then must be reversible, because a later deletion or the first tick
 * itself can retract any row. It must also be harmless on a state that no step would have reached,
 * such as half of a step's changes. So no rule runs that could fail, or derive more rows than it
 * reads.
 */
public final class PreloadPlan {
  private final StepRules given;
  private final RulePlan plan;
  private final Catalog catalog;
  private final Set<Integer> deferred = new HashSet<>();
  private boolean enabled = true;

  /** The rows that a store propagates before the first step. The others wait for that step. */
  public enum Mode {
    /** Recovered and derived rows. */
    ALL,
    /** Only recovered rows, because a derived row would persist or be {@code new}. */
    RECOVERED,
    /** No rows. */
    NONE
  }

  public PreloadPlan(StepRules given, RulePlan plan) {
    this.given = given;
    this.plan = plan;
    this.catalog = given.catalog();
    given.registers().forEach(register -> deferred.add(register.rows()));
    plan.cogroups().forEach(cogroup -> deferred.addAll(cogroup.stores()));
    for (RecursiveComponents.Cycle cycle : plan.cycles().all()) {
      deferred.addAll(cycle.stores());
      cycle.stores().forEach(store -> deferred.add(plan.cycles().input(store)));
      cycle.rules().forEach(this::deferInputs);
    }
    plan.rules().stream().filter(rule -> !plan.isTransient(rule)).forEach(this::check);
  }

  private void check(PlainRule rule) {
    if (changingLiterals(rule).isEmpty()) {
      // The rule runs once, before any row is propagated, so it cannot wait for the first step.
      enabled &= !callsCustomFunction(rule);
    }
    if (callsCustomFunction(rule) || enumerates(rule) || multipliesRows(rule)) {
      deferInputs(rule);
    }
  }

  private void deferInputs(PlainRule rule) {
    rule.body().forEach(item -> deferred.add(JoinPlans.storeOf(item)));
  }

  /** Whether any rule may run before the first step. */
  public boolean isEnabled() {
    return enabled;
  }

  /** Returns the rows that a store propagates before the first step. */
  public Mode mode(int store) {
    if (!enabled
        || deferred.contains(store)
        || plan.isTransient(store)
        || catalog.shape(store).role() == Role.SEND) {
      return Mode.NONE;
    }
    if (given.registers().stream().anyMatch(register -> register.top() == store)) {
      // Its candidates are deferred, so it holds only recovered rows.
      return Mode.ALL;
    }
    return plan.isPersistent(store) || isReadAsNew(store) ? Mode.RECOVERED : Mode.ALL;
  }

  private boolean isReadAsNew(int store) {
    return given.firstRows().stream().anyMatch(first -> first.rows() == store);
  }

  /** Whether the recovered rows of a durable relation go straight to its table. */
  public boolean isPreloaded(String relation) {
    int rows = given.store(relation).orElseThrow();
    int table =
        given.registers().stream()
            .filter(register -> register.rows() == rows)
            .mapToInt(StepRules.Register::top)
            .findFirst()
            .orElse(rows);
    // If "new" is computed by rules, or from another store, it needs a copy of the recovered rows.
    return mode(table) != Mode.NONE && (given.seen(relation).isEmpty() || isReadAsNew(table));
  }

  private boolean callsCustomFunction(PlainRule rule) {
    List<Term> terms = new ArrayList<>(rule.columns());
    List<String> functions = new ArrayList<>();
    for (PlainItem item : rule.body()) {
      switch (item) {
        case PlainItem.Match _, PlainItem.Absent _ -> {}
        case PlainItem.Test(_, Term left, Term right) -> terms.addAll(List.of(left, right));
        case PlainItem.Let(Term pattern, Term value) -> terms.addAll(List.of(pattern, value));
        case PlainItem.Between(_, Term low, Term high) -> terms.addAll(List.of(low, high));
        case PlainItem.In(Term pattern, Term set) -> terms.addAll(List.of(pattern, set));
        case PlainItem.Apply apply -> {
          functions.add(apply.function().name());
          terms.addAll(apply.arguments());
          terms.addAll(apply.results());
        }
      }
    }
    for (Term term : TermTree.all(terms)) {
      if (term instanceof Term.Call call) {
        functions.add(call.function());
      }
    }
    return functions.stream().anyMatch(given.functions()::isCustom);
  }

  private static boolean enumerates(PlainRule rule) {
    return rule.body().stream()
        .anyMatch(item -> item instanceof PlainItem.Between || item instanceof PlainItem.In);
  }

  /** Whether no single literal determines the head, so that a join could produce its product. */
  private boolean multipliesRows(PlainRule rule) {
    Set<String> head = TermTree.variables(rule.columns()).keySet();
    List<PlainItem.Match> literals = changingLiterals(rule);
    return !literals.isEmpty()
        && literals.stream().noneMatch(literal -> determinedBy(literal, rule).containsAll(head));
  }

  private List<PlainItem.Match> changingLiterals(PlainRule rule) {
    return rule.body().stream()
        .filter(PlainItem.Match.class::isInstance)
        .map(PlainItem.Match.class::cast)
        .filter(match -> !catalog.shape(match.store()).constant())
        .toList();
  }

  /** Returns the variables that have a bounded number of values for each row of a literal. */
  private Set<String> determinedBy(PlainItem.Match literal, PlainRule rule) {
    Set<String> known = new HashSet<>(variables(literal));
    int before;
    do {
      before = known.size();
      for (PlainItem item : rule.body()) {
        known.addAll(determined(item, known));
      }
    } while (known.size() > before);
    return known;
  }

  private Set<String> determined(PlainItem item, Set<String> known) {
    return switch (item) {
      case PlainItem.Match match when isBounded(match, known) -> variables(match);
      case PlainItem.Let(Term pattern, Term value) when known.containsAll(Variables.of(value)) ->
          Variables.bound(pattern);
      case PlainItem.Apply apply
          when known.containsAll(TermTree.variables(apply.arguments()).keySet()) ->
          TermTree.variables(apply.results()).keySet();
      default -> Set.of();
    };
  }

  /** Whether a literal reads a constant relation, or a register by its whole key. */
  private boolean isBounded(PlainItem.Match match, Set<String> known) {
    return catalog.shape(match.store()).constant()
        || given.registers().stream()
            .filter(register -> register.top() == match.store())
            .anyMatch(register ->
                register.declared().key().stream()
                    .allMatch(
                        column -> match.columns().get(column).filter(known::contains).isPresent()));
  }

  private static Set<String> variables(PlainItem.Match match) {
    Set<String> names = new HashSet<>();
    match.columns().forEach(column -> column.ifPresent(names::add));
    return names;
  }
}
