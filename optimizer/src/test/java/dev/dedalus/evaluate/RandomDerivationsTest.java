package dev.dedalus.evaluate;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.dedalus.history.Seeds;
import dev.dedalus.history.TestSeeds;
import dev.dedalus.placement.PhysicalNode;
import dev.dedalus.placement.Placement;
import dev.dedalus.placement.Shard;
import dev.dedalus.simulation.network.NetworkListener;
import dev.dedalus.trace.ExplainedRun;
import dev.dedalus.trace.RunRecorder;
import dev.dedalus.trace.TraceHeading;
import dev.dedalus.trace.TraceJson;
import dev.dedalus.value.Fact;
import dev.dedalus.value.Value;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A trace has a derivation for every row that the evaluator derives in a random program. */
class RandomDerivationsTest {
  private static final TestSeeds SEEDS = TestSeeds.of("derivations", 0, 500).withQuickCount(70);
  private static final int STEPS = 8;

  @Test
  void everyDerivedRowHasADerivation() throws IOException {
    check(SEEDS.quick());
  }

  @Test
  @Tag("slow-simulation")
  void allSeeds() throws IOException {
    for (Seeds seeds : SEEDS.slow()) {
      check(seeds);
    }
  }

  private static void check(Seeds seeds) throws IOException {
    long derived = 0;
    for (long seed : seeds) {
      ExplainedRun run = run(seed);
      String json = TraceJson.of(run, new TraceHeading("t", Optional.empty(), ""));
      for (JsonNode fact : new ObjectMapper().readTree(json).get("facts")) {
        // The arrivals on the channels a and b have no sender.
        boolean arrival = fact.get("text").asText().matches("[ab]@.*");
        boolean unknown = fact.get("origin").asText().equals("unknown");
        assertFalse(unknown && !arrival && run.omissions().isEmpty(), seed + ": " + fact);
        derived += fact.has("rule") ? 1 : 0;
      }
    }
    assertTrue(!seeds.isFixed() || derived > 3L * seeds.count(), "few derived rows: " + derived);
  }

  private static ExplainedRun run(long seed) {
    Placement placement = Placement.asWritten(RandomProgram.of(seed));
    PhysicalNode node = new PhysicalNode("c", "c", 1, 0);
    RunRecorder recorder = new RunRecorder(placement, Value::toString);
    NetworkListener listener = recorder.inShard(Shard.WHOLE);
    SplittableRandom random = new SplittableRandom(seed);
    StepLimits limits = new StepLimits(12, 2_000).asFixedBudget();
    try {
      StepFunction function =
          StepFunction.of(placement, node, StepSettings.STANDARD.withLimits(limits));
      NodeState state = function.start();
      for (int i = 0; i < STEPS; i++) {
        List<Fact> arrivals = i == 0 ? List.of() : RandomProgram.arrivals(random);
        TickListener ticks = listener.stepping(node, state, arrivals, StepBatch.EMPTY);
        StepResult result = function.step(state, arrivals, StepBatch.EMPTY, any -> true, ticks);
        listener.stepped(node, arrivals, result.sends());
        state = result.state();
      }
    } catch (StepException exceeded) {
      // The trace ends with the failed step, whose complete ticks are explained too.
    }
    return ExplainedRun.of(recorder.finish());
  }
}
