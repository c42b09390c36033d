package dev.dedalus.operator.validate;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Supplier;

/**
 * Caches what the latest library revision would change in a program, because finding that out
 * checks the program a second time. Retains the latest {@value #ENTRIES_MAX} results.
 */
public final class LibraryUpdates {
  static final int ENTRIES_MAX = 10_000;

  private final Map<String, LibraryState.Update> byInputs = new LinkedHashMap<>(16, 0.75f, true);

  /** Returns the cached result for a hash of inputs, or computes it without holding a lock. */
  LibraryState.Update of(String inputsHash, Supplier<LibraryState.Update> comparison) {
    synchronized (this) {
      LibraryState.Update known = byInputs.get(inputsHash);
      if (known != null) {
        return known;
      }
    }
    LibraryState.Update update = comparison.get();
    synchronized (this) {
      byInputs.put(inputsHash, update);
      if (byInputs.size() > ENTRIES_MAX) {
        byInputs.remove(byInputs.keySet().iterator().next());
      }
    }
    return update;
  }
}
