package dev.dedalus.cli.process;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.dedalus.cli.Outcome;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** What a protocol has kept in a folder it has again, and so has one that begins with a backup. */
@Timeout(300)
class DataFolderIT {
  private static final String SAMPLE = "crds/samples/quorum-write.yaml";
  private static final int ITEMS = 20;

  @TempDir private Path temporary = Path.of("");
  @TempDir private Path kept = Path.of("");

  @Test
  void everythingIsThereAfterAllWereKilledAndInACopy() throws Exception {
    String folder = kept.resolve("items").toString();
    String file = kept.resolve("items.backup").toString();
    try (Running running = Running.start(temporary, "--data", folder, "--base", SAMPLE)) {
      for (int item = 0; item < ITEMS; item++) {
        assertEquals(
            200, running.status("/v1/requests/put", "application/json", put(item)), "item " + item);
      }
      Outcome backup = InProcess.run(temporary, "backup", "quorum-write", "-o", file);
      assertEquals(0, backup.status(), backup.toString());
      Outcome items = InProcess.run(temporary, "query", "quorum-write", "entries{item}");
      assertTrue(items.out().contains("(" + ITEMS + " rows)"), items::toString);
      for (long process : running.pids()) {
        CliProcess.signal("KILL", process);
      }
    }
    try (Running running = Running.start(temporary, "--data", folder, "--base", SAMPLE)) {
      assertEquals(List.of(), lost(running));
      CliProcess applied = CliProcess.run(temporary, "apply", SAMPLE);
      assertEquals(0, applied.status(), applied.toString());
      assertTrue(applied.out().contains("quorum-write runs the new plan"), applied.out());
      assertEquals(List.of(), lost(running));
      Outcome same = InProcess.run(temporary, "apply", SAMPLE);
      assertTrue(same.out().contains("already runs this plan"), same.toString());
    }
    try (Running running = Running.start(temporary, "--data", folder, "--base", SAMPLE)) {
      assertEquals(List.of(), lost(running));
    }
    Outcome whole = InProcess.run(temporary, "log", "verify", file);
    assertEquals(0, whole.status(), whole.toString());
    assertTrue(whole.out().contains("replica-0-0: intact"), whole.out());
    String copy = kept.resolve("copy").toString();
    try (Running running = Running.start(temporary, "--data", copy, "--restore", file, SAMPLE)) {
      assertEquals(List.of(), lost(running));
    }
    CliProcess again = CliProcess.run(temporary, "run", "--data", copy, "--restore", file, SAMPLE);
    assertEquals(1, again.status(), again.toString());
    assertTrue(again.errors().contains("already contains a protocol's data"), again.errors());
  }

  private static final String SHOP =
      """
      program shop;
      request put(id: int, key: string, price: int) -> priced;
      request ask(id: int, key: string) -> priced;
      reply priced(id: int, price: int);
      component store {
        table prices(key: string, price: int);
        table asked(id: int);
        prices(k, p)      :- put(_, _, k, p).
        asked(id)         :- ask(_, id, _).
        priced@c(id, p)   :~ put(c, id, _, p).
        priced@c(id, p)   :~ ask(c, id, k), prices(k, p).
      }
      """;

  /** Prices stay, who asked is forgotten, and there is a new table. */
  private static final String TAXED =
      SHOP.replace("asked(id: int)", "asked(id: int, key: string)")
          .replace("asked(id)         :- ask(_, id, _).", "asked(id, k) :- ask(_, id, k).")
          .replace("table prices", "table tax(cent: int) init (3);\n  table prices")
          .replace(
              "priced@c(id, p)   :~ ask(c, id, k), prices(k, p).",
              "priced@c(id, p + t) :~ ask(c, id, k), prices(k, p), tax(t).");

  @Test
  void anotherVersionOfTheProgramGoesOnWithWhatItKnows() throws Exception {
    Path program = Files.writeString(kept.resolve("shop.ded"), SHOP);
    String folder = kept.resolve("data").toString();
    try (Running running = Running.start(temporary, "--data", folder, program.toString())) {
      assertEquals(0, running.call("shop", "put", "tea", "250").status());
      Files.writeString(program, TAXED);
      Outcome refused = InProcess.run(temporary, "apply", program.toString());
      assertEquals(1, refused.status(), refused.toString());
      assertTrue(refused.errors().contains("spec.plan.discard: [store.asked]"), refused.errors());
      CliProcess applied =
          CliProcess.run(temporary, "apply", "--discard", "store.asked", program.toString());
      assertEquals(0, applied.status(), applied.toString());
      Outcome answer = running.call("shop", "ask", "tea");
      assertTrue(answer.out().contains("253"), answer.toString());
    }
  }

  /** The directory records the plan with one router, while two routers run on the same WALs. */
  @Test
  @Tag("slow-storage")
  void applyingTheRecordedPlanKeepsTheLiveDirectory() throws Exception {
    String folder = kept.resolve("data").toString();
    String one = shopWithRouters(1);
    String two = shopWithRouters(2);
    try (Running running = Running.start(temporary, "--data", folder, two)) {
      assertEquals(0, running.call("shop", "put", "tea", "250").status());
      assertEquals(0, CliProcess.run(temporary, "apply", one).status());
    }
    try (Running running = Running.start(temporary, "--data", folder, two)) {
      CliProcess applied = CliProcess.run(temporary, "apply", one);
      assertEquals(0, applied.status(), applied + running.command().errors());
      assertEquals(0, running.call("shop", "put", "jam", "370").status());
    }
    try (Running running = Running.start(temporary, "--data", folder, one)) {
      assertTrue(running.call("shop", "ask", "tea").out().contains("250"));
      assertTrue(running.call("shop", "ask", "jam").out().contains("370"));
    }
  }

  @Test
  @Tag("slow-storage")
  @Timeout(900)
  void fencingTokensRiseAcrossEveryRestoreOfABackup() throws Exception {
    String lock = "crds/samples/lock.yaml";
    String backup = kept.resolve("lock.backup").toString();
    long last;
    try (Running running = Running.start(temporary, "--data", kept + "/first", "--base", lock)) {
      assertEquals(0, InProcess.run(temporary, "backup", "lock", "-o", backup).status());
      last = acquireMany(running, 0);
    }
    for (String copy : List.of("/second", "/third")) {
      try (Running running =
          Running.start(temporary, "--data", kept + copy, "--restore", backup, "--base", lock)) {
        last = acquireMany(running, last);
      }
    }
  }

  /** Acquires locks, requires tokens above the given one, and returns the last token. */
  private static long acquireMany(Running running, long before) throws Exception {
    long last = before;
    for (int lock = 0; lock < 100; lock++) {
      String request = "{\"lock\":\"l%d\",\"seconds\":1}".formatted(lock);
      String reply =
          running.post("/v1/requests/acquire?timeout=60s", "application/json", request).body();
      long token = new ObjectMapper().readTree(reply).at("/fields/token").asLong();
      assertTrue(token > last, reply + " after " + last);
      last = token;
    }
    return last;
  }

  private String shopWithRouters(int routers) throws IOException {
    String manifest =
        """
        apiVersion: dedalus.dev/v1alpha1
        kind: DedalusProtocol
        metadata: {name: shop}
        spec:
          goals: {maxPods: %d}
          access: {routers: {min: %d, max: %d}}
          program:
            inline: |
        %s\
        """
            .formatted(routers + 1, routers, routers, SHOP.indent(6));
    return Files.writeString(kept.resolve("shop-" + routers + ".yaml"), manifest).toString();
  }

  private static String put(int item) {
    return "{\"item\":\"i%d\",\"version\":1,\"content\":\"YQ==\"}".formatted(item);
  }

  private static List<String> lost(Running running) throws Exception {
    List<String> lost = new ArrayList<>();
    for (int item = 0; item < ITEMS; item++) {
      String answer =
          running
              .post("/v1/requests/get", "application/json", "{\"item\":\"i%d\"}".formatted(item))
              .body();
      if (!answer.contains("YQ==")) {
        lost.add(item + ": " + answer);
      }
    }
    return lost;
  }
}
