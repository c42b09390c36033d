package dev.dedalus.router.request;

import dev.dedalus.client.RefusalReason;
import dev.dedalus.courier.Low;
import dev.dedalus.frame.FrameLayout;
import dev.dedalus.router.request.Answer.Refused;
import dev.dedalus.value.Value.ClientValue;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Matches the replies and errors of nodes to the requests of a {@link RequestTracker}. */
final class ReplyMatcher {
  /**
   * How long a request still waits after a reply to a different type of request has arrived with
   * its id. A program may send such a reply shortly before the proper one.
   */
  static final long MISMATCH_GRACE_MILLIS = 1_000;

  private final RequestTracker tracker;
  private final SessionTable sessions;
  private final InFlightRequests open;
  private final NodeDelivery delivery;
  private final RequestPacing pacing;
  private final NodeLinks nodes;
  private final RequestCounters counters;
  private final ReplyOrigins origins;

  /** The names of the replies that answer some type of request. */
  private final Set<String> answers = new HashSet<>();

  ReplyMatcher(
      RequestTracker tracker,
      List<RequestType> entries,
      SessionTable sessions,
      InFlightRequests open,
      NodeDelivery delivery,
      RequestPacing pacing,
      NodeLinks nodes) {
    this.pacing = pacing;
    this.tracker = tracker;
    this.sessions = sessions;
    this.open = open;
    this.delivery = delivery;
    this.nodes = nodes;
    this.counters = tracker.counters();
    this.origins = new ReplyOrigins(counters.shards.size(), counters);
    entries.forEach(entry -> answers.addAll(entry.form().replies()));
  }

  /** Records a request that is no longer tracked. */
  void ended(InFlightRequest request) {
    origins.ended(request);
  }

  void replied(String from, int shard, ClientValue client, long id, Answer.Replied answer) {
    Session session = sessions.get(client);
    if (session == null) {
      counters.repliesDropped.increment();
      return;
    }
    ReplyType reply = answer.reply();
    Session.Listener listener = session.listener();
    InFlightRequest request = reply.hasId() ? open.find(client, id) : null;
    if (!origins.accept(request, client, id, shard)) {
      return;
    }
    if (request != null && request.entry().form().replies().contains(reply.name())) {
      counters.replied.increment();
      request.replyBytes = answer.row().left();
      counters.waits.add(nodes.passNanos() - request.arrivedNanos());
      delivery.replied(request, from);
      pacing.answered(request, request.replyBytes);
      tracker.end(request, answer);
    } else if (listener != null && (session.allReplies() || !reply.hasId())) {
      counters.repliesFurther.increment();
      listener.further(answer);
    } else {
      counters.repliesDropped.increment();
      if (request != null) {
        considerMismatch(request, reply.name());
      }
    }
  }

  /**
   * Fails a request soon if the reply with its id answers a different type of request. A program
   * that stores replies sends such a reply when an id is reused after the router has forgotten it.
   * The router cannot know that this is the cause, so it reports an unknown outcome.
   */
  private void considerMismatch(InFlightRequest request, String reply) {
    if (request.fingerprint() == RequestFingerprints.UNKNOWN
        || request.isMismatched()
        || !answers.contains(reply)) {
      return;
    }
    String detail =
        "the protocol answered %s with %s, which is a reply to another type of request; the"
                .formatted(request.entry().form().name(), reply)
            + " idempotency key or the id was probably used before";
    request.mismatched(
        tracker.schedule(
            MISMATCH_GRACE_MILLIS,
            () -> {
              tracker.forget(request);
              tracker.fail(request, new Refused(RefusalReason.FAILED, detail));
            }));
  }

  void rejected(int shard, ClientValue client, long id, Refused refusal) {
    InFlightRequest request = open.find(client, id);
    if (request == null && refusal.reason() == RefusalReason.FAILED) {
      pacing.failedLate(shard, client, id);
    }
    if (!origins.accept(request, client, id, shard)) {
      return;
    }
    // A slow replica may still reject an earlier, retry-only attempt of a request that can now run.
    if (request == null
        || !request.progress.isAtNodes()
        || (refusal.reason() == RefusalReason.QUOTA && !request.isRetryOnly())) {
      counters.repliesDropped.increment();
      return;
    }
    if (refusal.reason() == RefusalReason.KEY_REUSED) {
      tracker.forget(request);
    }
    delivery.answered(request);
    counters.errors(refusal.reason()).increment();
    if (refusal.reason() != RefusalReason.FAILED) {
      pacing.answered(
          request,
          refusal.reason() == RefusalReason.REPLY_TOO_LARGE ? FrameLayout.BODY_BYTES_MAX : 0);
    } else if (pacing.failed(request, refusal)) {
      return;
    }
    boolean willPass =
        refusal.reason() == RefusalReason.QUOTA
            && request.entry().details().isDeduplicated()
            && !request.hasIdempotencyKey();
    tracker.end(request, willPass ? Refused.ANSWERS_FULL : refusal);
  }

  void replyTooLarge(int shard, ClientValue client, long id, String reply) {
    InFlightRequest request = open.find(client, id);
    if (request != null && request.entry().request().replies().contains(reply)) {
      rejected(shard, client, id, Refused.replyTooLarge(reply));
    } else {
      counters.repliesDropped.increment();
    }
  }

  /** Handles the notice that an attempt has to wait. */
  void withheld(String from, int shard, ClientValue client, long id, Low.WaitAttempt attempt) {
    InFlightRequest request = open.find(client, id);
    if (request != null
        && request.shard() == shard
        && request.progress.isAtNodes()
        && request.low().equals(attempt)) {
      request.replyBytes = 0;
      delivery.replied(request, from);
      pacing.answered(request, 0);
      tracker.end(request, Refused.NOT_YET);
    }
  }
}
