package dev.dedalus.router.memory;

/**
 * The division of a router's heap among everything that grows with the load, in bytes.
 *
 * @param tls whether clients use TLS, which doubles the size of a connection
 */
public record RouterMemory(long heapBytes, boolean tls) {
  /** The program, remembered keys and ids, cached tokens, spare requests and frame readers. */
  static final long FIXED_BYTES = 24L << 20;

  /** The one body or reply that the router's thread converts from or to JSON. */
  public static final long CONVERSION_BYTES = 56L << 20;

  /** A connection with its session and without buffered data. */
  static final int CONNECTION_BYTES = 6 << 10;

  /** Creates the budget of a router without TLS. */
  public RouterMemory(long heapBytes) {
    this(heapBytes, false);
  }

  /** Returns the budget for the heap of this JVM. */
  public static RouterMemory ofProcess() {
    return new RouterMemory(Runtime.getRuntime().maxMemory());
  }

  /** Returns the number of connections that fit. */
  public long connections() {
    return share(25) / CONNECTION_BYTES;
  }

  /** With TLS, the connections take a second quarter, which is a third of every pool. */
  private long pool(int percent) {
    return tls ? share(percent) / 3 * 2 : share(percent);
  }

  long smallRequestBytes() {
    return pool(12);
  }

  long largeRequestBytes() {
    return pool(20);
  }

  long bodyBytes() {
    return pool(13);
  }

  long fragmentBytes() {
    return pool(6);
  }

  long unreadBytes() {
    return pool(20);
  }

  long waitingBytes() {
    return pool(4);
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
