package dev.dedalus.node;

import dev.dedalus.history.Service;
import dev.dedalus.history.ShardedService;
import dev.dedalus.library.ProgramLibrary;
import dev.dedalus.placement.Placement;
import dev.dedalus.plan.RandomPlacements;
import dev.dedalus.semantics.CheckedProgram;
import dev.dedalus.semantics.Component;
import dev.dedalus.value.Value;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.IntStream;

/**
 * The placements between which a program migrates: unoptimized, planned for various numbers of
 * pods, and rewritten by random steps. Each is made when it is first drawn.
 */
final class PlacementPool {
  private static final int COUNT = 64;
  private static final int PODS = 12;
  private static final int PARTITIONS_MAX = 3;

  private final Optional<PlacementPool> larger;
  private final Placement written;
  private final RandomPlacements random;
  private final SortedMap<Integer, Placement> made = new TreeMap<>();
  private final SortedMap<Integer, PlacementPool> versions = new TreeMap<>();

  /** Of a program of the library. */
  PlacementPool(String name) {
    this(withLastingAnswers(name), Optional.empty());
  }

  /**
   * A quiet round skips to the next timer. Where no heartbeat runs, ten simulated minutes can thus
   * pass before a client retries, and the program would rightly execute the request again.
   */
  private static CheckedProgram withLastingAnswers(String name) {
    String text = ProgramLibrary.text(name).orElseThrow();
    return LibraryPlans.program(
        name, text.replace("const minutes = 10;", "const minutes = 1000000;"));
  }

  /** Returns a pool of a state machine on Paxos, in which every migration changes {@code f}. */
  static PlacementPool resizing(String name) {
    CheckedProgram program = LibraryPlans.program(name, Map.of("f", Value.of(2)));
    PlacementPool larger = new PlacementPool(program, Optional.empty());
    // The budget of the planned placement is meant for the default f.
    larger.made.put(0, larger.written);
    return new PlacementPool(LibraryPlans.program(name), Optional.of(larger));
  }

  /** Returns a pool for the versions of a replicated store. */
  static PlacementPool evolving(EvolvingStore store) {
    return new PlacementPool(store.version(0), Optional.empty());
  }

  private PlacementPool(CheckedProgram program, Optional<PlacementPool> larger) {
    this.larger = larger;
    this.written = Placement.asWritten(program);
    this.random = new RandomPlacements(program);
  }

  /** Returns the placements of one run, in the order of its migrations. */
  List<Placement> sequence(Service service, SplittableRandom choice) {
    if (service instanceof ChangingStore store) {
      return changingRules(store, choice);
    }
    if (service instanceof EvolvingStore store) {
      return IntStream.range(0, 4).mapToObj(version -> evolved(store, version, choice)).toList();
    }
    List<Placement> own =
        service instanceof ShardedService ? splitting(choice) : alternating(choice);
    if (larger.isEmpty()) {
      return Collections.unmodifiableList(own);
    }
    int parity = choice.nextInt(2);
    List<Placement> mixed = new ArrayList<>(own);
    for (int i = parity; i < own.size(); i += 2) {
      mixed.set(
          i,
          service instanceof ShardedService
              ? larger.get().sharded(own.get(i).shards(), choice)
              : larger.get().any(choice));
    }
    return Collections.unmodifiableList(mixed);
  }

  /**
   * Returns four versions of a program. Up to two are on the last revision without declarations.
   */
  private List<Placement> changingRules(ChangingStore store, SplittableRandom choice) {
    int released = choice.nextInt(3);
    List<Placement> versions = new ArrayList<>();
    for (int version = 0; version < 4; version++) {
      CheckedProgram program = store.version(version, version < released);
      int shards = store.splits() ? Math.min(4, 1 << version) : 1;
      versions.add(new PlacementPool(program, Optional.empty()).sharded(shards, choice));
    }
    return versions;
  }

  /** Returns a version with more shards than the one before, or else with random rewrites. */
  private Placement evolved(EvolvingStore store, int version, SplittableRandom choice) {
    PlacementPool pool =
        versions.computeIfAbsent(
            version, _ -> new PlacementPool(store.version(version), Optional.empty()));
    if (store.splits()) {
      return pool.sharded(Math.min(4, 1 << version), choice);
    }
    return choice.nextBoolean() ? pool.written : pool.random.next(choice);
  }

  /** Returns two placements to alternate between. Making one costs more than migrating to it. */
  private List<Placement> alternating(SplittableRandom choice) {
    return List.of(any(choice), any(choice));
  }

  /**
   * Returns placements with two successive splits, and then one that only has other numbers of
   * partitions.
   */
  private List<Placement> splitting(SplittableRandom choice) {
    int first = choice.nextInt(4) == 0 ? 2 : 1;
    return IntStream.of(first, 2 * first, 4 * first, 4 * first)
        .mapToObj(shards -> sharded(shards, choice))
        .toList();
  }

  private Placement sharded(int shards, SplittableRandom choice) {
    if (shards == 1) {
      return written;
    }
    Placement placement = written.withShards(shards);
    for (Component component : written.program().components()) {
      int partitions = 1 + choice.nextInt(Math.min(shards, PARTITIONS_MAX));
      placement = placement.withShardPartitions(component.name(), partitions);
    }
    return placement;
  }

  /** One of them; in one of five cases the program as written. */
  private Placement any(SplittableRandom choice) {
    return choice.nextInt(5) == 0
        ? written
        : made.computeIfAbsent(choice.nextInt(COUNT), this::make);
  }

  private Placement make(int number) {
    if (number == 0) {
      Placement planned = LibraryPlans.planned(written.program(), PODS).placement();
      if (planned.gates().isEmpty()) {
        return planned;
      }
    }
    return random.next(new SplittableRandom(number));
  }
}
