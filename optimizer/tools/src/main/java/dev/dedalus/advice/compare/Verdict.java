package dev.dedalus.advice.compare;

import java.util.List;

/**
 * The result of {@link EditComparison#compare}. Each text is a clause in lower case without a full
 * stop. A history has one event on each line, without indentation.
 */
public sealed interface Verdict {
  /**
   * The original can produce every history that the edited program produced. This is not a proof.
   *
   * @param tried can follow "no difference was found in"
   */
  record NoDifference(String tried) implements Verdict {}

  /**
   * The edited program works, but clients can tell it from the original.
   *
   * @param notice what clients could notice
   * @param history a run of the edited program that no run of the original matched
   */
  record Differs(String notice, List<String> history) implements Verdict {
    public Differs {
      history = List.copyOf(history);
    }
  }

  /**
   * The edit must not be suggested.
   *
   * @param reason can follow "because"
   * @param history empty if the reason follows from the program's text
   */
  record Broken(String reason, List<String> history) implements Verdict {
    public Broken {
      history = List.copyOf(history);
    }
  }

  /**
   * The comparison showed neither a difference nor agreement.
   *
   * @param reason can follow "because"
   */
  record Inconclusive(String reason) implements Verdict {}
}
