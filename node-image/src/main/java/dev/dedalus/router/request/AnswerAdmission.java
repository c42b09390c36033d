package dev.dedalus.router.request;

import dev.dedalus.quota.AnswerUsage;
import dev.dedalus.quota.ShardCredit;
import dev.dedalus.transport.AnswerCredit.Priority;
import java.util.EnumMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.SequencedSet;
import java.util.function.Consumer;

/**
 * Applies the budget for stored answers to the requests of one shard
 * (docs/operate/storage.md#storage-quota). The router cannot tell a retry from a new request.
 * Beyond the budget it therefore marks a request as retry-only, and the program rejects the request
 * unless it has the answer.
 */
final class AnswerAdmission {
  /** The size that is reserved for a reply of variable size. */
  private static final int LARGE_REPLY_BYTES = 1024 * 1024;

  /** The rows of an idempotency key: its answer, its session and its fingerprint. */
  private static final int OVERHEAD_BYTES = 3 * AnswerUsage.ROW_BYTES;

  private final ShardCredit credit;

  /** The requests that wait for credit. No set is empty. */
  private final Map<Priority, SequencedSet<InFlightRequest>> held = new EnumMap<>(Priority.class);

  AnswerAdmission(ShardCredit credit) {
    this.credit = credit;
  }

  /** Returns true if a request may continue now, possibly as retry-only. Otherwise holds it. */
  boolean admit(InFlightRequest request) {
    if (!isSubject(request)) {
      return true;
    }
    Priority priority = priority(request);
    if (!held.containsKey(priority) && tryAdmit(request, priority)) {
      return true;
    }
    held.computeIfAbsent(priority, _ -> new LinkedHashSet<>()).add(request);
    credit.askForMore();
    return false;
  }

  private boolean tryAdmit(InFlightRequest request, Priority priority) {
    if (credit.isExhausted(request.entry().isConsumer() ? keyedPriority(request.entry()) : priority)
        && !request.session().freesAnswers(request.shard(), request.id(), request.low())) {
      request.makeRetryOnly();
      return true;
    }
    if (priority != Priority.SESSION) {
      if (!credit.coversAnswer(priority) || (priority == Priority.TAKE && overtakes(request))) {
        return false;
      }
      request.reservedBytes = answerBytes(request);
      credit.reserveAnswer(request.reservedBytes);
    }
    request.session().mayStore(request.shard(), request.id(), request.low());
    return true;
  }

  /**
   * Returns whether an earlier request of another priority is held. The large reservations of
   * {@link Priority#TAKE} would otherwise occupy the smaller credit of producers indefinitely.
   */
  private boolean overtakes(InFlightRequest take) {
    return !held.isEmpty()
        && held.entrySet().stream()
            .anyMatch(queue ->
                queue.getKey() != Priority.TAKE
                    && queue.getValue().getFirst().arrivedNanos() - take.arrivedNanos() <= 0);
  }

  boolean isHeld(InFlightRequest request) {
    return !held.isEmpty() && held.values().stream().anyMatch(queue -> queue.contains(request));
  }

  /** Records the end of a request, which may still be held. */
  void ended(InFlightRequest request) {
    if (isHeld(request)) {
      remove(request);
    } else if (isSubject(request) && !request.isRetryOnly()) {
      credit.settleAnswer(request.reservedBytes, answerBytes(request));
      if (!held.isEmpty() && request.reservedBytes > 0) {
        credit.askForMore();
      }
    }
  }

  /** Passes on the held requests, in order within each priority, as far as possible. */
  void release(Consumer<InFlightRequest> next) {
    if (held.isEmpty()) {
      return;
    }
    for (Priority priority : Priority.values()) {
      SequencedSet<InFlightRequest> queue = held.get(priority);
      while (queue != null && !queue.isEmpty() && tryAdmit(queue.getFirst(), priority)) {
        InFlightRequest first = queue.getFirst();
        remove(first);
        next.accept(first);
      }
    }
    credit.askForMore();
  }

  private void remove(InFlightRequest request) {
    held.values().forEach(queue -> queue.remove(request));
    held.values().removeIf(SequencedSet::isEmpty);
  }

  /**
   * The router's own session needs no budget, because each of its requests frees earlier answers.
   */
  private static boolean isSubject(InFlightRequest request) {
    return request.entry().answerSize() != AnswerSize.NONE
        && request.fingerprint() != RequestFingerprints.UNKNOWN;
  }

  /**
   * A session's first request may be its only one, so its large reply counts like that of a key.
   */
  private static Priority priority(InFlightRequest request) {
    boolean countsAsKeyed =
        request.hasIdempotencyKey()
            || (request.id() == SessionNumbers.IDEMPOTENCY_KEY_ID
                && request.entry().answerSize() == AnswerSize.VARIABLE);
    return countsAsKeyed ? keyedPriority(request.entry()) : Priority.SESSION;
  }

  private static Priority keyedPriority(RequestType entry) {
    if (entry.answerSize() != AnswerSize.VARIABLE) {
      return entry.isConsumer() ? Priority.REMOVE : Priority.HIGH;
    }
    if (entry.isConsumer()) {
      return Priority.TAKE;
    }
    return entry.request().exemptFromQuota() ? Priority.LOW : Priority.MEDIUM;
  }

  /** An upper estimate, which includes the request because a program may store its key. */
  private static long answerBytes(InFlightRequest request) {
    long expected = request.entry().answerSize() == AnswerSize.VARIABLE ? LARGE_REPLY_BYTES : 0;
    return (request.replyBytes < 0 ? expected : request.replyBytes)
        + request.row().size()
        + OVERHEAD_BYTES;
  }
}
