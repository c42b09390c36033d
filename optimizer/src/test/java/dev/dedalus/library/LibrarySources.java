package dev.dedalus.library;

import dev.dedalus.testing.Tested;

/** The library, and the files of earlier revisions whose real bugs the fault search must find. */
public enum LibrarySources {
  LATEST,
  /** Only {@code kv}, whose first election can hang. */
  REVISION_3,
  /**
   * Only {@code kv}, which can lose writes with one disk, and {@code lock}, whose leases can end
   * early.
   */
  REVISION_6;

  /** Returns the text of a program. */
  public String text(String program) {
    return this == LATEST ? ProgramLibrary.text(program).orElseThrow() : file(program + ".ded");
  }

  /** Returns the text of an included file. */
  String file(String path) {
    return switch (this) {
      case LATEST -> ProgramLibrary.file(path).orElseThrow();
      case REVISION_3 -> Tested.resource("/dev/dedalus/library/revision-3/" + path);
      case REVISION_6 -> Tested.resource("/dev/dedalus/library/revision-6/" + path);
    };
  }
}
