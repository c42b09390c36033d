package dev.dedalus.node.gate;

import dev.dedalus.value.Row;

/** The output of the ends of keyed and joint gates. */
public interface GateWriter {
  /** Receives the encoded messages. */
  interface Sink {
    /** Stages a message for the named node. */
    void send(String to, String relation, Row row);
  }
}
