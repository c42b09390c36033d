package dev.dedalus.operator.plan;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.cost.MachineProfile;
import dev.dedalus.cost.ProfileJson;
import dev.dedalus.crds.resource.PlanResource;
import dev.dedalus.crds.status.Reason;
import dev.dedalus.operator.InMemoryProtocol;
import dev.dedalus.operator.ShardedStore;
import dev.dedalus.operator.decide.Verdict;
import org.junit.jupiter.api.Test;

/** The operator plans with {@code spec.plan.profile}. */
class MachineProfileTest {
  private static final String SPEC = ShardedStore.withPods(ShardedStore.SMALL);

  private final InMemoryProtocol protocol = new InMemoryProtocol(ShardedStore.manifest(SPEC));
  private final PlanResource first = protocol.deploy().plan();

  private void setProfile(String json) {
    protocol.edit(
        ShardedStore.manifest(SPEC + ", plan: {profile: " + json.replace('\n', ' ') + "}"));
  }

  @Test
  void aSlowerMachineLowersThePredictionOfTheSamePlanInPlace() {
    setProfile(ProfileJson.write(MachineProfile.SHIPPED.times(3, 3, 1)));

    PlanResource slower = protocol.deploy().plan();

    assertEquals(first.getMetadata().getName(), slower.getMetadata().getName());
    assertEquals(3, predicted(first) / predicted(slower), 0.1);
  }

  private static double predicted(PlanResource plan) {
    return plan.getSpec().current().predicted().throughputPerSecond();
  }

  @Test
  void anInvalidProfileStallsTheProtocol() {
    setProfile("{format: 1, micros: {batch: -1}}");

    var stalled = assertInstanceOf(Verdict.Stalled.class, protocol.decide().verdict());

    assertEquals(Reason.SpecInvalid, stalled.reason());
    assertTrue(
        stalled.message().contains("spec.plan.profile is not a machine profile: \"batch\""),
        stalled.message());
  }
}
