package dev.dedalus.cli.running;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.admin.cutover.FenceId;
import dev.dedalus.cli.Outcome;
import dev.dedalus.cli.terminal.CommandException;
import dev.dedalus.cli.terminal.Terminal;
import dev.dedalus.cutover.Fence;
import dev.dedalus.plan.Plan;
import dev.dedalus.plan.PlanJson;
import dev.dedalus.transfer.Backup;
import dev.dedalus.wal.DirectoryDisk;
import dev.dedalus.wal.Disk;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A migration never takes the directory of the current WALs for its target. */
class DataDirectoryTest {
  private static final Terminal TERMINAL = new Terminal(System.out, System.err, false, "dedalus");

  @TempDir private Path folder = Path.of("");

  private static Plan plan() throws Exception {
    String sample = "../crds/samples/twopc.yaml";
    return PlanJson.read(Outcome.of("plan", "--base", "--output", "json", sample).out());
  }

  @Test
  void migratingToTheRecordedPlanUsesAnotherDirectoryEachTime() throws Exception {
    Plan plan = plan();
    DataDirectory data = new DataDirectory(folder);
    data.prepare(plan, Discards.NONE, TERMINAL);
    Files.createDirectories(data.nodes());
    for (int migration = 0; migration < 3; migration++) {
      Path live = data.nodes();
      Path wal = Files.writeString(live.resolve("wal"), "rows");
      DataDirectory.Generation next = data.next(plan);
      Files.createDirectories(next.nodes());
      assertNotEquals(live, next.nodes());
      assertEquals(live, data.nodes());
      assertTrue(Files.exists(wal));
      assertFalse(data.isCurrent(next));

      data.commit(next);
      assertTrue(data.isCurrent(next));
      assertEquals(next.nodes(), data.nodes());
      assertThrows(IOException.class, () -> data.delete(next.nodes()));
      data.delete(live);
    }
  }

  @Test
  void aNewDirectoryAndItsPlanAreClosedToOtherUsers() throws Exception {
    Path created = folder.resolve("data");
    DataDirectory data = new DataDirectory(created);
    data.prepare(plan(), Discards.NONE, TERMINAL);
    assertEquals("rwx------", permissions(created));
    assertEquals("rw-------", permissions(data.planFile()));
  }

  @Test
  @Tag("tier-2")
  void theFencesOfAnUncommittedCutoverAreRemovedUnlessTheNodeRuns() throws Exception {
    Plan plan = plan();
    DataDirectory data = new DataDirectory(folder);
    data.prepare(plan, Discards.NONE, TERMINAL);
    Path node = data.nodes().resolve(Backup.nodes(plan).getFirst().name());
    try (Disk locked = DirectoryDisk.take(node)) {
      Fence.on(locked).raise(new FenceId(1, 1));
      assertThrows(CommandException.class, () -> data.removeFences(plan));
      assertTrue(Fence.on(locked).isRaised());
    }

    data.removeFences(plan);

    assertFalse(Fence.on(DirectoryDisk.look(node)).isRaised());
  }

  private static String permissions(Path path) throws IOException {
    return PosixFilePermissions.toString(Files.getPosixFilePermissions(path));
  }

  @Test
  void anEditedPlanFileIsRefusedInsteadOfStartingEmpty() throws Exception {
    Plan plan = plan();
    DataDirectory data = new DataDirectory(folder);
    data.prepare(plan, Discards.NONE, TERMINAL);
    DataDirectory.Generation next = data.next(plan);
    Files.createDirectories(next.nodes());
    data.commit(next);
    Files.writeString(folder.resolve("plan.json"), "\r\n", StandardOpenOption.APPEND);

    CommandException refused =
        assertThrows(CommandException.class, () -> data.prepare(plan, Discards.NONE, TERMINAL));

    assertTrue(String.valueOf(refused.getMessage()).contains(next.nodes().toString()));
  }
}
