package dev.dedalus.semantics.check;

import dev.dedalus.semantics.CheckedProgram;
import dev.dedalus.semantics.IntRange;
import dev.dedalus.semantics.Relation;
import dev.dedalus.semantics.Request;
import dev.dedalus.syntax.Declaration;
import dev.dedalus.syntax.DiagnosticCode;
import dev.dedalus.syntax.ScriptEvent;
import dev.dedalus.syntax.Span;
import dev.dedalus.syntax.Suggestion;
import dev.dedalus.syntax.Term;
import dev.dedalus.value.Type;
import dev.dedalus.value.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;

/** What happens in a test: requests and instances that there are, values of the right types. */
final class ScriptChecks {
  /** Nodes that crash or start and pairs whose messages are lost or arrive again, in a script. */
  private static final int MOST_CHANGES = 1_000_000;

  private final CheckedProgram program;
  private final ConstantEvaluation constants;
  private final DiagnosticCollector report;
  private long changes;
  private boolean hasClients;

  ScriptChecks(CheckedProgram program, ConstantEvaluation constants, DiagnosticCollector report) {
    this.program = program;
    this.constants = constants;
    this.report = report;
  }

  /** The script with the values of its columns; not to be used after an error. */
  List<ScriptEvent> check(Declaration.Test test) {
    boolean sound = true;
    List<ScriptEvent> checked = new ArrayList<>();
    for (ScriptEvent event : test.script()) {
      switch (event.action()) {
        case ScriptEvent.Ask ask -> checked.add(ask(event, ask));
        case ScriptEvent.Crash crash -> sound &= change(crash.members());
        case ScriptEvent.Start start -> sound &= change(start.members());
        case ScriptEvent.Lose lose -> sound &= change(lose.from(), lose.to());
        case ScriptEvent.Heal heal -> sound &= change(heal.from(), heal.to());
        case ScriptEvent.Wait wait -> checkWait(wait, test, event.span());
        case ScriptEvent.Clients clients -> checked.add(clients(event, clients));
      }
      if (!(event.action() instanceof ScriptEvent.Ask
          || event.action() instanceof ScriptEvent.Clients)) {
        checked.add(event);
      }
    }
    if (sound) {
      new FaultOrderCheck(program, report).check(test.script());
    }
    return checked;
  }

  private void checkWait(ScriptEvent.Wait wait, Declaration.Test test, Span span) {
    if (wait.millis().isPresent() && !test.properties().timed() && program.service().isEmpty()) {
      report.add(
          DiagnosticCode.TEST_STATEMENT,
          span,
          "`wait` has a duration, but the test is not timed",
          "add `timed;` to the test, or write `wait;` to wait until the system is quiet");
    }
  }

  private ScriptEvent clients(ScriptEvent event, ScriptEvent.Clients clients) {
    if (hasClients) {
      report.add(
          DiagnosticCode.TEST_STATEMENT,
          event.span(),
          "a test can have only one `clients` statement",
          "list all requests in one statement");
    }
    hasClients = true;
    checkCount("clients", clients.count(), ScriptEvent.Clients.COUNT_MAX, event.span());
    checkCount("requests", clients.requests(), ScriptEvent.Clients.REQUESTS_MAX, event.span());
    List<ScriptEvent.Template> templates =
        clients.templates().stream().map(this::template).toList();
    if (templates.stream()
        .allMatch(one -> one.columns().stream().anyMatch(this::namesReplyColumn))) {
      report.add(
          DiagnosticCode.TEST_STATEMENT,
          event.span(),
          "every request of these clients needs a column of an earlier reply",
          "add a request whose columns are all constants or `_`");
    }
    return new ScriptEvent(
        event.time(),
        new ScriptEvent.Clients(clients.count(), clients.requests(), clients.retries(), templates),
        event.span());
  }

  private void checkCount(String what, int count, int max, Span span) {
    if (count < 1 || count > max) {
      report.add(
          DiagnosticCode.OUT_OF_RANGE,
          span,
          "the number of " + what + " is out of range",
          "use a number from 1 to " + max);
    }
  }

  private ScriptEvent.Template template(ScriptEvent.Template template) {
    String name = template.request();
    Optional<Request> request = request(name);
    if (request.isEmpty()) {
      unknown(name, template.span());
      return template;
    }
    if (request.get().replies().isEmpty()) {
      report.add(
          DiagnosticCode.TEST_STATEMENT,
          template.span(),
          "generated clients wait for replies, but request `" + name + "` declares none",
          "declare a reply with `->`, or send the request in the script");
    }
    List<Relation.Column> columns =
        program.global(name).columns().stream()
            .skip(1)
            .filter(column -> !Request.AUTOMATIC_COLUMNS.contains(column.name()))
            .toList();
    if (columns.size() != template.columns().size()) {
      report.add(
          DiagnosticCode.ARITY,
          template.span(),
          "`%s` needs %s here, not %s"
              .formatted(name, Plurals.of(columns.size(), "column"), template.columns().size()),
          "leave out `id` and `low`, which generated clients fill in");
      return template;
    }
    List<Term> values = new ArrayList<>();
    for (int i = 0; i < columns.size(); i++) {
      generated(name, template.columns().get(i), columns.get(i)).ifPresent(values::add);
    }
    return new ScriptEvent.Template(name, values, template.span());
  }

  private Optional<Term> generated(String request, Term term, Relation.Column column) {
    if (term instanceof Term.Wildcard) {
      if (!List.of(Type.Basic.INT, Type.Basic.STRING, Type.Basic.BYTES).contains(column.type())) {
        report.add(
            DiagnosticCode.TYPE_MISMATCH,
            term.span(),
            "`_` cannot generate fresh values of type " + column.type(),
            "list the request once for each value of column `" + column.name() + "`");
      }
      return Optional.of(term);
    }
    if (term instanceof Term.Variable variable && namesReplyColumn(term)) {
      Relation.Column wanted = new Relation.Column(variable.name(), column.type());
      if (program.globals().values().stream()
          .noneMatch(one -> one.kind() == Relation.Kind.REPLY && one.columns().contains(wanted))) {
        report.add(
            DiagnosticCode.TEST_STATEMENT,
            term.span(),
            "no reply has a column `" + wanted.name() + ": " + wanted.type() + "`",
            "write a constant, `_` for a fresh value, or the name of a reply's column");
      }
      return Optional.of(term);
    }
    return value(request, term, column);
  }

  private boolean namesReplyColumn(Term term) {
    return term instanceof Term.Variable variable && !constants.isDefined(variable.name());
  }

  private Optional<Request> request(String name) {
    return program.requests().stream().filter(known -> known.relation().equals(name)).findFirst();
  }

  private ScriptEvent ask(ScriptEvent event, ScriptEvent.Ask ask) {
    Optional<Request> request = request(ask.request());
    if (request.isEmpty()) {
      unknown(ask.request(), event.span());
      return event;
    }
    ask.to().ifPresent(to -> target(request.get(), to));
    List<Relation.Column> columns =
        program.global(ask.request()).columns().stream().skip(1).toList();
    if (columns.size() != ask.columns().size()) {
      report.add(
          DiagnosticCode.ARITY,
          event.span(),
          "`"
              + ask.request()
              + "` has "
              + Plurals.of(columns.size(), "column")
              + ", not "
              + ask.columns().size(),
          "give each column of the request a value, without the client");
      return event;
    }
    List<Term> values = new ArrayList<>();
    for (int i = 0; i < columns.size(); i++) {
      value(ask.request(), ask.columns().get(i), columns.get(i)).ifPresent(values::add);
    }
    return new ScriptEvent(
        event.time(),
        new ScriptEvent.Ask(ask.client(), ask.request(), values, ask.to()),
        event.span());
  }

  private Optional<Term> value(String request, Term term, Relation.Column column) {
    Optional<Value> value = constants.evaluate(term);
    Optional<Value> typed = value.flatMap(found -> Typing.as(found, column.type()));
    if (value.isPresent() && typed.isEmpty()) {
      report.add(
          DiagnosticCode.TYPE_MISMATCH,
          term.span(),
          value.get()
              + " is not a valid value for column `"
              + column.name()
              + "` of `"
              + request
              + "`",
          "give a value of type " + column.type());
    }
    typed.ifPresent(found -> checkRange(request, column.name(), found, term.span()));
    return typed.map(found -> new Term.Constant(found, term.span()));
  }

  private void checkRange(String request, String column, Value value, Span span) {
    Optional<IntRange> range = request(request).flatMap(declared -> declared.range(column));
    if (range.isPresent()
        && value instanceof Value.IntValue(long number)
        && !range.get().contains(number)) {
      report.add(
          DiagnosticCode.REQUEST_RANGE,
          span,
          "%s is outside the range %s of column `%s` of `%s`"
              .formatted(number, range.get(), column, request),
          "give a value in the range; routers reject any other value, so rules never see it");
    }
  }

  private void unknown(String request, Span span) {
    boolean other = program.globals().containsKey(request);
    report.add(
        DiagnosticCode.UNKNOWN_RELATION,
        span,
        other ? "`" + request + "` is not a request" : "unknown request `" + request + "`",
        Suggestion.or(
            request,
            program.requests().stream().map(Request::relation).toList(),
            "a test can only send declared requests; write a rule as `pre(..) :- ..`"));
  }

  private void target(Request request, ScriptEvent.Members to) {
    if (!checkMembers(to)) {
      return;
    }
    if (request.target() == Request.Target.ALL
        || !request.component().equals(to.component())
        || to.number().isEmpty()) {
      report.add(
          DiagnosticCode.REQUEST_TARGET,
          to.span(),
          request.target() == Request.Target.ALL
              ? "request `" + request.relation() + "` goes to all instances"
              : "request `"
                  + request.relation()
                  + "` goes to one instance of `"
                  + request.component()
                  + "`",
          request.target() == Request.Target.ALL
              ? "remove the `to` clause"
              : "write `to " + request.component() + " 0`, or remove the `to` clause");
    }
  }

  private boolean change(ScriptEvent.Members members) {
    return checkMembers(members) && countChanges(program.nodes(members).size(), members.span());
  }

  private boolean change(ScriptEvent.Members from, ScriptEvent.Members to) {
    boolean sender = checkMembers(from);
    boolean receiver = checkMembers(to);
    return sender
        && receiver
        && countChanges((long) program.nodes(from).size() * program.nodes(to).size(), from.span());
  }

  private boolean countChanges(long more, Span span) {
    changes += more;
    if (changes > MOST_CHANGES) {
      report.add(
          DiagnosticCode.TOO_LARGE,
          span,
          "the test script changes more than " + MOST_CHANGES + " nodes and network links",
          "name individual instances, or choose parameters that give fewer instances");
    }
    return changes <= MOST_CHANGES;
  }

  private boolean checkMembers(ScriptEvent.Members members) {
    TreeSet<String> names = new TreeSet<>();
    program.components().forEach(component -> names.add(component.name()));
    if (!names.contains(members.component())) {
      report.add(
          DiagnosticCode.UNKNOWN_COMPONENT,
          members.span(),
          "unknown component `" + members.component() + "`",
          Suggestion.or(members.component(), names, "components are " + String.join(", ", names)));
      return false;
    }
    int instances = program.component(members.component()).instances();
    boolean known = members.number().orElse(0) < instances;
    if (!known) {
      report.add(
          DiagnosticCode.OUT_OF_RANGE,
          members.span(),
          "`"
              + members.component()
              + "` has no instance with this number: there "
              + (instances == 1 ? "is 1" : "are " + instances),
          "instances are numbered from 0");
    }
    return known;
  }
}
