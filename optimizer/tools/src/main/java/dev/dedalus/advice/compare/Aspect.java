package dev.dedalus.advice.compare;

import java.util.Set;

/** A respect in which a run of the original must match a run of the edited program. */
enum Aspect {
  /** If a step of the edited program fails, so does one of the original. */
  STEPS,
  /** The original leaves at least as many requests unanswered. */
  ANSWERS,
  /** Clients receive the same messages in the same rounds. */
  REPLIES,
  /** With the same replies, the original stores no data that the edited program lacks. */
  DATA;

  /** Whether two runs match. The tables are those of the edited program. */
  boolean matches(Outcome original, Outcome edited, Set<String> tables) {
    return switch (this) {
      case STEPS -> edited.failure().isEmpty() || original.failure().isPresent();
      case ANSWERS -> original.unanswered() >= edited.unanswered();
      case REPLIES ->
          original.replies().equals(edited.replies())
              && original.notifications().equals(edited.notifications());
      case DATA ->
          REPLIES.matches(original, edited, tables) && original.missingIn(edited, tables).isEmpty();
    };
  }
}
