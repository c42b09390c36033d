package dev.dedalus.semantics.check;

import dev.dedalus.semantics.CheckedProgram;
import dev.dedalus.semantics.RejectReply;
import dev.dedalus.semantics.Request;
import dev.dedalus.semantics.ScriptedTest;
import dev.dedalus.semantics.replicated.ServiceTests;
import dev.dedalus.syntax.BodyItem;
import dev.dedalus.syntax.Declaration;
import dev.dedalus.syntax.Diagnostic;
import dev.dedalus.syntax.DiagnosticCode;
import dev.dedalus.syntax.Rule;
import dev.dedalus.syntax.ScriptEvent;
import dev.dedalus.syntax.TestProperties;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** Checks the tests of a program that is otherwise without errors. */
final class TestChecks {
  private TestChecks() {}

  /**
   * Reports what is wrong with them.
   *
   * @param constants the program's parameters and constants
   * @param tests gets those without errors
   */
  static void check(
      CheckedProgram program,
      ConstantEvaluation constants,
      DiagnosticCollector report,
      List<ScriptedTest> tests) {
    constants.allowSecrets();
    Map<String, Declaration.Test> names = new HashMap<>();
    for (Declaration declaration : program.source().declarations()) {
      if (declaration instanceof Declaration.Test written) {
        ServiceTests.Result adapted =
            program.service().isPresent()
                ? ServiceTests.check(program, written)
                : new ServiceTests.Result(written, List.of());
        report.addAll(adapted.errors());
        if (!adapted.errors().isEmpty()) {
          continue;
        }
        Declaration.Test test = adapted.test();
        Declaration.Test first = names.putIfAbsent(test.name(), test);
        if (first != null) {
          report.add(
              DiagnosticCode.DUPLICATE,
              test.span(),
              "test `" + test.name() + "` is declared twice",
              "rename one of them",
              new Diagnostic.Related(first.span(), "first declared here"));
        }
        if (!test.properties().parameters().isEmpty()) {
          continue; // TestVariants checks it with its own values.
        }
        List<ScriptEvent> script = new ScriptChecks(program, constants, report).check(test);
        Optional<CheckedProgram> observer =
            new OutcomeRules(program, constants, report).observer(test);
        checkProperties(test, report);
        Optional<CheckedProgram> model =
            test.properties().model().flatMap(block -> model(program, test, block, report));
        boolean forbidding = OutcomeRules.isForbidding(test);
        observer.ifPresent(found ->
            tests.add(
                new ScriptedTest(
                    test.name(), script, found, forbidding, test.properties(), model)));
      }
    }
  }

  private static void checkProperties(Declaration.Test test, DiagnosticCollector report) {
    Set<String> taken = new HashSet<>(List.of("pre", "post"));
    for (TestProperties.Property property : test.properties().stated()) {
      if (!taken.add(property.relation())) {
        report.add(
            DiagnosticCode.TEST_STATEMENT,
            property.span(),
            "`" + property.relation() + "` already has another role in this test",
            "give each property a name of its own, other than `pre` and `post`");
      }
    }
  }

  /** Checks a model as a program that has the requests it reads and the replies it sends. */
  private static Optional<CheckedProgram> model(
      CheckedProgram program,
      Declaration.Test test,
      TestProperties.Model model,
      DiagnosticCollector report) {
    Set<String> used = usedRelations(model, report);
    checkRequests(program, test, model, used, report);
    checkIgnored(program, model, report);
    if (report.hasErrors()) {
      return Optional.empty();
    }
    List<Declaration> declarations = new ArrayList<>();
    for (Declaration declaration : program.source().declarations()) {
      switch (declaration) {
        case Declaration.TypeAlias _, Declaration.Const _, Declaration.Function _ ->
            declarations.add(declaration);
        case Declaration.Request request when used.contains(request.name()) ->
            declarations.add(
                new Declaration.Request(
                    request.name(),
                    request.columns(),
                    Optional.empty(),
                    Optional.empty(),
                    request.replies().stream().filter(used::contains).toList(),
                    false,
                    request.span()));
        case Declaration.Reply reply when used.contains(reply.name()) ->
            declarations.add(
                new Declaration.Reply(
                    reply.name(),
                    reply.columns(),
                    reply.rows(),
                    List.of(),
                    reply.merging(),
                    reply.status(),
                    reply.span()));
        default -> {}
      }
    }
    declarations.add(
        new Declaration.Component(
            ScriptedTest.MODEL,
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            model.body(),
            model.span(),
            model.span()));
    CheckResult checked =
        Checker.checkLowered(program.source().withDeclarations(declarations), program.parameters());
    report.addAll(checked.diagnostics().stream().filter(Diagnostic::isError).toList());
    return checked.program().map(one -> one.with(program.arithmetic()));
  }

  /** Returns the relations in a model's rules, and reports statements that a model cannot have. */
  private static Set<String> usedRelations(TestProperties.Model model, DiagnosticCollector report) {
    Set<String> used = new HashSet<>();
    List<BodyItem> items = new ArrayList<>();
    for (Declaration statement : model.body()) {
      switch (statement) {
        case Declaration.RuleStatement(Rule rule) -> {
          used.add(rule.head().relation());
          items.addAll(rule.body());
        }
        case Declaration.Table table -> table.until().ifPresent(items::add);
        case Declaration.Fact _ -> {}
        default ->
            report.add(
                DiagnosticCode.TEST_STATEMENT,
                statement.span(),
                "a `linearizable` block can contain only tables, facts and rules",
                "remove this statement: the model answers each request in one step");
      }
    }
    for (BodyItem item : items) {
      if (item instanceof BodyItem.Literal literal) {
        used.add(literal.relation());
      }
    }
    return used;
  }

  private static void checkRequests(
      CheckedProgram program,
      Declaration.Test test,
      TestProperties.Model model,
      Set<String> used,
      DiagnosticCollector report) {
    Set<String> sent = new TreeSet<>();
    for (ScriptEvent event : test.script()) {
      if (event.action() instanceof ScriptEvent.Ask ask) {
        sent.add(ask.request());
      } else if (event.action() instanceof ScriptEvent.Clients clients) {
        clients.templates().forEach(template -> sent.add(template.request()));
      }
    }
    if (sent.isEmpty()) {
      report.add(
          DiagnosticCode.TEST_OUTCOME,
          model.span(),
          "the test sends no request, so `linearizable` checks nothing",
          "add a `clients` statement");
    }
    for (Request request : program.requests()) {
      if (sent.contains(request.relation()) && !used.contains(request.relation())) {
        report.add(
            DiagnosticCode.TEST_STATEMENT,
            model.span(),
            "the test sends `" + request.relation() + "`, but no rule of the model reads it",
            "add a rule that answers this request");
      }
    }
  }

  private static void checkIgnored(
      CheckedProgram program, TestProperties.Model model, DiagnosticCollector report) {
    for (String name : model.ignored()) {
      if (model.comparesRejections() && RejectReply.is(program, name)) {
        report.add(
            DiagnosticCode.TEST_STATEMENT,
            model.span(),
            "the model cannot both compare and ignore `" + name + "`",
            "remove it after `ignoring`, and let the model send the rejections that are correct");
      } else if (program.requests().stream()
          .noneMatch(request -> request.replies().contains(name))) {
        report.add(
            DiagnosticCode.UNKNOWN_RELATION,
            model.span(),
            "`" + name + "` is not a reply of any request",
            "after `ignoring`, list the replies that say that a request had no effect");
      }
    }
  }
}
