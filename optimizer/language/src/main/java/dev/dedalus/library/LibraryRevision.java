package dev.dedalus.library;

/**
 * A version of the library's texts. A stored plan records the revision that it was compiled with,
 * and runs without the library, because it holds the whole expanded program.
 *
 * <p>Programs compile with {@link #LATEST}, whose texts are in the resource directory {@code
 * library}. The only other revision that compiles is {@link #FIRST}.
 */
public record LibraryRevision(int number) {
  /**
   * The revision of plans that record none. Its texts are kept only to adopt volumes of release 2,
   * which have no record of their plan.
   */
  public static final LibraryRevision FIRST = new LibraryRevision(1);

  /** The revision with which programs are compiled. */
  public static final LibraryRevision LATEST = new LibraryRevision(7);
}
