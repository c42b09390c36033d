package dev.dedalus.testing;

import dev.dedalus.courier.Columns;
import dev.dedalus.evaluate.Message;
import dev.dedalus.semantics.ObservedRelations;
import dev.dedalus.semantics.RejectReply;
import dev.dedalus.semantics.ScriptPhase;
import dev.dedalus.semantics.ScriptedTest;
import dev.dedalus.simulation.Fingerprint;
import dev.dedalus.simulation.History;
import dev.dedalus.simulation.ReplyValues;
import dev.dedalus.simulation.network.SimulatedClocks;
import dev.dedalus.syntax.Printer;
import dev.dedalus.syntax.Rule;
import dev.dedalus.syntax.ScriptEvent;
import dev.dedalus.syntax.Span;
import dev.dedalus.syntax.TestProperties;
import dev.dedalus.testing.service.GeneratedTest;
import dev.dedalus.testing.service.Mistake;
import dev.dedalus.testing.service.PendingMessages;
import dev.dedalus.testing.service.ServiceModel;
import dev.dedalus.testing.service.ServiceState;
import dev.dedalus.testing.service.ServiceTrace;
import dev.dedalus.testing.service.Stamp;
import dev.dedalus.trace.RunRecorder;
import dev.dedalus.value.Fact;
import dev.dedalus.value.Row;
import dev.dedalus.value.Value;
import dev.dedalus.value.Value.NodeValue;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;

/**
 * One run of a test of a replicated service on its one-node meaning. The seed determines the order
 * of statements with the same time, the order of messages and timers, and the requests of generated
 * clients. Only {@code wait} advances the clock.
 */
final class OneNodeRun {

  /** The limit of the messages and firings in a row. */
  private static final int BACKGROUND_MAX = 2_000;

  /** The generated test waits for a day, in which it lets periodic timers fall behind. */
  private static final int GENERATED_FIRINGS_MAX = 64;

  private final PendingMessages messages;
  private long firingsLeft;
  private final ServiceModel model;
  private final ScriptedTest test;
  private final Observer observer;
  private final ScriptClients names;
  private final SplittableRandom random;
  private final RunCoverage coverage;
  private final Narration narration;
  private final Optional<ServiceTrace> trace;
  private final NodeValue node;

  /** The requests, replies, moments and {@code ever} rows so far. */
  private final Set<Fact> history = new LinkedHashSet<>();

  private final List<Client> unfinished = new ArrayList<>();
  private ServiceState state;
  private Stamp latest = new Stamp(SimulatedClocks.START_MILLIS, 0);
  private long moment;

  /** A generated client, with the latest value of each column of its replies. */
  private final class Client {
    private final int index;
    private final ReplyValues known = new ReplyValues(model.service().typed());
    private int sent;

    private Client(int index) {
      this.index = index;
    }
  }

  OneNodeRun(
      ServiceModel model,
      ScriptedTest test,
      Observer observer,
      long seed,
      RunCoverage coverage,
      Optional<RunRecorder> recorder) {
    this.model = model;
    this.messages = new PendingMessages(model);
    this.firingsLeft =
        test.name().equals(GeneratedTest.NAME) ? GENERATED_FIRINGS_MAX : Long.MAX_VALUE;
    this.test = test;
    this.observer = observer;
    this.names = new ScriptClients(test);
    this.random = new SplittableRandom(seed);
    this.coverage = coverage;
    this.narration = new Narration(recorder.orElse(null));
    this.trace = recorder.map(one -> new ServiceTrace(model, one));
    this.node = model.placement().nodes().getFirst().logical();
    this.state = model.initial();
  }

  /** Returns the key under which {@link RunCoverage#firedRules} lists a rule of the source. */
  static String key(Rule rule) {
    return rule.span().start();
  }

  /**
   * Runs the test.
   *
   * @throws Violation if it fails
   */
  void run() {
    advance(0);
    List<ScriptPhase> phases = ScriptPhase.of(test.script());
    for (int index = 0; index < phases.size(); index++) {
      List<ScriptEvent> events = new ArrayList<>(phases.get(index).events());
      Collections.shuffle(events, random);
      for (ScriptEvent event : events) {
        sendGenerated(random.nextInt(2 * requestsLeft() / (phases.size() - index + 1) + 1));
        if (phases.get(index).afterQuiet()) {
          settle(latest.now());
        }
        execute(event);
      }
    }
    sendGenerated(requestsLeft());
    settle(latest.now());
    checkEnd();
  }

  private void execute(ScriptEvent event) {
    if (event.action() instanceof ScriptEvent.Ask ask) {
      send(
          History.withClient(
              ask.request(), names.session(ask.client()), ScriptProgress.columns(ask)));
      return;
    }
    narration.note(() -> Narration.statement(event));
    if (event.action() instanceof ScriptEvent.Wait wait) {
      long end = latest.now() + wait.millis().orElse(0);
      settle(end);
      wait.millis().ifPresent(_ -> advance(end - latest.now()));
    } else if (event.action() instanceof ScriptEvent.Clients clients) {
      while (unfinished.size() < clients.count()) {
        unfinished.add(new Client(unfinished.size()));
      }
    }
  }

  /** Executes all messages, and fires each timer up to a time at its deadline. */
  private void settle(long end) {
    for (int count = 0; count < BACKGROUND_MAX; count++) {
      while (!runBackground()) {
        NavigableMap<Long, List<Fact>> timers = model.timers(state).headMap(end, true);
        if (timers.isEmpty() || firingsLeft == 0) {
          return;
        }
        advance(timers.firstKey() - latest.now());
      }
    }
    throw Violation.ofSafety(
        "quiet",
        "the service is not quiet after " + BACKGROUND_MAX + " messages and timers",
        List.of(
            "Look for a cycle of messages, or for a timer that is due again at once."
                + " A periodic timer needs a shorter `wait`."));
  }

  /** Executes a random message or one of the earliest timers, and returns whether there was any. */
  private boolean runBackground() {
    List<Fact> due =
        model.timers(state).headMap(latest.now(), true).values().stream()
            .findFirst()
            .filter(_ -> firingsLeft > 0)
            .orElse(List.of());
    if (due.size() + messages.choices() == 0) {
      return false;
    }
    int choice = random.nextInt(due.size() + messages.choices());
    firingsLeft -= choice < due.size() ? 1 : 0;
    Fact next = choice < due.size() ? due.get(choice) : messages.take(choice - due.size());
    // The id lets a test count equal messages.
    List<Value> columns = new ArrayList<>(next.row().values());
    columns.set(1, Value.of(moment));
    var _ = transact(new Fact(next.relation(), Row.of(columns)));
    return true;
  }

  private void advance(long millis) {
    latest = new Stamp(latest.now() + millis, latest.revision());
    narration.time(latest.now() - SimulatedClocks.START_MILLIS);
    state = model.expire(state, latest.now());
    trace.ifPresent(one -> one.expired(state));
    observe();
  }

  private int requestsLeft() {
    return unfinished.stream().mapToInt(client -> clients().requests() - client.sent).sum();
  }

  private ScriptEvent.Clients clients() {
    return test.clients().orElseThrow();
  }

  private void sendGenerated(int count) {
    for (int left = count; left > 0 && !unfinished.isEmpty(); left--) {
      Client client = unfinished.get(random.nextInt(unfinished.size()));
      int template = random.nextInt(clients().templates().size());
      Fact reply =
          send(
              GeneratedClients.request(
                  model.service().typed(),
                  names.generated(client.index),
                  clients().templates(),
                  template,
                  client.index,
                  ++client.sent,
                  client.known));
      client.known.add(reply);
      if (client.sent == clients().requests()) {
        unfinished.remove(client);
      }
    }
  }

  /** Executes a request, and returns its reply. */
  private Fact send(Fact request) {
    for (int count = model.service().hasBackground() ? random.nextInt(3) : 0; count > 0; count--) {
      var _ = runBackground();
    }
    coverage.answeredRequests++;
    return transact(request);
  }

  private Fact transact(Fact request) {
    if (!model.isBackground(request)) {
      narration.request(() -> show(request), Optional.empty(), request, Optional.empty());
    }
    boolean isRead = model.request(request.relation()).isRead();
    latest = isRead ? latest : latest.next(latest.now());
    ServiceModel.Outcome outcome = model.execute(state, request, latest);
    trace.ifPresent(one -> one.executed(request, outcome));
    state = outcome.next();
    coverage.steps++;
    messages.add(request, outcome.sent());
    outcome.fired().forEach(rule -> coverage.firedRules.add(key(rule)));
    if (!outcome.mistakes().isEmpty()) {
      throw violation(request, outcome.mistakes().getFirst());
    }
    if (model.isBackground(request) && outcome.isBuiltIn()) {
      throw Violation.ofSafety(
          "mistake",
          "`" + title(request) + "` becomes a dead letter",
          List.of(
              new Columns(outcome.reply().row().values()).text(1 + RejectReply.DETAIL_COLUMN),
              "Handle this case in a rule, or send `reject` if it should be a dead letter."));
    }
    history.addAll(List.of(request, outcome.reply()));
    for (String relation : List.of(ObservedRelations.SENT, ObservedRelations.ANSWERED)) {
      Row row = request.row();
      history.add(new Fact(relation, Row.of(row.get(0), row.get(1), Value.of(++moment))));
    }
    observe();
    return outcome.reply();
  }

  private Violation violation(Fact request, Mistake mistake) {
    List<String> lines = new ArrayList<>();
    for (Fact fact : mistake.rows().stream().limit(TestRunner.ROWS_MAX).toList()) {
      Row row = fact.row();
      lines.add(
          mistake.kind() == Mistake.Kind.CONFLICTING_WRITES
                  || mistake.kind() == Mistake.Kind.UNANSWERED_CHANGE
                  || mistake.kind() == Mistake.Kind.WAITING_CHANGE
              ? fact.relation() + names.show(row)
              : fact.relation() + "@" + names.show(row.get(0)) + columns(row));
    }
    mistake.rules().stream().flatMap(rule -> line(rule).stream()).distinct().forEach(lines::add);
    lines.add(
        model.isBackground(request)
            ? "It becomes a dead letter. " + mistake.remedy()
            : mistake.advice());
    String shown = title(request);
    return Violation.ofSafety("mistake", "`" + shown + "` " + mistake.predicate(), lines);
  }

  private Optional<String> line(Rule rule) {
    Span span = rule.span();
    return model
        .service()
        .origin(span)
        .map(origin -> Printer.print(origin.statement()).replaceFirst("\\.$", ""))
        .map(text -> span.includedLine().orElse("line " + span.line()) + ": " + text);
  }

  private String show(Fact request) {
    return names.show(request.row().get(0)) + ": " + title(request);
  }

  private String title(Fact request) {
    return model.isBackground(request)
        ? Transactions.show(request)
        : request.relation() + columns(request.row());
  }

  private String columns(Row withClient) {
    return names.show(withClient.slice(1, withClient.arity()));
  }

  private void observe() {
    coverage.states.add(
        state.rows().stream().mapToLong(row -> Fingerprint.of(row.relation(), row.row())).sum());
    if (test.observer().component(ScriptedTest.NODE).rules().isEmpty()) {
      return;
    }
    List<Fact> told = told();
    if (test.properties().stated().stream().anyMatch(OneNodeRun::isInvariant)) {
      List<Message> said = observer.evaluate(told);
      test.properties().stated().stream()
          .filter(OneNodeRun::isInvariant)
          .forEach(property -> check(property, told, said));
    }
  }

  private static boolean isInvariant(TestProperties.Property property) {
    return property.kind() == TestProperties.Kind.NEVER;
  }

  /** Returns what the rules of the test read now, and adds the current rows to {@code ever}. */
  private List<Fact> told() {
    List<Fact> facts = new ArrayList<>();
    for (Fact row : model.rows(state)) {
      List<Value> values = row.row().values();
      String component = node.component();
      facts.add(
          History.withClient(ObservedRelations.name(component, row.relation()), node, values));
      history.add(
          History.withClient(ObservedRelations.ever(component, row.relation()), node, values));
    }
    facts.addAll(history);
    facts.removeIf(fact -> !observer.isInput(fact.relation()));
    facts.addAll(observer.builtIns(Set.of()));
    return facts;
  }

  private void check(TestProperties.Property property, List<Fact> told, List<Message> said) {
    List<Fact> rows = rows(said, ScriptedTest.channel(property), property.relation());
    if (rows.isEmpty() == (property.kind() == TestProperties.Kind.EVENTUALLY)) {
      String verdict = isInvariant(property) ? "is violated" : "does not hold at the end";
      throw failure("`" + property.shown() + "` " + verdict, told, rows);
    }
  }

  private void checkEnd() {
    List<Fact> told = told();
    List<Message> said = observer.evaluate(told);
    test.properties().stated().forEach(property -> check(property, told, said));
    coverage.preHeld = !rows(said, ScriptedTest.HELD, "pre").isEmpty();
    List<Fact> lacking = rows(said, ScriptedTest.LACKING, "pre");
    if (!lacking.isEmpty()) {
      int omitted = Math.max(0, lacking.size() - TestRunner.ROWS_MAX);
      throw failure(TestRunner.reason(test, omitted), told, lacking);
    }
  }

  private Violation failure(String reason, List<Fact> told, List<Fact> offending) {
    List<Fact> rows = offending.stream().limit(TestRunner.ROWS_MAX).toList();
    List<String> lines = rows.stream().map(row -> row.relation() + names.show(row.row())).toList();
    return Violation.ofSafety("assertion", reason, lines).derivedFrom(told, rows);
  }

  private static List<Fact> rows(List<Message> said, String channel, String relation) {
    return said.stream()
        .filter(message -> message.relation().equals(channel))
        .map(message -> new Fact(relation, message.row()))
        .toList();
  }
}
