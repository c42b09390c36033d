package dev.dedalus.library;

import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.faults.HistoryRun;
import dev.dedalus.history.PaxosService;
import dev.dedalus.history.Seeds;
import dev.dedalus.history.TestSeeds;
import dev.dedalus.placement.Placement;
import dev.dedalus.simulation.network.StepFunctionCache;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * A store on {@code lib/paxos/replica.ded}, whose whole state goes over in one message, while nodes
 * crash and come back with nothing.
 */
class OneMessageStateTest {
  private static final TestSeeds SEEDS = TestSeeds.of("library", 0, 10).withQuickCount(4);

  @Test
  void oneMachineCouldHaveAnsweredSo() throws IOException {
    oneMachineCouldHaveAnsweredSo(SEEDS.quick());
  }

  @Test
  @Tag("slow-simulation")
  void allSeeds() throws IOException {
    for (Seeds seeds : SEEDS.slow()) {
      oneMachineCouldHaveAnsweredSo(seeds);
    }
  }

  private void oneMachineCouldHaveAnsweredSo(Seeds seeds) throws IOException {
    StepFunctionCache store = new StepFunctionCache(placement());
    for (long seed : seeds) {
      HistoryRun run = HistoryRun.of(store, PaxosService.KV, seed);
      assertTrue(PaxosService.KV.canAnswerSo(run.history()), "seed " + seed + ": " + run);
    }
  }

  private static Placement placement() throws IOException {
    try (InputStream file = OneMessageStateTest.class.getResourceAsStream("one-message.ded")) {
      assertNotNull(file);
      String text = new String(file.readAllBytes(), StandardCharsets.UTF_8);
      return LibraryVariant.ephemeral(LibraryVariant.check(text, Map.of(), Map.of()));
    }
  }
}
