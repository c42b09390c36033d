package dev.dedalus.cli.bench;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.dedalus.client.Field;
import dev.dedalus.client.RefusalReason;
import dev.dedalus.client.ReplyForm;
import dev.dedalus.client.RequestForm;
import dev.dedalus.value.Row;
import dev.dedalus.value.Type;
import dev.dedalus.value.Value;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class BenchSessionTest implements BenchSession.Listener {
  private static final RequestForm REQUEST = new RequestForm("ask", List.of(), List.of("done"));
  private static final ReplyForm REPLY =
      new ReplyForm("done", List.of(new Field("id", Type.Basic.INT)));

  private final RunCounters counters = new RunCounters();
  private final BenchSession session = new BenchSession(counters, ReplyCheck.SAME_FIELDS, this);

  @Test
  void rejectedRequestIsRetainedOnlyOnDemand() {
    RequestForm form = new RequestForm("ask", List.of(), List.of("done"));
    session.refused(session.begin(form, Row.of(), 1), RefusalReason.BUSY, "");
    assertEquals(Optional.empty(), session.takeRejected());
    session.retainRejected();
    session.refused(session.begin(form, Row.of(), 2), RefusalReason.QUOTA, "");
    session.refused(session.begin(form, Row.of(), 3), RefusalReason.BUSY, "");
    assertEquals(Optional.of(new BenchSession.Sent(form, Row.of(), 3)), session.takeRejected());
    assertEquals(Optional.empty(), session.takeRejected());
  }

  @Test
  void lowIsTheLeastIdThatMayStillGetAReply() {
    begin(4);
    reply(2);
    assertEquals(1, session.low());
    session.refused(1, RefusalReason.TIME_OUT, "");
    assertEquals(1, session.low());
    reply(1);
    assertEquals(3, session.low());
    session.refused(3, RefusalReason.BUSY, "");
    assertEquals(4, session.low());
  }

  @Test
  void aSecondReplyIsADuplicateAndOneToNoRequestIsWrong() {
    begin(2);
    reply(2);
    reply(2);
    reply(3);
    assertEquals(new BenchReport.Requests(2, 1, 1, 1, 1, 0, 0, 0, 1), counters.summary(0, 1));
  }

  @Test
  void errorRepliesAreFailuresAndTheFirstMessageIsReported() {
    begin(2);
    session.refused(1, RefusalReason.INVALID, "amount must be positive");
    session.refused(2, RefusalReason.FAILED, "other");
    assertEquals(
        new BenchReport.Requests(2, 0, 0, 0, 0, 0, 2, 0, 1, "invalid: amount must be positive"),
        counters.summary(0, 1));
    assertEquals(0, session.unanswered());
  }

  @Test
  void aMessageThatNoRequestListsIsNotAReply() {
    begin(1);
    session.replied(new ReplyForm("news", REPLY.columns()), Row.of(Value.of(1)));
    reply(1);
    assertEquals(new BenchReport.Requests(1, 1, 0, 0, 0, 0, 0, 0, 1), counters.summary(0, 1));
  }

  private void begin(int requests) {
    for (int id = 1; id <= requests; id++) {
      assertEquals(id, session.begin(REQUEST, Row.EMPTY, 0));
    }
  }

  private void reply(long id) {
    session.replied(REPLY, Row.of(Value.of(id)));
  }

  @Override
  public void replied(BenchSession session, BenchSession.Sent request, ReplyForm reply, Row row) {}

  @Override
  public void refused(BenchSession session, RefusalReason reason, long dueNanos) {}

  @Override
  public void closed(BenchSession session, String why) {}
}
