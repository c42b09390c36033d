package dev.dedalus.semantics.check;

import dev.dedalus.semantics.CheckedProgram;
import dev.dedalus.semantics.Component;
import dev.dedalus.semantics.GeneratedNames;
import dev.dedalus.semantics.ImplicitFunctions;
import dev.dedalus.semantics.ObservedRelations;
import dev.dedalus.semantics.RejectReply;
import dev.dedalus.semantics.Relation;
import dev.dedalus.semantics.ReplyRows;
import dev.dedalus.semantics.Request;
import dev.dedalus.semantics.ScriptedTest;
import dev.dedalus.syntax.BodyItem;
import dev.dedalus.syntax.Declaration;
import dev.dedalus.syntax.Diagnostic;
import dev.dedalus.syntax.DiagnosticCode;
import dev.dedalus.syntax.ParsedProgram;
import dev.dedalus.syntax.Rule;
import dev.dedalus.syntax.ScriptEvent;
import dev.dedalus.syntax.Span;
import dev.dedalus.syntax.Suggestion;
import dev.dedalus.syntax.Term;
import dev.dedalus.syntax.TestProperties;
import dev.dedalus.value.Type;
import dev.dedalus.value.Value;
import dev.dedalus.value.Value.NodeValue;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The rules of a test as a component of their own, so that all that is checked of a program's rules
 * is checked of them, and one evaluator runs both. What follows is added, and sent:
 *
 * <pre>
 * pre'held(x)     :~ pre(x), pre'asked().
 * pre'lacking(x)  :~ pre(x), pre'asked(), !post(x).
 * p'property(x)   :~ p(x), pre'asked().     for each property p
 * pre("put", c, id)  :- put(c, id, ..).     a test without rules, for each request of its script
 * post("put", c, id) :- done(c, id, ..).    that is answered, and each reply that answers it
 * </pre>
 *
 * {@code pre'asked} arrives with all that there is at the end. What held before is not sent, and so
 * no repeat that would be left out: "no answer came" holds before anything is told.
 */
final class OutcomeRules {
  private static final String PRE = "pre";
  private static final String POST = "post";
  private static final Term PLACE =
      new Term.Constant(new NodeValue(ScriptedTest.NODE, 0), Span.NONE);

  private final CheckedProgram program;
  private final ConstantEvaluation constants;
  private final DiagnosticCollector report;

  OutcomeRules(CheckedProgram program, ConstantEvaluation constants, DiagnosticCollector report) {
    this.program = program;
    this.constants = constants;
    this.report = report;
  }

  /** Whether {@code pre} must have no row, because there is no {@code post}. */
  static boolean isForbidding(Declaration.Test test) {
    return (first(test.rules(), PRE).isPresent() || statesProperty(test))
        && first(test.rules(), POST).isEmpty();
  }

  /** Generated clients count, because their requests must be answered. */
  private static boolean statesProperty(Declaration.Test test) {
    return !test.properties().stated().isEmpty()
        || test.properties().model().isPresent()
        || test.script().stream().anyMatch(event -> event.action() instanceof ScriptEvent.Clients);
  }

  /** The observer; not to be used after an error. */
  Optional<CheckedProgram> observer(Declaration.Test test) {
    ProgramScope scope = scope();
    List<Rule> rules = new ArrayList<>(test.rules());
    addHistory(rules, scope);
    boolean checksEnd = first(rules, PRE).isPresent() || first(rules, POST).isPresent();
    if (!checksEnd && !statesProperty(test)) {
      rules.addAll(answers(test));
      checksEnd = true;
    }
    if (checksEnd && !checkPreAndPost(test, rules)) {
      return Optional.empty();
    }
    scope
        .globals()
        .put(
            ScriptedTest.ASKED,
            Signature.builtIn(ScriptedTest.ASKED, Relation.Kind.CHANNEL, Span.NONE));
    rules.removeIf(rule -> !checkNames(rule, rules, scope));
    first(rules, PRE).ifPresent(pre -> lacking(rules, pre, first(rules, POST), scope));
    for (TestProperties.Property property : test.properties().stated()) {
      first(rules, property.relation())
          .map(Rule::head)
          .ifPresent(head ->
              rules.add(sent(ScriptedTest.channel(property), columns(head), asked(head), scope)));
    }
    return checked(test, rules, scope);
  }

  /** Declares the relations about the course of a run, unless their names are taken. */
  private void addHistory(List<Rule> rules, ProgramScope scope) {
    SortedMap<String, Signature> history = new TreeMap<>();
    Signature.Column node = Signature.column("node", Type.Basic.NODE);
    List<Signature.Column> moment =
        List.of(
            Signature.column("client", Type.Basic.CLIENT),
            Signature.column("id", Type.Basic.INT),
            Signature.column("moment", Type.Basic.INT));
    addObserved(ObservedRelations.SENT, moment, history);
    addObserved(ObservedRelations.ANSWERED, moment, history);
    addObserved(ObservedRelations.DOWN, List.of(node), history);
    for (Component component : program.components()) {
      for (Relation relation : ObservedRelations.of(component)) {
        List<Signature.Column> columns = new ArrayList<>(List.of(node));
        columns.addAll(columns(relation));
        addObserved(ObservedRelations.ever(component.name(), relation.name()), columns, history);
      }
    }
    rules.forEach(rule -> history.remove(rule.head().relation()));
    history.keySet().removeIf(scope::isGlobal);
    scope.globals().putAll(history);
  }

  private ProgramScope scope() {
    ProgramScope scope = ProgramScope.empty(constants);
    scope.globals().putAll(observedSignatures(program));
    scope.functions().putAll(program.functions());
    for (Declaration declaration : program.source().declarations()) {
      if (declaration instanceof Declaration.Function function) {
        scope.functionPlaces().put(function.name(), function.span());
      }
    }
    return scope;
  }

  private boolean checkPreAndPost(Declaration.Test test, List<Rule> rules) {
    Optional<Rule> pre = first(rules, PRE);
    Optional<Rule> post = first(rules, POST);
    if (pre.isEmpty()) {
      report.add(
          DiagnosticCode.TEST_OUTCOME,
          post.map(rule -> rule.head().span()).orElse(test.span()),
          post.isPresent()
              ? "the test has `post` but no `pre`, so `post` is never checked"
              : "the test checks nothing: it has no `pre` rule and sends no request that has a reply",
          "add `pre(..) :- ..`: the test checks that each row of `pre` is also in `post`");
      return false;
    }
    int columns = pre.get().head().arguments().size();
    if (post.isPresent() && post.get().head().arguments().size() != columns) {
      report.add(
          DiagnosticCode.ARITY,
          post.get().head().span(),
          "`pre` has "
              + Plurals.of(columns, "column")
              + ", `post` "
              + post.get().head().arguments().size(),
          "give `pre` and `post` the same columns: each row of `pre` must also be in `post`",
          new Diagnostic.Related(pre.get().head().span(), "`pre`"));
      return false;
    }
    return true;
  }

  /** Reports what the checks of components would explain by what only those have. */
  private boolean checkNames(Rule rule, List<Rule> rules, ProgramScope scope) {
    String head = rule.head().relation();
    if (scope.isGlobal(head)) {
      report.add(
          DiagnosticCode.ACROSS_COMPONENTS,
          rule.head().span(),
          "`" + head + "` belongs to the program; a test can read it but cannot derive it",
          "use a different relation name in the rule head");
      return false;
    }
    Set<String> known = new TreeSet<>(scope.globals().keySet());
    known.addAll(scope.functionPlaces().keySet());
    if (known.contains(RejectReply.NAME)) {
      known.add(RejectReply.SHORT_NAME);
    }
    rules.forEach(other -> known.add(other.head().relation()));
    boolean sound = true;
    for (BodyItem item : rule.body()) {
      if (item instanceof BodyItem.Literal literal
          && !known.contains(literal.relation())
          && !ImplicitFunctions.isName(literal.relation())) {
        unknown(literal, known);
        sound = false;
      }
    }
    return sound;
  }

  private void unknown(BodyItem.Literal literal, Set<String> known) {
    String name = literal.relation();
    List<String> owners = ObservedRelations.owners(program, name);
    report.add(
        DiagnosticCode.UNKNOWN_RELATION,
        literal.span(),
        "unknown relation `" + name + "`",
        owners.isEmpty()
            ? Suggestion.or(
                name, known, "a test reads requests, replies and `component::relation(node, ..)`")
            : "write `"
                + ObservedRelations.name(owners.getFirst(), name)
                + "(node, ..)`, with the node first");
  }

  private void lacking(List<Rule> rules, Rule pre, Optional<Rule> post, ProgramScope scope) {
    List<Term> columns = columns(pre.head());
    List<BodyItem> held = asked(pre.head());
    rules.add(sent(ScriptedTest.HELD, columns, held, scope));
    List<BodyItem> body = new ArrayList<>(held);
    post.ifPresent(rule -> body.add(literal(true, columns, rule.head())));
    rules.add(sent(ScriptedTest.LACKING, columns, body, scope));
  }

  private static List<Term> columns(Rule.Head head) {
    List<Term> columns = new ArrayList<>();
    for (int i = 1; i <= head.arguments().size(); i++) {
      columns.add(new Term.Variable("c" + i, head.span()));
    }
    return columns;
  }

  /** Returns a body that holds for each row of a relation, when the observer is asked. */
  private static List<BodyItem> asked(Rule.Head head) {
    return List.of(
        literal(false, columns(head), head),
        new BodyItem.Literal(false, false, ScriptedTest.ASKED, List.of(), List.of(), head.span()));
  }

  private static BodyItem literal(boolean negated, List<Term> columns, Rule.Head head) {
    return new BodyItem.Literal(negated, false, head.relation(), columns, List.of(), head.span());
  }

  private static Rule sent(
      String name, List<Term> columns, List<BodyItem> body, ProgramScope scope) {
    Span span = body.getFirst().span();
    scope
        .globals()
        .put(name, Signature.undeclared(name, Relation.Kind.CHANNEL, columns.size(), Span.NONE));
    return new Rule(
        Rule.Kind.SEND,
        new Rule.Head(name, Optional.of(PLACE), columns, List.of(), span),
        body,
        span);
  }

  /** That each request of the script has been answered. */
  private List<Rule> answers(Declaration.Test test) {
    Set<String> asked = new TreeSet<>();
    for (ScriptEvent event : test.script()) {
      if (event.action() instanceof ScriptEvent.Ask ask) {
        asked.add(ask.request());
      }
    }
    List<Rule> rules = new ArrayList<>();
    for (Request request : program.requests()) {
      if (asked.contains(request.relation()) && !request.replies().isEmpty()) {
        rules.add(known(PRE, request, request.relation(), test.span()));
        request.replies().forEach(reply -> rules.add(known(POST, request, reply, test.span())));
      }
    }
    return rules;
  }

  private Rule known(String head, Request request, String relation, Span span) {
    Term client = new Term.Variable("client", span);
    Term id = new Term.Variable("id", span);
    List<Term> columns = new ArrayList<>();
    Relation told = program.global(relation);
    if (told.kind() == Relation.Kind.REPLY) {
      columns.add(client);
    }
    for (Relation.Column column : told.columns()) {
      columns.add(
          column.name().equals("id") ? id : columns.isEmpty() ? client : new Term.Wildcard(span));
    }
    Term name = new Term.Constant(new Value.StringValue(request.relation()), span);
    return Desugaring.now(
        head,
        List.of(name, client, id),
        List.of(new BodyItem.Literal(false, false, relation, columns, List.of(), span)),
        span);
  }

  private Optional<CheckedProgram> checked(
      Declaration.Test test, List<Rule> rules, ProgramScope scope) {
    Declaration.Component source =
        new Declaration.Component(
            ScriptedTest.NODE,
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            rules.stream().map(rule -> (Declaration) new Declaration.RuleStatement(rule)).toList(),
            test.span(),
            test.span());
    ComponentScope component =
        ComponentNames.declare(source, scope, new TypeNames(List.of(), report), report);
    component.relations().values().removeIf(Signature::isOfEveryComponent);
    scope.components().add(component);
    ConstantRows rows = new ConstantRows(constants, report);
    List<ResolvedComponent> components = ComponentChecks.check(scope, rows, report);
    TypeInference inference = TypeInference.of(scope, components, report);
    if (report.hasErrors()) {
      return Optional.empty();
    }
    ParsedProgram text =
        new ParsedProgram(program.source().file(), "", test.name(), List.of(), List.of(source));
    return Optional.of(
        new ProgramAssembler(scope, inference, rows)
            .assemble(text, new TreeMap<>(), List.of(), components)
            .with(program.arithmetic()));
  }

  private static Optional<Rule> first(List<Rule> rules, String relation) {
    return rules.stream().filter(rule -> rule.head().relation().equals(relation)).findFirst();
  }

  /** The signatures of all relations that a test of the program can read, by name. */
  private static SortedMap<String, Signature> observedSignatures(CheckedProgram program) {
    SortedMap<String, Signature> all = new TreeMap<>();
    Signature.Column node = Signature.column("node", Type.Basic.NODE);
    addObserved(
        ObservedRelations.ORDINAL, List.of(node, Signature.column("ordinal", Type.Basic.INT)), all);
    addObserved(ObservedRelations.CRASHED, List.of(node), all);
    for (Component component : program.components()) {
      for (Relation relation : ObservedRelations.of(component)) {
        List<Signature.Column> columns = new ArrayList<>(List.of(node));
        columns.addAll(columns(relation));
        addObserved(ObservedRelations.name(component.name(), relation.name()), columns, all);
      }
    }
    for (Relation relation : program.globals().values()) {
      switch (relation.kind()) {
        case REQUEST -> addObserved(relation.name(), columns(relation), all);
        case COMPONENT -> addObserved(relation.name(), List.of(node), all);
        case REPLY -> all.put(relation.name(), observedReply(program, relation));
        case CHANNEL,
            TIMER,
            CLOCK,
            SIGNAL,
            LOCAL,
            FACT,
            SELF,
            ORDINAL,
            SHARD,
            SHARD_COUNT,
            GENERATION,
            INCARNATION -> {}
      }
    }
    return all;
  }

  private static Signature observedReply(CheckedProgram program, Relation reply) {
    List<Signature.Column> rows =
        ReplyRows.columns(program, reply.name()).stream()
            .map(column -> Signature.column(column.name(), column.type()))
            .toList();
    // The names of a reply with rows become variables, and it may have a column `client` itself.
    String client = rows.isEmpty() ? "client" : "client" + GeneratedNames.MARK;
    List<Signature.Column> columns = new ArrayList<>();
    columns.add(Signature.column(client, Type.Basic.CLIENT));
    columns.addAll(columns(reply).subList(0, reply.arity() - (rows.isEmpty() ? 0 : 1)));
    return new Signature(
        reply.name(), Relation.Kind.CHANNEL, columns, rows, false, true, Span.NONE);
  }

  private static List<Signature.Column> columns(Relation relation) {
    return relation.columns().stream()
        .map(column -> Signature.column(column.name(), column.type()))
        .toList();
  }

  private static void addObserved(
      String name, List<Signature.Column> columns, SortedMap<String, Signature> all) {
    all.put(
        name,
        Signature.builtIn(
            name, Relation.Kind.CHANNEL, Span.NONE, columns.toArray(Signature.Column[]::new)));
  }
}
