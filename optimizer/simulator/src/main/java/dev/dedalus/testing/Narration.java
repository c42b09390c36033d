package dev.dedalus.testing;

import dev.dedalus.placement.Shard;
import dev.dedalus.simulation.network.NetworkListener;
import dev.dedalus.syntax.Printer;
import dev.dedalus.syntax.ScriptEvent;
import dev.dedalus.trace.RunRecorder;
import dev.dedalus.value.Fact;
import dev.dedalus.value.Value.NodeValue;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Passes the events of a run to a recorder, if the run has one. */
final class Narration {
  /** Records nothing, and does not compute any text. */
  static final Narration NONE = new Narration(null);

  private final @Nullable RunRecorder recorder;

  Narration(@Nullable RunRecorder recorder) {
    this.recorder = recorder;
  }

  NetworkListener inShard(Shard shard) {
    return recorder == null ? NetworkListener.NONE : recorder.inShard(shard);
  }

  /** Records a fault, a recovery or a statement, before it takes effect. */
  void fault(Supplier<String> line, List<NodeValue> nodes) {
    if (recorder != null) {
      recorder.note(line.get(), Optional.empty(), nodes);
    }
  }

  void note(Supplier<String> line) {
    fault(line, List.of());
  }

  void request(Supplier<String> line, Fact request, Optional<NodeValue> to) {
    if (recorder != null) {
      recorder.request(line.get(), Optional.empty(), request, to);
    }
  }

  void time(long nowMillis) {
    if (recorder != null) {
      recorder.time(nowMillis);
    }
  }

  /** Returns the line of a statement. The requests of a generated test are too many to list. */
  static String statement(ScriptEvent event) {
    if (event.span().line() > 0) {
      return Printer.print(event);
    }
    return event.action() instanceof ScriptEvent.Clients clients
        ? "%d clients send %d generated requests each"
            .formatted(clients.count(), clients.requests())
        : Printer.print(new ScriptEvent(OptionalInt.empty(), event.action(), event.span()));
  }
}
