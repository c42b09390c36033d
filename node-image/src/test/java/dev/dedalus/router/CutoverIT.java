package dev.dedalus.router;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.certificates.TestAuthority;
import dev.dedalus.client.DedalusClient;
import dev.dedalus.client.RefusalReason;
import dev.dedalus.client.Reply;
import dev.dedalus.client.RequestException;
import dev.dedalus.placement.Placement;
import dev.dedalus.router.access.ClientPortSecurity;
import dev.dedalus.router.http.CorsPolicy;
import dev.dedalus.router.request.RouterLimits;
import dev.dedalus.router.request.SampleProgram;
import dev.dedalus.router.request.SessionNumbers;
import dev.dedalus.transport.HomeRouter;
import dev.dedalus.transport.deployment.DeploymentId;
import dev.dedalus.transport.tls.TestCredentials;
import dev.dedalus.value.Row;
import dev.dedalus.value.Value;
import dev.dedalus.value.Value.ClientValue;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Routers hold requests, forward them to the next plan, and take over a failed router. */
@Timeout(60)
class CutoverIT {
  private static final Value KEY = Value.of(5);

  @Test
  void heldRequestsReachTheNextPlanWithTheirSessionIdAndLow() throws Exception {
    try (EchoPlan old = new EchoPlan("old", 3);
        EchoPlan next = new EchoPlan("next", 2);
        DedalusClient client = old.connect(2)) {
      RouterProcess router = old.router(2);
      router.connectSuccessors(next.hash, next.peerAddresses()).join();
      old.store.hold();
      old.leader.hold();
      next.store.hold();
      CompletableFuture<Reply> repeatable = client.send("put", KEY);
      CompletableFuture<Reply> unknown = client.send("command", Value.bytes("a"));
      Row first = old.store.await(1).getFirst();
      old.leader.await(1);
      router.hold().join();
      CompletableFuture<Reply> held = client.send("command", Value.bytes("b"));
      client.post("note", Value.of("c"));
      router.forward().join();

      List<Row> arrived = next.store.await(2);
      assertEquals(Set.of(first, Row.of(client.session(), Value.of("c"))), Set.copyOf(arrived));
      next.store.answer(arrived);
      assertEquals("stored", repeatable.join().relation());
      assertEquals(Value.bytes("b"), held.join().value("payload"));
      assertEquals(RefusalReason.TIME_OUT, reason(unknown));
      router.resume();
      router.dropSuccessors();
      assertEquals(Value.of(5), client.send("command", Value.bytes("d")).join().value("id"));
      assertEquals(List.of(), old.leader.waiting());
      assertEquals(List.of(), old.store.waiting());
    }
  }

  @Test
  void forwardingRouterNeedsNoOtherOldRouterAndSurvivesASuccessor() throws Exception {
    try (EchoPlan old = new EchoPlan("old", 2);
        EchoPlan next = new EchoPlan("next", 2);
        DedalusClient client = old.connect(0, HomeRouter.drawn(1, 7, 7))) {
      old.router(1).hold().join();
      old.router(0).connectSuccessors(next.hash, next.peerAddresses()).join();
      next.store.hold();
      CompletableFuture<Reply> reply = client.send("put", KEY);
      old.router(0).forward().join();
      List<Row> first = next.store.await(1);
      next.kill(1);
      List<Row> again = next.store.await(1);
      assertEquals(first, again);
      next.store.answer(again);
      assertEquals("stored", reply.join().relation());
    }
  }

  @Test
  void successorOfAnotherPlanIsRefused() throws IOException {
    try (EchoPlan old = new EchoPlan("old", 1)) {
      CompletableFuture<Void> connected =
          old.router(0).connectSuccessors("next", old.peerAddresses());
      assertEquals(
          "router-0 reaches no router of the next plan; router-0 at "
              + old.peerAddresses().getFirst()
              + ": it refuses the connection: its address belongs to another process or plan",
          assertInstanceOf(
                  IOException.class,
                  assertThrows(ExecutionException.class, connected::get).getCause())
              .getMessage());
    }
  }

  @Test
  void onlyTheRoutersCertificateOpensForwarding(@TempDir Path folder) throws Exception {
    TestAuthority authority = TestAuthority.create("ca");
    try (RouterProcess next = startWithTls("next", "router-0", authority, folder);
        RouterProcess old = startWithTls("old", "router-0", authority, folder);
        RouterProcess node = startWithTls("old", "leader-0-0", authority, folder)) {
      List<String> addresses = List.of("127.0.0.1:" + next.announcement().port());
      CompletableFuture<Void> refused = node.connectSuccessors("next", addresses);
      old.connectSuccessors("next", addresses).join();
      String message = assertThrows(ExecutionException.class, refused::get).getMessage();
      assertTrue(String.valueOf(message).endsWith("only a router may forward"), message);
    }
  }

  @Test
  void successorOfAnotherDeploymentIsRefused() throws IOException {
    RouterSettings settings =
        new RouterSettings(
            SampleProgram.withOneStore(),
            "next",
            0,
            1,
            0,
            0,
            0,
            RouterLimits.standard(),
            CorsPolicy.NONE,
            ClientPortSecurity.none(),
            false,
            Optional.of(new DeploymentId("other")));
    try (EchoPlan old = new EchoPlan("old", 1);
        RouterProcess foreign = RouterProcess.start(settings, Optional.empty(), _ -> {})) {
      CompletableFuture<Void> refused =
          old.router(0)
              .connectSuccessors("next", List.of("127.0.0.1:" + foreign.announcement().port()));
      String message = assertThrows(ExecutionException.class, refused::get).getMessage();
      assertTrue(String.valueOf(message).endsWith("it belongs to another deployment"), message);
    }
  }

  private static RouterProcess startWithTls(
      String plan, String holder, TestAuthority authority, Path folder) throws IOException {
    Placement placement = SampleProgram.placement();
    return RouterProcess.start(
        new RouterSettings(
            placement, plan, 0, 1, 0, 0, 0, RouterLimits.standard(), CorsPolicy.NONE),
        new TestCredentials(folder, placement, holder, authority, TestCredentials.DOMAIN).tls(),
        _ -> {});
  }

  @Test
  void routerThatListensLaterBindsItsPortOnlyWhenTold() throws IOException {
    int port;
    try (ServerSocket free = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      port = free.getLocalPort();
    }
    try (EchoPlan next = new EchoPlan("next", 1, port, true)) {
      assertEquals(port, next.clientPort(0));
      assertThrows(RequestException.class, () -> next.connect(0));
      next.router(0).listen().join();
      next.router(0).listen().join();
      try (DedalusClient client = next.connect(0)) {
        assertEquals("stored", client.send("put", KEY).join().relation());
      }
    }
  }

  @Test
  void requestsOfADeadHomeAreServedByTheRouterThatHasThem() throws Exception {
    try (EchoPlan plan = new EchoPlan("plan", 2);
        DedalusClient client = plan.connect(0, SessionNumbers.ofIdempotencyKey(keyOf(1)))) {
      plan.store.hold();
      CompletableFuture<Reply> forwarded = client.send("put", KEY);
      List<Row> first = plan.store.await(1);
      plan.kill(1);
      assertEquals(first, plan.store.await(1));
      plan.store.answer(first);
      assertEquals("stored", forwarded.join().relation());
      assertEquals("committed", client.send("command", Value.bytes("a")).join().relation());
    }
  }

  @Test
  void javaClientMovesToTheNextPlanWithoutLosingOrRepeatingARequest() throws Exception {
    try (EchoPlan old = new EchoPlan("old", 1);
        DedalusClient client = old.connect(0);
        EchoPlan next = new EchoPlan("next", 1, old.clientPort(0), true)) {
      ClientValue session = client.session();
      old.router(0).connectSuccessors(next.hash, next.peerAddresses()).join();
      old.router(0).forward().join();
      next.store.hold();
      CompletableFuture<Reply> early = client.send("put", KEY);
      List<Row> arrived = new ArrayList<>(next.store.await(1));
      CompletableFuture<Void> drained = old.drain(0);
      assertEquals("shutting down; requests in flight: 1", old.logged.take());
      next.router(0).listen().join();
      CompletableFuture<Reply> late = client.send("put", KEY);
      arrived.addAll(next.store.await(1));
      next.store.answer(arrived);
      CompletableFuture.allOf(early, late, drained).join();
      old.kill(0);

      assertEquals(Value.of(3), client.send("command", Value.bytes("a")).join().value("id"));
      assertEquals(session, client.session());
      assertEquals(
          List.of(
              Row.of(session, Value.of(1), Value.of(1), KEY),
              Row.of(session, Value.of(2), Value.of(1), KEY)),
          arrived);
      assertEquals(List.of(), next.store.waiting());
    }
  }

  /** Returns an idempotency key whose home is the given one of two routers. */
  private static String keyOf(int home) {
    return IntStream.iterate(0, i -> i + 1)
        .mapToObj(i -> "key-" + i)
        .filter(key -> HomeRouter.of(SessionNumbers.ofIdempotencyKey(key), 2) == home)
        .findFirst()
        .orElseThrow();
  }

  private static RefusalReason reason(CompletableFuture<Reply> future) {
    Throwable cause = assertThrows(CompletionException.class, future::join).getCause();
    return assertInstanceOf(RequestException.class, cause).reason();
  }
}
