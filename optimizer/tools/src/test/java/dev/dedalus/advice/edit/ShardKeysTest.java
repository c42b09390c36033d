package dev.dedalus.advice.edit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;

class ShardKeysTest {
  private static final String MAILBOXES =
      """
      program mailboxes;
      request post(id: int, user: string, other: string) -> posted;
      request peek(id: int, user: string) -> full, empty;
      reply posted(id: int);
      reply full(id: int);
      reply empty(id: int);
      component office {
        table mail(user: string);
        mail(u)      :- post(_, _, u, _).
        posted@c(id) :~ post(c, id, _, _).
        full@c(id)   :~ peek(c, id, u), mail(u).
        empty@c(id)  :~ peek(c, id, u), !mail(u).
      }
      """;

  @Test
  void proposesTheColumnThatAllRequestsShare() {
    CandidateEdit program = Edits.start(MAILBOXES);
    List<CandidateEdit> edits = ShardKeys.candidates(program);

    assertEquals(1, edits.size());
    assertEquals(
        List.of(
            "request post(id: int, user: string, other: string) sharded by user -> posted;",
            "request peek(id: int, user: string) sharded by user -> full, empty;",
            "table mail(user: string) sharded by user;"),
        Edits.lines(program, edits.getFirst()));
  }

  @Test
  void keepsARange() {
    CandidateEdit program = Edits.start(MAILBOXES.replace("other: string", "n: int in 1000..1009"));
    String request = Edits.lines(program, ShardKeys.candidates(program).getFirst()).getFirst();
    assertTrue(request.contains("n: int in 1000..1009) sharded by user"), request);
  }

  @Test
  void proposesNoKeyThatARequestHasTwice() {
    CandidateEdit program = Edits.start(MAILBOXES.replace("post(_, _, u, _)", "post(_, _, _, u)"));

    assertEquals(List.of(), ShardKeys.candidates(program));
  }

  @Test
  void findsAKeyThatHasSeveralNames() {
    String renamed = MAILBOXES.replace("peek(id: int, user:", "peek(id: int, name:");

    assertTrue(
        ShardKeys.candidates(Edits.start(renamed))
            .getFirst()
            .source()
            .text()
            .contains("name: string) sharded by name"));
  }

  @Test
  void saysThatATestOfOneOrderNoLongerSpansKeys() throws IOException {
    CandidateEdit edit = ShardKeys.candidates(Edits.corpus("vr")).getFirst();
    assertTrue(
        edit.differences().getLast().contains("`one_order` are tested only within each shard"));
  }
}
