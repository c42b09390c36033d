package dev.dedalus.trace;

import dev.dedalus.evaluate.ClockReading;
import dev.dedalus.placement.Shard;
import dev.dedalus.value.Fact;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Prints an event as one line of a trace. */
final class EventLine {
  /** Lists all arrivals and messages of a step. */
  static final int ALL_FACTS = Integer.MAX_VALUE;

  private EventLine() {}

  /**
   * Returns the line, or empty for an event that only the detailed formats show. A crash has no
   * line, because the note that precedes it has one.
   *
   * @param factsMax the number of arrivals, and of messages, to list
   */
  static Optional<String> of(TraceEvent event, RowText text, int factsMax) {
    return switch (event) {
      case TraceEvent.Note note -> Optional.of(prefix(note.shard()) + note.text());
      case TraceEvent.Request request -> Optional.of(prefix(request.shard()) + request.text());
      case TraceEvent.Step step -> step(step, text, factsMax);
      case TraceEvent.Loss loss ->
          Optional.of(prefix(loss.shard()) + "lost: " + text.of(loss.message()));
      case TraceEvent.Crash _, TraceEvent.Violation _ -> Optional.empty();
    };
  }

  private static Optional<String> step(TraceEvent.Step step, RowText text, int factsMax) {
    List<String> actions = new ArrayList<>();
    List<Fact> taken = step.arrivals().stream().filter(fact -> !ClockReading.is(fact)).toList();
    if (!taken.isEmpty()) {
      actions.add("takes " + list(taken, text::of, factsMax));
    }
    if (!step.sends().isEmpty()) {
      actions.add("sends " + list(step.sends(), text::of, factsMax));
    }
    if (step.failed()) {
      actions.add("fails");
    }
    return actions.isEmpty()
        ? Optional.empty()
        : Optional.of(
            prefix(step.shard()) + step.node().logical() + " " + String.join(", ", actions));
  }

  private static <T> String list(List<T> facts, Function<T, String> text, int factsMax) {
    String shown = facts.stream().limit(factsMax).map(text).collect(Collectors.joining(", "));
    return facts.size() > factsMax ? shown + " and " + (facts.size() - factsMax) + " more" : shown;
  }

  private static String prefix(Optional<Shard> shard) {
    return shard.map(EventLine::prefix).orElse("");
  }

  /** Returns the text that precedes the events of a shard, which is empty without sharding. */
  static String prefix(Shard shard) {
    return shard.count() == 1 ? "" : "shard " + shard.index() + " of " + shard.count() + ": ";
  }
}
