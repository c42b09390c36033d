package dev.dedalus.health;

/**
 * The destination of a process's log messages. Any thread may write.
 *
 * <p>A log that does not distinguish levels, such as a lambda, receives every message through
 * {@link #warn}. A class that writes at only one level takes a {@code Consumer<String>} instead.
 */
@FunctionalInterface
public interface Log {
  /** Reports a problem with which the process keeps running. */
  void warn(String message);

  /** Reports a normal event, or the end of a problem. */
  default void info(String message) {
    warn(message);
  }

  /** Reports a problem that stops the process, or that blocks it until a user acts. */
  default void error(String message) {
    warn(message);
  }
}
