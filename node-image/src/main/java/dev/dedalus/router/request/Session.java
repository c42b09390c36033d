package dev.dedalus.router.request;

import dev.dedalus.courier.Low;
import dev.dedalus.encoding.CanonicalBytes;
import dev.dedalus.value.Value.ClientValue;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The state of a session at its home router: the number of its in-flight requests, and the receiver
 * of its unmatched replies. The router may discard this state when the session has no connection
 * and no request in flight, but the session number remains valid.
 */
public final class Session {
  /** Receives the replies of a session that match no in-flight request. */
  public interface Listener {
    /** Receives an unmatched reply. A matched reply goes to its request's requesters instead. */
    void further(Answer.Replied reply);
  }

  /** The number of ids from the {@code low} on that can pass a full budget as gaps. */
  static final int GAP_IDS_MAX = 64;

  private final ClientValue client;
  private final int slot;
  private int open;
  private @Nullable GeneratedIds generatedIds;
  private @Nullable Listener listener;
  private boolean allReplies;

  /** For each shard, the highest id whose answer the program may have stored, or 0. */
  private long[] highestStored = {};

  /** The highest {@code low} of the requests whose answers may be stored, or 0. */
  private long highestLow;

  Session(ClientValue client) {
    this.client = client;
    this.slot = CanonicalBytes.slot(List.of(client));
  }

  ClientValue client() {
    return client;
  }

  /** Returns the slot to which the session number hashes. */
  int slot() {
    return slot;
  }

  /** Returns the ids that the router assigns in this session. */
  GeneratedIds generatedIds() {
    if (generatedIds == null) {
      generatedIds = new GeneratedIds();
    }
    return generatedIds;
  }

  /** Records that a shard may store the answer to a request. */
  void mayStore(int shard, long id, Low low) {
    if (shard >= highestStored.length) {
      highestStored = Arrays.copyOf(highestStored, shard + 1);
    }
    highestStored[shard] = Math.max(highestStored[shard], id);
    if (low instanceof Low.LowestOpenId(long lowest)) {
      highestLow = Math.max(highestLow, lowest);
    }
  }

  /**
   * Returns whether a request lets a shard free answers of this session. Either its low frees all
   * of them, or it fills a gap that keeps the low from passing them.
   */
  boolean freesAnswers(int shard, long id, Low low) {
    long highest = shard < highestStored.length ? highestStored[shard] : 0;
    return low instanceof Low.LowestOpenId(long lowest)
        && highest > 0
        && (lowest > highest || (id < highest && id - lowest < GAP_IDS_MAX));
  }

  /** Returns whether the client has given up the answer to this id. */
  boolean hasFreed(long id) {
    return id < highestLow;
  }

  /** Returns whether a later request can depend on this state. No key has a later request. */
  boolean mayHaveAnswers() {
    return highestStored.length > 0
        && !SessionNumbers.isOfIdempotencyKey(client, SessionNumbers.IDEMPOTENCY_KEY_ID);
  }

  /** Counts a new in-flight request. */
  void opened() {
    open++;
  }

  /** Records that a request was answered or abandoned. */
  void closed(InFlightRequest request) {
    open--;
    releaseId(request);
  }

  /** Lets the {@code low} of generated ids pass a request. */
  void releaseId(InFlightRequest request) {
    if (generatedIds != null) {
      generatedIds.ended(request);
    }
  }

  /** Binds the session to a connection, replacing any earlier connection. */
  public void connect(Listener connection, boolean wantsAllReplies) {
    listener = connection;
    allReplies = wantsAllReplies;
  }

  /** Unbinds the session from a connection, unless another connection has replaced it. */
  void disconnect(Listener connection) {
    if (connection.equals(listener)) {
      listener = null;
    }
  }

  @Nullable Listener listener() {
    return listener;
  }

  boolean allReplies() {
    return allReplies;
  }

  /** Returns whether the session has neither a connection nor a request in flight. */
  boolean unused() {
    return listener == null && open == 0;
  }
}
