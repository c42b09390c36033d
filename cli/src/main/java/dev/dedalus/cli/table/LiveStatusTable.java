package dev.dedalus.cli.table;

import dev.dedalus.admin.health.MessageStall;
import dev.dedalus.admin.watch.MessageBacklog;
import dev.dedalus.admin.watch.PlanOutline;
import dev.dedalus.admin.watch.ShardLoad;
import dev.dedalus.admin.watch.StatusSnapshot;
import dev.dedalus.admin.watch.StatusSnapshot.Member;
import dev.dedalus.placement.ShardRange;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Collectors;

/** Formats the status snapshots of running protocols as a table. */
public final class LiveStatusTable {
  /** Bars for the CPU load, in eighths of a core. */
  private static final String BARS = "▁▂▃▄▅▆▇█";

  private static final String SILENT = "·";
  private static final int HASH_SHOWN = 8;

  private LiveStatusTable() {}

  /** Several protocols, a line each. */
  public static String of(List<StatusSnapshot> pictures) {
    TextTable table =
        new TextTable(
            "protocol", "plan", "#ready", "#replies/s", "#latency p50", "#p99", "#waiting", "");
    for (StatusSnapshot snapshot : pictures) {
      table.row(
          snapshot.protocol(),
          snapshot.plan().map(LiveStatusTable::name).orElse(""),
          ready(snapshot.processes()),
          Numbers.whole(snapshot.traffic().repliesPerSecond()),
          latency(snapshot.traffic().p50Micros()),
          latency(snapshot.traffic().p99Micros()),
          Numbers.whole(snapshot.traffic().unanswered()),
          state(snapshot));
    }
    String notes =
        pictures.stream()
            .flatMap(one ->
                (backlog(one.messages()) + problems(one))
                    .lines()
                    .map(line -> one.protocol() + ": " + line + "\n"))
            .collect(Collectors.joining());
    return table.text() + (notes.isEmpty() ? "" : "\n" + notes);
  }

  private static String state(StatusSnapshot snapshot) {
    if (snapshot.plan().isEmpty()) {
      return "starting";
    }
    if (snapshot.move().isPresent()) {
      return "migrating to another plan";
    }
    if (!snapshot.messages().stalled().isEmpty()) {
      return "messages stalled";
    }
    long stalled =
        snapshot.shards().stream().filter(one -> one.state() == ShardLoad.State.STALLED).count();
    return stalled == 0 ? "" : stalled + " of " + snapshot.shards().size() + " shards stalled";
  }

  /** One protocol, with a line for each part. */
  public static String of(StatusSnapshot snapshot) {
    if (snapshot.plan().isEmpty()) {
      return snapshot.protocol() + " is starting\n";
    }
    PlanOutline plan = snapshot.plan().get();
    StatusSnapshot.Traffic traffic = snapshot.traffic();
    StringBuilder text = new StringBuilder(snapshot.protocol());
    text.append(", ").append(name(plan)).append(": ").append(ready(snapshot.processes()));
    text.append(" processes ready\n");
    text.append("  ")
        .append(Numbers.whole(traffic.repliesPerSecond()))
        .append(" replies/s, latency ");
    text.append(latency(traffic.p50Micros())).append(" (p50), ");
    text.append(latency(traffic.p99Micros())).append(" (p99), ");
    text.append(Numbers.whole(traffic.unanswered())).append(" requests in flight\n");
    text.append(backlog(snapshot.messages()).indent(2));
    snapshot
        .move()
        .ifPresent(move -> text.append("  migrating to another plan: ").append(move).append('\n'));
    text.append('\n').append(parts(snapshot));
    if (!snapshot.shards().isEmpty()) {
      text.append('\n').append(shards(plan, snapshot.shards()));
    }
    String problems = problems(snapshot);
    return text.append(problems.isEmpty() ? "" : "\n" + problems).toString();
  }

  /** One line with the numbers that are not 0, or an empty string. */
  private static String backlog(MessageBacklog messages) {
    List<String> counts = new ArrayList<>();
    if (messages.pending() > 0) {
      counts.add("pending messages: " + Numbers.whole(messages.pending()));
    }
    if (!messages.parked().isEmpty()) {
      counts.add(
          messages.parked().entrySet().stream()
              .map(parked -> Numbers.whole(parked.getValue()) + " of `" + parked.getKey() + "`")
              .collect(Collectors.joining(", ", "parked: ", "")));
    }
    if (messages.deadLetters() > 0) {
      counts.add("dead letters: " + Numbers.whole(messages.deadLetters()));
    }
    return counts.isEmpty() ? "" : String.join("; ", counts) + "\n";
  }

  private static String problems(StatusSnapshot snapshot) {
    List<String> stalled = snapshot.messages().stalled();
    return late(snapshot) + (stalled.isEmpty() ? "" : MessageStall.describe(stalled) + "\n");
  }

  private static String parts(StatusSnapshot snapshot) {
    TextTable table =
        new TextTable(
            "part",
            "#instances",
            "#partitions",
            "#ready",
            "load",
            "#of a core",
            "busiest",
            "#skew",
            "#messages/s");
    for (StatusSnapshot.Part part : snapshot.parts()) {
      Optional<Member> busiest =
          part.processes().stream().max(Comparator.comparingDouble(Member::cores));
      table.row(
          part.name(),
          Integer.toString(part.instances()),
          Integer.toString(part.partitions()),
          ready(part.processes()),
          part.processes().stream().map(LiveStatusTable::bar).collect(Collectors.joining()),
          busiest.map(one -> Numbers.decimal(one.cores(), 2)).orElse(""),
          busiest.map(Member::name).orElse(""),
          Numbers.decimal(part.skew(), 2),
          Numbers.whole(part.processes().stream().mapToDouble(Member::messagesPerSecond).sum()));
    }
    return table.text();
  }

  /** The shards of each partition, and a line for each shard that is hot or stalled. */
  private static String shards(PlanOutline plan, List<ShardLoad> shards) {
    TextTable table = new TextTable("part", "shards of each partition");
    for (PlanOutline.Part part : plan.parts()) {
      table.row(
          part.name(),
          plan.shardsOf(part).stream()
              .map(LiveStatusTable::range)
              .collect(Collectors.joining(", ")));
    }
    double total = shards.stream().mapToDouble(ShardLoad::requestsPerSecond).sum();
    String notes = shards.stream().map(shard -> note(shard, total)).collect(Collectors.joining());
    return table.text() + (notes.isEmpty() ? "" : "\n" + notes);
  }

  private static String range(ShardRange range) {
    return range.first() + (range.size() == 1 ? "" : "-" + (range.end() - 1));
  }

  private static String note(ShardLoad shard, double totalPerSecond) {
    return switch (shard.state()) {
      case NORMAL -> "";
      case HOT ->
          "shard %d is hot: %s requests/s, %s %% of all\n"
              .formatted(
                  shard.shard(),
                  Numbers.whole(shard.requestsPerSecond()),
                  Numbers.whole(100 * shard.requestsPerSecond() / totalPerSecond));
      case STALLED ->
          "shard %d is stalled: no replies, %s requests in flight\n"
              .formatted(shard.shard(), Numbers.whole(shard.unanswered()));
    };
  }

  private static String late(StatusSnapshot snapshot) {
    return snapshot.processes().stream()
        .filter(one -> !one.ready())
        .map(one ->
            one.name()
                + " "
                + (one.answers() ? one.waitsFor().orElse("is not ready") : "is not responding")
                + "\n")
        .collect(Collectors.joining());
  }

  private static String bar(Member process) {
    int eighths = (int) Math.ceil(process.cores() * BARS.length());
    return process.answers()
        ? BARS.substring(Math.clamp(eighths, 1, BARS.length()) - 1).substring(0, 1)
        : SILENT;
  }

  private static String name(PlanOutline plan) {
    return plan.asWritten() ? "unoptimized" : "plan " + shortened(plan.hash());
  }

  private static String shortened(String hash) {
    return hash.substring(0, Math.min(HASH_SHOWN, hash.length()));
  }

  private static String ready(List<Member> processes) {
    return processes.stream().filter(Member::ready).count() + "/" + processes.size();
  }

  private static String latency(OptionalLong micros) {
    return micros.isPresent() ? Numbers.micros(micros.getAsLong()) : "-";
  }
}
