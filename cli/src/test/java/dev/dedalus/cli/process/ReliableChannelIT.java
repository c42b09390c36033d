package dev.dedalus.cli.process;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Reliable channels and {@code self::leads} with real processes. */
@Timeout(300)
class ReliableChannelIT {
  private static final String JSON = "application/json";
  private static final int BURST = 1_500;
  private static final String PROGRAM =
      """
      // allow DED-0904, DED-0912: the test bounds them
      program burst;
      request burst(id: int, n: int) -> accepted;
      request big(id: int, text: string) -> accepted;
      request ping(id: int) -> accepted;
      request total(id: int) -> counted;
      reply accepted(id: int);
      reply counted(id: int, n: int, late: int);
      channel item(n: int, text: string) reliable;

      type q::key = int;

      component front {
        include "lib/numbering.ded" as q;
        q::arrives(0, (c, id, i, ""))      :- burst(c, id, n), i in 1..n.
        q::arrives(0, (c, id, 0, concat(t, t))) :- big(c, id, text), t = concat(text, text).
        item@b(n, text)                    :~ q::numbered(0, n, (_, _, _, text)), back(b).
        accepted@c(id)                     :~ q::numbered(_, _, (c, id, _, _)).
        accepted@c(id)                     :~ ping(c, id).
      }

      component back {
        table taken(n: int, late: int) key () init (0, 0);
        taken(n + 1, late)     :+ item(m, _), taken(n, late), m == n + 1.
        taken(n + 1, late + 1) :+ item(m, _), taken(n, late), m != n + 1.
        counted@c(id, n, late) :~ total(c, id), taken(n, late).
      }
      """;

  @TempDir Path temporary = Path.of("");
  @TempDir Path work = Path.of("");

  private Running start(String program) throws IOException {
    Path file = Files.writeString(work.resolve("program.ded"), program);
    return Running.start(temporary, "--base", "--data", work + "/data", file.toString());
  }

  private static int burst(Running running, int messages) {
    return running.status("/v1/requests/burst", JSON, "{\"n\":" + messages + "}");
  }

  private static void awaitTotal(Running running, long messages) throws Exception {
    String expected = "\"n\":%d,\"late\":0".formatted(messages);
    running
        .command()
        .await(
            () ->
                running.status("/v1/requests/total?timeout=1s", JSON, "{}") == 200
                    && body(running, "total").contains(expected),
            expected);
  }

  private static String body(Running running, String request) {
    try {
      return running.post("/v1/requests/" + request, JSON, "{}").body();
    } catch (Exception unreachable) {
      throw new IllegalStateException(unreachable);
    }
  }

  @Test
  @Tag("slow-kills")
  void aFullBacklogRefusesOnlySendersAndSurvivesKillsOfBothEnds() throws Exception {
    try (Running running = start(PROGRAM)) {
      assertEquals(200, burst(running, 1));
      awaitTotal(running, 1);
      running.signal("STOP", List.of("back-0-0"));
      long sent = 1;
      for (; sent < 4_096; sent += BURST) {
        assertEquals(200, burst(running, BURST));
      }
      int status = burst(running, 1);
      for (; status == 200; status = burst(running, 1)) {
        sent++;
      }
      assertEquals(429, status);
      assertEquals(200, running.status("/v1/requests/ping", JSON, "{}"));

      running.signal("KILL", List.of("front-0-0", "back-0-0"));
      awaitTotal(running, sent);
      running.command().await(() -> burst(running, 1) == 200, "an accepted request");
      awaitTotal(running, sent + 1);
    }
  }

  @Test
  @Tag("slow-storage")
  void aMessageThatIsTooLargeFailsItsStepAndBlocksNoOther() throws Exception {
    try (Running running = start(PROGRAM)) {
      String text = "{\"text\":\"" + "x".repeat((1 << 20) - 16) + "\"}";
      assertEquals(504, running.status("/v1/requests/big?timeout=2s", JSON, text));
      assertEquals(1, running.metric("front-0-0", "dedalus_step_failures_total"));
      assertEquals(200, burst(running, 3));
      awaitTotal(running, 3);
    }
  }

  @Test
  @Tag("slow-kills")
  void routersFollowTheInstanceThatLeads() throws Exception {
    String program =
        """
        program lead;
        request elect(id: int, instance: int) to all member -> is;
        request who(id: int) to any member -> is;
        reply is(id: int, instance: int);
        component member[3] {
          table leader(instance: int) key () init (2);
          leader(i)     :+ elect(_, _, i).
          self::leads() :- leader(i), self(me), ordinal(me, i).
          is@c(id, i)   :~ elect(c, id, i).
          is@c(id, i)   :~ who(c, id), self(me), ordinal(me, i).
        }
        """;
    try (Running running = start(program)) {
      awaitLeader(running, 2);
      assertEquals(200, running.status("/v1/requests/elect", JSON, "{\"instance\":1}"));
      awaitLeader(running, 1);
    }
  }

  /** Without a leader, consecutive requests would go to different instances. */
  private static void awaitLeader(Running running, int instance) throws Exception {
    String expected = "\"instance\":" + instance;
    running
        .command()
        .await(
            () -> IntStream.range(0, 9).allMatch(_ -> body(running, "who").contains(expected)),
            expected);
  }
}
