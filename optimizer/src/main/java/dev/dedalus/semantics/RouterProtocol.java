package dev.dedalus.semantics;

import dev.dedalus.value.Row;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The relations through which routers serve the waiters, messages and timers of a service. No
 * client can send or receive them. The files of {@code lib/raft} declare the channels, and describe
 * the columns.
 */
public final class RouterProtocol {
  public static final String SUBSCRIBE = "raft::subscribe";
  public static final String NOTIFICATION = "raft::notification";
  public static final String NOT_YET = "raft::not_yet";

  public static final String POLL_STATUS = "raft::poll_status";
  public static final String STATUS = "raft::status";
  public static final String TIMER_DUE = "raft::timer_due";
  public static final String COLLECT = "raft::collect_mail";
  public static final String MAIL = "raft::mail";
  public static final String DELIVER = "raft::deliver";
  public static final String RECEIPT = "raft::receipt";
  public static final String ACKNOWLEDGE = "raft::acknowledge";
  public static final String REVIEW = "raft::review";

  // These exist from revision 6 of the library on.
  public static final String FIRE_TIMERS = "raft::fire_timers";
  public static final String LIST_PARKED = "raft::list_parked";
  public static final String PARKED_PAGE = "raft::parked_page";
  public static final String RESUME_PARKED = "raft::resume_parked";
  public static final String PURGE_PARKED = "raft::purge_parked";

  // These exist from revision 7 on.
  public static final String RELEASE = "raft::release";
  public static final String RECLAIM = "raft::reclaim";

  /** The target of a parked message in a table of {@link #LETTERS}. A dead letter has -1 or -2. */
  public static final int PARKED_TARGET = -3;

  /**
   * The facts (request, topic, fields) of the requests that can wait. Each byte is the position of
   * a field.
   */
  public static final String TOPIC = "raft::topic";

  /** The facts (request, tag) of the requests that can send a message. */
  public static final String SENDER = "raft::sender";

  /** The facts (tag, name, is a timer) of the channels and the tables of timers. */
  public static final String HANDLER = "raft::handler";

  /**
   * The facts (tag, stage, can send) of the same handlers. Only a program with flow control has
   * them.
   */
  public static final String STAGE = "raft::stage";

  /** The prefix of the table with the pending messages and the dead letters of such a handler. */
  public static final String LETTERS = "raft::letters::";

  /** The prefix of the relation with the fields of the message or the timer that a tick applies. */
  public static final String TRIGGER = "raft::trigger::";

  /** The name by which an access rule allows the operations on dead letters. */
  public static final String DEAD_LETTERS = "dead_letters";

  /** The highest {@code low} of an attempt that may wait. */
  public static final long MAY_WAIT_LOW = -16;

  private static final Set<String> REPLIES =
      Set.of(NOTIFICATION, NOT_YET, STATUS, TIMER_DUE, MAIL, RECEIPT, PARKED_PAGE);

  private RouterProtocol() {}

  /** Whether a reply is meant for the router itself. */
  public static boolean isReply(String relation) {
    return REPLIES.contains(relation);
  }

  /** The same for a program that may be no service, and may then use these names. */
  public static boolean isReply(CheckedProgram program, String relation) {
    return isReply(relation) && isService(program);
  }

  /** Returns the channels on which routers may send to the nodes of a program. */
  public static Set<String> channels(CheckedProgram program) {
    return isService(program)
        ? Set.of(
            SUBSCRIBE,
            POLL_STATUS,
            COLLECT,
            DELIVER,
            ACKNOWLEDGE,
            REVIEW,
            FIRE_TIMERS,
            LIST_PARKED,
            RESUME_PARKED,
            PURGE_PARKED,
            RELEASE,
            RECLAIM)
        : Set.of();
  }

  /** Whether a program is the expansion of a service or of a replicated component. */
  public static boolean isService(CheckedProgram program) {
    return program.components().stream()
        .anyMatch(one -> StoredAnswers.excludeReads(program, one.name()));
  }

  /** Whether a request with this {@code low} may wait. */
  public static boolean mayWait(long low) {
    return low <= MAY_WAIT_LOW && low > StoredAnswers.RETRY_ONLY;
  }

  /** Returns the names that an access rule can allow. */
  public static List<String> permissions(CheckedProgram program) {
    return Stream.concat(
            program.requests().stream().map(Request::relation),
            Stream.of(DEAD_LETTERS).filter(_ -> !facts(program, HANDLER).isEmpty()))
        .toList();
  }

  /** Returns the rows of {@link #TOPIC}, {@link #SENDER}, {@link #HANDLER} or {@link #STAGE}. */
  public static List<Row> facts(CheckedProgram program, String relation) {
    return program.components().stream()
        .filter(one -> StoredAnswers.excludeReads(program, one.name()))
        .flatMap(one -> one.facts().getOrDefault(relation, List.of()).stream())
        .toList();
  }
}
