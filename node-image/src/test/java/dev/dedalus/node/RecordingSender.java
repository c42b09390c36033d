package dev.dedalus.node;

import dev.dedalus.evaluate.Message;
import dev.dedalus.node.flow.MessageSender;
import dev.dedalus.node.gate.UnsentMessages;
import dev.dedalus.placement.Gate;
import dev.dedalus.value.Row;
import java.util.ArrayList;
import java.util.List;

/** Records what a node sends and flushes. */
final class RecordingSender implements MessageSender, UnsentMessages {
  final List<String> posted = new ArrayList<>();
  boolean blocked;
  boolean held;

  /** What was noted since it was asked last. */
  List<String> taken() {
    List<String> taken = List.copyOf(posted);
    posted.clear();
    return taken;
  }

  @Override
  public void send(Message message) {
    posted.add(message.relation() + message.row());
  }

  @Override
  public void send(int messages) {
    if (messages > 0) {
      posted.add(messages + " of the machine");
    }
  }

  /** Records the messages of the gates in {@link GateFixtures}, except the rows of batches. */
  @Override
  public void toPeer(String name, String relation, Row row) {
    Gate gate = GateFixtures.SEALED;
    if (relation.equals(gate.end().name())) {
      posted.add("batch " + row.get(0));
    } else if (relation.equals(gate.released().name())) {
      posted.add("release " + row.get(0));
    } else if (relation.equals(gate.taken().name())) {
      posted.add(name + " " + row.get(0) + " taken");
    } else if (relation.equals(gate.sealed("log"))) {
      posted.add(name + " " + row.get(0) + " log" + row.slice(2, row.arity()));
    }
  }

  @Override
  public void holdArrivals(boolean tooMany) {
    held = tooMany;
  }

  @Override
  public void mark() {
    posted.add("mark");
  }

  @Override
  public void flushMarked() {
    posted.add("flush marked");
  }

  @Override
  public void flush() {
    posted.add("flush");
  }

  @Override
  public boolean isBlocked() {
    return blocked;
  }
}
