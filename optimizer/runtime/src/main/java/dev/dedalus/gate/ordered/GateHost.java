package dev.dedalus.gate.ordered;

import dev.dedalus.evaluate.Message;
import dev.dedalus.value.Row;

/** The node that runs one end of a gate. */
public interface GateHost {
  /** Stages a message of the program. */
  void send(Message message);

  /** Stages a message for a node, by its physical name. Gate messages must keep their order. */
  void toPeer(String name, String relation, Row row);

  /** Returns the heap space of a row's values. */
  long bytes(Row row);
}
