package dev.dedalus.function;

/**
 * A function with one result that follows from the canonical bytes of its arguments: nodes call it
 * without making values.
 */
public sealed interface BytesFunction extends ProgramFunction
    permits ByteSize, HashFunction, Sealing, Sign, Verify {
  /** A place that calls it, on one thread; it keeps what it has prepared for the last key. */
  Site site();

  /** Computes what {@link #apply} does. */
  interface Site {
    /**
     * Whether there is a result.
     *
     * @param bytes the arguments, one after the other from 0 on
     * @param ends where each ends
     */
    boolean call(byte[] bytes, int[] ends, Result result);
  }

  /** Takes a result. */
  interface Result {
    /** An int, or a bool as 0 or 1. */
    void number(long number);

    /** Bytes. */
    void bytes(byte[] bytes);
  }
}
