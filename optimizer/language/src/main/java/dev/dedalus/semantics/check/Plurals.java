package dev.dedalus.semantics.check;

/** Formats a number with a singular or plural noun for diagnostics. */
final class Plurals {
  private Plurals() {}

  /** {@code 1 column}, {@code 2 columns}. */
  static String of(int number, String noun) {
    return number + " " + noun + (number == 1 ? "" : "s");
  }
}
