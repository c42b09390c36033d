package dev.dedalus.transport;

/** Predictable epochs that peers accept. */
public final class TestEpochs {
  private TestEpochs() {}

  /** Returns an epoch of the current protocol level, with a small number as its random part. */
  public static Epoch of(long startMillis, int tieBreaker) {
    return new Epoch(startMillis, 0xded41e7e_30000000L | tieBreaker);
  }
}
