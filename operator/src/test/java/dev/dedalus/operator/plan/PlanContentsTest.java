package dev.dedalus.operator.plan;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.crds.resource.PlanSpec.KeptRelation;
import dev.dedalus.crds.resource.PlanSpec.PlanContent;
import dev.dedalus.crds.resource.PlanSpec.PlannedChannel;
import dev.dedalus.crds.resource.PlanSpec.PlannedPart;
import dev.dedalus.crds.status.FragileAnswer;
import dev.dedalus.operator.Samples;
import java.io.IOException;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The summary of a plan in a {@code DedalusPlan}. No assertion depends on the cost model. */
class PlanContentsTest {
  private static final String UNOPTIMIZED =
      """
      apiVersion: dedalus.dev/v1alpha1
      kind: DedalusProtocol
      metadata: {name: a}
      spec: {program: {library: %s}, durability: {mode: %s}}
      """;

  @ParameterizedTest
  @MethodSource("dev.dedalus.operator.Samples#all")
  @Tag("slow-rewrites")
  void allSamples(String sample) throws IOException {
    partitionsHaveKeysAndPartsOfOneComponentAreConnected(sample);
  }

  @Test
  void listsPartsStateAndChannelsOfADurableProgram() {
    PlanContent plan = Samples.blueprint(UNOPTIMIZED.formatted("quorum-write", "Log")).plan();
    assertEquals(
        List.of(
            "coordinator 2x1 survives 1 keeps [getting, heard, offered, putting, wrote]",
            "replica 3x1 survives 1 keeps [entries]"),
        plan.components().stream().map(PlanContentsTest::describe).toList());
    assertTrue(plan.components().stream().allMatch(PlannedPart::hasLogs));
    assertEquals(
        new KeptRelation("replica.entries", "(item: string, version: int, content: bytes)"),
        Objects.requireNonNull(plan.kept()).getLast());
    assertEquals(
        List.of(
            new PlannedChannel("coordinator", "coordinator"),
            new PlannedChannel("coordinator", "replica"),
            new PlannedChannel("coordinator", "router"),
            new PlannedChannel("replica", "coordinator"),
            new PlannedChannel("replica", "replica"),
            new PlannedChannel("router", "coordinator"),
            new PlannedChannel("router", "router")),
        plan.channels());
    assertEquals(List.of(), plan.steps());
    assertEquals(List.of(), plan.fragileAnswers());
    assertEquals(Samples.IMAGE, plan.nodeImage());
  }

  @Test
  void namesNoAnswerOfTheDurableServicesOfTheLibrary() {
    for (String manifest :
        List.of(
            UNOPTIMIZED.formatted("kv", "Log"),
            UNOPTIMIZED
                .formatted("store", "Log")
                .replace("durability", "goals: {maxPods: 8}, durability"))) {
      assertEquals(List.of(), Samples.blueprint(manifest).plan().fragileAnswers());
    }
  }

  @Test
  void namesTheAnswersThatAnEphemeralProgramMayLose() {
    PlanContent plan =
        Samples.blueprint(UNOPTIMIZED.formatted("benchmark/voting", "Ephemeral")).plan();
    assertTrue(plan.components().stream().noneMatch(PlannedPart::hasLogs));
    assertEquals(
        List.of(new FragileAnswer("command", "committed", List.of("leader"))),
        plan.fragileAnswers());
  }

  @ParameterizedTest
  @MethodSource("dev.dedalus.operator.Samples#representative")
  @Tag("tier-2")
  void partitionsHaveKeysAndPartsOfOneComponentAreConnected(String sample) throws IOException {
    PlanContent plan = Samples.blueprint(Samples.text(sample)).plan();
    for (PlannedPart part : plan.components()) {
      if (part.partitions() > 1) {
        // The partitions of a sharded part follow from the shards, which have the keys.
        var sharding = plan.sharding();
        assertFalse((sharding == null ? part.key() : sharding.keys()).isEmpty(), part.name());
        String step = part.name() + ", " + part.partitions() + " partitions";
        assertTrue(plan.steps().stream().anyMatch(one -> one.endsWith(step)), step);
      }
      for (PlannedPart other : plan.components()) {
        if (part.component().equals(other.component())
            && (part.partitions() > 1 || !part.equals(other))) {
          PlannedChannel channel = new PlannedChannel(part.name(), other.name());
          assertTrue(plan.channels().contains(channel), channel::toString);
        }
      }
    }
    assertEquals(
        "holds: " + plan.steps().size() + " steps, each derived again", plan.certificate());
  }

  private static String describe(PlannedPart part) {
    return "%s %sx%s survives %s keeps %s"
        .formatted(part.name(), part.instances(), part.partitions(), part.survives(), part.keeps());
  }
}
