package dev.dedalus.router.request;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.dedalus.client.Catalogue;
import dev.dedalus.client.Link;
import dev.dedalus.client.RefusalReason;
import dev.dedalus.placement.PhysicalNode;
import dev.dedalus.transport.RowBytes;
import dev.dedalus.value.Row;
import dev.dedalus.value.Value;
import dev.dedalus.value.Value.ClientValue;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** What the home router does when a session and an id arrive with a different request. */
class ReusedIdTest {
  private static final ClientValue KEY = SessionNumbers.ofIdempotencyKey("first");
  private static final ClientValue BINARY = new ClientValue(Long.MIN_VALUE, 77);
  private static final long TIMEOUT_MILLIS = 10_000;
  private static final Catalogue CATALOGUE = SampleProgram.catalogue();
  private static final List<RequestType> TYPES = SampleProgram.entries();
  private static final ReplyType STORED =
      SampleProgram.replies().get(CATALOGUE.replyNumber("stored"));

  private final List<String> ended = new ArrayList<>();
  private int sent;
  private final Requester requester =
      (id, answer) ->
          ended.add(
              switch (answer) {
                case Answer.Replied replied -> replied.reply().name();
                case Answer.Refused refused -> refused.reason().code();
              });
  private final RequestTracker tracker =
      new RequestTracker(
          SampleProgram.entries(),
          SampleProgram.placement(),
          new CountingLinks(),
          SampleProgram.unlimitedCredit(),
          RouterLimits.standard(),
          0);

  /** Counts messages without decoding them, because some tests send very many. */
  private final class CountingLinks implements NodeLinks, NodeLinks.Link {
    @Override
    public long passNanos() {
      return 0;
    }

    @Override
    public Link to(PhysicalNode node, String relation, int shard) {
      return this;
    }

    @Override
    public void send(RowBytes row) {
      sent++;
    }

    @Override
    public boolean isOpen() {
      return true;
    }
  }

  static List<ClientValue> sessions() {
    return List.of(KEY, BINARY);
  }

  @ParameterizedTest
  @MethodSource("sessions")
  void differentFieldsOrTypeAreRejectedAndARetryIsNot(ClientValue client) {
    put(client, 1, 5);
    stored(client, 1);
    put(client, 1, 6);
    submit(client, "command", 1, 1, Value.bytes("x"));
    put(client, 1, 5);
    stored(client, 1);
    assertEquals(List.of("stored", "key-reused", "key-reused", "stored"), ended);
    assertEquals(2, sent);
    assertEquals(2, tracker.counters().errors(RefusalReason.KEY_REUSED).get());
    assertEquals(0, tracker.sessions());
  }

  @ParameterizedTest
  @MethodSource("sessions")
  void typeAloneDistinguishesRequestsWithEqualBytes(ClientValue client) {
    put(client, 1, 4);
    submit(client, "command", 1, 1, Value.bytes("\0\0\0\0"));
    assertEquals(List.of("key-reused"), ended);
  }

  @ParameterizedTest
  @MethodSource("sessions")
  void concurrentDuplicateSharesTheReplyAndADifferentRequestDoesNot(ClientValue client) {
    put(client, 1, 5);
    put(client, 1, 6);
    put(client, 1, 5);
    stored(client, 1);
    assertEquals(List.of("key-reused", "stored", "stored"), ended);
  }

  @Test
  void retryMayHaveAnotherLow() {
    submit(BINARY, "put", 9, 3, Value.of(5));
    submit(BINARY, "put", 9, 9, Value.of(5));
    stored(BINARY, 9);
    assertEquals(List.of("stored", "stored"), ended);
  }

  @Test
  void requestThatTimedOutKeepsItsKey() {
    put(KEY, 1, 5);
    tracker.advance(TIMEOUT_MILLIS);
    put(KEY, 1, 6);
    assertEquals(List.of("time-out", "key-reused"), ended);
  }

  @Test
  void requestThatWasNotSentDoesNotTakeItsKey() {
    int window = RouterLimits.standard().window();
    for (int id = 1; id <= window; id++) {
      put(BINARY, id, 0);
    }
    put(KEY, 1, 5);
    stored(BINARY, 1);
    put(KEY, 1, 6);
    stored(KEY, 1);
    assertEquals(List.of("busy", "stored", "stored"), ended);
  }

  @Test
  void requestWithoutRepliesIsSentWhateverItsIdStandsFor() {
    put(KEY, 1, 5);
    submit(KEY, "note", 1, 1, Value.of("a"));
    assertEquals(1 + 3, sent);
    assertEquals(List.of(), ended);
  }

  @Test
  void remembersExactlyTheLatestKeysWhateverBinaryClientsSend() {
    int keys = 2 * RequestFingerprints.KEYS_MAX + 10;
    for (int i = 1; i <= keys; i++) {
      putAndStore(new ClientValue(i, i), 1);
      putAndStore(BINARY, i);
    }
    ended.clear();
    int oldest = keys - RequestFingerprints.KEYS_MAX + 1;
    put(new ClientValue(oldest, oldest), 1, 6);
    assertEquals(List.of("key-reused"), ended);
    put(new ClientValue(oldest - 1, oldest - 1), 1, 6);
    assertEquals(1, tracker.unanswered());
  }

  @Test
  void remembersTheLatestIdsOfASessionAndEveryIdInFlight() {
    put(BINARY, 1, 5);
    int last = RecentRequests.SLOTS + 2;
    for (int id = 2; id <= last; id++) {
      putAndStore(BINARY, id);
    }
    ended.clear();
    put(BINARY, 1, 6);
    put(BINARY, 3, 6);
    assertEquals(List.of("key-reused", "key-reused"), ended);
    put(BINARY, 2, 6);
    assertEquals(2, tracker.unanswered());
  }

  @Test
  void ownerOfAKeyCanRetryAfterTheProgramRejectedAnotherRequest() {
    put(KEY, 1, 6);
    tracker.rejected(0, KEY, 1, new Answer.Refused(RefusalReason.KEY_REUSED, ""));
    putAndStore(KEY, 1);
    assertEquals(List.of("key-reused", "stored"), ended);
  }

  @ParameterizedTest
  @MethodSource("sessions")
  void replyToAnotherTypeOfRequestFailsTheRequestEarly(ClientValue client) {
    submit(client, "command", 1, 1, Value.bytes("x"));
    stored(client, 1);
    stored(client, 1);
    tracker.advance(ReplyMatcher.MISMATCH_GRACE_MILLIS);
    putAndStore(client, 1);
    assertEquals(List.of("failed", "stored"), ended);
    assertEquals(0, tracker.unanswered());
  }

  @Test
  void properReplyMayFollowAReplyToAnotherTypeOfRequest() {
    submit(KEY, "command", 1, 1, Value.bytes("x"));
    stored(KEY, 1);
    SampleProgram.reply(tracker, "failed", KEY, Value.of(1));
    put(BINARY, 1, 5);
    tracker.advance(ReplyMatcher.MISMATCH_GRACE_MILLIS);
    assertEquals(List.of("failed"), ended);
    assertEquals(0, tracker.counters().errors(RefusalReason.FAILED).get());
    assertEquals(1, tracker.unanswered());
  }

  private void putAndStore(ClientValue client, long id) {
    put(client, id, 5);
    stored(client, id);
  }

  private void put(ClientValue client, long id, long key) {
    submit(client, "put", id, id, Value.of(key));
  }

  private void submit(ClientValue client, String request, long id, long low, Value field) {
    RequestType type = TYPES.get(CATALOGUE.requestNumber(request));
    tracker.submit(
        tracker.session(client).orElseThrow(),
        type,
        new Submission(
            id, low, type.rows().fields().bytes(Row.of(field)), TIMEOUT_MILLIS, requester));
  }

  private void stored(ClientValue client, long id) {
    tracker.replied(
        "", 0, client, id, new Answer.Replied(STORED, STORED.codec().bytes(Row.of(Value.of(id)))));
  }
}
