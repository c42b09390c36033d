package dev.dedalus.operator.page;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.dedalus.admin.watch.MonitorTarget;
import dev.dedalus.crds.resource.ProtocolResource;
import dev.dedalus.crds.status.ProtocolStatus;
import dev.dedalus.operator.poll.PodPoller;
import dev.dedalus.operator.poll.ScriptedProbe;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.RejectedExecutionException;
import org.junit.jupiter.api.Test;

class StatusSnapshotsTest {
  private final List<ProtocolResource> there = new ArrayList<>();
  private final List<String> looks = new ArrayList<>();
  private final Deque<Runnable> work = new ArrayDeque<>();
  private Instant now = Instant.parse("2026-01-01T00:00:00Z");
  private boolean isFull;
  private boolean isAway;

  private final PodPoller poller =
      new PodPoller(
          _ -> List.of(),
          ScriptedProbe.SILENT,
          task -> {
            if (isFull) {
              throw new RejectedExecutionException();
            }
            work.add(task);
          },
          () -> now);

  private final StatusSnapshots snapshots =
      new StatusSnapshots(
          new Protocols() {
            @Override
            public List<ProtocolResource> all() {
              if (isAway) {
                throw new KubernetesClientException("away");
              }
              return List.copyOf(there);
            }

            @Override
            public Optional<ProtocolResource> find(ResourceID protocol) {
              looks.add(protocol.getName());
              if (isAway) {
                throw new KubernetesClientException("away");
              }
              return there.stream()
                  .filter(one -> ResourceID.fromResource(one).equals(protocol))
                  .findFirst();
            }

            @Override
            public Optional<MonitorTarget> pods(
                ProtocolResource protocol, List<Pod> pods, boolean compared) {
              return Optional.empty();
            }
          },
          poller,
          () -> now);

  private void add(String name) {
    ProtocolResource protocol = new ProtocolResource();
    protocol.setMetadata(new ObjectMetaBuilder().withNamespace("test").withName(name).build());
    protocol.setStatus(ProtocolStatus.NONE);
    there.add(protocol);
  }

  private static ResourceID id(String name) {
    return new ResourceID(name, "test");
  }

  /** Lets a time pass, with a tick each second. */
  private void pass(Duration time) {
    for (int i = 0; i < time.toSeconds(); i++) {
      snapshots.tick();
      poller.tick();
      while (!work.isEmpty()) {
        work.remove().run();
      }
      snapshots.tick();
      now = now.plusSeconds(1);
    }
  }

  @Test
  void protocolsAreLookedAtSeldomAndOftenWhileSomebodyLooks() {
    add("kv");
    pass(Duration.ofSeconds(60));
    assertEquals(2, looks.size());
    assertTrue(snapshots.snapshot(id("kv")).isPresent());
    looks.clear();
    pass(StatusSnapshots.INTEREST);
    assertEquals(8, looks.size(), 1);
    looks.clear();
    pass(Duration.ofSeconds(60));
    assertEquals(2, looks.size());
  }

  @Test
  void whatIsDeletedIsForgotten() {
    add("kv");
    pass(Duration.ofSeconds(3));
    there.clear();
    pass(Duration.ofSeconds(60));
    looks.clear();
    pass(Duration.ofSeconds(60));
    assertEquals(List.of(), looks);
    assertEquals(Optional.empty(), snapshots.snapshot(id("kv")));
  }

  @Test
  void soManyAreWatchedAtMostAndThoseThatSomebodyLooksAt() {
    for (int i = 0; i < 2 * StatusSnapshots.WATCHED_MAX; i++) {
      add("p" + i);
    }
    pass(Duration.ofSeconds(10));
    assertEquals(StatusSnapshots.WATCHED_MAX, looks.size());
    String last = "p" + (2 * StatusSnapshots.WATCHED_MAX - 1);
    assertTrue(snapshots.snapshot(id(last)).isPresent());
    looks.clear();
    pass(Duration.ofSeconds(31));
    assertTrue(looks.contains(last));
    assertEquals(StatusSnapshots.WATCHED_MAX, looks.stream().distinct().count());
  }

  @Test
  void aFullQueueAndAnApiServerThatIsAwayCostOneLook() {
    add("kv");
    isFull = true;
    pass(Duration.ofSeconds(5));
    isFull = false;
    pass(Duration.ofSeconds(2));
    assertEquals(1, looks.size());
    isAway = true;
    pass(Duration.ofSeconds(40));
    isAway = false;
    looks.clear();
    pass(Duration.ofSeconds(40));
    assertTrue(looks.contains("kv"));
    assertTrue(snapshots.snapshot(id("kv")).isPresent());
  }

  @Test
  void allAreListed() throws Exception {
    add("kv");
    pass(Duration.ofSeconds(3));
    JsonNode json = new ObjectMapper().readTree(snapshots.all());
    assertEquals("kv", json.at("/protocols/0/protocol").asText());
    assertEquals("test", json.at("/protocols/0/namespace").asText());
    assertEquals(0, json.at("/protocols/0/repliesPerSecond").asDouble(-1));
  }
}
