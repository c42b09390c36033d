package dev.dedalus.semantics;

import java.util.Optional;

/**
 * The version of the {@link RouterProtocol} for messages and timers. A plan holds the expanded
 * program without its library revision, so the version follows from the program's relations.
 */
public enum CourierVersion {
  /** That of library revision 5, whose rules do not limit what a delivery or a firing sends. */
  UNLIMITED,
  /** That of library revision 6, in which each delivery and firing has an allowance. */
  FLOW_CONTROL;

  /** A relation of revision 5, whose text is frozen. Later revisions do not limit dead letters. */
  private static final String ONLY_IN_REVISION_5 = "raft::dead_letters_full";

  /** Returns the version of a program, or empty if it has neither channels nor timers. */
  public static Optional<CourierVersion> of(CheckedProgram program) {
    if (RouterProtocol.facts(program, RouterProtocol.HANDLER).isEmpty()) {
      return Optional.empty();
    }
    boolean isRevision5 =
        program.components().stream()
            .anyMatch(component -> component.relations().containsKey(ONLY_IN_REVISION_5));
    return Optional.of(isRevision5 ? UNLIMITED : FLOW_CONTROL);
  }
}
