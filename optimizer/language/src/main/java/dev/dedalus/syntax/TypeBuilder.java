package dev.dedalus.syntax;

import dev.dedalus.syntax.grammar.DedalusParser;
import java.util.ArrayList;
import java.util.List;
import org.antlr.v4.runtime.ParserRuleContext;
import org.antlr.v4.runtime.Token;

/** Types from what the grammar read. */
final class TypeBuilder {
  private final SyntaxErrors errors;
  private final Spans spans;

  TypeBuilder(SyntaxErrors errors, Spans spans) {
    this.errors = errors;
    this.spans = spans;
  }

  /** A type. */
  TypeName type(DedalusParser.TypeContext type) {
    return type(type, 1);
  }

  private TypeName type(DedalusParser.TypeContext type, int level) {
    Span span = spans.of(type);
    int sets = type.opened.size();
    int wrappers = sets + type.QUESTION_MARK().size();
    if (level + wrappers > Limits.NESTING) {
      errors.add(
          DiagnosticCode.TOO_DEEP,
          span,
          "the type is nested more than " + Limits.NESTING + " levels deep",
          "use `bytes` for data that no rule inspects");
      return new TypeName.Simple("bytes", span);
    }
    if (sets != type.GREATER().size()) {
      errors.add(
          DiagnosticCode.SYNTAX,
          span,
          sets > type.GREATER().size()
              ? "`" + type.opened.getFirst().getText() + "<` has no closing `>`"
              : "`>` has no matching `set<`",
          "write a set type as `set<T>`");
    }
    TypeName built = element(type, level + wrappers + 1, span);
    for (Token closed : type.closed) {
      if (closed.getType() == DedalusParser.QUESTION_MARK) {
        built = new TypeName.OptionalOf(built, span);
      } else if (sets > 0) {
        built =
            type.opened.get(--sets).getType() == DedalusParser.SET
                ? new TypeName.SetOf(built, span)
                : new TypeName.ListOf(built, span);
      }
    }
    return built;
  }

  private Declaration.Column member(DedalusParser.ColumnContext member, int level) {
    if (member.SUM() != null) {
      errors.add(
          DiagnosticCode.SYNTAX,
          spans.of(member),
          "a member of a record cannot be a `sum`",
          "remove `sum`");
    }
    if (!member.term().isEmpty()) {
      errors.add(
          DiagnosticCode.SYNTAX,
          spans.of(member),
          "a member of a record has no default or range",
          "make it optional with `?`, or test it in a rule that sends `reject`");
    }
    return new Declaration.Column(
        member.name().getText(), type(member.type(), level), spans.of(member));
  }

  private TypeName element(DedalusParser.TypeContext type, int level, Span span) {
    if (type.columns() != null) {
      return new TypeName.RecordOf(
          type.columns().column().stream().map(one -> member(one, level)).toList(), span);
    }
    if (type.word() != null) {
      StringBuilder name = new StringBuilder(type.word().getText());
      type.name().forEach(part -> name.append("::").append(part.getText()));
      ParserRuleContext last = type.name().isEmpty() ? type.word() : type.name().getLast();
      return new TypeName.Simple(
          name.toString(), spans.between(type.word().getStart(), last.getStop()));
    }
    List<TypeName> elements = new ArrayList<>();
    for (DedalusParser.TypeContext element : type.type()) {
      elements.add(type(element, level));
    }
    return elements.size() == 1 ? elements.getFirst() : new TypeName.Tuple(elements, span);
  }
}
