package dev.dedalus.cli.kubectl;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.dedalus.admin.plan.PlanFile;
import dev.dedalus.cli.Outcome;
import dev.dedalus.cli.terminal.CommandException;
import dev.dedalus.crds.status.ProtocolStatus;
import dev.dedalus.placement.PhysicalNode;
import dev.dedalus.placement.Placement;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ReplacementTest {
  private static final String ALLOWED = "allowed";

  @TempDir private Path directory = Path.of("");

  @Test
  void everyOtherNodeThatIsDownCountsAgainstSurvives() throws IOException {
    Placement store = plan("store[5] survives 2", "recovers from peers;", "{}");
    assertEquals(ALLOWED, replace(store));
    assertEquals(ALLOWED, replace(store, "store-0-0", "store-1-0"));
    assertEquals(
        "replacing store-0-0 would leave 3 of the logical nodes of store down, but it survives 2;"
            + " first recover store-1-0, store-4-0, or see docs/operate/failures.md#loss-of-a-quorum",
        replace(store, "store-1-0", "store-4-0"));
  }

  @Test
  void withoutRedundancyOnlyTheOneFailedNodeIsReplaced() throws IOException {
    Placement chain = plan("store[3]", "recovers from peers;", "{}");
    assertEquals(ALLOWED, replace(chain, "store-0-0"));
    assertTrue(replace(chain).endsWith("but it survives 0"));
    assertTrue(replace(chain, "store-0-0", "store-2-0").contains("first recover store-2-0"));
    Placement single = plan("store[1]", "recovers from peers;", "{}");
    assertTrue(replace(single, "store-0-0").endsWith("but it survives 0"));
  }

  @Test
  void aNodeThatCannotRecoverIsNeverReplaced() throws IOException {
    String refusal = replace(plan("store[3] survives 1", "", "{}"), "store-0-0");
    assertTrue(refusal.contains("does not declare `recovers from peers`"), refusal);
  }

  @Test
  void onlyNodesOfTheSameShardsCount() throws IOException {
    Placement sharded = plan("store[3] survives 1", "recovers from peers;", "{maxPods: 8}");
    assertEquals(6, sharded.nodes().size());
    assertEquals(ALLOWED, replace(sharded, "store-1-1", "store-2-1"));
    assertTrue(replace(sharded, "store-1-0").contains("first recover store-1-0"));
  }

  @Test
  void aChangeOfPlanMustEndUnlessItWaitsForTheNode() throws Exception {
    String moving =
        "{'conditions': [{'type': 'Reconciling', 'status': 'True', 'reason': 'Moving'}]";
    for (String rest : List.of("}", ", 'migration': {'stage': 'Copying'}}")) {
      ProtocolStatus status = status(moving + rest);
      assertThrows(CommandException.class, () -> Replacement.requireStablePlan("shop", status));
    }
    Replacement.requireStablePlan(
        "shop", status(moving + ", 'migration': {'stage': 'WaitingForOldPods'}}"));
    Replacement.requireStablePlan("shop", status(moving.replace("Moving", "PodsNotReady") + "}"));
  }

  @Test
  void noVolumeIsReplacedDuringAPartition() throws Exception {
    String degraded =
        "{'conditions': [{'type': 'Degraded', 'status': 'True', 'reason': 'PodsIsolated'}]}";
    ProtocolStatus status = status(degraded);
    assertThrows(CommandException.class, () -> Replacement.requireConnectedPods("shop", status));
    Replacement.requireConnectedPods(
        "shop", status(degraded.replace("PodsIsolated", "PodsMissing")));
  }

  private static ProtocolStatus status(String json) throws IOException {
    return new ObjectMapper().readValue(json.replace('\'', '"'), ProtocolStatus.class);
  }

  /** Returns the verdict on replacing the first node while some nodes are down. */
  private static String replace(Placement placement, String... down) {
    PhysicalNode first = placement.nodes().getFirst();
    try {
      Replacement.requireRecoverable(
          placement, first, node -> !List.of(down).contains(node.name()));
      return ALLOWED;
    } catch (CommandException refusal) {
      return String.valueOf(refusal.getMessage());
    }
  }

  private Placement plan(String component, String recovery, String goals) throws IOException {
    Path manifest = directory.resolve("shop.yaml");
    Files.writeString(
        manifest,
        """
        apiVersion: dedalus.dev/v1alpha1
        kind: DedalusProtocol
        metadata: {name: shop}
        spec:
          workload: {transport: Binary}
          goals: %s
          plan: {assumeIndependentKeys: true}
          program:
            inline: |
              program shop;
              request put(id: int, key: string) sharded by key to all store -> stored;
              reply stored(id: int);
              component %s {
                %s
                table items(key: string) sharded by key;
                table stamps(life: int);
                stamps(n) :- put(_, _, _), incarnation(n).
                items(k) :- put(_, _, k), incarnation(_).
                stored@c(id) :~ put(c, id, _), stamps(_).
              }
        """
            .formatted(goals, component, recovery));
    Outcome planned = Outcome.of("plan", "--output", "json", manifest.toString());
    assertEquals(0, planned.status(), planned.errors() + planned.out());
    byte[] json = planned.out().getBytes(StandardCharsets.UTF_8);
    return PlanFile.read(new ByteArrayInputStream(json), "plan").placement();
  }
}
