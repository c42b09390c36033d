package dev.dedalus.gate;

import dev.dedalus.value.Fact;

/** Receives the changes to the rows that a logged gate stores in a node's WAL. */
@FunctionalInterface
public interface Journal {
  /** Records an insertion, or the deletion of an earlier row. */
  void change(Fact fact, boolean isInsertion);
}
