package dev.dedalus.library;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.faults.FaultyCluster;
import dev.dedalus.faults.RetryingClient;
import dev.dedalus.semantics.contract.RouterProtocol;
import dev.dedalus.semantics.contract.ToServer;
import dev.dedalus.simulation.network.ShardedNetwork;
import dev.dedalus.simulation.network.SimulationSettings;
import dev.dedalus.simulation.network.StepFunctionCache;
import dev.dedalus.value.Fact;
import dev.dedalus.value.Row;
import dev.dedalus.value.Value;
import dev.dedalus.value.Value.ClientValue;
import dev.dedalus.value.Value.NodeValue;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** A service frees stored replies on request and for space, and executes no request twice. */
class ReleasesTest {
  private static final String PROGRAM =
      """
      program notes;
      request add(name: string, text: string) sharded by name -> total;
      reply total(n: int, text: string);
      service server survives 1 {
        table counter(name: string, n: int) key (name) sharded by name;
        counter{name, n: 1}     :+ add{name}, !counter{name}.
        counter{name, n: n + 1} :+ add{name}, counter{name, n}.
        total{n: 1, text}       :~ add{name, text}, !counter{name}.
        total{n: n + 1, text}   :~ add{name, text}, counter{name, n}.
      }
      """;
  private static final String LARGE = "x".repeat(1024);

  private final FaultyCluster group =
      new FaultyCluster(
          new StepFunctionCache(
              LibraryVariant.check(
                  PROGRAM,
                  Map.of(),
                  Map.of(
                      "lib/raft/releases.ded",
                      Map.of(
                          "idle_reply_bytes = 4194304;",
                          "idle_reply_bytes = 600;",
                          "releases_max = 1024;",
                          "releases_max = 3;")))),
          SimulationSettings.of(0).withManualTimers());
  private final List<NodeValue> servers = group.nodes("server");

  ReleasesTest() {
    group.awaitFirstStart();
  }

  private String add(int client, long id, long low, String text) {
    group.client(client).withLow(low).submit(id, "add", "a", text);
    group.deliver();
    return RetryingClient.text(group.replies().getLast());
  }

  private void tell(String channel, Value... columns) {
    servers.forEach(server ->
        group.submit(new ClientValue(ShardedNetwork.ROUTER, 0), channel, List.of(columns), server));
    group.deliver();
  }

  private void release(int client, long low) {
    Value entry = new Value.TupleValue(List.of(new ClientValue(0, client), Value.of(low)));
    tell(RouterProtocol.name(ToServer.Release.class), new Value.SetValue(List.of(entry)));
  }

  private void passFifteenSeconds() {
    for (NodeValue server : servers) {
      for (Row mark : List.copyOf(group.retained(server, "raft::reclaim_mark"))) {
        group.fire(server, new Fact("raft::reclaim_due", mark));
      }
    }
  }

  /** Returns the session and the id of each reply that all servers still store. */
  private List<String> stored() {
    for (int i = 0; i < 2; i++) {
      servers.forEach(server -> group.fire(server, new Fact("raft::watch", Row.of())));
    }
    group.assertAgreement("server", "raft::replies");
    return group.retained(servers.getFirst(), "raft::replies").stream()
        .map(row -> ((ClientValue) row.get(1)).low() + "/" + row.get(2))
        .toList();
  }

  @Test
  void aRetryAfterAReleaseIsRejectedAndNotExecuted() {
    add(1, 1, 1, "");
    assertEquals("total(2, 2, \"\")", add(1, 2, 1, ""));
    release(1, 2);
    assertEquals(List.of("1/2"), stored());
    assertTrue(add(1, 1, 1, "").contains("answer-freed"));
    assertEquals("total(2, 2, \"\")", add(1, 2, 1, ""));
    assertEquals("total(3, 3, \"\")", add(1, 3, 3, ""));
  }

  @Test
  void aReleaseThatFreesNothingTakesNoEntry() {
    add(1, 5, 5, "");
    long applied = entries();
    release(1, 5);
    release(2, 9);
    assertEquals(applied, entries());
  }

  private long entries() {
    return servers.stream()
        .mapToLong(server -> group.number(server, "raft::last_applied"))
        .max()
        .orElseThrow();
  }

  @Test
  void onlyLargeRepliesOfIdleSessionsMakeRoom() {
    add(1, 1, 1, LARGE);
    add(2, 1, 1, LARGE);
    add(2, 2, 1, "");
    add(3, 2, 2, "");
    add(4, 2, 2, LARGE);
    stored();
    tell(RouterProtocol.name(ToServer.Reclaim.class));
    tell(RouterProtocol.name(ToServer.Reclaim.class));
    assertEquals(List.of("1/1", "2/1", "2/2", "3/2", "4/2"), stored());

    passFifteenSeconds();
    add(4, 3, 3, LARGE);
    tell(RouterProtocol.name(ToServer.Reclaim.class));

    assertEquals(List.of("1/1", "3/2", "4/3"), stored(), "a key, a small reply, a live session");
    assertTrue(add(2, 1, 1, LARGE).contains("answer-freed"));
    assertEquals("total(3, 7, \"\")", add(2, 3, 1, ""));
  }

  @Test
  void smallRepliesMakeRoomInBoundedRoundsOnceTheyAddUp() {
    for (int client = 1; client <= 8; client++) {
      add(client, 2, 2, "");
    }
    stored();
    tell(RouterProtocol.name(ToServer.Reclaim.class));
    passFifteenSeconds();
    tell(RouterProtocol.name(ToServer.Reclaim.class));
    assertEquals(5, stored().size());
    tell(RouterProtocol.name(ToServer.Reclaim.class));
    assertEquals(2, stored().size());
    tell(RouterProtocol.name(ToServer.Reclaim.class));
    assertEquals(2, stored().size(), "the rest is below the threshold");
  }
}
