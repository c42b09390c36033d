package dev.dedalus.floor;

/** The running processes of a store. */
interface Servers extends AutoCloseable {
  /** Starts to measure the processes that serve requests. */
  Processes measure();

  @Override
  void close();
}
