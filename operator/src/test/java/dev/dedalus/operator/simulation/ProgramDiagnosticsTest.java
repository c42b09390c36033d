package dev.dedalus.operator.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import dev.dedalus.crds.status.ConditionType;
import dev.dedalus.crds.status.Reason;
import io.fabric8.kubernetes.api.model.DeletionPropagation;
import io.fabric8.kubernetes.api.model.Pod;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** What the operator does with programs that the checker has doubts about. */
class ProgramDiagnosticsTest {
  private static final String SPEC =
      """
      tls: {peers: Disabled}, program: {inline: "program cart;
        request ask(id: int, seat: string, price: int) -> total;
        reply total(id: int, cents: int);
        component till {
          table tickets(seat: string, price: int);
          tickets(seat, price) :- ask(_, _, seat, price).
          total@c(id, sum(price)) :~ ask(c, id, _, _), tickets(seat, price).
        }"}\
      """
          .replace("\n", " ");
  private static final String CORRECTED = SPEC.replace("sum(price)", "sum(price; seat)");

  @Test
  void aNewProgramIsRefusedForItsErrorsAndRunsWithItsWarnings() {
    SimulatedCluster cluster = new SimulatedCluster(Release.CURRENT, CORRECTED);
    String warning = cluster.awaitReason(ConditionType.ProgramDiagnostics, Reason.ProgramWarnings);
    assertTrue(warning.startsWith("DED-0904"), warning);
    assertEquals(List.of(warning), cluster.events("ProgramWarnings"));
    List<String> pods = cluster.uids(Pod.class, "");

    cluster.edit("{" + SPEC + "}");
    String refusal = cluster.awaitReason(ConditionType.Stalled, Reason.ProgramInvalid);
    assertTrue(refusal.contains("DED-0914") && refusal.contains("sum(price; seat)"), refusal);
    assertEquals(pods, cluster.uids(Pod.class, ""));

    cluster.edit(
        "{" + CORRECTED.replace("program cart;", "// allow DED-0904\\nprogram cart;") + "}");
    cluster.settle();
    assertEquals(Optional.empty(), cluster.condition(ConditionType.ProgramDiagnostics));
  }

  @Test
  void aProgramWithDataUpgradesScalesAndIsAdoptedUntilItChanges() {
    SimulatedCluster cluster = new SimulatedCluster(Release.SIXTH.withoutRefusals(), SPEC);
    cluster.awaitReady();

    cluster.install(Release.CURRENT);
    cluster.await(() -> cluster.store.list(Pod.class).stream().allMatch(Release.CURRENT::runs));
    String error = cluster.awaitReason(ConditionType.ProgramDiagnostics, Reason.ProgramErrors);
    assertTrue(error.startsWith("DED-0914"), error);

    cluster.edit("access: {routers: {min: 3, max: 3}}");
    cluster.await(() -> cluster.uids(Pod.class, "router").size() == 3);
    cluster.awaitReady();

    JsonNode manifest = cluster.protocol().getSpec();
    cluster.delete(cluster.protocol(), DeletionPropagation.BACKGROUND);
    cluster.settle();
    cluster.create(manifest);
    cluster.awaitReady();

    cluster.edit("{" + SPEC.replace("cents", "amount") + "}");
    cluster.awaitReason(ConditionType.Stalled, Reason.ProgramInvalid);
    cluster.awaitReason(ConditionType.ProgramDiagnostics, Reason.ProgramErrors);
    cluster.edit("{" + CORRECTED + "}");
    cluster.awaitReason(ConditionType.ProgramDiagnostics, Reason.ProgramWarnings);
    cluster.awaitReady();
  }
}
