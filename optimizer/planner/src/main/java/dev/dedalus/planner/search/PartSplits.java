package dev.dedalus.planner.search;

import dev.dedalus.analysis.KeyFlow;
import dev.dedalus.cost.Loads;
import dev.dedalus.placement.Distribution;
import dev.dedalus.placement.Gate;
import dev.dedalus.placement.Key;
import dev.dedalus.placement.Part;
import dev.dedalus.placement.Placement;
import dev.dedalus.plan.Replay;
import dev.dedalus.plan.Route;
import dev.dedalus.plan.Routes;
import dev.dedalus.planner.candidates.Partitionings;
import dev.dedalus.rewrite.Refusal;
import dev.dedalus.rewrite.Step;
import dev.dedalus.semantics.Relation;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Finds the ways to partition the parts of a placement so that the partitions share the work. */
final class PartSplits {
  /** The condition of a refusal to partition by client. */
  static final String UNKNOWN_CLIENTS = "clients";

  private static final int PROBED_PARTITIONS = 2;

  private static final int ALIGNED_ROUTES_MAX = 8;

  private final PlanningProblem task;
  private final Replay replay;
  private final BiPredicate<String, String> allowed;
  private final Consumer<Refusal> refused;
  private final SortedMap<String, Way> ways = new TreeMap<>();

  private KeySpread spread = new KeySpread(Set.of());

  /**
   * A partitioning step for each part that can have one.
   *
   * @param sizing the result of the best partition counts; empty if the pods do not suffice
   */
  record Choice(
      SortedMap<String, Step> steps, PartitionLocality locality, Optional<Sizing> sizing) {
    private boolean isBetterThan(Choice other) {
      return sizing.isPresent()
          && other.sizing.isPresent()
          && sizing.get().isBetterThan(other.sizing.get());
    }
  }

  /** An admissible step, and the distribution that it gives its part. */
  private record Way(Step step, Distribution distribution) {}

  /**
   * Prepares the search for one placement.
   *
   * @param allowed whether a part, by name, may be partitioned by a rewrite
   * @param refused receives the refusals
   */
  PartSplits(
      PlanningProblem task,
      Replay replay,
      BiPredicate<String, String> allowed,
      Consumer<Refusal> refused) {
    this.task = task;
    this.replay = replay;
    this.allowed = allowed;
    this.refused = refused;
  }

  /** Whether one of these parts can be partitioned. */
  boolean isAnyOf(String... parts) {
    return Stream.of(parts)
        .anyMatch(part -> first(replay.placement().part(part), refusal -> {}).isPresent());
  }

  /**
   * Simulates the placement, and returns the loads. It also finds a key for each part, and drops
   * the keys for which most arrivals have the same value.
   */
  Loads measure() {
    Placement placement = replay.placement();
    for (Part part : placement.parts()) {
      first(part, refused).ifPresent(way -> ways.put(part.name(), way));
    }
    spread = new KeySpread(ways.keySet());
    Loads loads = task.loads(placement, spread);
    ways.replaceAll((part, way) -> withLocalWatermarks(placement.part(part), way));
    for (Map.Entry<String, Way> way : List.copyOf(ways.entrySet())) {
      String part = way.getKey();
      if (!spread.isShared(part, way.getValue().distribution())) {
        others(placement.part(part), way.getValue().step().rewrite())
            .filter(other -> spread.isShared(part, other.distribution()))
            .findFirst()
            .ifPresentOrElse(
                other -> ways.put(part, other),
                () -> {
                  ways.remove(part);
                  refused.accept(hotKey(part));
                });
      }
    }
    return loads;
  }

  /**
   * Chooses between the keys that each part prefers alone, and keys that the parts share. Of the
   * two sides of a gate, one stays on one node.
   */
  Choice chosen(Loads loads) {
    for (Gate gate : replay.placement().gates()) {
      if (ways.containsKey(gate.from()) && ways.containsKey(gate.to())) {
        boolean before =
            loads.part(gate.from()).instanceMicros() > loads.part(gate.to()).instanceMicros();
        ways.remove(before ? gate.to() : gate.from());
      }
    }
    KeyFlow flow = new KeyFlow(replay.placement());
    Choice own = choice(ways, flow, loads);
    return task.dropped().attempt(() -> withRequestKeys(own, flow, loads)).orElse(own);
  }

  private Choice withRequestKeys(Choice own, KeyFlow flow, Loads loads) {
    Choice best = own;
    for (RequestKey kind : RequestKey.values()) {
      if (!ways.isEmpty() && (kind != RequestKey.CLIENT || task.workload().clients().isPresent())) {
        SortedMap<String, Key> keys = flow.follow(kind.of(task.program()));
        SortedMap<String, Way> shared = new TreeMap<>(ways);
        shared.replaceAll((part, way) -> withKeys(part, way, keys).orElse(way));
        Choice next = shared.equals(ways) ? best : choice(shared, flow, loads);
        best = next.isBetterThan(best) ? next : best;
      }
    }
    return withSharedKeys(best, flow, loads);
  }

  /**
   * Aligns one route after another, the busiest first. Several may be needed to spare a connection.
   */
  private Choice withSharedKeys(Choice rival, KeyFlow flow, Loads loads) {
    Placement placement = replay.placement();
    SharedKeys keys = new SharedKeys(placement, flow);
    SortedMap<String, Way> shared = new TreeMap<>(ways);
    Choice best = rival;
    for (Route route : busiestRoutes(loads)) {
      Map<String, Key> wanted =
          keys.aligning(
              route,
              Objects.requireNonNull(shared.get(route.from())).distribution(),
              Objects.requireNonNull(shared.get(route.to())).distribution());
      if (!wanted.isEmpty()) {
        shared.replaceAll((part, way) ->
            withKeys(part, way, keys.shortened(placement.part(part), way.distribution(), wanted))
                .filter(other -> spread.isEven(part, other.distribution()))
                .orElse(way));
        Choice next = choice(shared, flow, loads);
        best = next.isBetterThan(best) ? next : best;
      }
    }
    return best;
  }

  private List<Route> busiestRoutes(Loads loads) {
    return Routes.of(replay.placement()).stream()
        .filter(route -> ways.containsKey(route.from()) && ways.containsKey(route.to()))
        .sorted(
            Comparator.comparingDouble(
                route -> -loads.measured().messages(route.from(), route.relation())))
        .limit(ALIGNED_ROUTES_MAX)
        .toList();
  }

  private static Refusal unknownClients(Step step) {
    return new Refusal(
        step.rewrite(),
        step.component(),
        List.of(),
        UNKNOWN_CLIENTS,
        "",
        0,
        "the only key is the client, and all requests may come from one session;"
            + " set spec.workload.clients if there are many",
        false);
  }

  /**
   * Returns a way with other keys, if they cover the same arrivals and the rewrite accepts them.
   */
  private Optional<Way> withKeys(String name, Way way, Map<String, Key> keys) {
    if (!(way.distribution() instanceof Distribution.ByKey own)) {
      return Optional.empty();
    }
    Part part = replay.placement().part(name);
    SortedMap<String, List<String>> fixed = new TreeMap<>();
    for (String keyed : own.keys().keySet()) {
      Relation relation = replay.placement().relation(part.component(), keyed).orElseThrow();
      Key key = keys.get(keyed);
      if (key != null) {
        fixed.put(keyed, key.names(relation));
      } else if (relation.isArrival() && relation.kind() != Relation.Kind.TIMER) {
        return Optional.empty();
      }
    }
    return way(part, way.step().rewrite(), fixed, refusal -> {})
        .filter(other -> spread.isShared(name, other.distribution()));
  }

  private Choice choice(SortedMap<String, Way> chosen, KeyFlow flow, Loads loads) {
    Placement placement = replay.placement();
    TreeMap<String, Step> steps = new TreeMap<>();
    SortedMap<String, Distribution> distributions = new TreeMap<>();
    chosen.forEach((part, way) -> {
      steps.put(part, way.step());
      distributions.put(part, way.distribution());
    });
    PartitionLocality locality =
        PartitionLocality.of(placement, flow, distributions, task.workload());
    NodeGroups nodes =
        NodeGroups.of(placement, loads, locality, task)
            .within(task.goals(), placement.parts(), steps::containsKey);
    return new Choice(steps, locality, new Allocator(nodes, GoalBounds.of(task.goals())).best());
  }

  private static Refusal hotKey(String part) {
    return new Refusal(
        Partitionings.BY_KEY,
        part,
        List.of(),
        "key",
        "",
        0,
        "the rules agree on only one key, and most arrivals have the same value for it",
        false);
  }

  private Optional<Way> first(Part part, Consumer<Refusal> refusals) {
    for (String rewrite : Partitionings.ALL) {
      if (isCandidate(part, rewrite)) {
        List<Refusal> reasons = new ArrayList<>();
        Optional<Way> way = way(part, rewrite, new TreeMap<>(), reasons::add);
        // A computed key has only the first term that fits, which is often the client.
        if (reasons.contains(unknownClients(Step.on(rewrite, part.name())))
            || reasons.stream()
                .anyMatch(reason -> Partitionings.isKeyTooLong(replay.placement(), reason))) {
          way = others(part, rewrite).findFirst();
        }
        if (way.isPresent()) {
          return way;
        }
        reasons.forEach(refusals);
      }
    }
    return Optional.empty();
  }

  /** Replaces a key with few values, such as the sender, if only a watermark has forced it. */
  private Way withLocalWatermarks(Part part, Way way) {
    return !isCandidate(part, Partitionings.WITH_WATERMARKS)
            || spread.isEven(part.name(), way.distribution())
        ? way
        : others(part, Partitionings.WITH_WATERMARKS)
            .filter(other -> spread.isEven(part.name(), other.distribution()))
            .findFirst()
            .orElse(way);
  }

  private boolean isCandidate(Part part, String rewrite) {
    return allowed.test(part.name(), rewrite)
        && Partitionings.isCandidate(replay.placement(), part, rewrite);
  }

  private Stream<Way> others(Part part, String rewrite) {
    return Partitionings.otherKeys(replay.placement(), part, rewrite)
        .flatMap(keys -> way(part, rewrite, keys, refusal -> {}).stream());
  }

  private Optional<Way> way(
      Part part, String rewrite, SortedMap<String, List<String>> keys, Consumer<Refusal> refusals) {
    task.cancellation().throwIfCancelled();
    Step step = Step.partitioning(rewrite, part.name(), keys, PROBED_PARTITIONS);
    return switch (task.dropped().then(replay, step)) {
      case Replay.Followed(Replay next)
          when task.workload().clients().isEmpty()
              && RequestKey.isByClient(next.placement(), next.placement().part(part.name())) -> {
        refusals.accept(unknownClients(step));
        yield Optional.empty();
      }
      case Replay.Followed(Replay next) ->
          Optional.of(
              new Way(
                  next.steps().getLast().step(),
                  next.placement().part(part.name()).distribution()));
      case Replay.Stopped(int _, Refusal refusal) -> {
        refusals.accept(refusal);
        yield Optional.empty();
      }
    };
  }
}
