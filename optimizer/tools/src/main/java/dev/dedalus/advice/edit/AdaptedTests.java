package dev.dedalus.advice.edit;

import dev.dedalus.advice.source.StatementRules;
import dev.dedalus.syntax.BodyItem;
import dev.dedalus.syntax.Declaration;
import dev.dedalus.syntax.ScriptEvent;
import dev.dedalus.syntax.Span;
import dev.dedalus.syntax.Term;
import java.util.List;
import java.util.Set;
import java.util.function.UnaryOperator;

/**
 * Updates a test for the relations that an edit has changed. Relations have names like {@code
 * store::rows} here.
 */
final class AdaptedTests {
  private static final String EVER = "ever::";

  private AdaptedTests() {}

  /** Lets a test ignore the new last column of some relations. */
  static Declaration withNewColumn(Declaration.Test test, Set<String> relations) {
    return map(
        test,
        relations,
        literal ->
            hasNamedColumns(literal)
                ? literal
                : literal.with(
                    Names.appended(literal.arguments(), new Term.Wildcard(Span.NONE)),
                    literal.rows()));
  }

  /**
   * Lets a test send requests to, and read relations from, the component to which they have moved.
   */
  static Declaration afterMove(Declaration.Test test, Set<String> moved, String from, String to) {
    List<ScriptEvent> script =
        test.script().stream()
            .map(event ->
                event.action()
                            instanceof
                            ScriptEvent.Ask(var client, var request, var columns, var target)
                        && moved.contains(request)
                    ? new ScriptEvent(
                        event.time(),
                        new ScriptEvent.Ask(
                            client,
                            request,
                            columns,
                            target.map(
                                old -> new ScriptEvent.Members(to, old.number(), old.span()))),
                        event.span())
                    : event)
            .toList();
    return map(
        new Declaration.Test(test.name(), script, test.rules(), test.properties(), test.span()),
        moved,
        literal ->
            Names.literal(
                literal,
                literal.relation().replaceFirst("\\b" + from + "::", to + "::"),
                literal.arguments()));
  }

  private static Declaration map(
      Declaration.Test test, Set<String> relations, UnaryOperator<BodyItem.Literal> change) {
    return StatementRules.map(
        test,
        rule ->
            StatementRules.mapLiterals(
                rule,
                literal ->
                    literal.relation().contains("::")
                            && relations.contains(literal.relation().replaceFirst("^" + EVER, ""))
                        ? change.apply(literal)
                        : literal));
  }

  private static boolean hasNamedColumns(BodyItem.Literal literal) {
    return literal.arguments().stream()
        .anyMatch(
            term -> term instanceof Term.Sugar sugar && sugar.kind() == Term.SugarKind.COLUMNS);
  }
}
