package dev.dedalus.trace;

/**
 * Bounds the memory and time that one trace takes. A trace says which limits it has reached.
 *
 * @param characters of all lines; later events are only counted
 * @param rowChanges of all ticks; later steps are recorded without their rows
 * @param visitsPerRow the rows and range values that the search for one derivation may try
 * @param visits the same for all derivations together
 * @param premises the facts that one derivation lists; further ones are only counted
 * @param rowCharacters of one row in a derivation; the rest is cut off
 */
record TraceLimits(
    long characters,
    long rowChanges,
    long visitsPerRow,
    long visits,
    int premises,
    int rowCharacters) {
  static final TraceLimits STANDARD =
      new TraceLimits(20_000_000, 500_000, 200_000, 10_000_000, 100, 2_000);
}
