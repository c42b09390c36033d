package dev.dedalus.engine.operators;

/** The sinks for rules that do not add a row to the current tick. */
public final class HeadSinks {
  private HeadSinks() {}

  /** A sink that also accepts rows for the next tick. */
  interface NextTickSink extends HeadSink {
    /** Derives the row for the next tick only. */
    void deriveNext();

    /** Adds (1) or retracts (-1) an incremental derivation of the row for the next tick. */
    void supportNext(int sign);
  }

  /** The sink of a next-tick rule. */
  public record NextTick(NextTickSink store) implements HeadSink {
    @Override
    public long[] key() {
      return store.key();
    }

    @Override
    public void derive() {
      store.deriveNext();
    }

    @Override
    public void support(int sign) {
      store.supportNext(sign);
    }
  }

  /** The sink of a deletion rule, which is always transient. */
  public record Delete(CountedRelation rows) implements HeadSink {
    @Override
    public long[] key() {
      return rows.key();
    }

    @Override
    public void derive() {
      rows.delete(rows.find());
    }

    @Override
    public void support(int sign) {
      throw new IllegalStateException("an incremental rule deleted a row");
    }
  }

  /** The sink of a forget rule. */
  public record Forget(CountedRelation rows) implements HeadSink {
    @Override
    public long[] key() {
      return rows.key();
    }

    @Override
    public void derive() {
      rows.forgettable.allow(1);
    }

    @Override
    public void support(int sign) {
      rows.forgettable.allow(sign);
    }
  }
}
