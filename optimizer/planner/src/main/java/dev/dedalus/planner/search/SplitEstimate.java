package dev.dedalus.planner.search;

import dev.dedalus.analysis.EdbRelations;
import dev.dedalus.cost.CostTerm;
import dev.dedalus.cost.Loads;
import dev.dedalus.cost.MachineProfile;
import dev.dedalus.cost.NodeWork;
import dev.dedalus.cost.RowKindVector;
import dev.dedalus.cost.RuleWork;
import dev.dedalus.placement.Part;
import dev.dedalus.placement.Placement;
import dev.dedalus.semantics.CheckedRule;
import dev.dedalus.semantics.Relation;
import dev.dedalus.syntax.Rule;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.ToDoubleFunction;

/**
 * Estimates the load on the two halves of a part from the counts measured before the split,
 * assuming that rules derive the same rows in either half and that rows crossing the split become
 * messages. The estimate is only used to choose which placements to simulate.
 */
final class SplitEstimate {
  private final MachineProfile profile;
  private final Map<String, Double> derived;
  private final Map<String, Double> facts = new HashMap<>();
  private final Map<String, Double> counted;
  private final double scale;

  /** Takes the counts of a part of a placement whose loads are known. */
  SplitEstimate(MachineProfile profile, Placement placement, Loads loads, Part part) {
    this.profile = profile;
    this.derived =
        new HashMap<>(loads.measured().derived().getOrDefault(part.name(), new TreeMap<>()));
    for (var sent : loads.measured().messages().values()) {
      sent.forEach((relation, number) -> facts.merge(relation, number, Double::sum));
    }
    for (CheckedRule rule : part.rules()) {
      if (rule.rule().kind() != Rule.Kind.SEND) {
        facts.merge(rule.rule().head().relation(), of(rule), Double::sum);
      }
    }
    this.counted = Map.copyOf(facts);
    double micros = micros(placement, part, counted, this::of);
    this.scale = micros == 0 ? 1 : loads.part(part.name()).totalMicros() / micros;
  }

  /**
   * The highest cost per request of any node, in microseconds.
   *
   * @param whole the halves that cannot be partitioned; any other half counts as two partitions
   */
  double busiest(Placement after, List<Part> halves, List<Part> whole) {
    for (Part half : halves) {
      for (CheckedRule rule : half.rules()) {
        if (rule.generatingStep() > 0 && rule.rule().kind() == Rule.Kind.SEND) {
          facts.put(rule.rule().head().relation(), handedOver(rule));
        }
      }
    }
    return halves.stream()
        .mapToDouble(half ->
            scale * micros(after, half, facts, this::number) / (whole.contains(half) ? 1 : 2))
        .max()
        .orElse(0);
  }

  /** The cost of one half without the messages between the halves, in microseconds. */
  double kept(Placement after, Part half) {
    return scale * micros(after, half, counted, this::of);
  }

  /**
   * The fraction of a part's work that each rule causes. The readers of an arrival share its cost.
   */
  Map<String, Double> shares(Placement placement, Part part) {
    RuleWork work = new RuleWork(placement, part);
    EdbRelations edb = EdbRelations.of(placement, part);
    double total = micros(placement, part, counted, this::of);
    Map<String, Double> shares = new HashMap<>();
    for (CheckedRule rule : part.rules()) {
      double received =
          rule.positiveRelations().stream()
              .filter(edb::isArrival)
              .mapToDouble(name ->
                  counted.getOrDefault(name, 0.0)
                      / part.rules().stream().filter(other -> other.reads(name)).count())
              .sum();
      NodeWork own =
          NodeWork.of(received, rule.rule().kind() == Rule.Kind.SEND ? of(rule) : 0, 0)
              .deriving(work.of(rule).times(of(rule)), 0, 0);
      shares.put(rule.id(), total == 0 ? 0 : CostTerm.micros(own, profile) / total);
    }
    return shares;
  }

  private double of(CheckedRule rule) {
    return derived.getOrDefault(rule.id(), 0.0);
  }

  /** Estimates how many rows a generated rule forwards from the relations in its body. */
  private double handedOver(CheckedRule rule) {
    return rule.literals().stream()
        .mapToDouble(literal -> facts.getOrDefault(literal.relation(), 0.0))
        .max()
        .orElse(0);
  }

  private double micros(
      Placement placement,
      Part part,
      Map<String, Double> facts,
      ToDoubleFunction<CheckedRule> derivations) {
    RuleWork work = new RuleWork(placement, part);
    RowKindVector rows = RowKindVector.NONE;
    double sent = 0;
    Set<String> arrivals = new HashSet<>();
    for (CheckedRule rule : part.rules()) {
      double number = derivations.applyAsDouble(rule);
      sent += rule.rule().kind() == Rule.Kind.SEND ? number : 0;
      rows = rows.plus(work.of(rule).times(number));
      rule.literals().stream()
          .map(literal -> literal.relation())
          .filter(name ->
              placement.relation(part.component(), name).filter(Relation::isArrival).isPresent())
          .forEach(arrivals::add);
    }
    double received = arrivals.stream().mapToDouble(name -> facts.getOrDefault(name, 0.0)).sum();
    return CostTerm.micros(NodeWork.of(received, sent, 0).deriving(rows, 0, 0), profile);
  }

  private double number(CheckedRule rule) {
    boolean added = !derived.containsKey(rule.id()) && rule.generatingStep() > 0;
    return added ? handedOver(rule) : of(rule);
  }
}
