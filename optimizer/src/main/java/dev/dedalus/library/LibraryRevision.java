package dev.dedalus.library;

/**
 * A released state of the library's texts. A running protocol stays on its revision until its
 * manifest asks for another one (docs/operate/upgrades.md).
 *
 * <p>The texts of the latest revision are in the resource directory {@code library}. For an earlier
 * revision N, {@code library-revisions/N} holds the files that revision N + 1 changed. Those files
 * must never be edited.
 */
public record LibraryRevision(int number) {
  /** The revision of plans that record none. */
  public static final LibraryRevision FIRST = new LibraryRevision(1);

  /** The revision with which new protocols start. */
  public static final LibraryRevision LATEST = new LibraryRevision(6);

  /** Whether {@code lib/raft} exists, on which replicated components run. */
  public boolean hasRaft() {
    return number >= 4;
  }

  /** Whether the form {@code service} exists. Revision 4 also has its own expansion. */
  public boolean hasServices() {
    return number >= 5;
  }

  /**
   * Whether messages and timers have flow control. A timer whose transaction fails is then
   * suspended, and not deleted.
   */
  public boolean hasFlowControl() {
    return number >= 6;
  }

  /** Whether this build contains the revision. */
  public boolean isKnown() {
    return number >= FIRST.number && number <= LATEST.number;
  }
}
