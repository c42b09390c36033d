package dev.dedalus.router.request;

import dev.dedalus.courier.Low;
import dev.dedalus.router.pacing.PacedRequest;
import dev.dedalus.transport.RowBytes;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A request that has been admitted but neither answered nor abandoned, together with all its
 * requesters. The object is reused for another request afterwards.
 */
final class InFlightRequest extends PacedRequest {
  private static final int DOUBLINGS_MAX = 6;

  /** The largest row buffer that is retained for reuse. */
  private static final int ROW_BYTES_KEPT = 1024;

  private static final int NONE = -1;
  private static final Low NO_LOW = new Low.LowestOpenId(0);

  /** A tick that is never reached. */
  static final long NEVER = Long.MAX_VALUE;

  private Session session;
  private long id;
  private RequestType entry;
  private int shard;
  private int place;
  private final RowBytes row = new RowBytes(ROW_BYTES_KEPT);
  private final List<TimedRequester> requesters = new ArrayList<>(1);
  private int instance;
  private int repeats;
  private int instanceBefore = NONE;
  private long sentMillis;
  private long arrivedNanos;
  private long retryTick = NEVER;
  private long fingerprint;
  private Low low = NO_LOW;
  private int lowOffset;
  private boolean retryOnly;
  private TimerWheel.@Nullable Deadline mismatch;

  /** The earliest tick at which a retry or a timeout may be due. */
  private long dueTick = NEVER;

  /** The neighbors in the list of {@link GeneratedIds}, which alone uses these fields. */
  @Nullable InFlightRequest older;

  @Nullable InFlightRequest newer;

  /** The credit that {@link AnswerAdmission} has reserved for the answer. */
  long reservedBytes;

  /** The size of the reply, or -1 if none has arrived. */
  int replyBytes;

  final RequestProgress progress = new RequestProgress();
  final Admission.Reservation reservation = new Admission.Reservation();

  /** When the request left {@link RequestPacing}, on the clock of {@link NodeLinks#passNanos}. */
  long releasedMillis;

  /**
   * A requester and its timeout.
   *
   * @param untilTick the timer tick at which the wait ends
   * @param waitMillis the total length of the wait
   */
  record TimedRequester(Requester requester, long untilTick, long waitMillis) {}

  InFlightRequest(Session session, long id, RequestType entry, long nowMillis) {
    this.session = session;
    this.id = id;
    this.entry = entry;
    this.sentMillis = nowMillis;
  }

  /** Reinitializes this object for another request. */
  void begin(Session of, long number, RequestType to, long nowMillis) {
    session = of;
    id = number;
    entry = to;
    sentMillis = nowMillis;
    instance = 0;
    instanceBefore = NONE;
    repeats = 0;
    retryTick = NEVER;
    dueTick = NEVER;
  }

  /** Drops the requesters and the row of a completed request. */
  void release() {
    progress.end();
    requesters.clear();
    row.clear();
    TimerWheel.cancel(mismatch);
    mismatch = null;
  }

  /** Returns the fingerprint, or {@link RequestFingerprints#UNKNOWN} if the router chose the id. */
  long fingerprint() {
    return fingerprint;
  }

  /** Returns whether a reply to a different type of request has arrived with this request's id. */
  boolean isMismatched() {
    return mismatch != null;
  }

  /** Records such a reply. The deadline is cancelled when the request ends. */
  void mismatched(TimerWheel.Deadline deadline) {
    mismatch = deadline;
  }

  /** Encodes the client's submission as the row that nodes receive. */
  void fill(Submission submission, long ofSubmission) {
    fingerprint = ofSubmission;
    progress.admit();
    row.clear();
    low = submission.low();
    lowOffset = entry.rows().write(row, session.client(), id, low.encoded(), submission.fields());
    retryOnly = false;
    reservedBytes = 0;
    replyBytes = -1;
  }

  /** Gives a request that has not been sent another id and {@code low}. */
  void renumber(long newId, long lowestOpenId) {
    id = newId;
    low = new Low.LowestOpenId(lowestOpenId);
    entry.rows().renumber(row, id, lowestOpenId);
  }

  /** Returns the {@code low} of the submission, even if the row is retry-only. */
  Low low() {
    return low;
  }

  /** Whether a retry can share the outcome. "Not yet" holds only for the attempt that has asked. */
  boolean canAnswer(Submission retry) {
    return !entry.details().canWait()
        || !(low instanceof Low.WaitAttempt)
        || retry.low().equals(low);
  }

  boolean hasIdempotencyKey() {
    return SessionNumbers.isOfIdempotencyKey(session.client(), id);
  }

  /** Forbids the program to store a new answer. Call this before the request is first sent. */
  void makeRetryOnly() {
    retryOnly = true;
    ByteBuffer.wrap(row.array())
        .order(ByteOrder.LITTLE_ENDIAN)
        .putLong(lowOffset, new Low.RetryOnly(hasIdempotencyKey()).encoded());
  }

  boolean isRetryOnly() {
    return retryOnly;
  }

  /** Returns the request's index in {@link InFlightRequests}. */
  int place() {
    return place;
  }

  void place(int among) {
    place = among;
  }

  Session session() {
    return session;
  }

  long id() {
    return id;
  }

  RequestType entry() {
    return entry;
  }

  @Override
  public int shard() {
    return shard;
  }

  void shard(int index) {
    shard = index;
  }

  /** Returns the row that nodes receive, in the wire encoding. */
  RowBytes row() {
    return row;
  }

  /** Returns the instance that last received the request, if the request is {@code to any}. */
  int instance() {
    return instance;
  }

  /** Records a retry at another instance. */
  void move(int to, long nowMillis) {
    instanceBefore = instance;
    instance = to;
    sentMillis = nowMillis;
  }

  /** Returns whether the request was sent to more than one instance. */
  boolean isMoved() {
    return instanceBefore != NONE;
  }

  /** Returns the previous instance that received the request. */
  int instanceBefore() {
    return instanceBefore;
  }

  /** Returns the arrival time, on the clock of {@link NodeLinks#passNanos}. */
  long arrivedNanos() {
    return arrivedNanos;
  }

  void arrived(long nanos) {
    arrivedNanos = nanos;
  }

  /** Returns when the request was first sent to its current instance. */
  long sentMillis() {
    return sentMillis;
  }

  /** Records when the request was first sent, which is after any wait for credit. */
  void sent(long nowMillis) {
    sentMillis = nowMillis;
  }

  /** Sets the target instance without recording a retry. */
  void instance(int other) {
    instance = other;
  }

  /**
   * Counts an attempt and returns the delay before the next retry. The delay is constant until
   * every instance has been tried, and then doubles with each retry up to a limit.
   */
  long nextRepeatMillis() {
    int more = Math.max(0, ++repeats - Math.max(1, entry.instances() - 1));
    return RequestTracker.RETRY_MILLIS << Math.min(more, DOUBLINGS_MAX);
  }

  /** Adds a requester. */
  void await(TimedRequester one) {
    requesters.add(one);
    dueTick = Math.min(dueTick, one.untilTick());
  }

  /** Removes a requester without notifying it. */
  void withdraw(Requester requester) {
    requesters.removeIf(one -> one.requester().equals(requester));
  }

  /** Returns the time until the last requester times out, or 0 if there is none. */
  long remainingMillis(long nowMillis) {
    long until = nowMillis;
    for (TimedRequester one : requesters) {
      until = Math.max(until, one.untilTick() * TimerWheel.TICK_MILLIS);
    }
    return until - nowMillis;
  }

  int requesters() {
    return requesters.size();
  }

  /** Schedules the next decision about a retry at another instance. */
  void retry(long atTick) {
    retryTick = atTick;
    dueTick = Math.min(dueTick, atTick);
  }

  /** Returns the earliest tick at which a retry or a timeout may be due. */
  long dueTick() {
    return dueTick;
  }

  /** Returns whether a retry decision is due, and unschedules it if so. */
  boolean takeRetry(long tick) {
    boolean due = retryTick <= tick;
    if (due) {
      retryTick = NEVER;
    }
    return due;
  }

  /** Removes and returns the requesters that have timed out. */
  List<TimedRequester> takeOverdue(long tick) {
    List<TimedRequester> over = List.of();
    dueTick = retryTick;
    for (int i = 0; i < requesters.size(); i++) {
      long until = requesters.get(i).untilTick();
      if (until <= tick) {
        over = requesters.stream().filter(one -> one.untilTick() <= tick).toList();
      } else {
        dueTick = Math.min(dueTick, until);
      }
    }
    requesters.removeAll(over);
    return over;
  }

  /** Reports the outcome to every requester. */
  void end(Answer answer) {
    for (int i = 0; i < requesters.size(); i++) {
      requesters.get(i).requester().ended(id, answer);
    }
  }
}
