package dev.dedalus.cli.bench;

import dev.dedalus.client.Link;
import dev.dedalus.client.RefusalReason;
import dev.dedalus.client.ReplyForm;
import dev.dedalus.client.RequestForm;
import dev.dedalus.value.Row;
import dev.dedalus.value.Value;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * One session: which of its requests are open, and what its replies say. Used by the loop's thread.
 */
final class BenchSession implements Link.Listener {
  /** Hears that a request has ended, so that the next one can be sent. */
  interface Listener {
    /** A request got its first reply in time. */
    void replied(BenchSession session, Sent request, ReplyForm reply, Row row);

    /** A request was refused; it has no reply, or none yet. */
    void refused(BenchSession session, RefusalReason reason, long dueNanos);

    /** The connection is gone. */
    void closed(BenchSession session, String why);
  }

  /** A request that has been sent. */
  record Sent(RequestForm form, Row fields, long dueNanos) {}

  private final RunCounters counters;
  private final ReplyCheck check;
  private final Listener listener;
  private final Map<Long, Sent> open = new HashMap<>();
  private final Map<Long, Sent> timedOut = new HashMap<>();

  /** The replies of the requests that were sent. Any other message to a client answers nothing. */
  private final Set<String> expected = new HashSet<>();

  private final Set<String> sentNames = new HashSet<>();
  private @Nullable Deque<Sent> rejected;
  private long lastId;

  /** All requests below have a reply, or a refusal for good. */
  private long low = 1;

  BenchSession(RunCounters counters, ReplyCheck check, Listener listener) {
    this.counters = counters;
    this.check = check;
    this.listener = listener;
  }

  /** Opens a request that was due at a time, now or a little before, and returns its id. */
  long begin(RequestForm form, Row fields, long dueNanos) {
    counters.sent.increment();
    if (sentNames.add(form.name())) {
      expected.addAll(form.replies());
    }
    open.put(++lastId, new Sent(form, fields, dueNanos));
    return lastId;
  }

  /** From now on, retains the requests that are rejected as busy until they are taken. */
  void retainRejected() {
    rejected = new ArrayDeque<>();
  }

  /** Removes and returns the oldest retained request. */
  Optional<Sent> takeRejected() {
    return Optional.ofNullable(rejected).map(Deque::pollFirst);
  }

  /** Requests that have neither a reply nor a refusal. */
  int openRequests() {
    return open.size();
  }

  /** Requests that may still get a reply. */
  int unanswered() {
    return open.size() + timedOut.size();
  }

  /** The least id that may still get a reply; if there is none, the next one. */
  long low() {
    while (low <= lastId && !open.containsKey(low) && !timedOut.containsKey(low)) {
      low++;
    }
    return low;
  }

  @Override
  public void replied(ReplyForm reply, Row row) {
    if (expected.contains(reply.name())) {
      int column = reply.idColumn();
      replied(column < 0 ? 0 : ((Value.IntValue) row.get(column)).value(), reply, row);
    }
  }

  /** Receives the reply to a request. Over HTTP, the reply's own id can be another. */
  void replied(long id, ReplyForm reply, Row row) {
    if (id < 1 || id > lastId) {
      counters.wrong.increment();
      return;
    }

    Sent sent = open.remove(id);
    boolean inTime = sent != null;
    if (sent == null) {
      sent = timedOut.remove(id);
    }
    if (sent == null) {
      counters.duplicated.increment();
      return;
    }
    counters.replied.increment();
    if (!check.fits(sent.form(), sent.fields(), reply, row)) {
      counters.wrong.increment();
    }
    if (inTime) {
      listener.replied(this, sent, reply, row);
    }
  }

  @Override
  public void refused(long id, RefusalReason reason, String detail) {
    Sent sent = open.remove(id);
    if (sent == null) {
      return;
    }
    switch (reason) {
      case TIME_OUT -> timedOut.put(id, sent);
      case BUSY, QUOTA -> counters.rejected.increment();
      case UNREACHABLE,
          TOO_LARGE,
          MALFORMED,
          SESSION,
          STOPPING,
          INVALID,
          CONSTRAINT,
          KEY_REUSED,
          FAILED,
          REPLY_TOO_LARGE,
          ANSWER_FREED,
          UNAUTHENTICATED,
          FORBIDDEN ->
          counters.countFailure(reason.message(detail));
    }
    if (reason == RefusalReason.BUSY && rejected != null) {
      rejected.addLast(sent);
    }
    listener.refused(this, reason, sent.dueNanos());
  }

  @Override
  public void closed(String why) {
    counters.failed.add(open.size());
    open.clear();
    listener.closed(this, why);
  }
}
