package dev.dedalus.equivalence.protocols;

import dev.dedalus.analysis.EdbRelations;
import dev.dedalus.analysis.GateRecovery;
import dev.dedalus.placement.Gate;
import dev.dedalus.placement.Part;
import dev.dedalus.placement.Placement;
import dev.dedalus.plan.Replay;
import dev.dedalus.rewrite.Step;
import dev.dedalus.semantics.CheckedProgram;
import dev.dedalus.semantics.CheckedRule;
import dev.dedalus.syntax.Rule;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.BiFunction;

/** The kinds of gate that differ in their recovery. */
enum GateKind {
  /** An ordered gate at a durable part. */
  ORDERED("state-machine-decoupling"),
  /** An acknowledged gate at a durable part. */
  ACKNOWLEDGED("asymmetric-decoupling"),
  /** A keyed gate without a log. */
  KEYED("keyed-decoupling"),
  /** A keyed gate with a log. */
  LOGGED("keyed-decoupling"),
  /** A gate whose batches commit atomically. */
  JOINT("joint-decoupling"),
  /** A joint gate with links up or pushed steps. */
  LINKED("joint-decoupling");

  private static final int CUTS_MAX = 12;

  private final String rewrite;

  GateKind(String rewrite) {
    this.rewrite = rewrite;
  }

  /** Returns random steps that create such a gate, and partition a part at it if any cut allows. */
  Optional<Replay> anyPlan(CheckedProgram program, SplittableRandom random) {
    if (this == LINKED) {
      return RandomJointPlans.of(program, random);
    }
    Replay start = Replay.start(program);
    List<Step> cuts = new ArrayList<>();
    start.placement().parts().forEach(part -> cuts.addAll(cuts(start.placement(), part, random)));
    Collections.shuffle(cuts, random);
    if (this == JOINT) {
      start
          .placement()
          .parts()
          .forEach(part -> cuts.addAll(0, rareCuts(start.placement(), part, random)));
    }
    Optional<Replay> whole = Optional.empty();
    for (Step cut : cuts.subList(0, Math.min(cuts.size(), CUTS_MAX))) {
      Optional<Replay> gated = then(start, cut).filter(next -> isKindOf(next.placement()));
      Optional<Replay> partitioned = gated.flatMap(next -> partitioned(next, random));
      if (partitioned.isPresent()) {
        return partitioned;
      }
      whole = whole.or(() -> gated);
    }
    return whole;
  }

  private boolean isKindOf(Placement placement) {
    Gate gate = placement.gates().getFirst();
    return gate.isKeyed()
        ? gate.isLogged() == (this == LOGGED)
        : GateRecovery.isDurable(placement, gate);
  }

  private static Optional<Replay> then(Replay replay, Step step) {
    return replay.then(step) instanceof Replay.Followed(Replay next)
        ? Optional.of(next)
        : Optional.empty();
  }

  private Optional<Replay> partitioned(Replay gated, SplittableRandom random) {
    Gate gate = gated.placement().gates().getFirst();
    int partitions = random.nextInt(2, 4);
    BiFunction<String, String, Optional<Replay>> spread =
        (name, part) -> then(gated, Step.partitioning(name, part, new TreeMap<>(), partitions));
    return switch (this) {
      case ORDERED -> Optional.empty();
      case ACKNOWLEDGED ->
          spread
              .apply("partial-partitioning", gate.to())
              .or(() -> spread.apply("co-hash-partitioning", gate.from()));
      case KEYED, LOGGED, JOINT, LINKED ->
          spread
              .apply("co-hash-partitioning", gate.to())
              .or(() -> spread.apply("watermark-partitioning", gate.to()));
    };
  }

  /** One cut for each rule. It puts that rule, sometimes another, and their inputs upstream. */
  List<Step> cuts(Placement placement, Part part, SplittableRandom random) {
    List<CheckedRule> rules =
        EdbRelations.of(placement, part).idbRules().stream()
            .filter(rule -> !rule.implied())
            .toList();
    Set<Step> steps = new LinkedHashSet<>();
    for (CheckedRule rule : rules) {
      CheckedRule other = random.nextBoolean() ? rule : rules.get(random.nextInt(rules.size()));
      Set<CheckedRule> upstream = withInputs(part, List.of(rule, other));
      if (random.nextInt(4) > 0) {
        upstream.addAll(repliesOf(upstream, rules));
      }
      List<String> moved =
          rules.stream()
              .filter(one -> upstream.contains(one) != (this == ORDERED))
              .map(CheckedRule::id)
              .toList();
      if (!upstream.containsAll(rules)) {
        steps.add(Step.moving(rewrite, part.name(), moved, "moved"));
      }
    }
    return List.copyOf(steps);
  }

  /** Cuts that move all rules without the keyed arrivals, and broadcast some other requests. */
  private List<Step> rareCuts(Placement placement, Part part, SplittableRandom random) {
    if (!FailurePathText.KEYED.stream().allMatch(part::reads)) {
      return List.of();
    }
    EdbRelations edb = EdbRelations.of(placement, part);
    List<CheckedRule> moved =
        edb.idbRules().stream()
            .filter(rule -> !rule.implied() && !rule.rule().head().relation().equals("live"))
            .filter(rule ->
                withInputs(part, List.of(rule)).stream()
                    .noneMatch(input -> FailurePathText.KEYED.stream().anyMatch(input::reads)))
            .toList();
    List<Step> steps = new ArrayList<>();
    for (List<String> broadcast :
        List.of(List.<String>of(), List.of("scan"), List.of("bar"), List.of("bar", "scan"))) {
      SortedMap<String, List<String>> keys = new TreeMap<>();
      broadcast.forEach(request -> keys.put(request, List.of()));
      steps.add(
          Step.moving(rewrite, part.name(), moved.stream().map(CheckedRule::id).toList(), "moved")
              .withKeys(keys));
    }
    Collections.shuffle(steps, random);
    return List.copyOf(steps);
  }

  /** The replies that need only upstream relations, and can therefore overtake a batch. */
  private static List<CheckedRule> repliesOf(Set<CheckedRule> upstream, List<CheckedRule> rules) {
    Set<String> known = new HashSet<>();
    for (CheckedRule rule : upstream) {
      known.addAll(rule.positiveRelations());
      known.add(rule.rule().head().relation());
    }
    return rules.stream()
        .filter(rule -> rule.rule().head().relation().equals("done"))
        .filter(rule -> rule.literals().stream().allMatch(one -> known.contains(one.relation())))
        .toList();
  }

  private static Set<CheckedRule> withInputs(Part part, List<CheckedRule> start) {
    Set<CheckedRule> found = new HashSet<>(start);
    for (Deque<CheckedRule> open = new ArrayDeque<>(start); !open.isEmpty(); ) {
      CheckedRule reader = open.remove();
      for (CheckedRule rule : part.rules()) {
        String head = rule.rule().head().relation();
        boolean isSameTable =
            rule.rule().kind() != Rule.Kind.SEND && head.equals(reader.rule().head().relation());
        if ((reader.reads(head) || isSameTable) && found.add(rule)) {
          open.add(rule);
        }
      }
    }
    return found;
  }
}
