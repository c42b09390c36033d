package dev.dedalus.operator.validate;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.dedalus.operator.validate.LibraryState.Update;
import org.junit.jupiter.api.Test;

class LibraryUpdatesTest {
  @Test
  void aProgramIsComparedOnceUntilItsEntryIsEvicted() {
    LibraryUpdates updates = new LibraryUpdates();
    assertEquals(Update.CHANGES_PROGRAM, updates.of("a", () -> Update.CHANGES_PROGRAM));
    assertEquals(Update.CHANGES_PROGRAM, updates.of("a", () -> Update.NONE));

    for (int other = 0; other < LibraryUpdates.ENTRIES_MAX; other++) {
      updates.of("other-" + other, () -> Update.NONE);
    }

    assertEquals(Update.NONE, updates.of("a", () -> Update.NONE));
  }
}
