package dev.dedalus.node.gate;

import dev.dedalus.evaluate.Message;
import dev.dedalus.node.flow.MessageSender;
import dev.dedalus.node.flow.ValueBytes;
import java.util.ArrayList;
import java.util.List;

/** Sends the messages of steps, and holds those of a joint step until its commit. */
final class UncommittedMessages {
  private final MessageSender sender;
  private final UnsentMessages executor;
  private final List<Message> messages = new ArrayList<>();
  private int unsent;
  private long bytes;

  UncommittedMessages(MessageSender sender, UnsentMessages executor) {
    this.sender = sender;
    this.executor = executor;
  }

  /**
   * Takes the messages of a step.
   *
   * @param inExecutor the number of further messages that the rule executor holds
   */
  void add(List<Message> sends, int inExecutor, boolean isCommitted) {
    if (isCommitted) {
      sends.forEach(sender::send);
      executor.send(inExecutor);
    } else {
      messages.addAll(sends);
      unsent += inExecutor;
      sends.forEach(message -> bytes += ValueBytes.of(message.row()));
    }
  }

  /** Sends the held messages. */
  void commit() {
    add(messages, unsent, true);
    messages.clear();
    unsent = 0;
    bytes = 0;
  }

  long bytes() {
    return bytes + executor.unsentBytes();
  }
}
