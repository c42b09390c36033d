package dev.dedalus.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.frame.WireInput;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import org.junit.jupiter.api.Test;

class GroupCommitTest {
  private static final int CHANGE_HEAD_BYTES = 6;

  private final RecordingSender sender = new RecordingSender();
  private final Queue<Runnable> inFlight = new ArrayDeque<>();
  private final GroupCommit commit =
      new GroupCommit((changes, life, durable) -> {
        sender.posted.add("write " + changes.size());
        inFlight.add(() -> {
          changes.clear();
          durable.run();
        });
      });

  private void change(int bytes) {
    byte[] row = new byte[bytes - CHANGE_HEAD_BYTES];
    commit.changes().add(0, true, new WireInput(row, 0, row.length));
  }

  private void pass(int bytes) {
    change(bytes);
    commit.endPass(sender);
  }

  @Test
  void messagesLeaveAfterTheirWrite() {
    pass(10);
    assertEquals(List.of("write 10"), sender.taken());

    inFlight.remove().run();
    assertEquals(List.of("flush"), sender.taken());
  }

  @Test
  void passesThatOverlapAWriteWaitForTheNextWrite() {
    pass(10);
    for (int bytes : List.of(20, 30)) {
      assertTrue(commit.tryOverlap(sender));
      pass(bytes);
    }
    inFlight.remove().run();
    assertEquals(List.of("write 10", "mark", "flush marked"), sender.taken());

    commit.endPass(sender);
    assertEquals(List.of("write 50"), sender.taken());
    inFlight.remove().run();
    assertEquals(List.of("flush"), sender.taken());
  }

  @Test
  void aPassWithoutChangesWaitsForTheWriteThatItOverlaps() {
    pass(10);
    assertTrue(commit.tryOverlap(sender));
    commit.endPass(sender);
    assertEquals(List.of("write 10", "mark"), sender.taken());

    inFlight.remove().run();
    commit.endPass(sender);
    assertEquals(List.of("flush marked", "flush"), sender.taken());
  }

  @Test
  void theChangesOfAPassThatNeverEndsAreNotWritten() {
    pass(10);
    assertTrue(commit.tryOverlap(sender));
    change(20);

    inFlight.remove().run();

    assertEquals(List.of("write 10", "mark", "flush marked"), sender.taken());
  }

  @Test
  void theNumberOfOverlappingPassesIsLimited() {
    pass(10);
    for (int i = 0; i < GroupCommit.OVERLAPS_MAX; i++) {
      assertTrue(commit.tryOverlap(sender));
      pass(10);
    }
    assertFalse(commit.tryOverlap(sender));
  }

  @Test
  void theSizeOfOverlappingChangesIsLimited() {
    pass(10);
    assertTrue(commit.tryOverlap(sender));
    pass(GroupCommit.OVERLAP_BYTES_MAX);
    assertFalse(commit.tryOverlap(sender));
  }
}
