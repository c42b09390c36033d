package dev.dedalus.semantics;

import java.util.Optional;

/**
 * The version of the {@link RouterProtocol} for messages and timers. A plan holds the expanded
 * program without its library revision, so the version follows from the program's facts.
 */
public enum CourierVersion {
  /** That of library revision 5, whose rules do not limit what a delivery or a firing sends. */
  UNLIMITED,
  /** That of library revision 6, in which each delivery and firing has an allowance. */
  FLOW_CONTROL;

  /** Returns the version of a program, or empty if it has neither channels nor timers. */
  public static Optional<CourierVersion> of(CheckedProgram program) {
    if (RouterProtocol.facts(program, RouterProtocol.HANDLER).isEmpty()) {
      return Optional.empty();
    }
    return Optional.of(
        RouterProtocol.facts(program, RouterProtocol.STAGE).isEmpty() ? UNLIMITED : FLOW_CONTROL);
  }
}
