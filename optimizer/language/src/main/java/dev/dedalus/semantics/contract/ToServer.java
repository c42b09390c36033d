package dev.dedalus.semantics.contract;

import dev.dedalus.value.Value.BytesValue;
import dev.dedalus.value.Value.ClientValue;
import java.util.List;

/**
 * The messages from a router to the servers of a shard. Each is a row of the channel in {@code
 * lib/raft} that has its {@linkplain RouterProtocol#name name}, after the router's session. A
 * message with an {@code id} gets a reply with that id.
 *
 * <p>An <em>allowance</em> limits the growth of a transaction, in bytes. A transaction
 * <em>multiplies</em> if it sends more than it consumes.
 */
public sealed interface ToServer {
  /** Asks for {@link ToRouter.Notification}s for a while. */
  record Subscribe() implements ToServer {}

  /** Asks for a {@link ToRouter.Status}, and applies for being the shard's courier. */
  record PollStatus(boolean preferred, boolean purging) implements ToServer {}

  /** Asks for the {@link ToRouter.Mail} to a target shard that follows a letter's number. */
  record CollectMail(long target, long after, long limit, long founded) implements ToServer {}

  /** Has the letters of another shard executed or parked. */
  record Deliver(long id, List<Delivery> messages) implements ToServer {}

  /** A {@link ToRouter.Letter} with its allowance. */
  record Delivery(
      long number,
      long source,
      long tag,
      BytesValue fields,
      long sender,
      long allowance,
      boolean mayMultiply) {}

  /** Lets the source delete the letters that their targets have executed or parked. */
  record Acknowledge(List<Cursor> executed) implements ToServer {}

  /** The last such letter to a target, in the incarnation of the source that began at a time. */
  record Cursor(long target, long number, long founded) {}

  /** Lists, retries or drops dead letters. The reply is a {@link ToRouter.Mail}. */
  record Review(long kind, List<Long> numbers, long allowance, boolean mayMultiply)
      implements ToServer {}

  /** Starts a round of due timers. */
  record FireTimers(long id, long limit, long allowance, boolean mayMultiply) implements ToServer {}

  /** Asks for the {@link ToRouter.ParkedPage} of a handler that follows a place. */
  record ListParked(long id, long tag, boolean multiplies, Place after, long limit)
      implements ToServer {}

  /** The position of a parked message or a held timer in their common order. */
  record Place(long deadline, long number, long ordinal) {}

  /** Runs parked messages and held timers again. */
  record ResumeParked(long id, List<Task> tasks) implements ToServer {}

  /** The {@link Place} of one of them, with its handler and its allowance. */
  record Task(
      long deadline, long number, long ordinal, long tag, long allowance, boolean mayMultiply) {}

  /** Drops a batch of a channel's parked messages. */
  record PurgeParked(long id, long tag) implements ToServer {}

  /** Frees the stored answers of sessions. It exists from revision 7 on. */
  record Release(List<SessionLow> lows) implements ToServer {}

  /** The lowest id whose answer a session still needs. */
  record SessionLow(ClientValue session, long low) {}

  /** Frees the answers of idle sessions. It exists from revision 7 on. */
  record Reclaim() implements ToServer {}

  /** The messages that have other columns in library revision 5, which has no allowances. */
  sealed interface Revision5 extends ToServer {
    /** Also starts a round of at most so many timers. */
    record PollStatus(boolean preferred, long firings) implements Revision5 {}

    /** Has the letters of another shard executed. */
    record Deliver(long id, List<Message> messages) implements Revision5 {}

    /** The first columns of a {@link ToRouter.Letter}. */
    record Message(long number, long source, long tag, BytesValue fields) {}

    /** Lists dead letters, or retries or drops one. */
    record Review(long kind, long number) implements Revision5 {}
  }
}
