package dev.dedalus.operator.validate;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.cost.CostFactors;
import dev.dedalus.operator.Samples;
import dev.dedalus.operator.ShardedStore;
import java.util.Map;
import java.util.OptionalDouble;
import org.junit.jupiter.api.Test;

class ScalingTargetTest {
  private final Validated.Valid valid = withRange("minPods: 4, maxPods: 20, maxShards: 8");

  private static Validated.Valid withRange(String range) {
    return Samples.valid(
        ShardedStore.manifest(ShardedStore.PROGRAM + ", goals: {autoscale: {" + range + "}}"));
  }

  @Test
  void aTargetOfAnEarlierReleaseKeepsItsInputs() {
    Validated.Valid scaled = valid.withTarget(new ScalingTarget(2_465.19, 0, 0));

    assertEquals(valid.inputsHash() + "/2465.19", scaled.inputsHash());
    assertEquals(valid.goals().within(OptionalDouble.of(2_465.19), 20), scaled.goals());
  }

  @Test
  void theInputsRecordTheTarget() {
    for (ScalingTarget target :
        new ScalingTarget[] {
          ScalingTarget.NONE,
          new ScalingTarget(1.25, 0, 0),
          new ScalingTarget(1e9, 64, 100),
          ScalingTarget.NONE.withHomes(3),
          new ScalingTarget(
              5,
              2,
              1,
              4,
              CostFactors.from(Map.of("router", CostFactors.MIN, "store", CostFactors.MAX)))
        }) {
      String inputs = valid.withTarget(target).withShardsMin(4).inputsHash();
      assertEquals(target, ScalingTarget.ofInputs(inputs));
      assertTrue(valid.isSameSpec(inputs));
      assertFalse(withRange("minPods: 4, maxPods: 21").isSameSpec(inputs));
    }
  }

  @Test
  void theBoundsOfTheSpecPrevail() {
    var goals = valid.withTarget(new ScalingTarget(1, 64, 100)).goals();

    assertEquals(8, goals.shards().max());
    assertEquals(goals.routersMax(), goals.routersMin());
  }
}
