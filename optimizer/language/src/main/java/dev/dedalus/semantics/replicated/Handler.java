package dev.dedalus.semantics.replicated;

import dev.dedalus.semantics.Relation;
import dev.dedalus.semantics.ReplicatedService;
import dev.dedalus.semantics.ReplicatedService.ServiceRule;
import dev.dedalus.syntax.Span;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;

/**
 * One kind of transaction of a service.
 *
 * @param key the field of the trigger that selects the shard, numbered from 0
 * @param rules the author's rules that the trigger can cause, without those of views
 * @param effects the effects that those rules can have
 */
record Handler(Trigger trigger, OptionalInt key, List<ServiceRule> rules, List<Effect> effects) {

  Handler {
    rules = List.copyOf(rules);
    effects = List.copyOf(effects);
  }

  /**
   * The form in which a trigger is logged, or a reply is stored.
   *
   * @param tag identifies the message and its columns in stored data
   * @param fields the columns, without the client and the id
   * @param span the declaration
   */
  record Message(String name, long tag, List<Relation.Column> fields, Span span) {
    Message {
      fields = List.copyOf(fields);
    }
  }

  /** The event that starts a transaction. */
  sealed interface Trigger {
    Message message();
  }

  /** A request of a client, which waits for one of these replies. They include {@code reject}. */
  record Request(
      Message message, List<Message> replies, Optional<Message> otherwise, List<Message> waits)
      implements Trigger {
    Request {
      replies = List.copyOf(replies);
      waits = List.copyOf(waits);
    }
  }

  /** A message from a key. */
  record Delivery(Message message) implements Trigger {}

  /** A row of a table with {@code fires at} that is due. */
  record Firing(Message message, ReplicatedService.Table table) implements Trigger {}

  /** A result of a transaction. */
  sealed interface Effect {}

  /** An effect that needs a log entry, and happens only if the transaction commits. */
  sealed interface Change extends Effect {}

  record Write(String table) implements Change {}

  record Delete(String table) implements Change {}

  record Send(String channel) implements Change {}

  /** A reply, which a client can also get from a transaction that does not commit. */
  record Reply(String name) implements Effect {}

  /** Whether it bypasses the log. Any other handler is a command. */
  boolean isRead() {
    return trigger instanceof Request && effects.stream().noneMatch(Change.class::isInstance);
  }

  boolean sends() {
    return effects.stream().anyMatch(Send.class::isInstance);
  }

  boolean canWait() {
    return trigger instanceof Request request && !request.waits().isEmpty();
  }

  boolean readsTime() {
    return rules.stream().anyMatch(rule -> rule.reads(ReplicatedService.NOW));
  }
}
