package dev.dedalus.operator.status;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.dedalus.crds.resource.PlanResource;
import dev.dedalus.crds.resource.PlanSpec.Sizing;
import dev.dedalus.crds.status.Condition;
import dev.dedalus.crds.status.ProtocolStatus;
import dev.dedalus.crds.status.Reason;
import dev.dedalus.operator.FrozenPlans;
import dev.dedalus.operator.Golden;
import dev.dedalus.operator.apply.Applied;
import dev.dedalus.operator.build.Blueprint;
import dev.dedalus.operator.build.DesiredObjects;
import dev.dedalus.operator.build.PlanObject;
import dev.dedalus.operator.decide.Verdict;
import dev.dedalus.operator.fetch.ClientExposure;
import dev.dedalus.operator.fetch.PodProblem;
import dev.dedalus.operator.replicas.Assessment;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.apps.StatefulSetBuilder;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class StatusBuilderTest {
  private static final Golden GOLDEN = Golden.in("status");
  private static final KubernetesSerialization YAML = new KubernetesSerialization();
  private static final Instant START = Instant.parse("2026-01-01T00:00:00Z");
  private static final Instant LATER = START.plusSeconds(60);
  private static final long GENERATION = 2;
  private static final Blueprint BLUEPRINT = FrozenPlans.blueprint("small");

  /**
   * A situation and how it has to read.
   *
   * @param kstatus what tools make of it
   */
  record Case(String name, String kstatus, StatusInputs inputs) {
    @Override
    public String toString() {
      return name;
    }
  }

  static List<Case> cases() {
    ProtocolStatus ready = status(ready(ProtocolStatus.NONE), START);
    List<Case> cases = new ArrayList<>();
    cases.add(waiting("planning", Reason.Planning, "the planner is computing a plan"));
    cases.add(waiting("program-missing", Reason.WaitingForProgram, "there is no ConfigMap x"));
    cases.add(waiting("approval", Reason.WaitingForApproval, "approval of small-1: kubectl .."));
    cases.add(stalled("program-invalid", Reason.ProgramInvalid, Optional.empty()));
    cases.add(stalled("state-would-be-lost", Reason.StateWouldBeLost, Optional.of(plan())));
    cases.add(
        new Case(
            "paused",
            "InProgress",
            inputs(ready, new Verdict.Paused(), Applied.NOTHING, sets(1), List.of())));
    cases.add(running("applying", "InProgress", ProtocolStatus.NONE, wrote(), sets(0), List.of()));
    cases.add(
        running(
            "pods-not-ready",
            "InProgress",
            ProtocolStatus.NONE,
            Applied.NOTHING,
            sets(0),
            List.of()));
    cases.add(new Case("ready", "Current", ready(ProtocolStatus.NONE)));
    cases.add(new Case("ready-again", "Current", ready(ready)));
    cases.add(running("pod-lost", "InProgress", ready, Applied.NOTHING, sets(0), List.of()));
    cases.add(
        running(
            "rolling-out",
            "InProgress",
            ready,
            Applied.held(Reason.RollingOut, "waiting to update b until a 0 is ready"),
            sets(1),
            List.of()));
    cases.add(
        running(
            "no-host",
            "InProgress",
            ProtocolStatus.NONE,
            Applied.NOTHING,
            sets(0),
            List.of(
                new PodProblem(
                    "small-a-0-0",
                    Optional.of(Reason.NoCandidateHost),
                    "small-a-0-0 finds no host (0/2 ..)"))));
    cases.add(
        running(
            "conflict",
            "Current",
            ready,
            new Applied(List.of(), List.of(), List.of("argocd applies x"), Optional.empty(), true),
            sets(1),
            List.of()));
    cases.add(
        running(
            "name-taken",
            "Failed",
            ProtocolStatus.NONE,
            Applied.held(Reason.NameTaken, "Service/small is there"),
            List.of(),
            List.of()));
    cases.add(
        running(
            "quota",
            "InProgress",
            ProtocolStatus.NONE,
            Applied.held(Reason.WaitingForCluster, "the API server forbids x (a quota ..)"),
            List.of(),
            List.of()));
    cases.add(
        running(
            "interruption",
            "InProgress",
            ready,
            Applied.held(Reason.InterruptionAhead, "all pods are replaced next"),
            sets(1),
            List.of()));
    cases.add(
        running(
            "replacing",
            "InProgress",
            ready,
            Applied.held(Reason.Replacing, "waiting for 2 old StatefulSets to be deleted"),
            sets(1),
            List.of()));
    return cases;
  }

  @ParameterizedTest
  @MethodSource("cases")
  void readsAsItShould(Case one) throws IOException {
    ProtocolStatus status = status(one.inputs(), LATER);
    String kstatus = Kstatus.of(status, GENERATION);
    GOLDEN.check(one.name() + ".yaml", "# kstatus: " + kstatus + "\n" + YAML.asYaml(status));
    assertEquals(one.kstatus(), kstatus);
    assertEquals("InProgress", Kstatus.of(status, GENERATION + 1), "of a newer spec");
  }

  @ParameterizedTest
  @MethodSource("cases")
  void argoReadsTheSameByTheScriptOfTheChart(Case one) throws IOException {
    ProtocolStatus status = status(one.inputs(), LATER);
    String health =
        switch (one.kstatus()) {
          case "Current" -> "Healthy";
          case "Failed" -> "Degraded";
          default -> one.name().equals("paused") ? "Suspended" : "Progressing";
        };
    assertEquals(health, ArgoHealth.of(object(GENERATION, status)));
    assertEquals("Progressing", ArgoHealth.of(object(GENERATION + 1, status)), "of a newer spec");
  }

  @Test
  void aHibernatedProtocolIsCurrentButNotReady() {
    ProtocolStatus status =
        status(
            inputs(
                ProtocolStatus.NONE, new Verdict.Hibernated(), Applied.NOTHING, sets(0), List.of()),
            START);
    assertEquals("Current", Kstatus.of(status, GENERATION));
    assertEquals("False", status.readiness().orElseThrow().status());
    assertEquals("Hibernated", status.conditions().getFirst().reason(), "the column REASON");
  }

  @Test
  void aHibernatedProtocolIsHealthyAndNotDegradedUntilItIsReadyAgain() throws IOException {
    ProtocolStatus status = status(ready(ProtocolStatus.NONE), START);
    Verdict hibernated = new Verdict.Hibernated();
    Verdict running = new Verdict.Running("");
    Applied stopping = Applied.held(Reason.Hibernating, "waiting");
    List<String> steps = new ArrayList<>();
    for (Verdict verdict :
        List.of(hibernated, hibernated, new Verdict.Paused(), running, running)) {
      Applied applied = steps.isEmpty() ? stopping : Applied.NOTHING;
      List<StatefulSet> sets = sets(steps.size() == 4 ? 1 : 0);
      status = status(inputs(status, verdict, applied, sets, List.of()), LATER);
      assertFalse(is(status, "Degraded"));
      steps.add(
          status.hibernation().map(Condition::reason).orElse("none")
              + " "
              + ArgoHealth.of(object(GENERATION, status)));
    }
    assertEquals(
        List.of(
            "Hibernating Progressing",
            "Hibernated Healthy",
            "Hibernated Suspended",
            "Waking Progressing",
            "none Healthy"),
        steps);
  }

  @Test
  void argoWaitsForAnOperator() throws IOException {
    ObjectNode created = object(1, ProtocolStatus.NONE);
    assertEquals("Progressing", ArgoHealth.of(created));
    created.remove("status");
    assertEquals("Progressing", ArgoHealth.of(created));
  }

  private static ObjectNode object(long generation, ProtocolStatus status) {
    ObjectNode object = JsonNodeFactory.instance.objectNode();
    object.putObject("metadata").put("generation", generation);
    object.set("status", YAML.convertValue(status, ObjectNode.class));
    return object;
  }

  @ParameterizedTest
  @MethodSource("cases")
  void isNeverStalledAndReconcilingAtOnce(Case one) {
    ProtocolStatus status = status(one.inputs(), LATER);
    assertFalse(is(status, "Stalled") && is(status, "Reconciling"));
    assertFalse(is(status, "Ready") && (is(status, "Stalled") || is(status, "Reconciling")));
    assertEquals(status.waitingFor() == null, is(status, "Ready"), "says what it waits for");
  }

  @Test
  void noFileIsLeft() throws IOException {
    GOLDEN.holdsOnly(cases().stream().map(one -> one.name() + ".yaml").toList());
  }

  @Test
  void conditionsThatStayKeepTheirTime() {
    ProtocolStatus first = status(ready(ProtocolStatus.NONE), START);
    ProtocolStatus second = status(ready(first), LATER);
    assertEquals(first, second);
    assertTrue(
        second.conditions().stream()
            .allMatch(one -> one.lastTransitionTime().equals(START.toString())));
  }

  private static boolean is(ProtocolStatus status, String type) {
    return status.conditions().stream()
        .filter(one -> one.type().equals(type))
        .anyMatch(Condition::isTrue);
  }

  private static Case waiting(String name, Reason reason, String message) {
    return new Case(
        name, "InProgress", without(new Verdict.Waiting(reason, message), Optional.empty()));
  }

  private static Case stalled(String name, Reason reason, Optional<PlanResource> running) {
    return new Case(
        name, "Failed", without(new Verdict.Stalled(reason, "DED-0142: a sentence"), running));
  }

  private static StatusInputs without(Verdict verdict, Optional<PlanResource> running) {
    return new StatusInputs(
        ProtocolStatus.NONE,
        GENERATION,
        verdict,
        running,
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        Applied.NOTHING,
        running.isPresent() ? sets(1) : List.of(),
        List.of(),
        Assessment.NONE,
        running.isPresent() ? ClientExposure.EVERY_SOURCE : ClientExposure.NOT_RUNNING);
  }

  private static Case running(
      String name,
      String kstatus,
      ProtocolStatus before,
      Applied applied,
      List<StatefulSet> sets,
      List<PodProblem> problems) {
    return new Case(
        name, kstatus, inputs(before, new Verdict.Running(""), applied, sets, problems));
  }

  private static StatusInputs ready(ProtocolStatus before) {
    return inputs(before, new Verdict.Running(""), Applied.NOTHING, sets(1), List.of());
  }

  private static StatusInputs inputs(
      ProtocolStatus before,
      Verdict verdict,
      Applied applied,
      List<StatefulSet> sets,
      List<PodProblem> problems) {
    return new StatusInputs(
        before,
        GENERATION,
        verdict,
        Optional.of(plan()),
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        applied,
        sets,
        problems,
        Assessment.NONE,
        ClientExposure.AUTHENTICATED);
  }

  private static Applied wrote() {
    return new Applied(List.of("Service/small"), List.of(), List.of(), Optional.empty(), true);
  }

  private static ProtocolStatus status(StatusInputs inputs, Instant now) {
    return StatusBuilder.of(inputs, now);
  }

  private static PlanResource plan() {
    return PlanObject.of(BLUEPRINT, Sizing.of(BLUEPRINT.plan()), "inputs");
  }

  /** All sets of the plan, with all of their pods ready or none. */
  private static List<StatefulSet> sets(int ready) {
    return DesiredObjects.of(BLUEPRINT).stream()
        .filter(StatefulSet.class::isInstance)
        .map(StatefulSet.class::cast)
        .map(set -> withStatus(set, ready * set.getSpec().getReplicas()))
        .toList();
  }

  private static StatefulSet withStatus(StatefulSet set, int ready) {
    return new StatefulSetBuilder(set)
        .withNewStatus()
        .withObservedGeneration(1L)
        .withUpdatedReplicas(set.getSpec().getReplicas())
        .withReadyReplicas(ready)
        .withCurrentRevision("a")
        .withUpdateRevision("a")
        .endStatus()
        .build();
  }
}
