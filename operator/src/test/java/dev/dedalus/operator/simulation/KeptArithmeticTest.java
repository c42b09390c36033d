package dev.dedalus.operator.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import dev.dedalus.crds.resource.PlanResource;
import dev.dedalus.crds.status.ConditionType;
import dev.dedalus.crds.status.Reason;
import dev.dedalus.library.LibraryRevision;
import dev.dedalus.library.ProgramLibrary;
import dev.dedalus.operator.PlanCache;
import dev.dedalus.operator.build.PlanObject;
import dev.dedalus.operator.validate.CheckOutcome;
import dev.dedalus.operator.validate.CheckRequest;
import dev.dedalus.operator.validate.ProgramChecker;
import io.fabric8.kubernetes.api.model.DeletionPropagation;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A protocol of an earlier release keeps wrapping until its author changes the program. */
@Tag("tier-2")
class KeptArithmeticTest {
  private static final String SPEC =
      """
      tls: {peers: Disabled}, goals: {maxPods: 2}, program: {inline: "program counter;
        request add(id: int, n: int) -> added;
        reply added(id: int, next: int);
        component till {
          table highest(n: int) init (0) keep max(n);
          highest(n) :- add(_, _, n).
          added@c(id, n + 1) :~ add(c, id, n).
        }"}\
      """
          .replace("\n", " ");

  /** Runs a spec as an operator with the first library revision would. */
  private static SimulatedCluster deployed(String spec) {
    SimulatedCluster cluster =
        new SimulatedCluster(
            Release.SIXTH.withoutRefusals().withSearch(PlanCache::planFirstRevision), spec);
    cluster.settle();
    for (PlanResource plan : cluster.store.list(PlanResource.class)) {
      plan.getMetadata()
          .getAnnotations()
          .put(PlanObject.INPUTS, PlanObject.inputs(plan).replaceFirst("^r\\d+-", ""));
    }
    return cluster;
  }

  private static PlanResource active(SimulatedCluster cluster) {
    return cluster.store.list(PlanResource.class).stream()
        .filter(plan ->
            plan.getMetadata().getName().equals(cluster.protocol().getStatus().activePlan()))
        .findFirst()
        .orElseThrow();
  }

  /** Whether the active plan wraps. It must have the spec's program with the latest library. */
  private static boolean wraps(SimulatedCluster cluster) {
    CheckRequest request =
        new CheckRequest(
            cluster.protocol().manifestText(), Optional.empty(), LibraryRevision.LATEST);
    var program = ((CheckOutcome.Passed) new ProgramChecker().check(request)).program();
    String running = active(cluster).getSpec().plan().program();
    assertNotEquals(program.hash().equals(running), program.wrappingHash().equals(running));
    return program.wrappingHash().equals(running);
  }

  private static void awaitAnotherPlan(SimulatedCluster cluster, Runnable change) {
    String before = active(cluster).getMetadata().getName();
    change.run();
    cluster.await(() -> !before.equals(cluster.protocol().getStatus().activePlan()));
    cluster.awaitReady();
    cluster.settle();
  }

  @Test
  void aNewProtocolIsChecked() {
    assertFalse(wraps(new SimulatedCluster(Release.CURRENT, SPEC)));
  }

  @Test
  void anUpgradeARescaleAndAnAdoptionKeepWrappingUntilAnEdit() {
    SimulatedCluster cluster = deployed(SPEC);
    String first = active(cluster).getMetadata().getName();
    cluster.install(Release.CURRENT);
    cluster.awaitReason(ConditionType.UpToDate, Reason.Current);
    cluster.settle();
    assertEquals(first, active(cluster).getMetadata().getName());

    cluster.edit("{goals: {maxPods: 5}, access: {routers: {min: 3, max: 3}}}");
    cluster.await(() -> cluster.uids(Pod.class, "router").size() == 3);
    cluster.settle();
    assertTrue(wraps(cluster));

    JsonNode manifest = cluster.protocol().getSpec();
    cluster.delete(cluster.protocol(), DeletionPropagation.BACKGROUND);
    cluster.settle();
    cluster.create(manifest);
    cluster.awaitReady();
    assertTrue(wraps(cluster));

    awaitAnotherPlan(
        cluster,
        () ->
            cluster.edit(
                "{" + SPEC.replace("n + 1", "n + 2").replace("maxPods: 2", "maxPods: 5") + "}"));
    assertFalse(wraps(cluster));
  }

  @Test
  void aLibraryUpdateKeepsWrappingAlsoWithOtherGoals() {
    String text = ProgramLibrary.text("log", LibraryRevision.FIRST).orElseThrow();
    for (String goals : List.of("goals: {maxPods: 16}", "goals: {maxPods: 17}")) {
      SimulatedCluster cluster =
          deployed(
              "tls: {peers: Disabled}, goals: {maxPods: 16}, program: {inline: %s}"
                  .formatted(TextNode.valueOf(text)));
      awaitAnotherPlan(
          cluster,
          () -> {
            cluster.install(Release.CURRENT.withoutRefusals());
            cluster.edit(goals);
          });
      assertTrue(wraps(cluster), goals);
    }
  }

  @Test
  void aRestoreWrapsOnRequest() {
    SimulatedCluster cluster = new SimulatedCluster(Release.CURRENT, SPEC);
    ObjectNode manifest = cluster.protocol().getSpec().deepCopy();
    manifest.putObject("restore").put("backup", "b0123456789a").put("arithmetic", "Wrapping");
    cluster.delete(cluster.protocol(), DeletionPropagation.BACKGROUND);
    cluster.settle();
    cluster.delete(PersistentVolumeClaim.class, "");
    cluster.settle();
    cluster.create(manifest);
    cluster.await(() -> cluster.protocol().getStatus().activePlan() != null);
    assertTrue(wraps(cluster));
  }
}
