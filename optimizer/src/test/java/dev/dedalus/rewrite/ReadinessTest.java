package dev.dedalus.rewrite;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.placement.Part;
import dev.dedalus.placement.PhysicalNode;
import dev.dedalus.placement.Placement;
import dev.dedalus.simulation.network.SimulatedNetwork;
import dev.dedalus.simulation.network.SimulationSettings;
import dev.dedalus.value.Value;
import dev.dedalus.value.Value.ClientValue;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/** When the nodes of {@code component store ready full} are ready, after each rewrite. */
class ReadinessTest {
  private static final String STORE =
      """
      program store;
      request put(id: int, k: int) -> done;
      request look(id: int) -> done;
      reply done(id: int);
      component store ready full {
        %s
      }
      """;

  /** r1 to r3 remember and answer, r4 and r5 say when the store is full. */
  private static final String COUNTED =
      """
      table items(c: client, id: int, k: int);
      items(c, id, k) :- put(c, id, k).
      done@c(id) :~ put(c, id, _).
      done@c(id) :~ look(c, id).
      many(count(k)) :- items(_, _, k).
      full() :- many(n), n >= 2.
      """;

  private static RewriteTrial trial(String rules) {
    return RewriteTrial.of(STORE.replace("%s", rules));
  }

  private static Step move(String rewrite, String... rules) {
    return Step.moving(rewrite, "store", List.of(rules), "watcher");
  }

  /** The parts whose nodes say that they are ready. */
  private static List<String> saying(Placement placement) {
    return placement.parts().stream()
        .filter(part -> placement.readiness(part).isPresent())
        .map(Part::name)
        .toList();
  }

  /** Whether the node is ready after some requests, under each of many schedules. */
  private static Set<Boolean> ready(Placement placement, int items) {
    String saying = saying(placement).getFirst();
    PhysicalNode node =
        placement.nodes().stream()
            .filter(each -> each.part().equals(saying))
            .findFirst()
            .orElseThrow();
    Set<Boolean> outcomes = new TreeSet<>();
    for (int seed = 1; seed <= RewriteTrial.SEEDS; seed++) {
      SimulatedNetwork network = new SimulatedNetwork(placement, SimulationSettings.of(seed));
      for (int item = 1; item <= items; item++) {
        network.submit(new ClientValue(0, 1), "put", List.of(Value.of(item), Value.of(item)));
      }
      assertTrue(network.run());
      outcomes.add(!network.state(node).rows("full").isEmpty());
    }
    return outcomes;
  }

  private static void assertSaid(String part, RewriteTrial trial) {
    assertEquals(List.of(part), saying(trial.placement()));
    for (int items = 0; items <= 3; items++) {
      assertEquals(Set.of(items >= 2), ready(trial.placement(), items));
    }
  }

  @Test
  void whatSaysItMovesWithAllThatItNeeds() {
    assertSaid("store", trial(COUNTED));
    assertSaid("watcher", trial(COUNTED).apply(move("monotone-decoupling", "r4", "r5")));
    assertSaid("watcher", trial(COUNTED).apply(move("state-machine-decoupling", "r4", "r5")));
    assertSaid("store", trial(COUNTED).apply(move("asymmetric-decoupling", "r1")));
  }

  @Test
  void whoIsOnlyToldDoesNotSayIt() {
    String table = "table full(); table seen(x: int); seen(x) :- full(), x = 1.";
    String rules = COUNTED + table;
    assertSaid("store", trial(rules).apply(move("monotone-decoupling", "r6")));
    assertSaid("store", trial(rules).ephemeral().apply(move("state-machine-decoupling", "r6")));
  }

  @Test
  void aTableThatBeginsWithItSaysIt() {
    String rules =
        "table full() init (); done@c(id) :~ put(c, id, _), full(). done@c(id) :~ look(c, id).";
    RewriteTrial trial = trial(rules);
    assertEquals(Set.of(true), ready(trial.placement(), 0));
    trial.apply(move("mutually-independent-decoupling", "r2"));
    assertEquals(List.of("store"), saying(trial.placement()));
  }

  @Test
  void doesNotMoveToWhereFactsOnlyPass() {
    assertEquals(
        "ready: full()",
        trial(COUNTED.replace("many(n), n >= 2", "items(_, _, 7)"))
            .refusal(move("functional-decoupling", "r5")));
  }

  @Test
  void isNotTakenApart() {
    assertEquals(
        "ready: full()",
        trial("full() :- put(_, 1, _). done@c(id) :~ put(c, id, _). full() :- look(_, 1).")
            .refusal(move("mutually-independent-decoupling", "r3")));
  }

  @Test
  void aPartitionDoesNotSayIt() {
    String rules = "full() :- put(_, 1, _). done@c(id) :~ look(c, id).";
    assertEquals(
        "ready: full()",
        trial(rules).refusal(Step.partitioning("any-partitioning", "store", new TreeMap<>(), 3)));
  }

  @Test
  void isNotInlined() {
    assertEquals(
        "ready: full",
        trial("full() :- put(_, 7, _). done@c(id) :~ look(c, id), full().")
            .refusal(Step.changing("inlining", "store", "r1")));
  }
}
