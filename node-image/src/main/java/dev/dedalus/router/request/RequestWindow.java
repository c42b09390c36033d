package dev.dedalus.router.request;

import dev.dedalus.client.RefusalReason;
import dev.dedalus.placement.Shard;
import java.util.HashMap;
import java.util.Map;

/** Limits the number of unanswered requests of one shard at each entry part. */
final class RequestWindow {
  private final int requestsMax;
  private final String shardName;
  private final Map<String, int[]> unanswered = new HashMap<>();
  private final Map<String, Answer.Refused> refusals = new HashMap<>();

  RequestWindow(int requestsMax, Shard shard) {
    this.shardName = shard.count() == 1 ? "" : "shard " + shard.index() + " of ";
    this.requestsMax = requestsMax;
  }

  boolean isFull(String part) {
    return of(part)[0] >= requestsMax;
  }

  void acquire(String part) {
    of(part)[0]++;
  }

  /** Returns the cached rejection for a part that is at its limit. */
  Answer.Refused refusal(String part) {
    return refusals.computeIfAbsent(
        part,
        full ->
            new Answer.Refused(
                RefusalReason.BUSY,
                "too many requests to "
                    + shardName
                    + full
                    + " are in flight; the request was not sent, retry it later"));
  }

  /** Records that an admitted request has ended. */
  void release(String part) {
    of(part)[0]--;
  }

  private int[] of(String part) {
    return unanswered.computeIfAbsent(part, entered -> new int[1]);
  }

  /** Returns the number of unanswered requests at all parts. */
  int unanswered() {
    return unanswered.values().stream().mapToInt(one -> one[0]).sum();
  }
}
