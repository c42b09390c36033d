package dev.dedalus.router.request;

import dev.dedalus.client.RefusalReason;
import dev.dedalus.quota.RouterCredit;
import dev.dedalus.quota.ShardCredit;
import java.util.LinkedHashSet;
import java.util.SequencedSet;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Applies the storage quota to the requests of one shard (docs/operate/storage.md#storage-quota). A
 * request that the nodes' credit does not cover is held until there is credit or the quota is
 * exceeded. {@link RequestWindow} bounds the number of held requests, because they count as
 * unanswered.
 */
final class QuotaAdmission {
  private final ShardCredit credit;
  private final AnswerAdmission answers;
  private final SequencedSet<InFlightRequest> held = new LinkedHashSet<>();

  QuotaAdmission(ShardCredit credit) {
    this.credit = credit;
    this.answers = new AnswerAdmission(credit);
  }

  /**
   * Returns whether new requests of a type must be rejected. Without a quorum, exempt requests
   * cannot complete, and would only pile up in the remaining nodes.
   */
  boolean rejects(RequestType entry) {
    return credit.exceeded() != null
        && (!entry.request().exemptFromQuota() || credit.lacksQuorum());
  }

  /** Returns the rejection of a request that could add to a full backlog, or null. */
  Answer.@Nullable Refused backlogRefusal(RequestType entry) {
    String node = entry.causesBacklog() ? credit.backlogged() : null;
    return node == null
        ? null
        : new Answer.Refused(
            RefusalReason.BUSY,
            node
                + " has too many unacknowledged messages on a reliable channel, because their"
                + " receiver is slow or down; the request was not sent, retry it later");
  }

  /** Returns the instance that claims to lead the component of a request, or the given one. */
  int leaderOr(RequestType entry, int instance) {
    return entry.hasChoice() ? credit.leaderOr(entry.request().component(), instance) : instance;
  }

  /**
   * Returns the rejection. The router does not know whether the request is a retry, so the text
   * speaks only of this attempt.
   */
  Answer.Refused refusal() {
    return new Answer.Refused(
        RefusalReason.QUOTA,
        credit.exceeded()
            + "; delete data, or give the node more memory or disk space; this attempt was not"
            + " sent, but an earlier attempt of the same request may have taken effect");
  }

  /** Charges a request and returns true if it may be sent now. Otherwise holds the request. */
  boolean admit(InFlightRequest request) {
    return answers.admit(request) && chargeOrHold(request);
  }

  private boolean chargeOrHold(InFlightRequest request) {
    if (request.entry().request().exemptFromQuota()) {
      return true;
    }
    long cost = cost(request);
    if (!request.entry().form().answered()) {
      // Nothing reports the end of such a request, and its client is not waiting for a rejection.
      credit.charge(cost);
      credit.settle(cost);
      return true;
    }
    if (held.isEmpty() && credit.covers(cost)) {
      credit.charge(cost);
      return true;
    }
    held.add(request);
    return false;
  }

  /** Records the end of a request that has replies. */
  void ended(InFlightRequest request) {
    boolean uncharged = answers.isHeld(request);
    answers.ended(request);
    if (uncharged || request.entry().request().exemptFromQuota()) {
      return;
    }
    if (held.isEmpty()) {
      credit.settle(cost(request));
    } else if (!held.remove(request)) {
      credit.settle(cost(request));
      credit.askForMore();
    }
  }

  /**
   * Sends or rejects the held requests, in order, as far as possible.
   *
   * @param reject must end the request
   */
  void release(Consumer<InFlightRequest> send, BiConsumer<InFlightRequest, Answer.Refused> reject) {
    answers.release(request -> {
      if (chargeOrHold(request)) {
        send.accept(request);
      }
    });
    while (!held.isEmpty()) {
      InFlightRequest first = held.getFirst();
      if (credit.exceeded() != null) {
        reject.accept(first, refusal());
      } else if (credit.covers(cost(first))) {
        credit.charge(cost(first));
        send.accept(held.removeFirst());
      } else {
        credit.askForMore();
        return;
      }
    }
  }

  private static long cost(InFlightRequest request) {
    return RouterCredit.cost(request.row().size());
  }
}
