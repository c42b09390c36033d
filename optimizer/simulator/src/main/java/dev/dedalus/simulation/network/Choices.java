package dev.dedalus.simulation.network;

import java.util.SplittableRandom;

/** The choices of a simulated network. They are random until a caller fixes them. */
final class Choices {
  private SplittableRandom random;
  private boolean fixed;
  private int index;
  private int forgetting;

  Choices(long seed) {
    this.random = new SplittableRandom(seed);
  }

  /**
   * Fixes all further choices: every number is the index, and every coin is false.
   *
   * @param forgetting as in {@link ManualScheduling#deliver}
   */
  void fix(int index, int forgetting) {
    this.fixed = true;
    this.index = index;
    this.forgetting = forgetting;
    if (forgetting > ManualScheduling.FORGET_NONE) {
      random = new SplittableRandom(forgetting);
    }
  }

  int nextInt(int bound) {
    return fixed ? index % bound : random.nextInt(bound);
  }

  boolean nextBoolean() {
    return !fixed && random.nextBoolean();
  }

  /** Chooses whether a node drops a row that it may forget. */
  boolean forgets() {
    return (fixed && forgetting <= ManualScheduling.FORGET_NONE)
        ? forgetting == ManualScheduling.FORGET_ALL
        : random.nextBoolean();
  }
}
