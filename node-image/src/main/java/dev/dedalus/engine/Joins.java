package dev.dedalus.engine;

import dev.dedalus.evaluate.Catalog;
import dev.dedalus.evaluate.Instruction;
import dev.dedalus.evaluate.Occurrence;
import dev.dedalus.evaluate.PlainItem;
import dev.dedalus.evaluate.PlainRule;
import dev.dedalus.evaluate.StepRules;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The bodies of all rules, joined: of a momentary rule from one of its momentary literals, of a
 * standing one from each that may change.
 *
 * @param momentary each with the store that it begins with
 * @param standing what follows from changes of a store
 * @param constant rules that hold while nothing changes
 * @param bundled for each {@link BundlePlan} its rules, from the literal that has the fewest rows
 * @param growing rules of cycles, from each literal that may get rows
 */
record Joins(
    List<Start> momentary,
    List<Start> standing,
    List<Instruction> constant,
    List<List<Start>> bundled,
    List<Start> growing) {
  /**
   * Where a join starts.
   *
   * @param head store of the rule's head
   * @param store whose rows it starts with
   * @param threshold present if one of them derives all that the others do
   */
  record Start(int head, int store, Occurrence occurrence, Optional<Threshold> threshold) {}

  static Joins of(StepRules given, RulePlan plan) {
    Joins joins =
        new Joins(
            new ArrayList<>(),
            new ArrayList<>(),
            new ArrayList<>(),
            new ArrayList<>(),
            new ArrayList<>());
    for (PlainRule rule : plan.rules()) {
      if (plan.isMomentary(rule)) {
        int literal = widest(rule, plan);
        joins.momentary.add(start(given, rule, literal));
      } else {
        joins.addStanding(given, rule);
      }
    }
    for (BundlePlan bundle : plan.bundles()) {
      joins.bundled.add(
          bundle.rules().stream()
              .map(rule -> start(given, rule, narrowest(rule, bundle)))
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
          && !plan.isMomentary(store)) {
        growing.add(start(given, rule, i));
      }
    }
  }

  /** The literal of a bundle with the fewest columns beside the key. */
  private static int narrowest(PlainRule rule, BundlePlan bundle) {
    int best = -1;
    int columns = Integer.MAX_VALUE;
    for (int i = 0; i < rule.body().size(); i++) {
      if (rule.body().get(i) instanceof PlainItem.Match(int store, var names)
          && bundle.keys().containsKey(store)
          && names.size() < columns) {
        best = i;
        columns = names.size();
      }
    }
    return best;
  }

  private void addStanding(StepRules given, PlainRule rule) {
    Catalog catalog = given.catalog();
    boolean changing = false;
    for (int i = 0; i < rule.body().size(); i++) {
      int store = storeOf(rule.body().get(i));
      if (store >= 0 && !catalog.shape(store).constant()) {
        changing |= rule.body().get(i) instanceof PlainItem.Match;
        standing.add(start(given, rule, i));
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
        Threshold.of(rule, literal));
  }

  /** The momentary literal that fixes most. */
  private static int widest(PlainRule rule, RulePlan plan) {
    int best = -1;
    int columns = -1;
    for (int i = 0; i < rule.body().size(); i++) {
      if (rule.body().get(i) instanceof PlainItem.Match(int store, var names)
          && plan.isMomentary(store)
          && names.size() > columns) {
        best = i;
        columns = names.size();
      }
    }
    return best;
  }

  /** The store that a literal reads; -1: it is none. */
  static int storeOf(PlainItem item) {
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
