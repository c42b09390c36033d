package dev.dedalus.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import dev.dedalus.placement.PhysicalNode;
import dev.dedalus.placement.Placement;
import dev.dedalus.plan.Replay;
import dev.dedalus.rewrite.Step;
import dev.dedalus.storage.StorageLostException;
import dev.dedalus.value.Row;
import dev.dedalus.value.Value;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Two durable roles, and a stateless one between them, on real sockets and WALs. */
class RoleGroupIT {
  private static final String PROGRAM =
      """
      program roles;
      request go(id: int);
      reply done(id: int);
      channel ask(c: client, id: int);
      channel back(c: client, id: int);
      component server keeps sent, got {
        table open(id: int);
        table sent(c: client, id: int);
        table got(c: client, id: int);
        timer tick every 20ms;
        open(i)       :- go(_, i).
        sent(c, i)    :- go(c, i).
        ask@me(c, i)  :~ tick(), sent(c, i), open(i), self(me).
        back@me(c, i) :~ ask(c, i), self(me).
        got(c, i)     :- back(c, i).
        done@c(i)     :~ tick(), got(c, i).
      }
      """;
  private static final PhysicalNode SERVER = new PhysicalNode("server", "server", 0, 0);
  private static final PhysicalNode ECHO = new PhysicalNode("echo", "server", 0, 0);
  private static final PhysicalNode LEARNER = new PhysicalNode("learner", "server", 0, 0);

  @Test
  void allRolesRestartTogetherAndLoseTheirDisksTogether(@TempDir Path data) throws Exception {
    List<Step> steps =
        List.of(
            Step.moving("role-decoupling", "server", List.of("r4"), "echo"),
            Step.moving("role-decoupling", "server", List.of("r5", "r6"), "learner"));
    Placement placement =
        ((Replay.Followed) Replay.of(LibraryPlans.program("roles", PROGRAM).logged(), steps))
            .replay()
            .placement();
    LoopbackNodes nodes = LoopbackNodes.trackingLosses(data);
    try {
      TestRouter router = nodes.run(placement);
      router.send(
          "go", SERVER.logical(), List.of(Row.of(new Value.ClientValue(3, 4), Value.of(1))));
      router.await(1);
      nodes.awaitRows(SERVER, "open", 1);

      nodes.restart(placement, ECHO, 2);
      nodes.awaitRows(SERVER, "open", 0);
      nodes.awaitRows(SERVER, "sent", 1);
      nodes.awaitRows(LEARNER, "got", 1);

      nodes.acceptLosses();
      nodes.replaceDisks(placement, List.of(LEARNER));
      // A real process starts again by itself after this failure.
      assertInstanceOf(
          StorageLostException.class,
          nodes.node(SERVER.name()).failed().get(TestRouter.SECONDS_MAX, TimeUnit.SECONDS));
      nodes.restart(placement, SERVER, 3);
      nodes.awaitReady(LEARNER);
      nodes.awaitReady(SERVER);
      nodes.stop(SERVER);
      assertEquals(0, nodes.durableRows(SERVER));
    } finally {
      nodes.close();
    }
  }
}
