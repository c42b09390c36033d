package dev.dedalus.semantics.notation;

import dev.dedalus.semantics.Relation;
import dev.dedalus.syntax.Declaration;
import dev.dedalus.syntax.IncludedText;
import dev.dedalus.syntax.Parser;
import java.util.List;

/** Derives {@link Relation#STARTED} in a component that reads it. */
final class StartEvent {
  private static final List<Declaration> STATEMENTS =
      Parser.statements(
              new IncludedText(
                  "library:" + Relation.STARTED,
                  """
                  table self::starts(incarnation: int) keep max(incarnation);
                  self::starts(self::number) :- incarnation(self::number).
                  self::started() :- new self::starts(_).
                  """))
          .statements();

  private StartEvent() {}

  static List<Declaration> lower(List<Declaration> body) {
    return Statements.reads(body, Relation.STARTED) && !Statements.derives(body, Relation.STARTED)
        ? Statements.joined(body, STATEMENTS)
        : body;
  }
}
