package dev.dedalus.rewrite;

import dev.dedalus.placement.Part;
import dev.dedalus.placement.Placement;

/**
 * Repeats look-ups for a step whose precondition is known to hold. A refusal at this point is an
 * internal error.
 */
final class Admissible {
  private Admissible() {}

  /** A look-up that can refuse a step. */
  interface Found<T> {
    T get() throws RefusedException;
  }

  static <T> T of(Found<T> found) {
    try {
      return found.get();
    } catch (RefusedException refused) {
      throw new IllegalArgumentException("not admissible: " + refused.getMessage(), refused);
    }
  }

  static Split split(Placement placement, Step step) {
    return of(() -> Split.of(placement, step));
  }

  static Part part(Placement placement, Step step) {
    return of(() -> WholePart.of(placement, step));
  }
}
