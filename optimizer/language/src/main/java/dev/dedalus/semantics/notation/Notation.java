package dev.dedalus.semantics.notation;

import dev.dedalus.semantics.DeclaredTypes;
import dev.dedalus.semantics.Request;
import dev.dedalus.semantics.TermTree;
import dev.dedalus.syntax.BodyItem;
import dev.dedalus.syntax.Declaration;
import dev.dedalus.syntax.Diagnostic;
import dev.dedalus.syntax.DiagnosticCode;
import dev.dedalus.syntax.ParsedProgram;
import dev.dedalus.syntax.Rule;
import dev.dedalus.syntax.ScriptEvent;
import dev.dedalus.syntax.Span;
import dev.dedalus.syntax.Term;
import dev.dedalus.syntax.TestProperties;
import dev.dedalus.syntax.TypeName;
import dev.dedalus.value.DeclaredType;
import dev.dedalus.value.Type;
import dev.dedalus.value.Value;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Lowers the notation of a program whose files have been included. Each statement keeps its
 * position, and a program that uses none of the notation stays as it is.
 */
public final class Notation {
  private final List<Diagnostic> diagnostics = new ArrayList<>();
  private final List<Rule> unsplit = new ArrayList<>();
  private final ParsedProgram program;
  private final boolean isService;
  private final boolean warns;
  private final Scope top;
  private final Scope tests;
  private final ValueShapes shapes;

  /**
   * The lowered program, which must not be used if a diagnostic is an error.
   *
   * @param unsplit the rules of a service while they still have their {@code else}
   */
  public record Result(ParsedProgram program, List<Rule> unsplit, List<Diagnostic> diagnostics) {}

  private Notation(ParsedProgram written, boolean warns) {
    List<Declaration.Component> components = written.declarations(Declaration.Component.class);
    Set<String> implicitIds = new HashSet<>();
    this.warns = warns;
    this.isService = components.stream().anyMatch(one -> one.form() == Declaration.Form.SERVICE);
    this.program =
        isService
            ? written.withDeclarations(
                Triggers.lower(written, diagnostics).declarations().stream()
                    .map(one -> withId(one, implicitIds))
                    .toList())
            : written;
    this.top = new Scope(program, implicitIds, diagnostics);
    this.tests = top.observing(components);
    this.shapes = new ValueShapes(top, program);
  }

  /**
   * Lowers a program.
   *
   * @param warns whether to look for the mistakes that are no errors
   */
  public static Result lower(ParsedProgram written, boolean warns) {
    Notation notation = new Notation(written, warns);
    List<Declaration.Parameter> parameters =
        written.parameters().stream()
            .map(one ->
                new Declaration.Parameter(
                    one.name(),
                    one.type(),
                    one.defaultValue().map(value -> notation.constant(value, one.type())),
                    one.bounds(),
                    one.span()))
            .toList();
    ServiceClauses.checkMerging(notation.program, notation.top);
    List<Declaration> declarations =
        notation.program.declarations().stream().map(notation::global).toList();
    return new Result(
        new ParsedProgram(written.file(), written.text(), written.name(), parameters, declarations),
        notation.unsplit,
        notation.diagnostics);
  }

  /**
   * Returns the aggregates of a program that count equal values once, each with only the correction
   * that counts every row.
   */
  public static List<Diagnostic> distinctAggregates(ParsedProgram written) {
    return lower(written, true).diagnostics().stream()
        .filter(one -> one.code() == DiagnosticCode.DISTINCT_VALUES)
        .map(one ->
            new Diagnostic(
                one.code(),
                one.span(),
                one.message(),
                one.help().orElseThrow().replace(CollapsedValues.FOR_DISTINCT, "")))
        .toList();
  }

  /**
   * Returns the declared types of a head's columns, given a valid rule of a program with one
   * component, and their stored types.
   */
  public static List<DeclaredType> headTypes(ParsedProgram written, Rule rule, List<Type> stored) {
    Notation notation = new Notation(written, false);
    Scope scope =
        notation.top.inside(written.declarations(Declaration.Component.class).getFirst().body());
    ValueShapes shapes = notation.shapes.in(scope);
    shapes.infer(
        List.of(new NamedColumns(scope, false).statement(new Declaration.RuleStatement(rule))));
    return IntStream.range(0, stored.size())
        .mapToObj(i ->
            Optional.of(shapes.column(rule.head().literal(), i))
                .filter(shape -> shape.stored().equals(stored.get(i)))
                .orElse(DeclaredType.of(stored.get(i))))
        .toList();
  }

  private static Declaration withId(Declaration declaration, Set<String> implicitIds) {
    List<Declaration.Column> id = List.of(Scope.column("id", "int"));
    if (declaration instanceof Declaration.Request request
        && (request.handling().isBackground()
            || !NamedColumns.names(request.columns()).contains("id"))) {
      implicitIds.add(request.name());
      return request.withColumns(Statements.joined(id, request.columns()));
    }
    if (declaration instanceof Declaration.Reply reply
        && !NamedColumns.names(reply.columns()).contains("id")) {
      implicitIds.add(reply.name());
      return new Declaration.Reply(
          reply.name(),
          Statements.joined(id, reply.columns()),
          reply.rows(),
          reply.perShard(),
          reply.merging(),
          reply.status(),
          reply.span());
    }
    return declaration;
  }

  private Declaration global(Declaration declaration) {
    return switch (declaration) {
      case Declaration.Const(var name, var value, var span) ->
          new Declaration.Const(
              name, StructuredValues.constant(value, DeclaredTypes.UNKNOWN, top, shapes), span);
      case Declaration.Request request -> {
        new ServiceClauses(top, isService).check(request);
        yield request.handling().isBackground()
            ? Triggers.withFreeNames(request)
            : request.withColumns(withDefaults(request.columns()));
      }
      case Declaration.Channel channel -> {
        new ServiceClauses(top, isService).check(channel);
        yield channel;
      }
      case Declaration.Component component ->
          component.withBody(body(component.body(), top, component.form()));
      case Declaration.Test test -> test(test);
      default -> declaration;
    };
  }

  private List<Declaration> body(List<Declaration> written, Scope outer, Declaration.Form form) {
    Scope scope = outer.inside(written);
    boolean inService = form == Declaration.Form.SERVICE;
    new ServiceClauses(scope, inService).check(written);
    List<Declaration> body =
        written.stream().map(new NamedColumns(scope, inService)::statement).toList();
    if (diagnostics.stream().anyMatch(Diagnostic::isError)) {
      return body;
    }
    ValueShapes inner = shapes.in(scope);
    List<Rule> unlowered = linted(body, form).toList();
    Iterator<Rule> structured = unlowered.iterator();
    if (inService || Statements.rules(body).stream().anyMatch(Notation::hasSugar)) {
      inner.infer(body);
      body =
          body.stream()
              .map(one ->
                  Statements.map(
                      one, rule -> StructuredValues.lower(rule, List.of(), scope, inner)))
              .toList();
    }
    body = body.stream().map(one -> declaration(one, scope, inner)).toList();
    linted(body, form)
        .forEachOrdered(rule -> CollapsedValues.check(rule, structured.next(), form, scope, inner));
    if (inService && warns) {
      EqualEffects.check(linted(body, form).toList(), unlowered, scope, inner);
    }
    if (inService) {
      Callers callers = new Callers(scope, body);
      body = Updates.lower(callers.bind(), scope, callers::of);
      unsplit.addAll(Statements.rules(body));
    } else {
      // The arrivals of a component can share a tick, so all its rules have one cause.
      body =
          StartEvent.lower(KeyedTables.lower(Updates.lower(body, scope, _ -> Set.of("")), scope));
    }
    body = Fallbacks.lower(body, scope);
    linted(body, form).forEach(rule -> SingleUse.check(rule, form, scope));
    return body;
  }

  private static boolean hasSugar(Rule rule) {
    return TermTree.all(TermTree.of(rule)).stream().anyMatch(Term.Sugar.class::isInstance);
  }

  private Stream<Rule> linted(List<Declaration> body, Declaration.Form form) {
    return warns || form == Declaration.Form.SERVICE
        ? Statements.rules(body).stream()
            .filter(rule ->
                rule.span().included().filter(file -> file.name().startsWith("library:")).isEmpty())
        : Stream.empty();
  }

  private Declaration declaration(Declaration statement, Scope scope, ValueShapes inner) {
    return switch (statement) {
      case Declaration.Fact(var relation, var row, var span) ->
          new Declaration.Fact(relation, constants(row, List.of()), span);
      case Declaration.Convert(var former, var columns, var rule) when isService ->
          new Declaration.Convert(
              former, columns, StructuredValues.lower(rule, columns, scope, inner));
      case Declaration.Table table ->
          new Declaration.Table(
              table.name(),
              withDefaults(table.columns()),
              table.until().map(new NamedColumns(scope, false)::pattern),
              table.init().stream().map(row -> constants(row, table.columns())).toList(),
              table.key(),
              table.keep(),
              table.shardedBy(),
              table.storesAnswers(),
              table.expiresAt(),
              table.firesAt(),
              table.checks().stream()
                  .map(check -> isService ? check(check, table) : check)
                  .toList(),
              table.span());
      default -> statement;
    };
  }

  private Declaration.Check check(Declaration.Check check, Declaration.Table table) {
    Rule rule = Rule.deriving(Statements.noHead(check.span()).literal(), check.condition());
    return new Declaration.Check(
        StructuredValues.lower(rule, table.columns(), top, shapes).body(), check.span());
  }

  private List<Declaration.Column> withDefaults(List<Declaration.Column> columns) {
    NamedColumns named = new NamedColumns(top, isService);
    return columns.stream()
        .map(one ->
            new Declaration.Column(
                one.name(),
                one.type(),
                named.defaultOf(one).map(value -> constant(value, one.type())),
                one.range(),
                one.span()))
        .toList();
  }

  private Term constant(Term value, TypeName type) {
    return StructuredValues.constant(value, top.types.of(type), top, shapes);
  }

  private List<Term> constants(List<Term> row, List<Declaration.Column> columns) {
    List<DeclaredType> types = top.types.of(columns);
    return IntStream.range(0, row.size())
        .mapToObj(i -> StructuredValues.constant(row.get(i), ValueShapes.at(types, i), top, shapes))
        .toList();
  }

  private Declaration test(Declaration.Test test) {
    List<ScriptEvent> script = new ArrayList<>();
    int asked = 0;
    for (ScriptEvent event : test.script()) {
      ScriptEvent.Action action =
          switch (event.action()) {
            case ScriptEvent.Ask ask -> ask(ask, ++asked, event.span());
            case ScriptEvent.Clients(var count, var requests, var retries, var templates) ->
                new ScriptEvent.Clients(
                    count, requests, retries, templates.stream().map(this::template).toList());
            default -> event.action();
          };
      script.add(new ScriptEvent(event.time(), action, event.span()));
    }
    List<Declaration> rules =
        test.rules().stream().<Declaration>map(Declaration.RuleStatement::new).toList();
    TestProperties stated = test.properties();
    Optional<TestProperties.Model> model =
        stated
            .model()
            .map(one ->
                new TestProperties.Model(
                    body(one.body(), top, Declaration.Form.PROTOCOL),
                    one.comparesRejections(),
                    one.ignored(),
                    one.span()));
    return new Declaration.Test(
        test.name(),
        script,
        Statements.rules(body(rules, tests, Declaration.Form.PROTOCOL)),
        new TestProperties(
            stated.timed(),
            stated.stated(),
            model,
            stated.parameters().stream().map(one -> (Declaration.Const) global(one)).toList()),
        test.span());
  }

  /** A request that names no id has its number among the requests of the script. */
  private ScriptEvent.Action ask(ScriptEvent.Ask ask, int number, Span span) {
    new ServiceClauses(top, isService).checkSentByTest(ask.request(), span);
    NamedColumns named = new NamedColumns(top, isService);
    Optional<Scope.Declared> declared =
        top.declaration(ask.request(), Declaration.Request.class)
            .map(request ->
                new Scope.Declared(
                    request,
                    request.columns(),
                    List.of(),
                    Math.min(1, top.declared(ask.request()).orElseThrow().implicit())));
    BodyItem.Literal row =
        named.positional(
            BodyItem.Literal.of(ask.request(), ask.columns(), span),
            declared,
            column ->
                Request.AUTOMATIC_COLUMNS.contains(column.name())
                    ? Optional.of(
                        new Term.Constant(Value.of(column.name().equals("id") ? number : 0), span))
                    : named.defaultOf(column));
    return new ScriptEvent.Ask(
        ask.client(),
        ask.request(),
        constants(row.arguments(), declared.map(Scope.Declared::columns).orElse(List.of())),
        ask.to());
  }

  /** An omitted field without a default gets fresh values. */
  private ScriptEvent.Template template(ScriptEvent.Template template) {
    new ServiceClauses(top, isService).checkSentByTest(template.request(), template.span());
    NamedColumns named = new NamedColumns(top, isService);
    Optional<Scope.Declared> declared =
        top.declaration(template.request(), Declaration.Request.class)
            .map(request ->
                new Scope.Declared(
                    request,
                    request.columns().stream()
                        .filter(one -> !Request.AUTOMATIC_COLUMNS.contains(one.name()))
                        .toList(),
                    List.of(),
                    0));
    BodyItem.Literal row =
        named.positional(
            BodyItem.Literal.of(template.request(), template.columns(), template.span()),
            declared,
            column ->
                named.defaultOf(column).or(() -> Optional.of(new Term.Wildcard(template.span()))));
    return new ScriptEvent.Template(
        template.request(),
        constants(row.arguments(), declared.map(Scope.Declared::columns).orElse(List.of())),
        template.span());
  }
}
