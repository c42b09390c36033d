package dev.dedalus.cli.process;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.dedalus.cli.Outcome;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Every numbered request is a joint step here, so crashes fall into such steps. */
class JointGateIT extends NumberingIT {

  JointGateIT() {
    super("joint-decoupling");
  }

  @Test
  @Tag("slow-kills")
  void aStepWithoutAllVotesIsAborted() throws Exception {
    try (Running running = start(2);
        NumberingLoad load = new NumberingLoad(running)) {
      assertEquals(1, load.add(0).get());
      running.signal("STOP", List.of(PARTITION));
      List<CompletableFuture<Long>> open =
          IntStream.range(0, NumberingLoad.KEYS).mapToObj(load::add).toList();
      running
          .command()
          .await(() -> metric(running, "dedalus_gate_batches_outstanding") > 0, "a step");
      running.command().await(() -> metric(running, "dedalus_joint_silent") == 1, "a silence");
      running.kill(PARTITION);
      assertTrue(running.awaitAgain(PARTITION, 1, "error:").isPresent());
      running.command().await(() -> isAnswered(running), "a reply");
      assertTrue(load.add(0).get() > 1);
      open.forEach(request -> request.cancel(false));
      NumberingLoad.requireStored(load.acknowledged(), temporary, NAME);
      assertTrue(metric(running, "dedalus_joint_steps_total") > 2);
    }
  }

  @Test
  @Tag("slow-kills")
  void anAnalysisShowsTheRateOfJointSteps() throws Exception {
    try (Running running = start(2);
        NumberingLoad load = new NumberingLoad(running)) {
      load.start();
      load.awaitProgress(running);
      Outcome analysis = InProcess.run(temporary, "explain", "--analyze", NAME, "--output", "json");
      assertEquals(0, analysis.status(), analysis.errors());
      JsonNode joint = new ObjectMapper().readTree(analysis.out()).path("jointSteps");
      assertEquals(SEQUENCER, joint.path("coordinator").asText());
      assertTrue(joint.path("perSecond").asDouble() > 0 && joint.path("meanMillis").asDouble() > 0);
      load.stop();
    }
  }

  @Test
  @Tag("slow-storage")
  void aStoppedDirectoryHasEveryCommittedStep() throws Exception {
    Map<Long, Long> events;
    try (Running running = start(2);
        NumberingLoad load = new NumberingLoad(running)) {
      load.start();
      load.awaitProgress(running);
      killAll(running);
      events = load.acknowledged();
    }
    NumberingLoad.requireStored(events, temporary, data().toString());
    continueFrom(events, start(0));
  }
}
