package dev.dedalus.operator.validate;

import dev.dedalus.library.LibraryRevision;
import java.util.Optional;

/**
 * The relation of a protocol to the revisions of the library.
 *
 * @param running the revision of the active plan, or the latest if no plan is active
 * @param update what the latest revision would change in the program that the spec asks for
 */
public record LibraryState(LibraryRevision running, Update update) {
  /** The effect of adopting the latest revision. */
  public enum Update {
    NONE,
    CHANGES_PROGRAM,
    /** The program changes, and gains a {@code sharded by} declaration. */
    ADDS_SHARDING
  }

  /** Whether the latest revision would change the program. */
  public boolean hasUpdate() {
    return update != Update.NONE;
  }

  /** Returns a sentence that announces the update, if there is one. */
  public Optional<String> announcement() {
    return hasUpdate()
        ? Optional.of(announcement(LibraryRevision.LATEST.number()))
        : Optional.empty();
  }

  /** Returns the sentence that announces a revision. */
  public static String announcement(int revision) {
    return "library revision %s is available; set spec.program.libraryRevision to %s to adopt it"
        .formatted(revision, revision);
  }
}
