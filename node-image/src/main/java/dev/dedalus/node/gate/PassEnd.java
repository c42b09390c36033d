package dev.dedalus.node.gate;

/** What happens to the changes and the staged messages at the end of a pass. */
public sealed interface PassEnd {
  /** The usual end. */
  PassEnd WRITE = new Write();

  /** The changes go to the WAL, and the messages leave after its fsync. */
  record Write() implements PassEnd {}

  /** The changes stay in memory. The messages leave at once, because none depends on them. */
  record Hold() implements PassEnd {}

  /** The changes go to the prepared file, and the messages leave after its fsync. */
  record Prepare(long number) implements PassEnd {}
}
