package dev.dedalus.admin.watch;

import dev.dedalus.admin.health.MetricsText;
import dev.dedalus.admin.health.ProcessHealth;
import dev.dedalus.admin.health.Readiness;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;

/**
 * Voting on as many leaders and three participants behind a router, whose processes say what a test
 * wants. Each second of its clock the router answers 100 requests, within a millisecond each.
 *
 * @param leader what the part is called
 */
record SampleProtocol(String leader, int leaders) {
  private static final int REQUESTS = 100;
  private static final double STARTED = 1_000_000;

  PlanOutline outline(String hash) {
    return outline(hash, 1);
  }

  /** The same plan with four shards. */
  MonitorTarget sharded() {
    return new MonitorTarget(outline("sharded", 4), new TreeMap<>(), Optional.empty());
  }

  /** The readings with two routers, at which shard 0 is idle, 1 is hot and 3 answers nothing. */
  SortedMap<String, HealthReading> shardedAt(int seconds) {
    int[] requests = {0, 300, 100, 100};
    int[] replies = {0, 300, 100, 0};
    int[] unanswered = {0, 5, 1, 100 * seconds};
    List<String> lines = new ArrayList<>();
    for (int shard = 0; shard < 4; shard++) {
      String label = "{shard=\"" + shard + "\"} ";
      lines.add("dedalus_router_shard_requests_total" + label + requests[shard] * seconds);
      lines.add("dedalus_router_shard_replies_total" + label + replies[shard] * seconds);
      lines.add("dedalus_router_shard_unanswered" + label + unanswered[shard]);
    }
    SortedMap<String, HealthReading> all = at(seconds);
    all.put("router-0", says(seconds, STARTED, lines.toArray(String[]::new)));
    all.put("router-1", says(seconds, STARTED, lines.toArray(String[]::new)));
    return all;
  }

  private PlanOutline outline(String hash, int shards) {
    List<PlanOutline.Part> parts =
        List.of(
            new PlanOutline.Part(leader, leader, 1, leaders),
            new PlanOutline.Part("participant", "participant", 3, 1));
    List<PlanOutline.Route> routes =
        List.of(
            new PlanOutline.Route("command", PlanOutline.ROUTER, leader),
            new PlanOutline.Route("client::reject", leader, PlanOutline.ROUTER),
            new PlanOutline.Route("committed", leader, PlanOutline.ROUTER),
            new PlanOutline.Route("ask", leader, "participant"),
            new PlanOutline.Route("vote", "participant", leader));
    return new PlanOutline(
        hash, leaders == 1, parts, routes, 1, 1_000 * leaders, leader, 4 + leaders, shards);
  }

  MonitorTarget watched(String hash) {
    return new MonitorTarget(outline(hash), new TreeMap<>(), Optional.empty());
  }

  /** What all say after so many seconds. The first leader takes twice as much as each other. */
  SortedMap<String, HealthReading> at(int seconds) {
    SortedMap<String, HealthReading> all = new TreeMap<>();
    double share = (double) REQUESTS * seconds / (leaders + 1);
    for (int i = 0; i < leaders; i++) {
      double taken = i == 0 ? 2 * share : share;
      all.put(
          leader + "-0-" + i,
          says(
              seconds,
              STARTED,
              received("router-0", taken),
              sent("participant-0-0", taken),
              sent("router-0", taken)));
    }
    for (int i = 0; i < 3; i++) {
      all.put("participant-" + i + "-0", says(seconds, STARTED));
    }
    all.put(
        "router-0",
        says(
            seconds,
            STARTED,
            sent(leader + "-0-0", REQUESTS * seconds),
            "dedalus_router_requests_replied_total " + REQUESTS * seconds,
            "dedalus_router_requests_refused_total " + 2 * seconds,
            "dedalus_router_requests_timed_out_total " + 10 * seconds,
            "dedalus_router_requests_unanswered 7",
            "dedalus_router_request_seconds_bucket{le=\"0.0005\"} 0",
            "dedalus_router_request_seconds_bucket{le=\"0.001\"} " + REQUESTS * seconds,
            "dedalus_router_request_seconds_bucket{le=\"+Inf\"} " + REQUESTS * seconds));
    return all;
  }

  private static String sent(String peer, double count) {
    return "dedalus_peer_messages_sent_total{peer=\"" + peer + "\"} " + count;
  }

  private static String received(String peer, double count) {
    return "dedalus_peer_messages_received_total{peer=\"" + peer + "\"} " + count;
  }

  /** A process that uses a quarter of a core and says something more. */
  static HealthReading says(int seconds, double started, String... more) {
    List<String> lines = new ArrayList<>(List.of(more));
    lines.add("process_start_time_seconds " + started);
    lines.add("process_cpu_seconds_total " + 0.25 * seconds);
    lines.add("process_resident_memory_bytes 104857600");
    return new HealthReading(
        TimeUnit.SECONDS.toNanos(seconds),
        new ProcessHealth(
            new Readiness(true, Optional.empty()), MetricsText.read(String.join("\n", lines))));
  }

  /** A process that does not answer. */
  static HealthReading silent(int seconds) {
    return new HealthReading(TimeUnit.SECONDS.toNanos(seconds), ProcessHealth.SILENT);
  }
}
