package dev.dedalus.operator.migrate;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.javaoperatorsdk.operator.processing.event.ResourceID;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class MigrationTasksTest {
  private static final ResourceID ASKER = new ResourceID("a", "n");

  private final ArrayDeque<Runnable> work = new ArrayDeque<>();
  private final ArrayDeque<Runnable> urgent = new ArrayDeque<>();
  private final List<ResourceID> told = new ArrayList<>();
  private Instant now = Instant.EPOCH;
  private int done;
  private final MigrationTasks tasks =
      new MigrationTasks(
          work::add, urgent::add, () -> now, new PortForwardStateTransfer(() -> Instant.EPOCH));

  /** What a reconcile does: checks for success, and otherwise starts the task. */
  private boolean poll(String key, MigrationTasks.Task task) {
    boolean succeeded = tasks.hasSucceeded(key);
    tasks.startOnce(ASKER, "move", key, task);
    return succeeded;
  }

  private boolean pollRecent(String key, MigrationTasks.Task task) {
    boolean succeeded = tasks.hasSucceededRecently(key);
    if (!succeeded) {
      tasks.startAgain(ASKER, "move", key, task);
    }
    return succeeded;
  }

  @Test
  void askingStartsNothing() {
    assertFalse(tasks.hasSucceeded("key"));
    assertFalse(tasks.hasSucceededRecently("key"));
    assertFalse(tasks.isBusy("move"));
    assertTrue(work.isEmpty());
  }

  @Test
  void doesEverythingOnceAndTells() {
    tasks.listen(told::add);
    assertFalse(poll("key", () -> done++));
    assertFalse(poll("key", () -> done++));
    assertTrue(tasks.isBusy("move"));
    work.remove().run();
    assertEquals(List.of(ASKER), told);
    assertFalse(tasks.isBusy("move"));
    assertTrue(poll("key", () -> done++));
    assertFalse(poll("another key", () -> done++));
    assertEquals(1, done);
  }

  /** Whoever has slept since may not lead any more. */
  @Test
  void whatWasDoneLongAgoIsDoneAgain() {
    assertFalse(pollRecent("key", () -> done++));
    work.remove().run();
    now = now.plus(MigrationTasks.FRESH);
    assertTrue(pollRecent("key", () -> done++));
    now = now.plusMillis(1);
    assertFalse(pollRecent("key", () -> done++));
    work.remove().run();
    assertTrue(pollRecent("key", () -> done++));
    assertEquals(2, done);
  }

  @Test
  void beginsAgainWhatWasUndone() {
    tasks.startAgain(ASKER, "move", "key", () -> done++);
    tasks.startAgain(ASKER, "move", "key", () -> done++);
    work.remove().run();
    assertTrue(work.isEmpty());
    tasks.startAgain(ASKER, "move", "key", () -> done++);
    work.remove().run();
    assertEquals(2, done);
  }

  @Test
  void triesAgainAfterAWhile() {
    MigrationTasks.Task fails =
        () -> {
          throw new IOException("away");
        };
    assertFalse(poll("key", fails));
    work.remove().run();
    assertEquals(Optional.of("away"), tasks.failure("move"));
    assertFalse(poll("key", () -> done++));
    assertTrue(work.isEmpty());
    now = now.plus(Duration.ofMinutes(2));
    assertEquals(Optional.empty(), tasks.failure("move"));
    assertFalse(poll("key", () -> done++));
    work.remove().run();
    assertTrue(poll("key", () -> done++));
  }

  @Test
  void keepsTheLatestOnly() {
    for (int i = 0; i <= 256; i++) {
      assertFalse(poll("key" + i, () -> done++));
      work.remove().run();
    }
    assertTrue(poll("key256", () -> done++));
    assertFalse(poll("key0", () -> done++));
  }

  @Test
  void anUrgentTaskOvertakesCopies() {
    tasks.startOnce(ASKER, "move", "copy", () -> done++);
    tasks.startUrgent(ASKER, "lift", () -> done++);
    urgent.remove().run();
    assertTrue(tasks.hasSucceeded("lift"));
    assertTrue(tasks.isBusy("move"));
  }
}
