package dev.dedalus.engine.operators;

import dev.dedalus.engine.storage.BlobPool;
import dev.dedalus.engine.storage.CanonicalDecoder;

/**
 * One call site of {@code unpack_element}. It remembers where the last element ended, so reading
 * all elements in order takes linear time.
 */
final class ElementReader implements LeafFunction {
  private final CanonicalDecoder decoder;
  private final BlobPool blobs;

  /** The packed value of the last call. Its handle may be reused after the next sweep. */
  private int packed;

  private long sweeps;

  /** The number of an element of that value, and its offset in the value. */
  private long number;

  private int offset;

  ElementReader(CanonicalDecoder decoder, BlobPool blobs) {
    this.decoder = decoder;
    this.blobs = blobs;
  }

  @Override
  public boolean scansArguments() {
    return false;
  }

  @Override
  public boolean apply(long[] arguments, long[] result) {
    long wanted = arguments[1];
    if (arguments[0] != packed || sweeps != blobs.sweeps() || wanted < number) {
      packed = (int) arguments[0];
      sweeps = blobs.sweeps();
      number = 0;
      offset = 0;
    }
    byte[] page = blobs.page(packed);
    int start = blobs.offset(packed);
    int end = start + blobs.length(packed);
    while (number <= wanted) {
      int from = start + offset;
      int next = CanonicalDecoder.elementEnd(page, from, end);
      if (next < 0) {
        return false;
      }
      offset = next - start;
      if (number++ == wanted) {
        return decoder.read(page, from + Integer.BYTES, next, result, 0);
      }
    }
    return false;
  }
}
