package dev.dedalus.advice;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.semantics.CheckedProgram;
import dev.dedalus.semantics.check.Checker;
import dev.dedalus.syntax.Parser;
import java.util.List;
import java.util.Map;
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
    CheckedProgram program = program(MAILBOXES);
    List<CandidateEdit> edits = ShardKeys.candidates(program);

    assertEquals(1, edits.size());
    assertEquals(
        List.of(
            "line 2: request post(id: int, user: string, other: string) sharded by user -> posted;",
            "line 3: request peek(id: int, user: string) sharded by user -> full, empty;",
            "line 8: table mail(user: string) sharded by user;"),
        ChangedLines.of(CandidateEdit.of(program), edits.getFirst()).stream()
            .map(line -> line.place() + ": " + line.text())
            .toList());
    assertTrue(ShardKeys.passesTest(edits.getFirst()));
  }

  @Test
  void keysThatInteractFailTheTest() {
    CheckedProgram program = program(MAILBOXES.replace("post(_, _, u, _)", "post(_, _, _, u)"));

    assertFalse(ShardKeys.passesTest(ShardKeys.candidates(program).getFirst()));
  }

  @Test
  void proposesNothingWithoutACommonColumn() {
    String renamed = MAILBOXES.replace("peek(id: int, user:", "peek(id: int, name:");

    assertEquals(List.of(), ShardKeys.candidates(program(renamed)));
  }

  private static CheckedProgram program(String text) {
    return Checker.check(Parser.parse("program", text).program().orElseThrow(), Map.of())
        .program()
        .orElseThrow();
  }
}
