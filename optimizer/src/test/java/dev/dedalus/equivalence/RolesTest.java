package dev.dedalus.equivalence;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.certificate.Certificates;
import dev.dedalus.placement.CarryingParts;
import dev.dedalus.placement.PhysicalNode;
import dev.dedalus.placement.Placement;
import dev.dedalus.plan.Replay;
import dev.dedalus.rewrite.Step;
import dev.dedalus.simulation.network.SimulatedNetwork;
import dev.dedalus.simulation.network.SimulationSettings;
import dev.dedalus.testing.Tested;
import dev.dedalus.value.Fact;
import dev.dedalus.value.Row;
import dev.dedalus.value.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * The conditions of role decoupling. No program here can reply {@code bad}, and each one can after
 * a rewrite that ignores one condition.
 */
class RolesTest {
  private static final Value.ClientValue CLIENT = new Value.ClientValue(0, 1);
  private static final Value.NodeValue NODE = new Value.NodeValue("server", 0);
  private static final String ROUND_TRIP =
      """
      table open(c: client, id: int);
      open(c, i)    :- go(c, i).
      ask@me(c, i)  :~ new open(c, i), self(me).
      back@me(c, i) :~ ask(c, i), self(me).
      bad@c(i)      :~ back(c, i), !open(c, i).
      """;

  @Test
  void aStatelessRoleRestartsWithTheOthers() {
    Placement base = base("keeps nothing", ROUND_TRIP);
    Placement split = certified(base, roles("r3")).placement();
    assertFalse(failsInACrash(base));
    assertFalse(failsInACrash(split));
    assertTrue(failsInACrash(split, List.of(Set.of("server-0-0"))));
  }

  @Test
  void soDoesAStatelessPartThatALaterStepCreates() {
    Placement split =
        certified(
                base("keeps nothing", ROUND_TRIP),
                roles("r3"),
                Step.moving("functional-decoupling", "server", List.of("r2"), "sender"))
            .placement();
    assertFalse(failsInACrash(split));
    assertTrue(failsInACrash(split, List.of(Set.of("server-0-0", "role-0-0"))));
  }

  @Test
  void gatesAndPartitionsPreserveTheGroup() {
    Placement split =
        certified(
                base("keeps nothing", ROUND_TRIP),
                roles("r3"),
                Step.moving("asymmetric-decoupling", "server", List.of("r1", "r2"), "front"),
                Step.partitioning("partial-partitioning", "server", new TreeMap<>(), 2),
                Step.partitioning("any-partitioning", "role", new TreeMap<>(), 2))
            .placement();
    split.nodes().forEach(node -> assertEquals(4, CarryingParts.othersOf(split, node).size()));
    assertFalse(failsInACrash(split));
  }

  @Test
  void aForwardedRowMustNotDelayAMessageBeyondACrash() {
    Placement base =
        base(
            "keeps held, copy",
            """
            table open(c: client, id: int);
            table held(c: client, id: int);
            table copy(c: client, id: int);
            open(c, i)    :- go(c, i).
            ask@me(c, i)  :~ go(c, i), self(me).
            bad@c(i)      :~ back(c, i), !open(c, i).
            held(c, i)    :- ask(c, i).
            copy(c, i)    :- held(c, i).
            back@me(c, i) :~ new copy(c, i), self(me).
            """);
    // This split is harmless, although the condition on first steps cannot prove that.
    Placement split = CarelessRewrites.apply(base, roles("r4", "r5", "r6")).orElseThrow();
    assertFalse(failsInACrash(base));
    assertFalse(failsInACrash(split));
    for (String rewrite : List.of("monotone-decoupling", "both-monotone-decoupling")) {
      Step step = Step.moving(rewrite, "role", List.of("r5", "r6"), "late");
      assertEquals(Optional.of(rewrite + ": roles"), CarelessRewrites.condition(split, step));
      assertTrue(failsInACrash(CarelessRewrites.apply(split, step).orElseThrow()), rewrite);
    }
  }

  @Test
  void theCheckerAlsoRejectsForwardingWithinADurableRole() {
    Placement base =
        base(
            "keeps held",
            """
            table held(c: client, id: int);
            ask@me(c, i)  :~ go(c, i), self(me).
            good@c(i)     :~ back(c, i).
            held(c, i)    :- ask(c, i).
            back@me(c, i) :~ new held(c, i), self(me).
            """);
    Chain split = certified(base, roles("r3", "r4"));
    for (String rewrite : List.of("monotone-decoupling", "both-monotone-decoupling")) {
      var _ = refused("roles", split, Step.moving(rewrite, "role", List.of("r4"), "late"));
    }
  }

  @Test
  void rolesShareNoRelation() {
    assertNeeded("independence", ROUND_TRIP, roles("r4"));
  }

  @Test
  void rolesShareNoMessage() {
    assertNeeded(
        "shared-arrival",
        """
        table open(c: client, id: int);
        open(c, i)   :- go(c, i).
        ask@me(c, i) :~ go(c, i), self(me).
        bad@c(i)     :~ ask(c, i), !open(c, i).
        """,
        roles("r2"));
  }

  @Test
  void onlyOneRoleSendsAMessageAtTheStart() {
    assertNeeded(
        "S1",
        """
        table left(n: int) until left(n) init (1);
        table right(n: int) until right(n) init (1);
        table heard(n: int);
        table twice(n: int);
        note@me(n) :~ left(n), self(me).
        right(n)   :- right(n), n < 0.
        note@me(n) :~ right(n), self(me).
        heard(n)   :+ note(n).
        twice(n)   :- note(n), heard(n).
        bad@c(i)   :~ go(c, i), twice(_).
        """,
        roles("r2", "r3"));
  }

  @Test
  void aSharedTimerChangesTheStateOfNeitherRole() {
    assertNeeded(
        "S10",
        """
        timer tick every 1s;
        table ticked();
        table early();
        note@me(1) :~ tick(), self(me).
        ticked()   :- tick().
        early()    :- note(_), !ticked().
        bad@c(i)   :~ go(c, i), early().
        """,
        roles("r1"));
  }

  @Test
  void aTimerThatOnlySendsFiresInBothRoles() {
    Placement split =
        certified(
                base(
                    "",
                    """
                    timer tick every 1s;
                    table open(c: client, id: int);
                    table asked(c: client, id: int);
                    open(c, i)   :- go(c, i).
                    ask@me(c, i) :~ tick(), open(c, i), self(me).
                    asked(c, i)  :- ask(c, i).
                    good@c(i)    :~ tick(), asked(c, i).
                    """),
                roles("r3", "r4"))
            .placement();
    assertEquals(Set.of("good"), replies(split));
  }

  @Test
  void theClockMustNotShowTheStepsOfAnotherRole() {
    assertNeeded(
        "clock",
        """
        table stepped();
        ask@me(c, i) :~ go(c, i), self(me).
        stepped()    :+ self::clock(_, _).
        bad@c(i)     :~ ask(c, i), !stepped().
        """,
        roles("r1"));
  }

  @Test
  void oneRoleMayReadTheClockWithItsArrivals() {
    String rules =
        """
        ask@me(c, i) :~ go(c, i), self(me).
        time(t)      :- self::clock(t, _).
        good@c(t)    :~ ask(c, _), time(t).
        """;
    assertEquals(Set.of("good"), replies(certified(base("", rules), roles("r1")).placement()));
    assertEquals(
        Set.of("good"), replies(certified(base("", rules), roles("r2", "r3")).placement()));
    Placement both = base("", rules.replace("self(me)", "self(me), self::clock(_, _)"));
    refused("shared-arrival", Chain.on(both), roles("r1"));
  }

  @Test
  void aStatelessRoleCountsForTheConditionOnFirstSteps() {
    Placement base =
        base(
            "keeps starts",
            """
            table starts(n: int) init (0) keep max(n);
            table counted();
            ask@me(c, i)  :~ go(c, i), self(me).
            counted()     :+ starts(_).
            starts(n + 1) :+ starts(n), !counted().
            good@c(n)     :~ ask(c, _), starts(n).
            """);
    refused("first-step", Chain.on(Placement.asWritten(base.program().logged())), roles("r1"));
  }

  /** The unsplit node loses {@code note} in the crash after which the elapsed time falls. */
  @Test
  void theClockCanShowThatAFirstStepWasRepeated() {
    Placement base =
        base(
            "",
            """
            table boot(n: int) until boot(n) init (1);
            table last(e: int) keep max(e);
            table fell();
            table late();
            note@me(n)  :~ boot(n), self(me).
            last(e)     :+ go(_, _), self::clock(_, e).
            fell()      :- go(_, _), self::clock(_, e), last(l), e < l.
            late()      :- note(_), fell().
            bad@c(i)    :~ go(c, i), late().
            """);
    refused(
        "first-step",
        Chain.on(Placement.asWritten(base.program().logged())),
        roles("r2", "r3", "r4", "r5"));
  }

  private static void assertNeeded(String condition, String rules, Step step) {
    Placement base = base("keeps nothing", rules);
    assertFalse(replies(base).contains("bad"));
    assertTrue(replies(refused(condition, Chain.on(base), step)).contains("bad"));
  }

  /**
   * Asserts that both the rewrite and the certificate checker refuse a step, and applies it anyway.
   */
  private static Placement refused(String condition, Chain before, Step step) {
    assertEquals(
        Optional.of(step.rewrite() + ": " + condition),
        CarelessRewrites.condition(before.placement(), step));
    assertEquals(
        condition, Certificates.assertRejected(before.applied(), before.placement(), step));
    return CarelessRewrites.apply(before.placement(), step).orElseThrow();
  }

  private static Chain certified(Placement base, Step... steps) {
    Replay.Result result = Replay.of(base.program(), List.of(steps));
    if (!(result instanceof Replay.Followed(Replay replay))) {
      throw new AssertionError(result);
    }
    Certificates.assertHolds(replay.steps(), replay.placement());
    return new Chain(replay.steps(), replay.placement());
  }

  private static Set<String> replies(Placement placement) {
    Set<String> names = new TreeSet<>();
    for (int seed = 0; seed < 60; seed++) {
      SimulatedNetwork network = new SimulatedNetwork(placement, SimulationSettings.of(seed));
      for (int id = 0; id < 3; id++) {
        network.submit(CLIENT, "go", List.of(Value.of(id)));
        network.armTimers(1);
        assertTrue(network.run());
      }
      network.replies().forEach(reply -> names.add(reply.relation()));
    }
    return names;
  }

  private static boolean failsInACrash(Placement placement) {
    List<Set<String>> groups = new ArrayList<>();
    for (PhysicalNode node : placement.nodes()) {
      Set<String> group = new TreeSet<>(Set.of(node.name()));
      CarryingParts.othersOf(placement, node).forEach(other -> group.add(other.name()));
      groups.add(group);
    }
    return failsInACrash(placement, groups);
  }

  private static boolean failsInACrash(Placement placement, List<Set<String>> groups) {
    Fact request = new Fact("go", Row.of(CLIENT, Value.of(1)));
    return new CrashExplorer(placement, groups, placement.program().component("server")::keeps)
        .outcomes(new Script(List.of(List.of(new Script.Arrival(NODE, request))))).stream()
            .flatMap(outcome -> outcome.phases().stream())
            .flatMap(phase -> phase.counts().keySet().stream())
            .anyMatch(reply -> reply.relation().equals("bad"));
  }

  private static Step roles(String... rules) {
    return Step.moving("role-decoupling", "server", List.of(rules), "role");
  }

  private static Placement base(String keeps, String rules) {
    // A program may declare only the messages that it sends.
    String declared =
        Stream.of(
                "reply good(id: int);",
                "reply bad(id: int);",
                "channel ask(c: client, id: int);",
                "channel back(c: client, id: int);",
                "channel note(n: int);")
            .filter(line -> rules.contains(line.split("[ (]", -1)[1] + "@"))
            .collect(Collectors.joining());
    return Tested.placement(
        "request go(id: int); %s component server %s { %s }".formatted(declared, keeps, rules));
  }
}
