package dev.dedalus.operator.page;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.dedalus.admin.watch.HealthReading;
import dev.dedalus.admin.watch.MonitorTarget;
import dev.dedalus.admin.watch.ProtocolMonitor;
import dev.dedalus.admin.watch.StatusSnapshot;
import dev.dedalus.admin.watch.StatusSnapshotJson;
import dev.dedalus.crds.resource.ProtocolResource;
import dev.dedalus.crds.status.Condition;
import dev.dedalus.operator.poll.HttpPodProbe;
import dev.dedalus.operator.poll.MetricsSample;
import dev.dedalus.operator.poll.PodPoller;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Keeps status snapshots for the web page, from a sample every two seconds for protocols that are
 * being viewed, and every 30 seconds for the others, so that an hour of history is available. It
 * follows at most {@value #WATCHED_MAX} protocols.
 */
public final class StatusSnapshots {
  static final Duration OFTEN = Duration.ofSeconds(2);
  static final Duration SELDOM = Duration.ofSeconds(30);

  /** How long a page counts as being viewed after its last request. */
  static final Duration INTEREST = Duration.ofSeconds(15);

  static final int WATCHED_MAX = 50;

  private final Protocols protocols;
  private final PodPoller poller;
  private final InstantSource clock;
  private final Map<ResourceID, Watching> watched = new LinkedHashMap<>();
  private Instant listAsked = Instant.MIN;
  private Instant listTried = Instant.MIN;
  private List<ProtocolResource> known = List.of();
  private Instant listed = Instant.EPOCH;

  private static final class Watching {
    private Instant asked = Instant.MIN;
    private Instant sampled = Instant.MIN;
    private final ProtocolMonitor monitor;
    private StatusSnapshot snapshot;

    Watching(String name, InstantSource clock) {
      monitor = new ProtocolMonitor(name, clock);
      snapshot = monitor.poll(Optional.empty());
    }
  }

  /** Creates an instance that knows no protocols yet. */
  public StatusSnapshots(Protocols protocols, PodPoller poller, InstantSource clock) {
    this.protocols = protocols;
    this.poller = poller;
    this.clock = clock;
  }

  /** Adds the new samples to the snapshots. One thread calls this every second. */
  public void tick() {
    if (!clock.instant().isBefore(listTried.plus(listPause()))) {
      listTried = clock.instant();
      attempt(() -> setProtocols(protocols.all()));
    }
    Map<ResourceID, Watching> all;
    synchronized (this) {
      all = new LinkedHashMap<>(watched);
    }
    all.forEach((id, one) -> attempt(() -> update(id, one)));
  }

  private synchronized Duration listPause() {
    return pause(listAsked);
  }

  private Duration pause(Instant asked) {
    return clock.instant().isBefore(asked.plus(INTEREST)) ? OFTEN : SELDOM;
  }

  private void update(ResourceID id, Watching one) {
    Instant asked;
    synchronized (this) {
      asked = one.asked;
    }
    MetricsSample sample = poller.metrics(id, PodPoller.Reader.PAGE, pause(asked)).orElse(null);
    if (sample == null || sample.time().equals(one.sampled)) {
      return;
    }
    one.sampled = sample.time();
    Optional<MonitorTarget> target =
        protocols
            .find(id)
            .flatMap(found -> protocols.pods(found, sample.pods(), asked.isAfter(Instant.MIN)));
    StatusSnapshot next =
        one.monitor.poll(
            target, target.map(found -> byProcess(found, sample)).orElseGet(TreeMap::new));
    synchronized (this) {
      one.snapshot = next;
    }
  }

  private static SortedMap<String, HealthReading> byProcess(
      MonitorTarget target, MetricsSample sample) {
    Map<InetSocketAddress, String> pods = new HashMap<>();
    sample
        .pods()
        .forEach(pod ->
            HttpPodProbe.address(pod)
                .ifPresent(address -> pods.put(address, pod.getMetadata().getName())));
    SortedMap<String, HealthReading> readings = new TreeMap<>();
    target
        .processes()
        .forEach((process, address) ->
            Optional.ofNullable(pods.get(address))
                .map(sample.readings()::get)
                .ifPresent(reading -> readings.put(process, reading)));
    return readings;
  }

  private static void attempt(Runnable update) {
    try {
      update.run();
    } catch (RuntimeException unreachable) {
      // The page shows the age of its snapshot.
    }
  }

  private synchronized void setProtocols(List<ProtocolResource> all) {
    known = all;
    listed = clock.instant();
    List<ResourceID> ids = all.stream().map(ResourceID::fromResource).toList();
    watched.keySet().retainAll(ids);
    for (ResourceID id : ids) {
      if (watched.size() < WATCHED_MAX) {
        watch(id);
      }
    }
  }

  private Watching watch(ResourceID id) {
    return watched.computeIfAbsent(id, first -> new Watching(id.getName(), clock));
  }

  /** Returns a protocol's snapshot as JSON; empty if the protocol is unknown. */
  public synchronized Optional<String> snapshot(ResourceID id) {
    if (known.stream().map(ResourceID::fromResource).noneMatch(id::equals)) {
      return Optional.empty();
    }
    if (!watched.containsKey(id) && watched.size() >= WATCHED_MAX) {
      watched.entrySet().stream()
          .min(Comparator.comparing(one -> one.getValue().asked))
          .map(Map.Entry::getKey)
          .ifPresent(watched::remove);
    }
    Watching one = watch(id);
    one.asked = clock.instant();
    return Optional.of(StatusSnapshotJson.of(one.snapshot).toString());
  }

  /** All protocols as JSON: {@code {"time", "protocols": [..]}}. */
  public synchronized String all() {
    listAsked = clock.instant();
    ObjectNode json = JsonNodeFactory.instance.objectNode().put("time", listed.toString());
    ArrayNode protocolsJson = json.putArray("protocols");
    List<ProtocolResource> shown = new ArrayList<>(known);
    for (ProtocolResource protocol : shown) {
      Optional<Condition> ready = protocol.getStatus().readiness();
      Optional<Watching> one = Optional.ofNullable(watched.get(ResourceID.fromResource(protocol)));
      protocolsJson
          .addObject()
          .put("namespace", protocol.getMetadata().getNamespace())
          .put("protocol", protocol.getMetadata().getName())
          .put("ready", ready.filter(Condition::isTrue).isPresent())
          .put("reason", ready.map(Condition::reason).orElse(""))
          .put("waitingFor", protocol.getStatus().waitingFor())
          .put("pods", protocol.getStatus().pods())
          .put(
              "repliesPerSecond",
              one.map(known -> known.snapshot.traffic().repliesPerSecond()).orElse(null));
    }
    return json.toString();
  }
}
