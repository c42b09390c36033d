package dev.dedalus.advice.source;

import dev.dedalus.syntax.BodyItem;
import dev.dedalus.syntax.Declaration;
import dev.dedalus.syntax.ParsedProgram;
import dev.dedalus.syntax.Rule;
import dev.dedalus.syntax.Span;
import dev.dedalus.syntax.Term;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * Converts the named columns in the rules of protocol components to positions, and back. An omitted
 * column becomes {@code _}, even in a head, so that it is omitted again unless an edit fills it.
 */
final class ColumnNotation {
  private final Map<String, List<String>> columns = new HashMap<>();
  private final Map<String, List<String>> rows = new HashMap<>();

  private ColumnNotation(ParsedProgram program, Declaration.Component component) {
    program.declarations().forEach(this::declare);
    component.body().forEach(this::declare);
  }

  static ParsedProgram positional(ParsedProgram written) {
    return map(written, ColumnNotation::toPositions);
  }

  /** Names the columns of each literal that has named columns in the written program. */
  static ParsedProgram named(ParsedProgram edited, ParsedProgram written) {
    List<BodyItem.Literal> named =
        written.declarations(Declaration.Component.class).stream()
            .flatMap(component -> StatementRules.of(component.body()).stream())
            .flatMap(rule -> StatementRules.withHead(rule).stream())
            .filter(literal -> given(literal.arguments()).isPresent())
            .toList();
    return map(
        edited,
        (notation, literal) ->
            named.stream()
                .filter(former -> former.span().hasSameStart(literal.span()))
                .findFirst()
                .map(former -> notation.toNames(literal, former))
                .orElse(literal));
  }

  private static ParsedProgram map(
      ParsedProgram program,
      BiFunction<ColumnNotation, BodyItem.Literal, BodyItem.Literal> change) {
    List<Declaration> declarations = new ArrayList<>();
    for (Declaration declaration : program.declarations()) {
      if (declaration instanceof Declaration.Component component && !component.replicated()) {
        ColumnNotation notation = new ColumnNotation(program, component);
        UnaryOperator<Rule> convert =
            rule -> StatementRules.mapLiterals(rule, literal -> change.apply(notation, literal));
        declarations.add(
            component.withBody(
                component.body().stream().map(one -> StatementRules.map(one, convert)).toList()));
      } else {
        declarations.add(declaration);
      }
    }
    return program.withDeclarations(declarations);
  }

  private void declare(Declaration declaration) {
    switch (declaration) {
      case Declaration.Table table -> columns.put(table.name(), names(table.columns()));
      case Declaration.Request request ->
          columns.put(
              request.name(),
              Stream.concat(Stream.of("client"), names(request.columns()).stream()).toList());
      case Declaration.Channel channel -> {
        columns.put(channel.name(), names(channel.columns()));
        rows.put(channel.name(), names(channel.rows()));
      }
      default -> {} // No edit changes the columns of a reply.
    }
  }

  private BodyItem.Literal toPositions(BodyItem.Literal literal) {
    List<String> declared = columns.get(literal.relation());
    return declared == null
        ? literal
        : literal.with(
            ordered(literal.arguments(), declared),
            ordered(literal.rows(), rows.getOrDefault(literal.relation(), List.of())));
  }

  private static List<Term> ordered(List<Term> terms, List<String> declared) {
    return given(terms)
        .map(named ->
            declared.stream()
                .map(named.names()::indexOf)
                .map(at -> at < 0 ? new Term.Wildcard(Span.NONE) : named.operands().get(at))
                .toList())
        .orElse(terms);
  }

  private BodyItem.Literal toNames(BodyItem.Literal literal, BodyItem.Literal former) {
    List<String> declared = columns.get(literal.relation());
    return declared == null
        ? literal
        : literal.with(
            labelled(literal.arguments(), declared, former.arguments()),
            literal.rows().isEmpty()
                ? List.of()
                : labelled(
                    literal.rows(),
                    rows.getOrDefault(literal.relation(), List.of()),
                    former.rows()));
  }

  private static List<Term> labelled(List<Term> terms, List<String> declared, List<Term> former) {
    List<String> names =
        Stream.concat(
                given(former).stream()
                    .flatMap(named -> named.names().stream())
                    .filter(declared::contains),
                declared.stream()
                    .filter(name -> !(terms.get(declared.indexOf(name)) instanceof Term.Wildcard)))
            .distinct()
            .toList();
    return List.of(
        new Term.Sugar(
            Term.SugarKind.COLUMNS,
            names,
            names.stream().map(declared::indexOf).map(terms::get).toList(),
            Span.NONE));
  }

  private static Optional<Term.Sugar> given(List<Term> terms) {
    return !terms.isEmpty()
            && terms.getFirst() instanceof Term.Sugar sugar
            && sugar.kind() == Term.SugarKind.COLUMNS
        ? Optional.of(sugar)
        : Optional.empty();
  }

  private static List<String> names(List<Declaration.Column> declared) {
    return declared.stream().map(Declaration.Column::name).toList();
  }
}
