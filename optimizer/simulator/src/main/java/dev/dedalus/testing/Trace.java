package dev.dedalus.testing;

import dev.dedalus.placement.Placement;
import dev.dedalus.placement.Shard;
import dev.dedalus.semantics.CheckedProgram;
import dev.dedalus.semantics.ScriptedTest;
import dev.dedalus.simulation.network.NetworkListener;
import dev.dedalus.syntax.Printer;
import dev.dedalus.syntax.ScriptEvent;
import dev.dedalus.trace.RecordedRun;
import dev.dedalus.trace.RunRecorder;
import dev.dedalus.value.Fact;
import dev.dedalus.value.Row;
import dev.dedalus.value.Value;
import dev.dedalus.value.Value.NodeValue;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Records a run of a test's script. Shards that own none of the script's keys are left out. */
final class Trace implements TestListener {
  private final CheckedProgram program;
  private final RunRecorder recorder;
  private final ScriptClients clients;
  private final List<Value> keys;
  private final List<String> splits = new ArrayList<>();

  Trace(Placement placement, ScriptClients clients, List<Value> keys) {
    this.program = placement.program();
    this.recorder = new RunRecorder(placement, clients::show);
    this.clients = clients;
    this.keys = List.copyOf(keys);
  }

  @Override
  public void happens(ScriptEvent event, Optional<Shard> only) {
    String line = Printer.print(event);
    if (event.action() instanceof ScriptEvent.Ask ask) {
      List<Value> row = new ArrayList<>(List.of(clients.session(ask.client())));
      row.addAll(TestRun.columns(ask));
      recorder.request(
          line,
          only,
          new Fact(ask.request(), Row.of(row)),
          ask.to().map(members -> program.nodes(members).getFirst()));
    } else {
      recorder.note(line, only, nodes(event.action()));
    }
  }

  private List<NodeValue> nodes(ScriptEvent.Action action) {
    return switch (action) {
      case ScriptEvent.Crash(ScriptEvent.Members members) -> program.nodes(members);
      case ScriptEvent.Start(ScriptEvent.Members members) -> program.nodes(members);
      default -> List.of();
    };
  }

  @Override
  public void splits(int count, List<ScriptEvent> next) {
    recorder.note(
        "split into " + count + " shards: all nodes restart", Optional.empty(), List.of());
    String when = next.isEmpty() ? "after the script" : "before line " + line(next);
    splits.add("split into " + count + " " + when);
  }

  private static int line(List<ScriptEvent> events) {
    return events.getFirst().span().line();
  }

  @Override
  public NetworkListener inShard(Shard shard) {
    return keys.isEmpty() || keys.stream().anyMatch(shard::owns)
        ? recorder.inShard(shard)
        : NetworkListener.NONE;
  }

  /**
   * Ends the recording.
   *
   * @param violationsMax the number of offending rows of {@code pre} to explain
   */
  RecordedRun finish(ScriptedTest test, RunOutcome outcome, int violationsMax) {
    if (outcome instanceof RunOutcome.Quiet quiet && !quiet.passes()) {
      Observer.Observation seen = quiet.observation();
      List<Fact> rows =
          seen.lacking().stream().limit(violationsMax).map(row -> new Fact("pre", row)).toList();
      recorder.violation(test.observer(), seen.told(), rows);
    }
    return recorder.finish();
  }

  /** Summarizes the shards of the run, because the lines may omit its splits. */
  String summary(ShardSchedule schedule) {
    List<String> parts = new ArrayList<>(List.of(schedule.initialCount() + " at the start"));
    parts.addAll(splits);
    if (schedule.crashes() instanceof ShardSchedule.ShardOfKey(Value key)) {
      parts.add("crashes only in the shard of key " + clients.show(key));
    }
    return String.join(", ", parts);
  }
}
