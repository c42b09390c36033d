package dev.dedalus.engine;

import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The rows of a standing aggregate that only counts or sums them, where none has two derivations:
 * they stand nowhere.
 */
final class Counted implements Head {
  private final long[] key;
  private final Turns turns;
  private final int number;
  private @Nullable Grouping groups;
  private int stage;

  Counted(int width, Turns turns, int number) {
    this.key = new long[width];
    this.turns = turns;
    this.number = number;
  }

  /** Says who counts, and in which stage of a tick. */
  void by(Grouping grouping, int in) {
    groups = grouping;
    stage = in;
  }

  @Override
  public long[] key() {
    return key;
  }

  @Override
  public void derive() {
    throw new IllegalStateException("a momentary rule derives what stands");
  }

  @Override
  public void support(int sign) {
    if (sign > 0) {
      turns.count(number);
    }
    Objects.requireNonNull(groups).mark(key, 0, sign);
    turns.add(stage);
  }
}
