package dev.dedalus.crds.resource;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.dedalus.crds.status.CutoverStatus;
import dev.dedalus.crds.status.ProtocolStatus;
import java.io.IOException;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;

/**
 * Fields that the API server holds survive being read and written. The records ignore unknown
 * fields, so they would silently drop a renamed one. These texts never change.
 */
class ReleasedFieldsTest {
  private final ObjectMapper json = new ObjectMapper();

  @Test
  void aPlanKeepsItsReplicationAndPodDefaults() throws IOException {
    JsonNode stored =
        json.readTree(
            """
            {"hash": "00", "nodeImage": "node", "podDefaults": 2,
             "replication": {"consensus": ["office.raft::log"], "unpositioned": {"replica": "0a"}}}
            """);
    JsonNode written = rewritten(json.treeToValue(stored, PlanSpec.PlanContent.class));
    for (String field : List.of("podDefaults", "replication")) {
      assertEquals(stored.get(field), written.get(field), field);
    }
  }

  @Test
  void aStatusKeepsItsCutover() throws IOException {
    JsonNode stored =
        json.readTree(
            """
            {"cutover": {"sourcePlan": "kv-1", "targetPlan": "kv-2", "attempt": 3,
                         "state": "Committed", "stageMillis": {"Copying": 40, "Holding": 5},
                         "pauseMillis": 5, "relayedBytes": 512}}
            """);
    ProtocolStatus status = json.treeToValue(stored, ProtocolStatus.class);
    assertEquals(stored.get("cutover"), rewritten(status).get("cutover"));

    CutoverStatus cutover = Objects.requireNonNull(status.cutover());
    assertEquals("Running", cutover.in(CutoverStatus.State.Running).state());
    assertEquals("Committed", cutover.in(CutoverStatus.State.Committed).state());
    assertEquals("Aborted", cutover.in(CutoverStatus.State.Aborted).state());
  }

  private JsonNode rewritten(Object value) throws IOException {
    return json.readTree(json.writeValueAsString(value));
  }
}
