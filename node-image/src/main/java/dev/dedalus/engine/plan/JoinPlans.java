package dev.dedalus.engine.plan;

import dev.dedalus.evaluate.Instruction;
import dev.dedalus.evaluate.Occurrence;
import dev.dedalus.evaluate.StepRules;
import dev.dedalus.evaluate.ir.Catalog;
import dev.dedalus.evaluate.ir.PlainItem;
import dev.dedalus.evaluate.ir.PlainRule;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The join orders of all rules of a node. A transient rule has one, which starts at a transient
 * literal. An incremental rule has one for each literal that can change.
 *
 * @param transients one plan for each transient rule
 * @param incremental one plan for each literal of an incremental rule that can change
 * @param constant the rules without a positive literal that can change, which run once at the start
 * @param cogrouped the rules of each {@link CogroupPlan}, starting at the literal with the fewest
 *     rows
 * @param recursive one plan for each literal of a recursive rule that can gain rows
 */
public record JoinPlans(
    List<Start> transients,
    List<Start> incremental,
    List<Instruction> constant,
    List<List<Start>> cogrouped,
    List<Start> recursive) {
  /**
   * A join order that starts at one literal.
   *
   * @param head the store of the rule's head
   * @param store the store that the first literal reads
   * @param threshold present if only the greatest or least row of that store needs to be joined
   * @param scans the lookups that use an ordered index
   */
  public record Start(
      int head,
      int store,
      Occurrence occurrence,
      Optional<MinMaxPruning> threshold,
      Map<Instruction.Lookup, ScanPlan> scans) {}

  public static JoinPlans of(StepRules given, RulePlan plan) {
    JoinPlans joins =
        new JoinPlans(
            new ArrayList<>(),
            new ArrayList<>(),
            new ArrayList<>(),
            new ArrayList<>(),
            new ArrayList<>());
    TransientJoins transients = new TransientJoins(given, plan);
    for (PlainRule rule : plan.rules()) {
      if (plan.antiJoin(rule.head()).isPresent()) {
        continue;
      }
      if (plan.isTransient(rule)) {
        joins.transients.add(transients.start(rule, widest(rule, plan)));
      } else {
        joins.addIncremental(given, rule);
      }
    }
    for (CogroupPlan cogroup : plan.cogroups()) {
      joins.cogrouped.add(
          cogroup.rules().stream()
              .map(rule -> start(given, rule, narrowest(rule, cogroup)))
              .toList());
    }
    plan.cycles()
        .all()
        .forEach(cycle -> cycle.rules().forEach(rule -> joins.grow(given, plan, rule)));
    return joins;
  }

  private void grow(StepRules given, RulePlan plan, PlainRule rule) {
    for (int i = 0; i < rule.body().size(); i++) {
      if (rule.body().get(i) instanceof PlainItem.Match(int store, _)
          && !given.catalog().shape(store).constant()
          && (!plan.isTransient(store) || plan.cycles().areMutual(store, rule.head()))) {
        recursive.add(start(given, rule, i));
      }
    }
  }

  /** Returns the cogroup literal with the fewest columns. */
  private static int narrowest(PlainRule rule, CogroupPlan cogroup) {
    int best = -1;
    int columns = Integer.MAX_VALUE;
    for (int i = 0; i < rule.body().size(); i++) {
      if (rule.body().get(i) instanceof PlainItem.Match(int store, var names)
          && cogroup.keys().containsKey(store)
          && names.size() < columns) {
        best = i;
        columns = names.size();
      }
    }
    return best;
  }

  private void addIncremental(StepRules given, PlainRule rule) {
    Catalog catalog = given.catalog();
    boolean changing = false;
    for (int i = 0; i < rule.body().size(); i++) {
      int store = storeOf(rule.body().get(i));
      if (store >= 0 && !catalog.shape(store).constant()) {
        changing |= rule.body().get(i) instanceof PlainItem.Match;
        incremental.add(start(given, rule, i));
      }
    }
    if (!changing) {
      constant.add(given.whole(rule));
    }
  }

  private static Start start(StepRules given, PlainRule rule, int literal) {
    return new Start(
        rule.head(),
        storeOf(rule.body().get(literal)),
        given.from(rule, literal),
        MinMaxPruning.of(rule, literal),
        Map.of());
  }

  /** Returns the transient literal with the most columns. */
  private static int widest(PlainRule rule, RulePlan plan) {
    int best = -1;
    int columns = -1;
    for (int i = 0; i < rule.body().size(); i++) {
      if (rule.body().get(i) instanceof PlainItem.Match(int store, var names)
          && plan.isTransient(store)
          && names.size() > columns) {
        best = i;
        columns = names.size();
      }
    }
    return best;
  }

  /** Returns the store that an item reads, or -1 if it reads none. */
  public static int storeOf(PlainItem item) {
    return switch (item) {
      case PlainItem.Match(int store, _) -> store;
      case PlainItem.Absent(int store, _) -> store;
      case PlainItem.Test _,
          PlainItem.Let _,
          PlainItem.Between _,
          PlainItem.In _,
          PlainItem.Apply _ ->
          -1;
    };
  }
}
