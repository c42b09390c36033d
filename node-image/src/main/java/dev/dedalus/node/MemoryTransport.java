package dev.dedalus.node;

import dev.dedalus.transport.Transport;

/** A transport within one thread, without acknowledgements or backpressure. */
interface MemoryTransport extends Transport {
  @Override
  default void taken() {}

  @Override
  default void flush() {}

  @Override
  default boolean isBlocked() {
    return false;
  }

  @Override
  default void hold(boolean tooMany) {}
}
