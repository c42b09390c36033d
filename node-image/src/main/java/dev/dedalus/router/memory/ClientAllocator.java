package dev.dedalus.router.memory;

import io.netty.buffer.AbstractByteBufAllocator;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.UnpooledHeapByteBuf;

/** Allocates the buffers of client connections. Only a read from the socket uses direct memory. */
final class ClientAllocator extends AbstractByteBufAllocator {
  static final ClientAllocator INSTANCE = new ClientAllocator();

  private ClientAllocator() {}

  /** Returns a buffer for a decoder. It is not pooled, so it takes no more than its capacity. */
  @Override
  public ByteBuf buffer(int capacity) {
    return heapBuffer(capacity, Integer.MAX_VALUE);
  }

  /** Returns a pooled buffer for output, which is usually sent at once. */
  @Override
  public ByteBuf heapBuffer(int capacity) {
    return ByteBufAllocator.DEFAULT.heapBuffer(capacity);
  }

  @Override
  public ByteBuf ioBuffer(int capacity) {
    return directBuffer(capacity);
  }

  /** Returns false, because a channel would otherwise copy its unsent output to direct memory. */
  @Override
  public boolean isDirectBufferPooled() {
    return false;
  }

  @Override
  protected ByteBuf newHeapBuffer(int capacity, int capacityMax) {
    return new UnpooledHeapByteBuf(this, capacity, capacityMax);
  }

  @Override
  protected ByteBuf newDirectBuffer(int capacity, int capacityMax) {
    return ByteBufAllocator.DEFAULT.directBuffer(capacity, capacityMax);
  }
}
