package dev.dedalus.admin.health;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.dedalus.admin.health.StorageStatus.Cause;
import dev.dedalus.admin.health.StorageStatus.Loss;
import dev.dedalus.admin.health.StorageStatus.State;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class StorageStatusTest {
  @Test
  void anExceededQuotaIsAnAdditionalField() {
    String json =
        "{\"state\":\"intact\",\"quotaExceeded\":\"full\",\"memoryNeededBytes\":5368709120,\"message\":\"\"}";
    StorageStatus full =
        new StorageStatus(State.INTACT, Optional.empty(), "", Optional.of("full"), 5L << 30);
    assertEquals(json, full.toJson());
    assertEquals(Optional.of(full), StorageStatus.parse(json));
  }

  @Test
  void lossHasTheDocumentedForm() {
    String json =
        "{\"state\":\"lost\",\"cause\":\"rolled-back\",\"lossId\":\"0a1b\",\"message\":\"why\"}";
    StorageStatus status =
        new StorageStatus(State.LOST, Optional.of(new Loss(Cause.ROLLED_BACK, "0a1b")), "why");
    assertEquals(json, status.toJson());
    assertEquals(Optional.of(status), StorageStatus.parse(json));
  }

  @Test
  void unknownKeysAreIgnored() {
    assertEquals(
        Optional.of(new StorageStatus(State.INTACT, Optional.empty(), "")),
        StorageStatus.parse("{\"state\":\"intact\",\"later\":1}"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "not found",
        "[]",
        "{\"state\":\"other\"}",
        "{\"state\":\"lost\"}",
        "{\"state\":\"lost\",\"cause\":\"empty\",\"lossId\":\"../x\"}"
      })
  void invalidBodyIsNoStatus(String body) {
    assertEquals(Optional.empty(), StorageStatus.parse(body));
  }
}
