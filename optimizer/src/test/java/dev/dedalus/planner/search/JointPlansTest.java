package dev.dedalus.planner.search;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.cost.JointSteps;
import dev.dedalus.placement.Gate;
import dev.dedalus.plan.Goals;
import dev.dedalus.plan.Plan;
import dev.dedalus.plan.PlanResult;
import dev.dedalus.plan.Programs;
import dev.dedalus.plan.Workload;
import dev.dedalus.planner.explain.CostedPlacement;
import dev.dedalus.planner.explain.ExplainedPlan;
import dev.dedalus.planner.explain.GateNotes;
import dev.dedalus.rewrite.Step;
import dev.dedalus.semantics.CheckedProgram;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.OptionalDouble;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A rare event does not keep the planner from partitioning. */
class JointPlansTest {
  private static final Path PROGRAMS = Path.of("src/test/resources/dev/dedalus/failures");

  private static String text(String name) throws IOException {
    return Files.readString(PROGRAMS.resolve(name + ".ded"));
  }

  private static Plan plan(String text, int pods, Map<String, Double> shares) {
    CheckedProgram program = Programs.checked(text).logged();
    List<Workload.RequestLoad> requests =
        new TreeMap<>(shares)
            .entrySet().stream()
                .map(share -> new Workload.RequestLoad(share.getKey(), share.getValue(), 16, false))
                .toList();
    Goals goals = Goals.NONE.withRoutersAsNeeded().within(OptionalDouble.empty(), pods);
    return assertInstanceOf(
            PlanResult.Planned.class, Planner.plan(program, new Workload(requests), goals))
        .plan();
  }

  private static List<String> rewrites(Plan plan) {
    return plan.steps().stream().map(step -> step.step().rewrite()).toList();
  }

  @Test
  void aRareElectionIsAJointStep() throws IOException {
    Plan plan = plan(text("epoch-gate"), 12, Map.of("ack", 1.0, "elect", 0.001));
    assertEquals(List.of("joint-decoupling", "co-hash-partitioning"), rewrites(plan));
    assertEquals(List.of("part"), plan.steps().getLast().step().keys().get("ack"));
  }

  @Test
  void aFrequentElectionIsNot() throws IOException {
    Plan plan = plan(text("epoch-gate"), 12, Map.of("ack", 1.0, "elect", 1.0));
    assertFalse(rewrites(plan).contains("joint-decoupling"));
  }

  @Test
  void aReplyWithRowsNeedsNoKey() throws IOException {
    Plan plan = plan(text("paged-reply"), 12, Map.of("add", 1.0, "list", 1.0));
    assertEquals(List.of("co-hash-partitioning"), rewrites(plan));
  }

  @Test
  void partitionsMayReadTheClock() throws IOException {
    Plan plan = plan(text("stamped-quotas"), 12, Map.of("take", 1.0));
    assertEquals(List.of("joint-decoupling", "co-hash-partitioning"), rewrites(plan));
  }

  @Test
  @Tag("tier-2")
  void aLeaderChangeIsExplained() throws IOException {
    Plan plan = plan(text("kafka"), 40, Map.of("produce", 0.8, "fetch", 0.2));
    assertEquals(List.of("joint-decoupling", "co-hash-partitioning"), rewrites(plan));
    assertEquals(0, plan.predicted().addedHops());
    String notes = String.join("\n", GateNotes.of(ExplainedPlan.of(plan).shown()));
    assertTrue(
        notes.contains(
            "An arrival of `leader_and_isr` is a joint step if it changes `leads`, which line"),
        notes);
    assertTrue(notes.contains("causes no joint step after the start"), notes);
    int pods = 1 + plan.placement().part("broker").partitions();
    assertTrue(notes.contains("The %d pods of one broker fail together".formatted(pods)), notes);
  }

  @Test
  @Tag("tier-2")
  void aLeaseNeedsAnEventForTheReadsThatWait() throws IOException {
    Map<String, Double> shares = Map.of("write", 1.0, "read", 1.0);
    String woken = text("hermes-membership");
    Plan plan = plan(woken, 40, shares);
    assertEquals(List.of("joint-decoupling", "co-hash-partitioning"), rewrites(plan));
    String notes = String.join("\n", GateNotes.of(ExplainedPlan.of(plan).shown()));
    assertTrue(notes.contains("causes 5.0 joint steps a second, and 0.0 for"), notes);

    Plan asPublished = plan(woken.replace(":- woken(k), ", ":- "), 40, shares);
    List<String> details = ExplainedPlan.of(asPublished).findSequentialRules().getFirst().details();
    assertTrue(
        details.getLast().startsWith("joint steps need an event in line 80"), details::toString);
  }

  @Test
  @Tag("tier-2")
  void aCounterIsPushedAndAnOldConfigurationEscapes() throws IOException {
    Plan plan = plan(text("caspaxos-membership"), 40, Map.of("bump", 1.0));
    List<Gate> gates = plan.placement().gates();
    assertEquals(
        Set.of("proposer_coordinator::begin", "proposer_coordinator::refuse"),
        gates.getFirst().pushed());
    assertTrue(gates.getLast().hasLinksUp());
    String notes = String.join("\n", GateNotes.of(ExplainedPlan.of(plan).shown()));
    assertTrue(
        notes.contains(
            "A row of `prepare` causes a joint step if it could change `age`, because of line 80."),
        notes);
    assertFalse(notes.contains("joint steps a second"), notes);
  }

  @Test
  @Tag("tier-2")
  void aDecisionThatCannotBeReplayedIsGuarded() throws IOException {
    Plan plan = plan(text("threepc-recovery"), 40, Map.of("write", 1.0));
    Gate gate = plan.placement().gates().getFirst();
    assertEquals(Set.of("coordinator_coordinator::begin"), gate.pushed());
    assertTrue(gate.links().guarded().contains("decided") && !gate.isLogged());
    assertTrue(plan.placement().part("coordinator").partitions() > 1);
  }

  @Test
  @Tag("tier-2")
  void aChainWithLeasesIsPartitioned() throws IOException {
    Plan plan = plan(text("craq-reconfiguration"), 40, Map.of("write", 0.2, "read", 0.8));
    assertEquals(List.of("joint-decoupling", "co-hash-partitioning"), rewrites(plan));
  }

  @ParameterizedTest
  @ValueSource(strings = {"vr-view-change", "sinfonia-recovery", "corfu-reconfiguration"})
  @Tag("tier-2")
  void aFrequentStepWithOneOrderOrSeveralKeysIsNotMadeJoint(String name) throws IOException {
    Map<String, Double> shares = new TreeMap<>();
    Programs.checked(text(name)).requests().forEach(request -> shares.put(request.relation(), 1.0));
    assertFalse(rewrites(plan(text(name), 40, shares)).contains("joint-decoupling"));
  }

  @Test
  void aShortTimerIsJointOftenAndGetsAWarning() {
    CheckedProgram program =
        Programs.checked(
                """
                program sweeps;
                request put(id: int, k: int) -> done;
                reply done(id: int);
                component store {
                  table fresh(k: int) until sweep();
                  timer sweep every 20ms;
                  fresh(k)   :+ put(_, _, k).
                  done@c(id) :~ put(c, id, k), !fresh(k).
                  done@c(id) :~ put(c, id, k), fresh(k).
                }
                """)
            .logged();
    List<Step> steps =
        List.of(
            Step.moving("joint-decoupling", "store", List.of(), "clock"),
            Step.partitioning("co-hash-partitioning", "store", new TreeMap<>(), 2));
    Plan plan =
        assertInstanceOf(
                PlanResult.Planned.class,
                Planner.follow(program, Workload.equalShares(program), Goals.NONE, steps))
            .plan();
    CostedPlacement shown = ExplainedPlan.of(plan).shown();
    JointSteps joint =
        JointSteps.of(plan.placement(), plan.placement().gates().getFirst(), shown.costs().loads());
    assertEquals(50, joint.perSecond(), 1e-9);
    assertEquals(0.16, joint.pausedShare(), 1e-9);
    assertEquals(
        "Warning: a joint step can outlast the timer `sweep` of 20 ms.",
        GateNotes.of(shown).getLast());
  }
}
