package dev.dedalus.floor;

import java.time.Duration;

/** The running processes of a store. */
interface Servers extends AutoCloseable {
  /** Lets the store run for some time, and fails if it exits. */
  void runFor(Duration time) throws InterruptedException;

  /** Starts to measure the processes that serve requests. */
  Processes measure();

  @Override
  void close();
}
