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
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Passes the events of a run to a recorder, if the run has one. */
final class Narration {
  /** Records nothing, and does not compute any text. */
  static final Narration NONE = new Narration(null);

  private final @Nullable RunRecorder recorder;
  private final Predicate<Shard> isShown;

  Narration(@Nullable RunRecorder recorder) {
    this(recorder, _ -> true);
  }

  Narration(@Nullable RunRecorder recorder, Predicate<Shard> isShown) {
    this.recorder = recorder;
    this.isShown = isShown;
  }

  NetworkListener inShard(Shard shard) {
    return recorder == null || !isShown.test(shard)
        ? NetworkListener.NONE
        : recorder.inShard(shard);
  }

  /** Records a fault, a recovery or a statement, before it takes effect. */
  void fault(Supplier<String> line, List<NodeValue> nodes) {
    fault(line, Optional.empty(), nodes);
  }

  /** Records one that concerns only one of several shards. */
  void fault(Supplier<String> line, Optional<Shard> only, List<NodeValue> nodes) {
    if (recorder != null) {
      recorder.note(line.get(), only, nodes);
    }
  }

  void note(Supplier<String> line) {
    fault(line, List.of());
  }

  void request(Supplier<String> line, Optional<Shard> only, Fact request, Optional<NodeValue> to) {
    if (recorder != null) {
      recorder.request(line.get(), only, request, to);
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
