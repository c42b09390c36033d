package dev.dedalus.semantics.check;

import dev.dedalus.semantics.Relation;
import dev.dedalus.syntax.Declaration;
import dev.dedalus.syntax.Diagnostic;
import dev.dedalus.syntax.DiagnosticCode;
import dev.dedalus.syntax.Span;
import dev.dedalus.value.Type;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Channels, requests, replies, functions and components: names of the whole program. */
final class GlobalNames {
  /** Built-in relations, and names that plans use for what is no component. */
  static final Set<String> RESERVED =
      Set.of("self", "ordinal", "incarnation", "client", "router", "nobody");

  private final ProgramScope scope;
  private final TypeNames types;
  private final FunctionDeclarations functions;
  private final DiagnosticCollector report;
  private final Map<String, Span> places = new HashMap<>();

  private GlobalNames(
      ProgramScope scope,
      TypeNames types,
      FunctionDeclarations functions,
      DiagnosticCollector report) {
    this.scope = scope;
    this.types = types;
    this.functions = functions;
    this.report = report;
  }

  static void declare(
      List<Declaration> declarations,
      ProgramScope scope,
      TypeNames types,
      FunctionDeclarations functions,
      DiagnosticCollector report) {
    GlobalNames names = new GlobalNames(scope, types, functions, report);
    declarations.forEach(names::declare);
  }

  private void declare(Declaration declaration) {
    switch (declaration) {
      case Declaration.Channel channel -> relation(Signature.channel(channel, types));
      case Declaration.Request request ->
          relation(request.name(), Relation.Kind.REQUEST, request.columns(), request.span());
      case Declaration.Reply reply -> relation(Signature.reply(reply, types));
      case Declaration.Function function -> {
        if (claimName(function.name(), "function", function.span())) {
          scope.functionPlaces().put(function.name(), function.span());
          functions
              .check(function)
              .ifPresent(checked -> scope.functions().put(function.name(), checked));
        }
      }
      case Declaration.Component component -> component(component);
      case Declaration.RuleStatement rule ->
          misplaced(rule.span(), "a rule", "move it into the component whose nodes run it");
      case Declaration.Fact fact ->
          misplaced(fact.span(), "a fact", "repeat it in each component that reads it");
      case Declaration.Table table ->
          misplaced(table.span(), "a table", "move it into the component that owns it");
      case Declaration.Timer timer ->
          misplaced(timer.span(), "a timer", "move it into the component that reads it");
      case Declaration.Forget forget ->
          misplaced(forget.span(), "`forget`", "move it into the component of its relation");
      case Declaration.Delete deletion ->
          misplaced(deletion.span(), "`delete`", "move it into the component of its table");
      case Declaration.Update update ->
          misplaced(update.span(), "`update`", "move it into the service");
      case Declaration.Convert conversion ->
          misplaced(conversion.span(), "`converts`", "move it into the service");
      case Declaration.Include include ->
          misplaced(include.span(), "`include`", "move it into the component that needs the rules");
      case Declaration.TableRole(var role, _, var span) ->
          misplaced(span, "`" + role.keywords() + "`", "move it into the component of its tables");
      case Declaration.TableKey key ->
          misplaced(key.span(), "`log key`", "move it into the component of its table");
      case Declaration.Rename rename ->
          misplaced(rename.span(), "`renames`", "move it into the component of its table");
      case Declaration.PeerRecovery recovery ->
          misplaced(
              recovery.span(), "`recovers from peers`", "move it into the component that recovers");
      case Declaration.TypeAlias ignored -> {}
      case Declaration.Const ignored -> {}
      case Declaration.Test ignored -> {}
    }
  }

  private void misplaced(Span span, String what, String help) {
    report.add(
        DiagnosticCode.MISPLACED_STATEMENT, span, what + " must be inside a component", help);
  }

  private void relation(
      String name, Relation.Kind kind, List<Declaration.Column> columns, Span span) {
    relation(Signature.declared(name, kind, columns, false, types, span));
  }

  private void relation(Signature signature) {
    if (claimName(signature.name(), signature.noun(), signature.span())) {
      scope.globals().put(signature.name(), signature);
    }
  }

  private void component(Declaration.Component component) {
    if (claimName(component.name(), "component", component.nameSpan())) {
      scope
          .globals()
          .put(
              component.name(),
              Signature.builtIn(
                  component.name(),
                  Relation.Kind.COMPONENT,
                  component.nameSpan(),
                  Signature.column("address", Type.Basic.NODE)));
    }
  }

  private boolean claimName(String name, String noun, Span span) {
    if (RESERVED.contains(name)) {
      report.add(
          DiagnosticCode.DUPLICATE,
          span,
          "`" + name + "` is a built-in name",
          "give the " + noun + " another name");
      return false;
    }
    Span first = places.putIfAbsent(name, span);
    if (first != null) {
      report.add(
          DiagnosticCode.DUPLICATE,
          span,
          "`" + name + "` is declared twice",
          "channels, requests, replies, functions and components share one namespace; rename one of them",
          new Diagnostic.Related(first, "declared here"));
    }
    return first == null;
  }
}
