package dev.dedalus.admin.watch;

import dev.dedalus.admin.watch.StatusSnapshot.Member;
import dev.dedalus.admin.watch.StatusSnapshot.Part;
import dev.dedalus.admin.watch.StatusSnapshot.Traffic;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;

/** Combines the readings of the individual processes into one status snapshot. */
final class SnapshotAssembler {
  private static final String RECEIVED = "dedalus_peer_messages_received_total";
  private static final String REPLIED = "dedalus_router_requests_replied_total";
  private static final List<String> ERRORS =
      List.of(
          "dedalus_router_requests_refused_total",
          "dedalus_router_requests_timed_out_total",
          "dedalus_router_request_errors_total");

  private final SortedMap<String, RateWindow> tracks;

  /**
   * Draws nothing yet.
   *
   * @param tracks by the name of the process
   */
  SnapshotAssembler(SortedMap<String, RateWindow> tracks) {
    this.tracks = tracks;
  }

  /** What clients see: the sum of all routers. */
  Traffic traffic(Instant time) {
    double replies = 0;
    double errors = 0;
    double unanswered = 0;
    LatencyBuckets buckets = new LatencyBuckets();
    for (RateWindow window : tracks.values()) {
      replies += window.perSecond(REPLIED);
      errors += ERRORS.stream().mapToDouble(window::perSecond).sum();
      unanswered += window.last("dedalus_router_requests_unanswered");
      buckets.add(window.perSecond("dedalus_router_request_seconds_bucket", "le"));
    }
    boolean isMeasured = tracks.values().stream().anyMatch(window -> window.measures(REPLIED));
    return new Traffic(
        time,
        isMeasured,
        replies,
        errors,
        buckets.micros(0.5),
        buckets.micros(0.99),
        Math.round(unanswered));
  }

  /** The parts of a plan, and its routers. Nodes that are known of nowhere do not answer. */
  List<Part> parts(PlanOutline plan) {
    List<Part> parts = new ArrayList<>();
    for (PlanOutline.Part part : plan.parts()) {
      List<Member> nodes = new ArrayList<>();
      double[] received = new double[Math.max(1, part.partitions())];
      for (int instance = 0; instance < part.instances(); instance++) {
        for (int partition = 0; partition < part.partitions(); partition++) {
          Member node = process(part.node(instance, partition));
          nodes.add(node);
          received[partition] += node.messagesPerSecond();
        }
      }
      parts.add(
          new Part(
              part.name(),
              part.component(),
              part.instances(),
              part.partitions(),
              skew(received),
              nodes));
    }
    List<Member> routers = routers(plan).stream().map(this::process).toList();
    double[] received = routers.stream().mapToDouble(Member::messagesPerSecond).toArray();
    parts.add(new Part(PlanOutline.ROUTER, "", routers.size(), 1, skew(received), routers));
    return parts;
  }

  /** Those that are known, or else those of the plan: there may be more than it has. */
  private List<String> routers(PlanOutline plan) {
    Map<String, String> parts = plan.partOfNode();
    List<String> known = tracks.keySet().stream().filter(name -> !parts.containsKey(name)).toList();
    List<String> routers = new ArrayList<>(known);
    for (int i = 0; i < plan.routers() && known.isEmpty(); i++) {
      routers.add(PlanOutline.ROUTER + "-" + i);
    }
    return routers;
  }

  private static double skew(double... received) {
    double sum = 0;
    double most = 0;
    for (double one : received) {
      sum += one;
      most = Math.max(most, one);
    }
    return sum == 0 ? 1 : most * received.length / sum;
  }

  private Member process(String name) {
    RateWindow window = tracks.getOrDefault(name, new RateWindow());
    Optional<HealthReading> last = window.last();
    return new Member(
        name,
        last.isPresent(),
        last.map(reading -> reading.health().readiness().ready()).orElse(false),
        last.flatMap(reading -> reading.health().readiness().waitsFor()),
        window.perSecond("process_cpu_seconds_total"),
        window.perSecond(RECEIVED),
        window.last("process_resident_memory_bytes"),
        Optional.of(window.startSeconds())
            .filter(seconds -> seconds > 0)
            .map(seconds -> Instant.ofEpochMilli(Math.round(seconds * 1_000))));
  }
}
