package dev.dedalus.cli.running;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.dedalus.admin.cutover.Timeline;
import dev.dedalus.admin.plan.PlanFile;
import dev.dedalus.cli.Outcome;
import dev.dedalus.cli.terminal.CommandException;
import dev.dedalus.cli.terminal.Terminal;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RunningProtocolsTest {
  @TempDir private Path temporary = Path.of("");

  private Path folder() {
    return temporary.resolve("dedalus");
  }

  private RunningProtocols running() {
    return new RunningProtocols(folder());
  }

  private static RunningProtocol.Reach at(Integer... clientPorts) {
    return new RunningProtocol.Reach(
        InetAddress.ofLiteral("2001:db8::1"),
        List.of(clientPorts),
        new TreeMap<>(Map.of("leader-0-0", 4714, "router-0", 4715)),
        new TreeMap<>(Map.of("leader-0-0", 4713)),
        Optional.of(Path.of("plan.json")),
        true,
        new LastMigration(12, Map.of(Timeline.Stage.Holding, Duration.ofMillis(12))),
        Optional.of("0123"),
        Optional.empty());
  }

  @Test
  void aPlanWithAMissingFunctionNamesTheJar() throws Exception {
    Path source =
        Files.writeString(
            temporary.resolve("p.ded"),
            """
            program p;
            function upper(text: string) -> (loud: string) pure;
            request ask(id: int, text: string) -> answer;
            reply answer(id: int, text: string);
            component server { answer@c(id, upper(t)) :~ ask(c, id, t). }
            """);
    String plan = Outcome.of("plan", "--base", "--output", "json", source.toString()).out();
    Path file = Files.writeString(temporary.resolve("plan.json"), plan.replace("upper", "shout"));
    IOException unreadable = assertThrows(IOException.class, () -> PlanFile.read(file));
    String message = String.valueOf(RunningProtocols.failure("p", unreadable).getMessage());
    assertTrue(
        message.matches("cannot read the plan of p: .*`shout`.*DEDALUS_FUNCTIONS.*"), message);
  }

  @Test
  void aClaimIsFoundAndLeavesNothing() throws Exception {
    try (RunningProtocols.Claim claim = running().claim("voting")) {
      assertEquals(List.of(), running().find("voting").orElseThrow().reach().clientPorts());
      claim.publish(at(4711, 4712));
      assertEquals(at(4711, 4712), running().find("voting").orElseThrow().reach());
      assertEquals(List.of("voting"), running().names());
      assertEquals(
          "rwx------",
          java.nio.file.attribute.PosixFilePermissions.toString(
              Files.getPosixFilePermissions(folder())));
    }
    assertEquals(Optional.empty(), running().find("voting"));
    assertFalse(Files.exists(folder()));
  }

  @Test
  void aRunOfAnEarlierVersionKeepsItsNameAndIsRefused() throws IOException {
    ProcessHandle self = ProcessHandle.current();
    write(
        "{\"name\":\"old\",\"process\":%d,\"started\":\"%s\",\"clientPorts\":[1],\"moves\":false}"
            .formatted(self.pid(), ProcessStart.of(self)));
    assertThrows(CommandException.class, () -> running().claim("old"));
    Terminal terminal = new Terminal(System.out, System.err, false, "dedalus");
    CommandException refusal =
        assertThrows(CommandException.class, () -> running().requireNodes("old", terminal));
    assertTrue(String.valueOf(refusal.getMessage()).contains("a version before 0.6.0"));
  }

  @Test
  void theStagesOfAMigrationKeepTheirNames() throws IOException {
    String stored =
        """
        {"waitedMillis":63,"stageMillis":{"StartingNodes":1,"Copying":2,"StartingRouters":3,\
        "CatchingUp":4,"Waiting":5,"Holding":6,"Fencing":7,"CopyingChanges":8,"Committing":9,\
        "Releasing":10,"Answering":11}}\
        """;
    ObjectMapper json = new ObjectMapper();
    LastMigration read = LastMigration.read(json.readTree(stored));
    assertEquals(Duration.ofMillis(7), read.stages().get(Timeline.Stage.Fencing));
    assertEquals(stored, read.addTo(json.createObjectNode()).toString());
  }

  @Test
  void aDirectoryOfAnotherUserIsRefused() throws IOException {
    assumeTrue(System.getProperty("user.name").equals("root"), "only root can change an owner");
    Files.setAttribute(Files.createDirectories(folder()), "unix:uid", 65_534);
    CommandException refused = assertThrows(CommandException.class, () -> running().claim("kv"));
    assertTrue(String.valueOf(refused.getMessage()).contains("belongs to the user"));
    assertEquals(List.of(), running().names());
  }

  @Test
  void oneNameIsClaimedOnce() throws Exception {
    try (RunningProtocols.Claim claim = running().claim("voting");
        RunningProtocols.Claim other = running().claim("other")) {
      claim.publish(at(1));
      CommandException e = assertThrows(CommandException.class, () -> running().claim("voting"));
      assertTrue(String.valueOf(e.getMessage()).startsWith("voting already runs here, in process"));
      assertEquals(3, e.status());
      assertEquals(List.of("other", "voting"), running().names());
      other.publish(at(2));
    }
  }

  @Test
  void whatADeadProcessLeftIsIgnoredAndDeleted() throws Exception {
    write(
        "{\"name\":\"old\",\"process\":%d,\"started\":\"1 ticks\",\"clientPorts\":[1]}"
            .formatted(ProcessHandle.current().pid()));
    assertEquals(Optional.empty(), running().find("old"));
    assertFalse(Files.exists(folder()));
    write("not JSON");
    assertEquals(List.of(), running().names());
    assertFalse(Files.exists(folder()));
    write("{\"name\":\"old\",\"process\":999999999,\"started\":\"1 ticks\",\"clientPorts\":[]}");
    running().claim("old").close();
    assertFalse(Files.exists(folder()));
  }

  /** The time of day at which a process started changes when the clock is set. */
  @Test
  void aProcessIsKnownByTicksOfTheKernel() {
    String stat = "4242 (a) S 5 (b) R 1 4242 4242 0 -1 4194304 1 2 3 4 5 6 7 8 20 0 9 0 8391 11 12";
    assertEquals("8391 ticks", ProcessStart.ofStat(stat));
    String self = ProcessStart.of(ProcessHandle.current());
    assertTrue(self.matches("[1-9][0-9]* ticks"), self);
    assertEquals(self, ProcessStart.of(ProcessHandle.current()));
  }

  @Test
  void namesAreNoPaths() throws IOException {
    Files.writeString(temporary.resolve("secret.json"), "{}");
    assertEquals(Optional.empty(), running().find("../secret"));
    assertTrue(Files.exists(temporary.resolve("secret.json")));
  }

  private void write(String text) throws IOException {
    Files.createDirectories(folder());
    Files.writeString(folder().resolve("old.json"), text);
  }
}
