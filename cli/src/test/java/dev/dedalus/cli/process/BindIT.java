package dev.dedalus.cli.process;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.cli.Outcome;
import dev.dedalus.cli.running.RunningProtocols;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Where the processes of {@code dedalus run} listen, and who can use their ports. */
class BindIT {
  private static final String LOOPBACK = "127.0.0.1";
  private static final String OTHER = "127.0.0.2";

  @Test
  void everyPortIsOnLoopbackByDefault(@TempDir Path temporary) throws Exception {
    try (Running running = Running.start(temporary, "--base", CliProcess.ECHO)) {
      Map<Integer, String> sockets = ListeningSockets.of(running.command().children());
      assertEquals(LOOPBACK, sockets.get(running.clientPort()));
      assertEquals(List.of(LOOPBACK), sockets.values().stream().distinct().toList());
    }
  }

  @Test
  @Tag("slow-kills")
  void bindMovesOnlyTheClientPortAndOutlastsAMigration(@TempDir Path temporary, @TempDir Path files)
      throws Exception {
    String data = files.resolve("data").toString();
    try (Running running =
        Running.start(temporary, "--bind", OTHER, "--data", data, shelf(files, ""))) {
      assertEquals("http://" + OTHER + ":" + running.clientPort(), running.url());
      assertOnlyTheClientPortIsOnOther(running);
      assertEquals(0, running.call("shelf", "put", "pear").status());

      Outcome applied = InProcess.run(temporary, "apply", shelf(files, ", k != \"\""));
      assertEquals(0, applied.status(), applied + running.command().errors());
      assertOnlyTheClientPortIsOnOther(running);
      Outcome found = running.call("shelf", "get", "pear");
      assertTrue(found.out().startsWith("found("), found::toString);
    }
  }

  @Test
  @Tag("slow-kills")
  void loopbackAloneGivesNoAccessToTheDurableState(@TempDir Path temporary, @TempDir Path files)
      throws Exception {
    String data = files.resolve("data").toString();
    try (Running running = Running.start(temporary, "--data", data, shelf(files, ""))) {
      RunningProtocols all = new RunningProtocols(temporary.resolve("dedalus"));
      int port = all.find("shelf").orElseThrow().reach().copyPorts().firstEntry().getValue();
      String reply = Running.sendBytes(port, "copy 1\n");
      assertTrue(reply.startsWith("failed: the state transfer secret is missing"), reply);

      Outcome backup = InProcess.run(temporary, "backup", "shelf", "-o", data + ".backup");
      assertEquals(0, backup.status(), backup + running.command().errors());
    }
  }

  @Test
  void onlyAnIpAddressIsAccepted(@TempDir Path temporary) {
    Outcome refused = InProcess.run(temporary, "run", "--bind", "everywhere", CliProcess.ECHO);
    assertEquals(2, refused.status());
    assertTrue(refused.toString().contains("is not an IP address of this host"), refused::toString);
  }

  private static void assertOnlyTheClientPortIsOnOther(Running running) throws IOException {
    Map<Integer, String> sockets = ListeningSockets.of(running.command().children());
    assertEquals(OTHER, sockets.remove(running.clientPort()));
    assertEquals(List.of(LOOPBACK), sockets.values().stream().distinct().toList());
  }

  private static String shelf(Path directory, String condition) throws IOException {
    String program =
        """
        program shelf;
        request put(id: int, key: string) -> stored;
        request get(id: int, key: string) -> found;
        reply stored(id: int);
        reply found(id: int);
        component store {
          table item(key: string);
          item(k)      :- put(_, _, k).
          stored@c(id) :~ put(c, id, _).
          found@c(id)  :~ get(c, id, k), item(k)%s.
        }
        """
            .formatted(condition);
    return Files.writeString(directory.resolve("shelf.ded"), program).toString();
  }
}
