package dev.dedalus.library;

import java.util.Arrays;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * The relations of {@code lib/raft} that Java code finds in a program by their names. A plan of any
 * released revision may be running, so such a relation must keep its name and its columns.
 *
 * <p>The messages between servers and routers are in {@code semantics.contract}. The certificate
 * checker has its own names, because it must not depend on the code whose results it checks.
 */
public enum RaftSchema {
  /** {@code (term)}: the server's current term. */
  TERM(1, 4),
  /** {@code ((term, index))}: the entry that admitted the server. Without it, it has not joined. */
  FLOOR(1, 4),
  /** {@code (index, term, volume, command)}: a log entry. */
  LOG(4, 4),
  /** {@code (first, last, operation)}: the indexes of a log entry with several commands. */
  PACKED(3, 7),
  /** {@code (index, term, volume)}: the last log entry. */
  TAIL(3, 4),
  /** {@code (index)}: the last applied entry. */
  LAST_APPLIED(1, 4),
  /** Holds while the server has only a part of a snapshot. */
  INSTALLING(0, 4),

  /** {@code (index)}: the last entry that the server has promised not to execute. */
  REFUSED(1, 4),
  /** {@code (from, index, terms)}: the message that announces that promise. */
  REFUSAL(3, 4),
  /** {@code (skipped index, index)}: a log entry that skips an earlier one. */
  SKIP_ENTRY(2, 4),
  /** {@code (index, skips)}: the message with which a node retries or skips a refused entry. */
  REPAIR(2, 5),

  /** {@code (index, client, id, operation)}: the command that this tick executes. */
  EXECUTES(4, 4),
  /** {@code (number, client, id, tag)}: a read that this tick answers. */
  READER(4, 4),
  /** {@code (client, id, now, revision)}: the stamps of the command that this tick executes. */
  EXECUTED(4, 4),
  /** {@code (client, id, now)}: the time of a read that this tick answers. */
  SERVED(3, 4),
  /** {@code (index)}: this tick's transaction stores its changes and its messages. */
  COMMITS(1, 4),
  /** Holds if this tick's command has to wait. */
  WITHHELD(0, 5),
  /** {@code (key, client, id, index, fingerprint, code, value)}: the reply to a command. */
  REPLIES(7, 4),
  /** The stored replies of commands without a key. Only the expansion of a service has them. */
  UNKEYED_REPLIES(6, 4),
  /** {@code (term)}: the timer after ten periods of which a stored reply expires. */
  MINUTE(1, 4),

  /** {@code (millis)}: the agreed time of the applied entries. */
  TIME(1, 4),
  /** {@code (millis)}: the time of this tick's command. */
  NOW(1, 4),
  /** {@code (revision)}: the revision of the entry that this tick applies. */
  REVISION(1, 4),
  /** {@code (difference)}: the last revision minus the index of its entry. */
  REVISION_LEAD(1, 4),
  /** {@code (millis)}: the first deadline of each table with {@code expires at}. */
  EARLIEST(1, 4),
  /** Holds while the server has deleted rows that expire only with the next entry. */
  EXPIRING(0, 4),

  /** {@code (millis)}: the time of the shard's first entry. */
  FOUNDED(1, 5),
  /** {@code (source, number)}: the last executed message from each source. */
  HIGH_WATER(2, 5),
  /** {@code (router, target, letter)}: a message that the leader passes to a router. */
  ENCLOSED(3, 5),
  /** Holds if this tick's transaction sends a message. */
  POSTS(0, 5),
  /** {@code (index, tag)}: the delivery or the firing that this tick applies. */
  HANDLES(2, 5),
  /** {@code (number, slot, millis, error)}: the dead letter that this tick stores. */
  BURIES(4, 5),
  /** {@code (index, kind, number, tag, source, ordinal, fields)}: this tick's background entry. */
  CURRENT(7, 5),
  /**
   * {@code (index)}: this tick has executed a message or a timer, or has stored its dead letter.
   */
  HANDLED(1, 5),
  /** {@code (millis)}: the first deadline of the timers. In revision 5, each table has a row. */
  NEXT_DUE(1, 5),
  /** {@code (millis, index, ordinal, tag)}: a timer that is neither suspended nor held. */
  SCHEDULED(4, 6),
  /** {@code (number, sender)}: the letter of this tick's message, with the hash of its sender. */
  LETTER_OF_ENTRY(2, 6),
  /** {@code (allowance, multiplies)}: this tick's message is parked, or its timer is held. */
  LACKS_ROOM(2, 6);

  /** The prefix under which the compiler includes {@code lib/raft}. */
  public static final String PREFIX = "raft::";

  private static final Map<String, RaftSchema> BY_NAME =
      Arrays.stream(values()).collect(Collectors.toUnmodifiableMap(RaftSchema::local, one -> one));

  private final String local;
  private final String qualified;
  private final int arity;
  private final int firstRevision;

  /** The roles in which the expansion of a service has a copy of an author's relation. */
  public enum Role {
    /** A request or an event in the rules of commands. */
    COMMAND,
    /** A request or an event in the rules of reads. */
    READ,
    /** The rows that a command writes to a table. */
    WRITE,
    /** The rows that a command deletes from a table. */
    DELETE,
    /** The messages that a command sends on a channel. */
    SEND,
    /** A reply to a command. */
    REPLY,
    /** A reply to a read. */
    ANSWER;

    /** Returns the name of the copy of a relation, such as {@code raft::read::get}. */
    public String of(String relation) {
      return PREFIX + name().toLowerCase(Locale.ROOT) + "::" + relation;
    }

    /** Whether a relation is a copy in any role. */
    public static boolean isCopy(String relation) {
      return Arrays.stream(values()).anyMatch(role -> relation.startsWith(role.of("")));
    }
  }

  RaftSchema(int arity, int firstRevision) {
    this.local = name().toLowerCase(Locale.ROOT);
    this.qualified = PREFIX + local;
    this.arity = arity;
    this.firstRevision = firstRevision;
  }

  /** Returns the relation that has this name without a prefix. */
  public static Optional<RaftSchema> named(String local) {
    return Optional.ofNullable(BY_NAME.get(local));
  }

  /** Returns the name in the library's files, which has no prefix. */
  public String local() {
    return local;
  }

  /** Returns the name under {@link #PREFIX}. */
  public String qualified() {
    return qualified;
  }

  /** Returns the number of columns. The rows of a message count as one column. */
  int arity() {
    return arity;
  }

  /** Whether a revision has the relation, at least for the programs that need it. */
  boolean isIn(LibraryRevision revision) {
    return revision.number() >= firstRevision;
  }
}
