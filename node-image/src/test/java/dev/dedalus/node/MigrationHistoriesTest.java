package dev.dedalus.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.history.Bank;
import dev.dedalus.history.ChainedStore;
import dev.dedalus.history.Operation;
import dev.dedalus.history.PaxosService;
import dev.dedalus.history.Seeds;
import dev.dedalus.history.Service;
import dev.dedalus.history.ShardedService;
import dev.dedalus.history.TestSeeds;
import dev.dedalus.history.VersionedStore;
import dev.dedalus.history.WrongAnswerException;
import dev.dedalus.library.ProgramLibrary;
import java.io.IOException;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestReporter;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Migrates every library program from plan to plan with the product's transfer code, while nodes
 * lose power and the coordinator dies. Clients must see a history that the unoptimized program
 * could have produced without a migration. A {@link ShardedService} splits twice, and the new nodes
 * must get exactly the rows that the simulator's definition of a split gives them.
 *
 * <p>{@code -Dmoves.seeds=200} runs more seeds, and {@code -Dmoves.first=N} starts at another one.
 */
@Order(1)
class MigrationHistoriesTest {
  private static final TestSeeds SEEDS = TestSeeds.of("moves", 3, 1);

  private static final TestSeeds SPLIT_SEEDS = TestSeeds.of("moves", 3, 10);

  private static final TestSeeds RULE_SEEDS = TestSeeds.of("moves", 12, 10);
  private static final TestSeeds VERSION_SEEDS = TestSeeds.of("moves", 12, 4);
  private static final int WRONG_SEEDS = 100;
  private static final int COVERAGE_SEEDS_MAX = 300;

  static List<Service> services() {
    List<Service> services = new ArrayList<>(List.of(PaxosService.values()));
    services.addAll(List.of(new ChainedStore(), new VersionedStore(), new Bank()));
    services.add(ShardedService.CHAIN);
    List<String> known = services.stream().map(Service::program).toList();
    // Other tests migrate the programs on lib/raft, and those whose replies depend on the time.
    List<String> others = List.of("raft", "sharded-lock", "store", "queue");
    ProgramLibrary.names().stream()
        .filter(name -> !known.contains(name) && !others.contains(name))
        .map(name -> EchoingService.of(name, LibraryPlans.program(name)))
        .forEach(services::add);
    return services;
  }

  @ParameterizedTest
  @MethodSource("services")
  @Tag("tier-2")
  void answersAsIfItHadNotMoved(Service service, TestReporter reporter) {
    answersAsIfItHadNotMoved(service, SEEDS.quick(), reporter);
  }

  /** Tier 2 splits only {@code chain}, whose runs are the shortest. */
  @ParameterizedTest
  @EnumSource
  @Tag("slow-simulation")
  void splitsPreserveHistories(ShardedService service, TestReporter reporter) {
    SPLIT_SEEDS.slow().forEach(seeds -> answersAsIfItHadNotMoved(service, seeds, reporter));
  }

  @Test
  @Tag("slow-simulation")
  void allSeeds(TestReporter reporter) {
    for (Seeds seeds : SEEDS.slow()) {
      services().forEach(service -> answersAsIfItHadNotMoved(service, seeds, reporter));
    }
  }

  static List<Service> resizableServices() {
    return List.of(PaxosService.KV, PaxosService.LOCK, PaxosService.LOG, ShardedService.KV);
  }

  @ParameterizedTest
  @MethodSource("resizableServices")
  @Tag("slow-simulation")
  void changesOfFPreserveHistories(Service service, TestReporter reporter) {
    PlacementPool placements = PlacementPool.resizing(service.program());
    SPLIT_SEEDS.slow().forEach(seeds -> check(service, placements, seeds, reporter));
  }

  static Stream<ChangingStore> changingStores() {
    return Stream.of(ShardedService.KV, ShardedService.RAFT)
        .flatMap(
            store -> Stream.of(new ChangingStore(store, false), new ChangingStore(store, true)));
  }

  @ParameterizedTest
  @MethodSource("changingStores")
  @Tag("slow-simulation")
  void changesOfRulesNeverSplitReplicas(ChangingStore store, TestReporter reporter) {
    PlacementPool placements = new PlacementPool(store.program());
    List<MigrationEvents> runs =
        RULE_SEEDS.slow().stream().map(seeds -> check(store, placements, seeds, reporter)).toList();
    for (var event :
        List.of(
            MigrationEvents.Event.REPLICA_LAGS,
            MigrationEvents.Event.DISK_LOST,
            MigrationEvents.Event.REPLICAS_AGREE)) {
      assertTrue(runs.stream().anyMatch(events -> events.count(event) > 0), "no run had " + event);
    }
  }

  @ParameterizedTest
  @MethodSource("changingStores")
  @Tag("slow-simulation")
  void clientsAndTheComparisonNoticeAChangeOfRulesWithoutTheGuard(
      ChangingStore store, TestReporter reporter) {
    PlacementPool placements = new PlacementPool(store.program());
    MigrationEvents events = new MigrationEvents();
    boolean clientsNotice = false;
    int seed = 0;
    for (;
        seed < WRONG_SEEDS
            && !(clientsNotice && events.count(MigrationEvents.Event.REPLICAS_DIFFER) > 0);
        seed++) {
      clientsNotice |=
          isDetected(store, placements, SimulatedMigration.Mistake.NO_POSITION_GUARD, events, seed);
    }
    reporter.publishEntry(store + ": " + seed + " runs, " + events);
    assertTrue(clientsNotice, "every history was linearizable");
    assertTrue(events.count(MigrationEvents.Event.REPLICAS_DIFFER) > 0, "no comparison has failed");
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  @Tag("slow-simulation")
  void aReplicatedServiceEvolves(boolean splits, TestReporter reporter) {
    EvolvingStore store = new EvolvingStore(splits);
    PlacementPool placements = PlacementPool.evolving(store);
    VERSION_SEEDS.slow().forEach(seeds -> check(store, placements, seeds, reporter));
    assertTrue(
        LongStream.range(0, WRONG_SEEDS).anyMatch(seed -> commits(store, placements, seed) == 3),
        "no run reached the last version");
  }

  private static int commits(Service service, PlacementPool placements, long seed) {
    MigrationEvents events = new MigrationEvents();
    var _ = checkedHistory(service, placements, events, seed);
    return events.count(MigrationEvents.Event.COMMIT);
  }

  private static void answersAsIfItHadNotMoved(
      Service service, Seeds seeds, TestReporter reporter) {
    check(service, new PlacementPool(service.program()), seeds, reporter);
  }

  private static MigrationEvents check(
      Service service, PlacementPool placements, Seeds seeds, TestReporter reporter) {
    MigrationEvents events = new MigrationEvents();
    for (long seed : seeds) {
      var _ = checkedHistory(service, placements, events, seed);
    }
    reporter.publishEntry(service.program() + ": " + seeds.count() + " runs, " + events);
    assertTrue(events.count(MigrationEvents.Event.COMMIT) > 0, "no migration has committed");
    return events;
  }

  private static List<Operation> checkedHistory(
      Service service, PlacementPool placements, MigrationEvents events, long seed) {
    try {
      List<Operation> history =
          MigrationScenario.history(
              service, placements, SimulatedMigration.Mistake.NONE, events, seed);
      assertTrue(
          service.canAnswerSo(history),
          () -> "the unoptimized program never answers so: " + history);
      assertEquals(0, events.count(MigrationEvents.Event.REPLICAS_DIFFER), "the replicas differ");
      return history;
    } catch (IOException | RuntimeException | AssertionError wrong) {
      throw new AssertionError(service.program() + ", -Dmoves.first=" + seed, wrong);
    }
  }

  @Test
  @Tag("slow-simulation")
  void everyFaultOccursInEveryPhase(TestReporter reporter) {
    Service service = new Bank();
    PlacementPool placements = new PlacementPool(service.program());
    MigrationEvents events = new MigrationEvents();
    int seed = 0;
    for (; seed < COVERAGE_SEEDS_MAX && !events.missing().isEmpty(); seed++) {
      var _ = checkedHistory(service, placements, events, seed);
    }
    reporter.publishEntry(seed + " runs, " + events);
    assertEquals(List.of(), events.missing());
  }

  @Test
  @Tag("slow-simulation")
  void aSeedDeterminesTheRun() {
    Service service = new Bank();
    PlacementPool placements = new PlacementPool(service.program());
    for (long seed = 0; seed < 3; seed++) {
      MigrationEvents first = new MigrationEvents();
      MigrationEvents second = new MigrationEvents();
      assertEquals(
          checkedHistory(service, placements, first, seed),
          checkedHistory(service, placements, second, seed));
      assertEquals(first.toString(), second.toString());
    }
  }

  /** After each mistake, accounts have impossible balances, or a router breaks a promise. */
  @Test
  @Tag("slow-simulation")
  void everyIncorrectMigrationIsDetected() {
    Service service = new Bank();
    PlacementPool placements = new PlacementPool(service.program());
    for (var mistake :
        EnumSet.complementOf(
            EnumSet.of(
                SimulatedMigration.Mistake.NONE, SimulatedMigration.Mistake.NO_POSITION_GUARD))) {
      assertTrue(
          LongStream.range(0, WRONG_SEEDS)
              .anyMatch(
                  seed -> isDetected(service, placements, mistake, new MigrationEvents(), seed)),
          mistake + " was not detected in " + WRONG_SEEDS + " runs");
    }
  }

  private static boolean isDetected(
      Service service,
      PlacementPool placements,
      SimulatedMigration.Mistake mistake,
      MigrationEvents events,
      long seed) {
    try {
      return !service.canAnswerSo(
          MigrationScenario.history(service, placements, mistake, events, seed));
    } catch (WrongAnswerException wrong) {
      return true;
    } catch (IOException wrong) {
      throw new AssertionError(wrong);
    }
  }
}
