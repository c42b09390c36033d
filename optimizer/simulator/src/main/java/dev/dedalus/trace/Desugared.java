package dev.dedalus.trace;

import dev.dedalus.evaluate.Message;
import dev.dedalus.evaluate.ir.Bindings;
import dev.dedalus.semantics.GeneratedNames;
import dev.dedalus.syntax.BodyItem;
import dev.dedalus.syntax.Handling;
import dev.dedalus.syntax.Rule;
import dev.dedalus.syntax.Term;
import dev.dedalus.value.Fact;
import dev.dedalus.value.Row;
import dev.dedalus.value.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Presents the checker's translation of registers, {@code new} and messages with rows in the terms
 * of the program. No {@linkplain GeneratedNames generated name} appears in a trace.
 */
final class Desugared {
  private static final List<String> VIEWS =
      List.of(GeneratedNames.top(""), GeneratedNames.firstRows(""), GeneratedNames.ROWS);
  private static final List<String> OTHERS =
      List.of(
          GeneratedNames.best(""), GeneratedNames.SEEN, GeneratedNames.ROW, GeneratedNames.HEAD);

  /** The relations in which a service combines several updates of a row. */
  private static final List<String> COMBINING =
      List.of("self::updated::", "self::set::", "self::next::");

  private static final String UPDATE = "self::update::";

  private Desugared() {}

  /** Whether a row of the relation stands for the updates and the stored row that it reads. */
  static boolean combinesUpdates(String relation) {
    return COMBINING.stream().anyMatch(relation::startsWith);
  }

  /** Whether each row of the relation only stands for the first fact from which it is derived. */
  static boolean isView(String relation) {
    return VIEWS.stream().anyMatch(relation::endsWith);
  }

  static boolean isGenerated(String relation) {
    return isView(relation) || OTHERS.stream().anyMatch(relation::endsWith);
  }

  /** Returns the relation that the program names instead. */
  static String written(String relation) {
    if (relation.startsWith(UPDATE)) {
      return "update";
    }
    return isGenerated(relation)
        ? relation.substring(0, relation.lastIndexOf(GeneratedNames.MARK))
        : Handling.shown(relation);
  }

  /** Prints the head of a rule. The row of a message has its location first. */
  static String head(Rule.Kind kind, Fact fact, RowText text) {
    String name = written(fact.relation());
    Row row = fact.row();
    if (fact.relation().endsWith(GeneratedNames.ROW)) {
      int last = row.arity() - 1;
      String shared = text.of(new Message(name, row.get(0), row.slice(1, last)));
      return shared.substring(0, shared.length() - 1) + " | " + text.of(row.get(last)) + ")";
    }
    return kind == Rule.Kind.SEND || fact.relation().endsWith(GeneratedNames.HEAD)
        ? text.of(new Message(name, row.get(0), row.slice(1, row.arity())))
        : name + text.of(row);
  }

  /** Prints the negated literals and comparisons of a body with the values of their variables. */
  static List<String> conditions(List<BodyItem> body, Bindings bindings, RowText text) {
    List<String> conditions = new ArrayList<>();
    for (BodyItem item : body) {
      if (item instanceof BodyItem.Literal literal && literal.negated()) {
        conditions.add(
            "!" + written(literal.relation()) + terms(literal.arguments(), bindings, text));
      } else if (item instanceof BodyItem.Comparison test
          && test.negatedElement().orElse(null)
              instanceof BodyItem.Element(var value, var set, _)) {
        conditions.add(term(value, bindings, text) + " notin " + term(set, bindings, text));
      } else if (item instanceof BodyItem.Comparison comparison) {
        conditions.add(
            term(comparison.left(), bindings, text)
                + (" " + comparison.comparator().symbol() + " ")
                + term(comparison.right(), bindings, text));
      }
    }
    return conditions;
  }

  private static String terms(List<Term> terms, Bindings bindings, RowText text) {
    return terms.stream()
        .map(term -> term(term, bindings, text))
        .collect(Collectors.joining(", ", "(", ")"));
  }

  private static String term(Term term, Bindings bindings, RowText text) {
    if (term instanceof Term.Tuple tuple) {
      return terms(tuple.elements(), bindings, text);
    }
    Optional<Value> value = Optional.ofNullable(bindings.value(term));
    return value.map(text::of).orElse("_");
  }
}
