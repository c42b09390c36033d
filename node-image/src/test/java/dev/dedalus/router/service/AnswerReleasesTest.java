package dev.dedalus.router.service;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.dedalus.quota.CreditLedger;
import dev.dedalus.value.Value;
import dev.dedalus.value.Value.ClientValue;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;

class AnswerReleasesTest {
  @Test
  void releasesAreBoundedAndReachEveryShardInPieces() {
    List<Integer> sizes = new ArrayList<>();
    AnswerReleases releases =
        new AnswerReleases(
            (_, _, _, columns) ->
                sizes.add(((Value.SetValue) columns.getFirst()).elements().size()),
            CreditLedger.unlimited(2),
            2);
    for (int i = 0; i < 2 * AnswerReleases.PENDING_MAX; i++) {
      releases.add(new ClientValue(-1, i), 2);
    }
    for (int tick = 0; tick < 1_000; tick++) {
      releases.advance(50L * tick);
    }
    int size = AnswerReleases.MESSAGE_SESSIONS_MAX;
    assertEquals(Collections.nCopies(2 * AnswerReleases.PENDING_MAX / size, size), sizes);
  }
}
