package dev.dedalus.equivalence.protocols;

import dev.dedalus.analysis.GateDataflow;
import dev.dedalus.placement.Gate;
import dev.dedalus.placement.Part;
import dev.dedalus.plan.Replay;
import dev.dedalus.planner.candidates.Phase;
import dev.dedalus.planner.candidates.SearchContext;
import dev.dedalus.rewrite.Step;
import dev.dedalus.semantics.CheckedProgram;
import dev.dedalus.semantics.CheckedRule;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Places a {@link LinkedProgramText} behind a joint gate. The planner proposes a placement for
 * random rates, and random edits then change it for as long as the rewrites accept the result.
 */
public final class RandomJointPlans implements SearchContext {
  private static final String PART = "store";
  private static final int ATTEMPTS = 3;
  private static final int EDITS = 8;

  private final CheckedProgram program;
  private final SplittableRandom random;
  private final double frequentShare;
  private final Map<String, Double> rates = new HashMap<>();

  private RandomJointPlans(CheckedProgram program, SplittableRandom random) {
    this.program = program;
    this.random = random;
    this.frequentShare = random.nextDouble(0.05, 0.5);
  }

  /** Returns a joint decoupling and a partitioning, if the search finds any. */
  public static Optional<Replay> of(CheckedProgram program, SplittableRandom random) {
    Replay start = Replay.start(program);
    for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
      RandomJointPlans plans = new RandomJointPlans(program, random);
      List<Replay> found =
          Phase.ALL
              .getLast()
              .families()
              .getFirst()
              .propose(plans, start, start.placement().part(PART));
      if (!found.isEmpty()) {
        return Optional.of(plans.edited(start, plans.any(found)));
      }
    }
    return Optional.empty();
  }

  private <T> T any(List<T> some) {
    return some.get(random.nextInt(some.size()));
  }

  private Replay edited(Replay start, Replay proposed) {
    Replay gated = proposed;
    for (int i = 0; i < EDITS; i++) {
      gated = probe(start, edit(start, gated)).filter(this::isPartitionable).orElse(gated);
    }
    return partitioned(gated).orElseThrow();
  }

  private Step edit(Replay start, Replay gated) {
    Step step = gated.plainSteps().getFirst();
    Step.Links links = step.links();
    Gate gate = gated.placement().gates().getFirst();
    String rule = any(start.placement().part(PART).rules()).id();
    String channel =
        gate.channels().isEmpty()
            ? ""
            : any(List.copyOf(gate.channels())).substring(gate.from().length() + 2);
    Step moved =
        Step.moving(step.rewrite(), PART, toggled(step.rules(), rule), gate.from())
            .withKeys(step.keys());
    return switch (random.nextInt(6)) {
      case 0 -> moved.withLinks(links);
      case 1 ->
          step.withLinks(
              new Step.Links(toggled(links.divided(), rule), links.pushed(), links.routed()));
      case 2 ->
          step.withLinks(
              new Step.Links(links.divided(), links.pushed(), toggled(links.routed(), channel)));
      case 3 -> step.withLinks(new Step.Links(links.divided(), events(gated), links.routed()));
      default ->
          step.withLinks(
              new Step.Links(links.divided(), toggled(links.pushed(), channel), links.routed()));
    };
  }

  private static List<String> events(Replay gated) {
    Gate gate = gated.placement().gates().getFirst();
    return gate.channels().stream()
        .filter(GateDataflow.of(gated.placement(), gate)::isEvent)
        .map(channel -> channel.substring(gate.from().length() + 2))
        .toList();
  }

  private static List<String> toggled(List<String> names, String name) {
    return names.contains(name)
        ? names.stream().filter(other -> !other.equals(name)).toList()
        : Stream.concat(names.stream(), Stream.of(name)).toList();
  }

  private boolean isPartitionable(Replay gated) {
    return partitioned(gated).isPresent();
  }

  private Optional<Replay> partitioned(Replay gated) {
    return probe(
        gated,
        Step.partitioning("co-hash-partitioning", PART, new TreeMap<>(), random.nextInt(2, 4)));
  }

  @Override
  public CheckedProgram program() {
    return program;
  }

  @Override
  public boolean mayTry(String rewrite) {
    return true;
  }

  @Override
  public Optional<Replay> attempt(Replay from, Step step) {
    return probe(from, step);
  }

  @Override
  public Optional<Replay> probe(Replay from, Step step) {
    return from.then(step) instanceof Replay.Followed(Replay next)
        ? Optional.of(next)
        : Optional.empty();
  }

  @Override
  public boolean isFixed(CheckedRule rule) {
    return false;
  }

  @Override
  public int setsMax() {
    return 0;
  }

  @Override
  public boolean isPartitionable(Replay replay, String... parts) {
    return isPartitionable(replay);
  }

  @Override
  public boolean spreadsLoad(Replay replay, Part part) {
    return false;
  }

  private double rate(String name) {
    return rates.computeIfAbsent(
        name, _ -> random.nextDouble() < frequentShare ? 1 + random.nextDouble() : 0);
  }

  @Override
  public double messages(Replay replay, String relation) {
    return relation.equals("put") ? 3 : rate(relation);
  }

  @Override
  public Map<String, Double> derived(Replay replay, Part part) {
    return part.rules().stream()
        .collect(Collectors.toMap(CheckedRule::id, rule -> rate(rule.id()) + 0.001));
  }

  @Override
  public Map<String, Double> shares(Replay replay, Part part) {
    return derived(replay, part);
  }
}
