package dev.dedalus.testing;

import dev.dedalus.semantics.CheckedProgram;
import dev.dedalus.semantics.Relation;
import dev.dedalus.semantics.Request;
import dev.dedalus.simulation.Call;
import dev.dedalus.simulation.History;
import dev.dedalus.simulation.ReplyValues;
import dev.dedalus.syntax.ScriptEvent;
import dev.dedalus.syntax.Term;
import dev.dedalus.value.Fact;
import dev.dedalus.value.Type;
import dev.dedalus.value.Value;
import dev.dedalus.value.Value.ClientValue;
import dev.dedalus.value.Value.NodeValue;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;

/** The clients of a {@code clients} statement. Each waits for one request at a time. */
final class GeneratedClients {
  private final TestSetup setup;
  private final History history;
  private final Narration narration;
  private final List<List<Call>> sent = new ArrayList<>();
  private ScriptEvent.Clients declared = new ScriptEvent.Clients(0, 0, true, List.of());

  GeneratedClients(TestSetup setup, History history, Narration narration) {
    this.setup = setup;
    this.history = history;
    this.narration = narration;
  }

  void start(ScriptEvent.Clients clients) {
    declared = clients;
    while (sent.size() < clients.count()) {
      sent.add(new ArrayList<>());
    }
  }

  /** Returns the number of clients, which is 0 until the script starts them. */
  int count() {
    return sent.size();
  }

  int templates() {
    return declared.templates().size();
  }

  Request request(int template) {
    return setup.request(declared.templates().get(template).request());
  }

  boolean retries() {
    return declared.retries();
  }

  boolean hasRequestsLeft(int client) {
    return sent.get(client).size() < declared.requests();
  }

  /** Returns the client's latest request, if it has no reply yet. */
  Optional<Fact> open(int client) {
    return latest(client).map(Call::request);
  }

  private Optional<Call> latest(int client) {
    List<Call> own = sent.get(client);
    return own.isEmpty()
        ? Optional.empty()
        : Optional.of(own.getLast()).filter(call -> call.reply().isEmpty());
  }

  /**
   * Sends a new request: that of the template, or of the next template that the client can fill.
   */
  void send(int client, int template, int target) {
    ClientValue session = setup.clients.generated(client);
    int id = sent.get(client).size() + 1;
    Fact request =
        request(
            setup.program,
            session,
            declared.templates(),
            template,
            client,
            id,
            replyValues(client));
    sent.get(client).add(history.call(request, Optional.empty()));
    transmit(sent.get(client).getLast(), target, "");
  }

  /** Fills in a template, or the next one that needs only known columns of replies. */
  static Fact request(
      CheckedProgram program,
      ClientValue session,
      List<ScriptEvent.Template> templates,
      int template,
      int client,
      int id,
      ReplyValues known) {
    for (int offset = 0; offset < templates.size(); offset++) {
      ScriptEvent.Template next =
          templates.get((template % templates.size() + offset) % templates.size());
      Optional<List<Value>> columns = columns(program, next, client, id, known);
      if (columns.isPresent()) {
        return History.withClient(next.request(), session, columns.get());
      }
    }
    throw new IllegalArgumentException("every template needs a column of a reply");
  }

  /** Sends the open request again, and returns whether the client has one to retry. */
  boolean retry(int client, int target) {
    Optional<Call> open = latest(client).filter(any -> retries());
    open.ifPresent(call -> transmit(call, target, " again"));
    return open.isPresent();
  }

  private void transmit(Call call, int target, String again) {
    Optional<NodeValue> receiver = history.receiver(call.request(), target);
    narration.request(
        () ->
            setup.showRequest(call.request())
                + again
                + receiver.map(node -> " to " + node.component() + " " + node.ordinal()).orElse(""),
        Optional.empty(),
        call.request(),
        receiver);
    history.send(call, target);
  }

  private ReplyValues replyValues(int client) {
    ReplyValues known = new ReplyValues(setup.program);
    sent.get(client).forEach(call -> call.reply().ifPresent(known::add));
    return known;
  }

  /** Fills in a template; empty if it needs a column that no reply has had yet. */
  static Optional<List<Value>> columns(
      CheckedProgram program,
      ScriptEvent.Template template,
      int client,
      int id,
      ReplyValues known) {
    List<Relation.Column> declared = program.global(template.request()).columns();
    Request request = program.request(template.request());
    Iterator<Term> terms = template.columns().iterator();
    List<Value> values = new ArrayList<>();
    for (Relation.Column column : declared.subList(1, declared.size())) {
      Value value =
          Request.AUTOMATIC_COLUMNS.contains(column.name())
              ? fresh(column.type(), id)
              : switch (terms.next()) {
                case Term.Constant constant -> constant.value();
                case Term.Variable name ->
                    known.get(new Relation.Column(name.name(), column.type())).orElse(null);
                default -> fresh(column.type(), id * 10 + client + 1);
              };
      if (value == null) {
        return Optional.empty();
      }
      values.add(request.fitted(column.name(), value));
    }
    return Optional.of(values);
  }

  private static Value fresh(Type type, int number) {
    if (type == Type.Basic.BYTES) {
      return Value.BytesValue.wrap(Integer.toString(number).getBytes(StandardCharsets.US_ASCII));
    }
    return type == Type.Basic.STRING ? Value.of("v" + number) : Value.of(number);
  }
}
