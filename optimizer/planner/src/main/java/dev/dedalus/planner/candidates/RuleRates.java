package dev.dedalus.planner.candidates;

import dev.dedalus.analysis.EdbRelations;
import dev.dedalus.placement.Part;
import dev.dedalus.placement.Placement;
import dev.dedalus.semantics.CheckedRule;
import dev.dedalus.syntax.Rule;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.function.ToDoubleFunction;

/** Tells the frequent arrivals and rules of a part from the rare ones, by a simulation. */
public final class RuleRates {
  /** The messages or facts per request from which they must need no joint step. */
  private static final double FREQUENT = 0.02;

  private final EdbRelations edb;
  private final List<CheckedRule> rules;
  private final ToDoubleFunction<String> messages;
  private final Map<String, Double> derived;

  /**
   * Creates the rates.
   *
   * @param messages the messages of each relation, per request
   * @param derived the facts of each rule, per request
   */
  public RuleRates(
      Placement placement,
      Part part,
      ToDoubleFunction<String> messages,
      Map<String, Double> derived) {
    this.edb = EdbRelations.of(placement, part);
    this.messages = messages;
    this.derived = derived;
    this.rules =
        edb.idbRules().stream().sorted(Comparator.comparingDouble(rule -> -rate(rule))).toList();
  }

  EdbRelations edb() {
    return edb;
  }

  /** The rules that steps evaluate, the most frequent first. */
  List<CheckedRule> rules() {
    return rules;
  }

  double rate(CheckedRule rule) {
    return derived.getOrDefault(rule.id(), 0.0);
  }

  boolean isFrequent(CheckedRule rule) {
    return rate(rule) >= FREQUENT;
  }

  /** The rules that derive, retain or forget the rows of a local relation. */
  List<CheckedRule> rulesOf(String relation) {
    return rules.stream()
        .filter(rule ->
            rule.rule().kind() != Rule.Kind.SEND && rule.rule().head().relation().equals(relation))
        .toList();
  }

  /**
   * Whether a relation often has new rows. A table must also have changed in the simulation, whose
   * few large steps change a counter only a few times.
   */
  boolean changesOften(String relation) {
    if (edb.isArrival(relation)) {
      return messages.applyAsDouble(relation) >= FREQUENT;
    }
    List<CheckedRule> all = rulesOf(relation);
    List<CheckedRule> retention =
        all.stream()
            .filter(rule -> rule.implied() && rule.rule().kind() == Rule.Kind.NEXT)
            .toList();
    return all.stream().anyMatch(this::isFrequent)
        && retention.stream().allMatch(rule -> rate(rule) > 0);
  }

  /** The frequent arrivals, the most frequent first. */
  List<String> frequentArrivals() {
    return rules.stream()
        .flatMap(rule -> rule.positiveRelations().stream())
        .distinct()
        .filter(name -> edb.isArrival(name) && changesOften(name))
        .sorted(Comparator.comparingDouble(name -> -messages.applyAsDouble(name)))
        .toList();
  }
}
