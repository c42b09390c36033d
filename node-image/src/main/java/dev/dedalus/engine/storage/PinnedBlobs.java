package dev.dedalus.engine.storage;

import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.function.LongConsumer;

/**
 * Keeps the blobs of deferred messages alive. A pin is no reference, so a sweep notices when the
 * last row has given up a blob, which from then on takes memory only because of these messages.
 */
public final class PinnedBlobs {
  private final BlobPool pool;
  private final Map<Integer, Pin> pins = new HashMap<>();
  private LongConsumer retained = _ -> {};

  private static final class Pin {
    int count;
    long retainedBytes;
  }

  PinnedBlobs(BlobPool pool) {
    this.pool = pool;
  }

  /** Reports each change in the size of the blobs that only pins keep alive. */
  public void reportTo(LongConsumer listener) {
    retained = listener;
  }

  /** Adds a pin to a blob. */
  public void pin(int handle) {
    pins.computeIfAbsent(handle, _ -> new Pin()).count++;
  }

  /** Removes a pin from a blob. */
  public void unpin(int handle) {
    Pin pin = Objects.requireNonNull(pins.get(handle));
    if (--pin.count == 0) {
      pins.remove(handle);
      retained.accept(-pin.retainedBytes);
      // This offers the blob to the next sweep, unless a row refers to it.
      pool.retain(handle);
      pool.release(handle);
    }
  }

  /** Takes over an unreferenced blob if it is pinned. */
  boolean tryRetain(int handle) {
    Pin pin = pins.isEmpty() ? null : pins.get(handle);
    if (pin != null && pin.retainedBytes == 0) {
      pin.retainedBytes = pool.length(handle);
      retained.accept(pin.retainedBytes);
    }
    return pin != null;
  }
}
