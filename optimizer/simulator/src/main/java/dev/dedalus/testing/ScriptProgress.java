package dev.dedalus.testing;

import dev.dedalus.semantics.CheckedProgram;
import dev.dedalus.simulation.Call;
import dev.dedalus.simulation.Fingerprint;
import dev.dedalus.simulation.History;
import dev.dedalus.syntax.Printer;
import dev.dedalus.syntax.ScriptEvent;
import dev.dedalus.syntax.Term;
import dev.dedalus.value.Fact;
import dev.dedalus.value.Value;
import dev.dedalus.value.Value.NodeValue;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The position of a run in its script, and the script's requests that still await a reply. */
final class ScriptProgress {
  private final TestSetup setup;
  private final History history;
  private final ActiveFaults faults;
  private final GeneratedClients clients;
  private final Narration narration;
  private final List<ScriptEvent> next = new ArrayList<>();
  private final List<Call> awaited = new ArrayList<>();
  private int phase = -1;

  ScriptProgress(
      TestSetup setup,
      History history,
      ActiveFaults faults,
      GeneratedClients clients,
      Narration narration) {
    this.setup = setup;
    this.history = history;
    this.faults = faults;
    this.clients = clients;
    this.narration = narration;
    nextPhase();
  }

  private void nextPhase() {
    if (++phase < setup.phases.size()) {
      next.addAll(setup.phases.get(phase).events());
    }
  }

  /** Returns the statements of which any can come next; none at the end of the script. */
  List<ScriptEvent> next() {
    return next;
  }

  /** Returns the index of the current phase; the number of phases at the end of the script. */
  int phase() {
    return Math.min(phase, setup.phases.size());
  }

  /** Whether the next statement waits for quiet. Clients at the very beginning do not. */
  boolean waitsForQuiet() {
    return setup.phases.get(phase).afterQuiet()
        && !(phase == 0 && next.getFirst().action() instanceof ScriptEvent.Clients);
  }

  /** Executes one of the next statements. The caller lets the time of a {@code wait} pass. */
  void execute(int index, int target) {
    ScriptEvent event = next.remove(index);
    if (next.isEmpty()) {
      nextPhase();
    }
    CheckedProgram program = setup.program;
    if (!(event.action() instanceof ScriptEvent.Ask)) {
      List<NodeValue> nodes = concerned(event.action());
      narration.fault(
          () -> Narration.statement(event),
          faults.onlyCrashingShard().filter(_ -> !nodes.isEmpty()),
          nodes);
    }
    switch (event.action()) {
      case ScriptEvent.Ask ask -> ask(event, ask, target);
      case ScriptEvent.Crash crash ->
          program.nodes(crash.members()).forEach(node -> faults.setDownByScript(node, true));
      case ScriptEvent.Start start ->
          program.nodes(start.members()).forEach(node -> faults.setDownByScript(node, false));
      case ScriptEvent.Lose lose -> setCut(lose.from(), lose.to(), true);
      case ScriptEvent.Heal heal -> setCut(heal.from(), heal.to(), false);
      case ScriptEvent.Clients generated -> clients.start(generated);
      case ScriptEvent.Wait _ -> {}
    }
  }

  private List<NodeValue> concerned(ScriptEvent.Action action) {
    return switch (action) {
      case ScriptEvent.Crash crash -> setup.program.nodes(crash.members());
      case ScriptEvent.Start start -> setup.program.nodes(start.members());
      default -> List.of();
    };
  }

  private void setCut(ScriptEvent.Members from, ScriptEvent.Members to, boolean cut) {
    for (NodeValue sender : setup.program.nodes(from)) {
      setup.program.nodes(to).forEach(receiver -> faults.setCutByScript(sender, receiver, cut));
    }
  }

  private void ask(ScriptEvent event, ScriptEvent.Ask ask, int target) {
    Fact request =
        History.withClient(ask.request(), setup.clients.session(ask.client()), columns(ask));
    Optional<NodeValue> to = ask.to().map(members -> setup.program.nodes(members).getFirst());
    awaited.add(history.call(request, to));
    narration.request(
        () -> Printer.print(event),
        Optional.of(history.shard(request)).filter(shard -> shard.count() > 1),
        request,
        to);
    history.send(awaited.getLast(), target);
  }

  /** Returns the columns of a request in a script. */
  static List<Value> columns(ScriptEvent.Ask ask) {
    return ask.columns().stream().map(column -> ((Term.Constant) column).value()).toList();
  }

  boolean awaitsReply() {
    return awaited.stream().anyMatch(Call::isOpen);
  }

  /** Returns the unanswered requests as text. */
  List<String> open() {
    return awaited.stream()
        .filter(Call::isOpen)
        .map(one -> setup.showRequest(one.request()))
        .toList();
  }

  /** Sends the unanswered requests again. */
  void retry(int target) {
    for (Call one : awaited) {
      if (one.isOpen()) {
        narration.request(
            () -> setup.showRequest(one.request()) + " again",
            Optional.empty(),
            one.request(),
            one.to());
        history.send(one, target);
      }
    }
  }

  /** Stops waiting for the requests so far. */
  void giveUp() {
    awaited.clear();
  }

  long fingerprint() {
    long open =
        awaited.stream()
            .filter(Call::isOpen)
            .mapToLong(one -> Fingerprint.of(one.request().relation(), one.request().row()))
            .sum();
    long left = next.stream().mapToLong(event -> Fingerprint.of(Printer.print(event))).sum();
    return Fingerprint.mix(Fingerprint.mix(phase, left), open);
  }
}
