package dev.dedalus.trace;

import dev.dedalus.placement.PhysicalNode;
import dev.dedalus.placement.Shard;
import dev.dedalus.trace.NodeHistory.StepRows;
import java.util.List;
import java.util.Optional;

/**
 * An event with the derivations of its rows and messages.
 *
 * @param takes the arrivals of a step, the message that is lost, or the rows of a violation
 * @param sends the messages of a step, or the request of a client
 */
record ExplainedEvent(
    RecordedRun.Entry entry, List<Integer> takes, List<Integer> sends, StepRows rows) {

  /** Returns the shard, if the event concerns only one of several. */
  Optional<Shard> shard() {
    Optional<Shard> shard =
        switch (entry.event()) {
          case TraceEvent.Note note -> note.shard();
          case TraceEvent.Request request -> request.shard();
          case TraceEvent.Step step -> Optional.of(step.shard());
          case TraceEvent.Loss loss -> Optional.of(loss.shard());
          case TraceEvent.Crash crash -> Optional.of(crash.shard());
          case TraceEvent.Violation _ -> Optional.empty();
        };
    return shard.filter(one -> one.count() > 1);
  }

  Optional<PhysicalNode> node() {
    return entry.event() instanceof TraceEvent.Step step
        ? Optional.of(step.node())
        : Optional.empty();
  }

  /** Returns the event's line in the trace, or a description if it has no line. */
  String text() {
    String prefix = shard().map(EventLine::prefix).orElse("");
    return entry
        .line()
        .orElseGet(() ->
            switch (entry.event()) {
              case TraceEvent.Step step ->
                  prefix
                      + step.node().logical()
                      + (step.start().isPresent() ? " starts" : " changes its rows");
              case TraceEvent.Crash crash -> prefix + crash.node() + " stops";
              default -> "the test finds a violation";
            });
  }
}
