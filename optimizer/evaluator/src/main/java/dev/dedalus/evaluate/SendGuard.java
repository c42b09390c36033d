package dev.dedalus.evaluate;

/**
 * Decides whether a node has room for the messages that a delivery or a firing sends. An engine
 * asks only for a plan {@link Containment#guardsSends without flow control}, and only while the
 * transaction may wait. It abandons a refused transaction as {@code busy}.
 */
@FunctionalInterface
public interface SendGuard {
  /** Admits every transaction. */
  SendGuard NONE = (_, _) -> true;

  /**
   * Returns whether the transaction may commit, and if so counts its growth.
   *
   * @param messages the number of its messages, at least 1
   * @param bytes a high estimate of the memory that its rows will need
   */
  boolean tryAdmit(long messages, long bytes);
}
