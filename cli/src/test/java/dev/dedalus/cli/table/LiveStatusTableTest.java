package dev.dedalus.cli.table;

import dev.dedalus.admin.watch.MessageBacklog;
import dev.dedalus.admin.watch.PlanOutline;
import dev.dedalus.admin.watch.ShardLoad;
import dev.dedalus.admin.watch.StatusSnapshot;
import dev.dedalus.admin.watch.StatusSnapshot.Member;
import dev.dedalus.admin.watch.StatusSnapshot.Part;
import dev.dedalus.admin.watch.StatusSnapshot.Traffic;
import dev.dedalus.cli.Golden;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class LiveStatusTableTest {
  private static final Instant NOW = Instant.parse("2026-01-01T00:00:00Z");
  private static final PlanOutline PLAN =
      new PlanOutline("0123456789abcdef", false, List.of(), List.of(), 1, 280_832, "leader", 8, 1);

  private static Member process(String name, double cores) {
    return new Member(name, true, true, Optional.empty(), cores, 1_234.5, 1e8, Optional.of(NOW));
  }

  private static Member late(String name, boolean answers, String waitsFor) {
    return new Member(name, answers, false, Optional.of(waitsFor), 0, 0, 0, Optional.empty());
  }

  private static StatusSnapshot picture(
      String name, Optional<PlanOutline> plan, Optional<String> move) {
    return picture(name, plan, move, List.of());
  }

  private static StatusSnapshot picture(
      String name, Optional<PlanOutline> plan, Optional<String> move, List<ShardLoad> shards) {
    return picture(name, plan, move, shards, MessageBacklog.NONE);
  }

  private static StatusSnapshot picture(
      String name,
      Optional<PlanOutline> plan,
      Optional<String> move,
      List<ShardLoad> shards,
      MessageBacklog messages) {
    List<Part> parts =
        List.of(
            new Part(
                "leader",
                "leader",
                1,
                4,
                1.0749,
                List.of(
                    process("leader-0-0", 0.003),
                    process("leader-0-1", 0.49),
                    process("leader-0-2", 1.04),
                    late("leader-0-3", false, ""))),
            new Part(
                "participant",
                "participant",
                2,
                1,
                1,
                List.of(
                    process("participant-0-0", 0.26),
                    late("participant-1-0", true, "waits for `joined`"))),
            new Part("router", "", 1, 1, 1, List.of(process("router-0", 0.5))));
    Traffic traffic =
        new Traffic(NOW, true, 12_345.6, 0, OptionalLong.of(850), OptionalLong.of(4_120), 30);
    return new StatusSnapshot(
        name,
        NOW,
        plan,
        Optional.empty(),
        move,
        plan.isPresent() ? parts : List.of(),
        List.of(),
        shards,
        messages,
        traffic,
        List.of(),
        List.of());
  }

  @Test
  void oneProtocolHasALineForEachPart() throws IOException {
    Golden.check(
        "status/one.txt",
        LiveStatusTable.of(picture("voting", Optional.of(PLAN), Optional.of("requests wait")))
            + "\n"
            + LiveStatusTable.of(picture("kv", Optional.empty(), Optional.empty())));
  }

  @Test
  void shardedPlanShowsItsPartitionsAndItsHotAndStalledShards() throws IOException {
    List<PlanOutline.Part> parts =
        List.of(
            new PlanOutline.Part("leader", "leader", 1, 4),
            new PlanOutline.Part("participant", "participant", 2, 1));
    PlanOutline plan = new PlanOutline(PLAN.hash(), false, parts, List.of(), 1, 1, "leader", 7, 4);
    List<ShardLoad> shards =
        List.of(
            new ShardLoad(0, ShardLoad.State.NORMAL, 1_000, 1_000, 2),
            new ShardLoad(1, ShardLoad.State.HOT, 7_000, 7_000, 9),
            new ShardLoad(2, ShardLoad.State.NORMAL, 1_000, 1_000, 2),
            new ShardLoad(3, ShardLoad.State.STALLED, 1_000, 0, 4_096));
    StatusSnapshot snapshot = picture("kv", Optional.of(plan), Optional.empty(), shards);
    Golden.check(
        "status/shards.txt",
        LiveStatusTable.of(snapshot) + "\n" + LiveStatusTable.of(List.of(snapshot)));
  }

  @Test
  void aServiceShowsItsBacklogAndItsStall() throws IOException {
    StatusSnapshot stalled =
        service(
            "gossip",
            new MessageBacklog(
                612_000, new TreeMap<>(Map.of("jobs", 3L, "tell", 90_000L)), 2, List.of("tell")));
    StatusSnapshot failing = service("bank", new MessageBacklog(0, new TreeMap<>(), 1, List.of()));
    Golden.check(
        "status/messages.txt",
        LiveStatusTable.of(stalled) + "\n" + LiveStatusTable.of(List.of(failing, stalled)));
  }

  private static StatusSnapshot service(String name, MessageBacklog messages) {
    return picture(name, Optional.of(PLAN), Optional.empty(), List.of(), messages);
  }

  @Test
  void severalHaveALineEach() throws IOException {
    Golden.check(
        "status/several.txt",
        LiveStatusTable.of(
            List.of(
                picture("kv", Optional.empty(), Optional.empty()),
                picture("voting", Optional.of(PLAN), Optional.of("requests wait")))));
  }
}
