package dev.dedalus.trace;

import dev.dedalus.trace.Derivation.Origin;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The derivations of a run in the order of their discovery, and the budget for finding more. */
final class DerivationList {
  private final List<Derivation> all = new ArrayList<>();
  private final TraceLimits limits;
  private long visitsLeft;
  private long abandonedSearches;

  DerivationList(TraceLimits limits) {
    this.limits = limits;
    this.visitsLeft = limits.visits();
  }

  /** Adds a derivation, and returns its position. */
  int add(Derivation derivation) {
    all.add(derivation);
    return all.size() - 1;
  }

  /** Adds a row or message that no rule has derived, and returns its position. */
  int add(String text, int event, Origin origin, List<Integer> premises) {
    return add(new Derivation(cut(text), event, origin, Optional.empty(), premises, List.of(), 0));
  }

  Derivation get(int position) {
    return all.get(position);
  }

  List<Derivation> all() {
    return all;
  }

  int premisesMax() {
    return limits.premises();
  }

  /** Shortens the text of a row to its limit, without splitting a surrogate pair. */
  String cut(String text) {
    int end = limits.rowCharacters();
    if (text.length() <= end) {
      return text;
    }
    return text.substring(0, Character.isLowSurrogate(text.charAt(end)) ? end - 1 : end) + " ..";
  }

  /** Returns the budget of one search. Each run of it counts a visit, or throws at the limit. */
  Runnable newSearch() {
    long[] left = {limits.visitsPerRow()};
    return () -> {
      if (--left[0] < 0 || --visitsLeft < 0) {
        abandonedSearches++;
        throw new SearchLimitException();
      }
    };
  }

  long abandonedSearches() {
    return abandonedSearches;
  }

  /** Ends a search that has used up its budget. */
  static final class SearchLimitException extends RuntimeException {
    private static final long serialVersionUID = 1;

    private SearchLimitException() {
      super(null, null, false, false);
    }
  }
}
