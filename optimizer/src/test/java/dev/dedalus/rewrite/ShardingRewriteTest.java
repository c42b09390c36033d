package dev.dedalus.rewrite;

import static dev.dedalus.plan.ShardedPrograms.STEPS;
import static dev.dedalus.plan.ShardedPrograms.STORE;
import static dev.dedalus.plan.ShardedPrograms.STORE_TEXT;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.certificate.Certificates;
import dev.dedalus.plan.Programs;
import dev.dedalus.plan.Replay;
import dev.dedalus.semantics.CheckedProgram;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Every accepted step is also certified, and every refused step is also rejected. */
class ShardingRewriteTest {
  private static final Step RELAY = Step.on("relay", "front");

  @Test
  void listsTheDeclarationAndTheRangesAsEvidence() {
    Replay replay = accepted(STORE, STEPS);
    assertEquals(8, replay.placement().shards());
    assertEquals(7, replay.placement().nodes().size());
    assertEquals(
        Map.of(
            "declaredRequests",
            List.of("put(key)"),
            "declaredTables",
            List.of("replica.data(key)")),
        replay.steps().getFirst().evidence().claims());
    assertEquals(
        Map.of("ranges", List.of("0-2", "3-5", "6-7")),
        replay.steps().getLast().evidence().claims());
  }

  @Test
  void theCheckerAgreesOnEveryNumberOfPartitions() {
    for (int partitions = 1; partitions <= 64; partitions++) {
      accepted(STORE, List.of(Step.sharding(64), Step.shardPartitioning("front", partitions)));
    }
  }

  @Test
  void refusesAProgramWithoutTheDeclaration() {
    CheckedProgram plain = Programs.checked(STORE_TEXT.replace(" sharded by key", ""));
    assertRefused(plain, List.of(), Step.sharding(2), "do not declare `sharded by`");
  }

  @Test
  void refusesOtherCountsThanPowersOfTwoUpTo64() {
    for (int shards : List.of(-2, 0, 1, 3, 48, 128)) {
      assertRefused(STORE, List.of(), Step.sharding(shards), "a power of two from 2 to 64");
    }
  }

  @Test
  void refusesPartitionsWithoutAShard() {
    List<Step> four = List.of(Step.sharding(4));
    assertRefused(STORE, four, Step.shardPartitioning("replica", 5), "must be 1 to 4, not 5");
    assertRefused(STORE, four, Step.shardPartitioning("replica", 0), "must be 1 to 4, not 0");
    assertRefused(STORE, List.of(), Step.shardPartitioning("replica", 1), "has no shards");
  }

  @Test
  void refusesRepeatedStepsAndUnknownParts() {
    assertRefused(STORE, STEPS, Step.sharding(16), "only to the unoptimized program");
    assertRefused(STORE, STEPS, Step.shardPartitioning("replica", 2), "already partitioned");
    assertRefused(STORE, STEPS, Step.shardPartitioning("back", 2), "there is no part");
  }

  @Test
  void refusesOtherRewritesInEitherOrder() {
    assertRefused(STORE, List.of(RELAY), Step.sharding(2), "only to the unoptimized program");
    for (Rewrite other : RewriteCatalogue.all()) {
      if (!other.name().startsWith("shard")) {
        assertRefused(STORE, STEPS, Step.on(other.name(), "front"), "only shard-partitioning");
      }
    }
  }

  @Test
  void refusesFieldsOfOtherSteps() {
    assertRefused(STORE, List.of(), step("sharding", 4), "remove all fields except");
    assertRefused(STORE, List.of(), step("relay", 4), "only the sharding step takes");
    assertRefused(STORE, STEPS, step("shard-partitioning", 4), "remove the other fields");
  }

  @Test
  void allowsAsManyRelationsAsTheWireFormatCanNumber() {
    long sent = STORE.globals().values().stream().filter(relation -> !relation.isBuiltIn()).count();
    accepted(withChannels(1022 - (int) sent), List.of(Step.sharding(2)));
    assertRefused(withChannels(1023 - (int) sent), List.of(), Step.sharding(2), "at most 1022");
  }

  @Test
  void otherRewritesTreatTheBuiltInsAsConstants() {
    CheckedProgram echo =
        Programs.checked(
            """
            program echo;
            request ask(id: int, key: int) sharded by key -> told;
            reply told(id: int, at: int) per shard (at);
            component server {
              told@c(id, g + n) :~ ask(c, id, _), shard(g), shards(n).
            }
            """);
    accepted(echo, List.of(Step.on("any-partitioning", "server").withPartitions(2)));
    accepted(echo, List.of(Step.on("co-hash-partitioning", "server").withPartitions(2)));
  }

  private static CheckedProgram withChannels(int count) {
    return Programs.checked(
        STORE_TEXT
            + IntStream.range(0, count)
                .mapToObj(i -> "channel c" + i + "(x: int);\n")
                .collect(Collectors.joining()));
  }

  private static Step step(String rewrite, int shards) {
    return new Step(
        rewrite, "front", List.of(), Optional.empty(), new TreeMap<>(), 1, shards, Step.Links.NONE);
  }

  private static Replay accepted(CheckedProgram program, List<Step> steps) {
    Replay.Result result = Replay.of(program, steps);
    Replay replay = assertInstanceOf(Replay.Followed.class, result, result::toString).replay();
    Certificates.assertHolds(replay.steps(), replay.placement());
    return replay;
  }

  private static void assertRefused(
      CheckedProgram program, List<Step> before, Step step, String why) {
    Replay replay = accepted(program, before);
    Refusal refusal = assertInstanceOf(Replay.Stopped.class, replay.then(step)).refusal();
    assertTrue(refusal.message().contains(why), refusal.message());
    assertEquals(
        refusal.condition(), Certificates.assertRejected(replay.steps(), replay.placement(), step));
  }
}
