package dev.dedalus.semantics.contract;

import dev.dedalus.library.RaftSchema;
import dev.dedalus.semantics.StoredAnswers;
import dev.dedalus.value.Row;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The relations through which routers serve the waiters, messages and timers of a service. No
 * client can send or receive them.
 */
public final class RouterProtocol {
  /** The target of a parked message in a table of {@link #LETTERS}. A dead letter has -1 or -2. */
  public static final int PARKED_TARGET = -3;

  /** The facts with the topics of the requests that can wait. */
  public static final String TOPIC = "raft::topic";

  /** The facts with the requests that can send a message. */
  public static final String SENDER = "raft::sender";

  /** The facts with the channels and the tables of timers. */
  public static final String HANDLER = "raft::handler";

  /** The facts with the stages of those handlers, in a program with flow control. */
  public static final String STAGE = "raft::stage";

  /** The prefix of the table with the pending messages and the dead letters of such a handler. */
  public static final String LETTERS = "raft::letters::";

  /** The prefix of the relation with the fields of the message or the timer that a tick applies. */
  public static final String TRIGGER = "raft::trigger::";

  /** The name by which an access rule allows the operations on dead letters. */
  public static final String DEAD_LETTERS = "dead_letters";

  /** The highest {@code low} of an attempt that may wait. */
  public static final long MAY_WAIT_LOW = -16;

  private static final ClassValue<String> NAMES =
      new ClassValue<>() {
        @Override
        protected String computeValue(Class<?> message) {
          return RaftSchema.PREFIX
              + message.getSimpleName().replaceAll("\\B(?=[A-Z])", "_").toLowerCase(Locale.ROOT);
        }
      };

  private static final Map<String, Class<? extends ToRouter>> REPLIES =
      messages(ToRouter.class)
          .filter(message -> !ToRouter.Revision5.class.isAssignableFrom(message))
          .collect(Collectors.toUnmodifiableMap(RouterProtocol::name, message -> message));

  private RouterProtocol() {}

  /** Returns the records of {@link ToRouter} or {@link ToServer}. */
  static <T> Stream<Class<? extends T>> messages(Class<? extends T> type) {
    return type.isRecord()
        ? Stream.of(type)
        : Stream.of(type.getPermittedSubclasses())
            .flatMap(subtype -> RouterProtocol.<T>messages(subtype.asSubclass(type)));
  }

  /** Returns the relation of a message, such as {@code raft::poll_status} for its record. */
  public static String name(Class<?> message) {
    return NAMES.get(message);
  }

  /** Whether a reply of a service is meant for the router itself. */
  public static boolean isReply(String relation) {
    return REPLIES.containsKey(relation);
  }

  /** Decodes a row of a relation that {@link #isReply}. */
  public static ToRouter read(ServiceContract contract, String relation, Row row) {
    Class<? extends ToRouter> type = Objects.requireNonNull(REPLIES.get(relation));
    return type == ToRouter.Status.class && !contract.hasFlowControl()
        ? RecordRows.read(ToRouter.Revision5.Status.class, row.values())
        : RecordRows.read(type, row.values());
  }

  /** Whether a request with this {@code low} may wait. */
  public static boolean mayWait(long low) {
    return low <= MAY_WAIT_LOW && low > StoredAnswers.RETRY_ONLY;
  }
}
