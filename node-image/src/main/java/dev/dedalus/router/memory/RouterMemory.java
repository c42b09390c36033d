package dev.dedalus.router.memory;

/** The division of a router's heap among everything that grows with the load, in bytes. */
public record RouterMemory(long heapBytes) {
  /** The program, remembered keys and ids, cached tokens, spare requests and frame readers. */
  static final long FIXED_BYTES = 24L << 20;

  /** The one body or reply that the router's thread converts from or to JSON. */
  public static final long CONVERSION_BYTES = 56L << 20;

  /** A connection with its session and without buffered data. */
  static final int CONNECTION_BYTES = 6 << 10;

  /** Returns the budget for the heap of this JVM. */
  public static RouterMemory ofProcess() {
    return new RouterMemory(Runtime.getRuntime().maxMemory());
  }

  /** Returns the number of connections that fit. */
  public long connections() {
    return share(25) / CONNECTION_BYTES;
  }

  long smallRequestBytes() {
    return share(12);
  }

  long largeRequestBytes() {
    return share(22);
  }

  long bodyBytes() {
    return share(13);
  }

  long fragmentBytes() {
    return share(6);
  }

  long unreadBytes() {
    return share(22);
  }

  /**
   * A tenth of the heap stays free. A heap below 160 MiB lacks part of the space for conversions.
   */
  private long share(int percent) {
    long divided =
        Math.max(heapBytes / 10 * 4, heapBytes / 10 * 9 - FIXED_BYTES - CONVERSION_BYTES);
    return divided / 100 * percent;
  }
}
