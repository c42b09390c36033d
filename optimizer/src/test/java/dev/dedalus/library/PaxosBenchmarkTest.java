package dev.dedalus.library;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.evaluate.Message;
import dev.dedalus.faults.FaultyCluster;
import dev.dedalus.faults.RandomFaults;
import dev.dedalus.faults.RandomFaults.Limit;
import dev.dedalus.history.Seeds;
import dev.dedalus.history.TestSeeds;
import dev.dedalus.placement.Part;
import dev.dedalus.placement.PhysicalNode;
import dev.dedalus.placement.Placement;
import dev.dedalus.rewrite.Step;
import dev.dedalus.simulation.network.SimulatedNetwork;
import dev.dedalus.simulation.network.SimulationSettings;
import dev.dedalus.simulation.network.StepFunctionCache;
import dev.dedalus.value.Row;
import dev.dedalus.value.Value;
import dev.dedalus.value.Value.ClientValue;
import dev.dedalus.value.Value.NodeValue;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Paxos of the publications while nodes crash and messages are lost. */
class PaxosBenchmarkTest {
  private static final TestSeeds SEEDS = TestSeeds.of("library", 0, 25).withQuickCount(8);
  private static final int PARTITIONS = 2;
  private static final int ORDERS = 12;
  private static final int EVENTS_MAX = 100;
  private static final int FIRINGS = 3;
  private static final int RUNS_MAX = 1_000;
  private static final ClientValue CLIENT = new ClientValue(0, 1);

  /** For one slot one order is chosen, and what is answered was. */
  @Test
  void oneOrderIsChosenForEachSlot() {
    assertOneOrderForEachSlot(placement(text()), SEEDS.quick());
  }

  /** The same where almost nothing is kept, and a leader may be two pieces ahead only. */
  @Test
  void whatIsForgottenWasDecided() {
    assertOneOrderForEachSlot(placement(text(2, 2, 2)), SEEDS.quick());
  }

  /** A new leader that does not hear what is forgotten decides it once more. */
  @Test
  void whatIsForgottenMustBeKnown() {
    String deaf = text(2, 2, 2).replaceFirst("base\\(m\\) *:- p1b\\(_, _, _, _, m\\)\\.", "");
    assertGoesWrong("chosen for slot", placement(deaf));
  }

  /** However many orders there are, and though an acceptor is away, nodes keep a few. */
  @Test
  void memoryIsFlat() {
    Placement placement = placement(constant(text(8, 64, 4), "patience", 9));
    SimulatedNetwork network = new SimulatedNetwork(placement, SimulationSettings.of(1));
    assertTrue(network.run());
    network.crash(placement.program().component("acceptor").nodes().getFirst());
    for (int order = 1; order <= 40 * ORDERS; order++) {
      network.submit(CLIENT, "order", List.of(Value.of(order), Value.bytes("v")));
      if (order % ORDERS == 0) {
        network.armTimers(1);
        assertTrue(network.run());
      }
    }
    long answered = network.replies().stream().map(reply -> reply.row().get(0)).distinct().count();
    assertEquals(40 * ORDERS, answered);
    for (PhysicalNode node : placement.nodes()) {
      network
          .state(node)
          .carriedCounts()
          .forEach((relation, rows) -> assertTrue(rows <= 8 * ORDERS, node + relation + rows));
    }
  }

  /** An order that comes again while it is under way, the other way, too, has one slot. */
  @Test
  void whatIsUnderWayGetsNoSecondSlot() {
    whatIsUnderWayGetsNoSecondSlot(SEEDS.quick());
  }

  private void whatIsUnderWayGetsNoSecondSlot(Seeds seeds) {
    StepFunctionCache functions =
        new StepFunctionCache(LibraryVariant.asWritten("benchmark/paxos"));
    for (long seed : seeds) {
      FaultyCluster cluster = new FaultyCluster(functions, SimulationSettings.of(seed));
      Votes votes = new Votes();
      cluster.onSend((_, send) -> votes.observe(send));
      cluster.deliver();
      for (int order = 1; order <= ORDERS; order++) {
        for (NodeValue proposer : cluster.nodes("proposer")) {
          List<Value> columns = List.of(Value.of(order), Value.bytes("v"));
          cluster.submit(CLIENT, "order", columns, proposer);
        }
      }
      cluster.deliver();
      assertEquals(ORDERS, votes.chosen.commands().size(), "seed " + seed);
    }
  }

  /** The same of the parts that the publication makes by hand (section 5.3). */
  @Test
  void thePublishedPartsAreReachedAndChooseAlike() {
    Placement published = published(8);
    assertEquals(
        List.of("acceptor", "ballots", "collector", "proposer", "proxy"),
        published.parts().stream().map(Part::name).sorted().toList());
    assertOneOrderForEachSlot(published, SEEDS.quick());
  }

  /** A promise without the rows of all partitions lets a new leader overlook what was chosen. */
  @Test
  void whatIsNotSealedIsOverlooked() {
    Placement published = published(64);
    Placement careless =
        new Placement(
            published.program(),
            published.generated(),
            published.parts(),
            published.gates().stream().map(gate -> gate.sealing(new TreeSet<>())).toList());
    assertGoesWrong("chosen for slot", careless);
  }

  private static Placement published(int block) {
    List<Step> steps =
        List.of(
            Step.moving("functional-decoupling", "proposer", List.of("r50"), "proxy"),
            keyed("co-hash-partitioning", "proxy", "proxy::fresh", "#1"),
            Step.moving(
                "asymmetric-decoupling",
                "proposer",
                List.of("r53", "r54", "r55", "r56", "r57", "r58", "r59"),
                "collector"),
            keyed("co-hash-partitioning", "collector", "p2b", "slot / " + block),
            Step.moving(
                "asymmetric-decoupling", "acceptor", List.of("r60", "r61", "r62"), "ballots"),
            keyed("partial-partitioning", "acceptor", "p2a", "slot"));
    Placement placement = placement(text(block, 4, 4));
    for (int i = 0; i < steps.size(); i++) {
      placement = LibraryVariant.rewritten(placement, steps.get(i), i + 1);
    }
    return placement;
  }

  private static Step keyed(String rewrite, String part, String relation, String column) {
    return Step.partitioning(
        rewrite, part, new TreeMap<>(Map.of(relation, List.of(column))), PARTITIONS);
  }

  @Test
  @Tag("slow-simulation")
  void allSeeds() {
    for (Seeds seeds : SEEDS.slow()) {
      assertOneOrderForEachSlot(placement(text()), seeds);
      assertOneOrderForEachSlot(placement(text(2, 2, 2)), seeds);
      assertOneOrderForEachSlot(published(8), seeds);
      whatIsUnderWayGetsNoSecondSlot(seeds);
    }
  }

  private static void assertOneOrderForEachSlot(Placement placement, Seeds seeds) {
    int answered = 0;
    long ballots = 0;
    StepFunctionCache functions = new StepFunctionCache(placement);
    for (long seed : seeds) {
      Votes votes = run(functions, seed);
      assertEquals(List.of(), votes.wrong(), "seed " + seed);
      answered += votes.answers;
      ballots += votes.chosen.ballots();
    }
    if (seeds.isFixed()) {
      assertTrue(answered > seeds.count() * ORDERS / 2, answered + " answered");
      assertTrue(ballots > seeds.count() * 2L, ballots + " ballots");
    }
  }

  /** The mistake of the publication's artifact: who counts rejections as votes is found out. */
  @Test
  void aRejectionIsNoVote() {
    String careless = text().replace("p2b(a, b, b, s, _)", "p2b(a, b, _, s, _)");
    assertGoesWrong("answered without", placement(careless));
  }

  /** One of many runs shows it. */
  private static void assertGoesWrong(String how, Placement careless) {
    StepFunctionCache functions = new StepFunctionCache(careless);
    assertTrue(
        IntStream.range(0, RUNS_MAX)
            .anyMatch(seed ->
                run(functions, seed).wrong().stream().anyMatch(wrong -> wrong.startsWith(how))),
        how);
  }

  private static String text() {
    return text(8, 4, 4);
  }

  /** With small blocks and pieces, and little patience: so few orders and watches show as much. */
  private static String text(int block, int piece, int ahead) {
    String text = ProgramLibrary.text("benchmark/paxos").orElseThrow();
    text = constant(text, "block", block);
    text = constant(text, "piece", piece);
    text = constant(text, "ahead", ahead);
    return constant(text, "patience", 1);
  }

  private static String constant(String text, String name, int value) {
    String declared = "const " + name + " = ";
    assertTrue(text.contains(declared), declared);
    return text.replaceFirst(declared + "[0-9]+", declared + value);
  }

  private static Placement placement(String text) {
    return LibraryVariant.check(text, Map.of(), Map.of());
  }

  private static Votes run(StepFunctionCache functions, long seed) {
    SplittableRandom random = new SplittableRandom(seed);
    SimulationSettings settings =
        SimulationSettings.of(random.nextLong()).withTimerFirings(FIRINGS);
    FaultyCluster cluster = new FaultyCluster(functions, settings);
    Votes votes = new Votes();
    cluster.onSend((_, send) -> votes.observe(send));
    RandomFaults faults = new RandomFaults(cluster, Limit.UNTIL_STARTED, random);
    for (int order = 1; order <= ORDERS; order++) {
      ClientValue client = new ClientValue(0, 1 + random.nextInt(3));
      cluster.submit(client, "order", List.of(Value.of(order), Value.bytes("v" + order)));
      cluster.network().armTimers(1);
      var _ = cluster.run(random.nextInt(EVENTS_MAX), () -> {});
      if (random.nextBoolean()) {
        faults.step();
      }
    }
    faults.repairAll();
    cluster.network().armTimers(FIRINGS);
    cluster.deliver();
    return votes;
  }

  /** Compares the acceptors' votes with the replies to clients. */
  private static final class Votes {
    private final ChosenCommands chosen = new ChosenCommands();
    private final Set<String> unchosen = new TreeSet<>();
    private int answers;

    private void observe(Message send) {
      Row row = send.row();
      if (send.relation().equals("p2b") && row.get(1).equals(row.get(2))) {
        chosen.vote(row.get(0), row.get(1), row.get(3), row.get(4));
      } else if (send.relation().equals("committed")) {
        answers++;
        Value order = new Value.TupleValue(List.of(send.location(), row.get(0), row.get(1)));
        if (!chosen.commands().contains(order)) {
          unchosen.add("answered without being chosen: " + order);
        }
      }
    }

    private List<String> wrong() {
      return Stream.concat(chosen.conflicts().stream(), unchosen.stream()).toList();
    }
  }
}
