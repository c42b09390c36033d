package dev.dedalus.testing.service;

import dev.dedalus.library.RaftSchema;
import dev.dedalus.semantics.CheckedProgram;
import dev.dedalus.semantics.Component;
import dev.dedalus.semantics.ObservedRelations;
import dev.dedalus.semantics.ScriptedTest;
import dev.dedalus.semantics.TableRoles;
import dev.dedalus.semantics.check.Checker;
import dev.dedalus.syntax.BodyItem;
import dev.dedalus.syntax.Declaration;
import dev.dedalus.syntax.Rule;
import dev.dedalus.syntax.ScriptEvent;
import dev.dedalus.syntax.Span;
import dev.dedalus.syntax.Term;
import dev.dedalus.syntax.TestProperties;
import dev.dedalus.value.Fact;
import dev.dedalus.value.Row;
import dev.dedalus.value.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * Turns a test of a service into a test of its servers. The script remains as a load. The author's
 * assertions assume a clock that only the script advances, so these properties replace them:
 *
 * <pre>
 * eventually not raft::unready(a) :- store(a), !node::down(a), !store::READY(a).
 * never raft::replicas_differ::T(a, b, x) :- store::POSITION(a, i), store::POSITION(b, i),
 *     !store::TRANSFER(a), !store::TRANSFER(b), store::T(a, x), !store::T(b, x).
 * </pre>
 */
public final class ServerTest {

  /** The position of {@code low} in a request of the expansion, after the client and the id. */
  private static final int LOW_COLUMN = 2;

  private final Component servers;
  private final TableRoles roles;
  private final List<Rule> rules = new ArrayList<>();
  private final List<TestProperties.Property> properties = new ArrayList<>();

  private ServerTest(CheckedProgram expansion) {
    this.servers = expansion.components().getFirst();
    this.roles = TableRoles.of(expansion, servers.name());
  }

  /**
   * Returns the test of the servers.
   *
   * @param expansion a program with a service
   * @param test a test of that service
   */
  public static ScriptedTest of(CheckedProgram expansion, ScriptedTest test) {
    ServerTest derived = new ServerTest(expansion);
    derived.servers.ready().ifPresent(derived::addProgress);
    derived.roles.with(Declaration.Role.STATE).forEach(derived::addAgreement);
    TestProperties stated = new TestProperties(false, derived.properties, Optional.empty());
    ScriptedTest checked =
        Checker.test(
            expansion,
            new Declaration.Test(test.name(), List.of(), derived.rules, stated, Span.NONE));
    return new ScriptedTest(
        test.name(),
        test.script().stream().map(ServerTest::withLow).map(ServerTest::shortened).toList(),
        checked.observer(),
        checked.forbidding(),
        stated,
        Optional.empty());
  }

  /** Returns a request to a server as the author's rules see it. */
  public static Fact withoutLow(Fact request) {
    List<Value> columns = new ArrayList<>(request.row().values());
    columns.remove(LOW_COLUMN);
    return new Fact(request.relation(), Row.of(columns));
  }

  /** The ids of a script can have any order, so its requests never allow an answer's deletion. */
  private static ScriptEvent withLow(ScriptEvent event) {
    if (!(event.action() instanceof ScriptEvent.Ask ask)) {
      return event;
    }
    List<Term> columns = new ArrayList<>(ask.columns());
    columns.add(LOW_COLUMN - 1, new Term.Constant(Value.of(0), Span.NONE));
    return new ScriptEvent(
        event.time(),
        new ScriptEvent.Ask(ask.client(), ask.request(), columns, ask.to()),
        event.span());
  }

  /** The clients of the generated test have no position in the text. */
  private static ScriptEvent shortened(ScriptEvent event) {
    return event.span().line() == 0
            && event.action()
                instanceof ScriptEvent.Clients(var count, _, var retries, var templates)
        ? new ScriptEvent(
            event.time(),
            new ScriptEvent.Clients(count, GeneratedTest.REQUESTS, retries, templates),
            event.span())
        : event;
  }

  private void addProgress(String ready) {
    List<String> server = List.of("a");
    add(
        TestProperties.Kind.EVENTUALLY_NOT,
        RaftSchema.PREFIX + "unready",
        server,
        List.of(
            literal(false, servers.name(), server),
            literal(true, ObservedRelations.DOWN, server),
            observed(true, ready, "a", List.of())));
  }

  private void addAgreement(String table) {
    int arity = Objects.requireNonNull(servers.relations().get(table)).arity();
    List<String> row = IntStream.rangeClosed(1, arity).mapToObj(i -> "x" + i).toList();
    String position = roles.with(Declaration.Role.POSITION).getFirst();
    List<BodyItem> body = new ArrayList<>();
    for (String server : List.of("a", "b")) {
      body.add(observed(false, position, server, List.of("i")));
      for (String transfer : roles.with(Declaration.Role.TRANSFER)) {
        body.add(observed(true, transfer, server, List.of()));
      }
      body.add(observed(server.equals("b"), table, server, row));
    }
    List<String> head = new ArrayList<>(List.of("a", "b"));
    head.addAll(row);
    add(TestProperties.Kind.NEVER, RaftSchema.PREFIX + "replicas_differ::" + table, head, body);
  }

  private void add(TestProperties.Kind kind, String name, List<String> head, List<BodyItem> body) {
    rules.add(
        new Rule(
            Rule.Kind.NOW,
            new Rule.Head(name, Optional.empty(), variables(head), List.of(), Span.NONE),
            body,
            Span.NONE));
    properties.add(new TestProperties.Property(kind, name, Span.NONE));
  }

  private BodyItem observed(boolean negated, String relation, String server, List<String> row) {
    List<String> columns = new ArrayList<>(List.of(server));
    columns.addAll(row);
    return literal(negated, ObservedRelations.name(servers.name(), relation), columns);
  }

  private static BodyItem literal(boolean negated, String relation, List<String> columns) {
    return new BodyItem.Literal(negated, false, relation, variables(columns), List.of(), Span.NONE);
  }

  /** The prefix keeps the variables apart from the author's constants. */
  private static List<Term> variables(List<String> names) {
    return names.stream()
        .<Term>map(name -> new Term.Variable(RaftSchema.PREFIX + "test::" + name, Span.NONE))
        .toList();
  }
}
