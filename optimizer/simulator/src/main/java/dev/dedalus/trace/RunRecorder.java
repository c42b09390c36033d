package dev.dedalus.trace;

import dev.dedalus.evaluate.Message;
import dev.dedalus.evaluate.NodeState;
import dev.dedalus.evaluate.StepBatch;
import dev.dedalus.evaluate.StepFunction;
import dev.dedalus.evaluate.TickListener;
import dev.dedalus.placement.PhysicalNode;
import dev.dedalus.placement.Placement;
import dev.dedalus.placement.Shard;
import dev.dedalus.semantics.CheckedProgram;
import dev.dedalus.simulation.network.NetworkListener;
import dev.dedalus.trace.TraceEvent.Start;
import dev.dedalus.trace.TraceEvent.Step;
import dev.dedalus.trace.TraceEvent.Tick;
import dev.dedalus.value.Fact;
import dev.dedalus.value.Value;
import dev.dedalus.value.Value.NodeValue;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Records one simulated run. Recording is slow and does not influence the run, so a search first
 * finds an interesting run and then repeats it with a recorder.
 */
public final class RunRecorder {
  private final Placement placement;
  private final RowText text;
  private final TraceLimits limits;
  private final List<RecordedRun.Entry> entries = new ArrayList<>();
  private final Excerpt excerpt = new Excerpt();
  private long charactersLeft;
  private long changesLeft;
  private long omittedLines;
  private OptionalLong millis = OptionalLong.empty();
  private @Nullable RunningStep running;

  private record RunningStep(
      Shard shard,
      PhysicalNode node,
      Optional<List<Fact>> startRows,
      List<Fact> arrivals,
      StepBatch batch,
      TickRecorder ticks) {}

  /**
   * Creates an empty recorder.
   *
   * @param placement what each shard runs
   * @param values prints a value, with the names of the run's clients
   */
  public RunRecorder(Placement placement, Function<Value, String> values) {
    this(placement, values, TraceLimits.STANDARD);
  }

  RunRecorder(Placement placement, Function<Value, String> values, TraceLimits limits) {
    this.placement = placement;
    this.text = new RowText(placement.program(), values);
    this.limits = limits;
    this.charactersLeft = limits.characters();
    this.changesLeft = limits.rowChanges();
  }

  /** Returns the listener for one shard, which must receive all steps from the first one on. */
  public NetworkListener inShard(Shard shard) {
    return new NetworkListener() {
      @Override
      public TickListener stepping(
          PhysicalNode node, NodeState before, List<Fact> arrivals, StepBatch batch) {
        endFailedStep();
        Optional<List<Fact>> start =
            before.isStarted() ? Optional.empty() : Optional.of(before.facts());
        TickRecorder ticks = new TickRecorder(changesLeft);
        running = new RunningStep(shard, node, start, List.copyOf(arrivals), batch, ticks);
        return ticks;
      }

      @Override
      public void stepped(PhysicalNode node, List<Fact> arrivals, List<Message> sends) {
        RunningStep step = running;
        if (step == null) {
          TickRecorder none = new TickRecorder(changesLeft);
          step = new RunningStep(shard, node, Optional.empty(), arrivals, StepBatch.EMPTY, none);
        }
        endStep(step, List.copyOf(sends), false);
      }

      @Override
      public void lost(Message message) {
        add(new TraceEvent.Loss(shard, message));
      }

      @Override
      public void crashed(NodeValue node, Set<Fact> kept) {
        add(new TraceEvent.Crash(shard, node));
      }
    };
  }

  /**
   * Records a statement or a fault, before it takes effect.
   *
   * @param shard present if it concerns only one of several shards
   * @param nodes the nodes that it concerns, if any
   */
  public void note(String line, Optional<Shard> shard, List<NodeValue> nodes) {
    add(new TraceEvent.Note(line, shard, List.copyOf(nodes)));
  }

  /**
   * Records a request, before the client sends it.
   *
   * @param request with the client as its first column
   * @param to the receiver, if it is known
   */
  public void request(String line, Optional<Shard> shard, Fact request, Optional<NodeValue> to) {
    add(new TraceEvent.Request(line, shard, request, to));
  }

  /**
   * Records a step of an unsharded node that no simulated network runs.
   *
   * @param startRows present for the node's first step
   * @param ticks reports the step's row changes to the given listener
   */
  public void step(
      PhysicalNode node,
      Optional<List<Fact>> startRows,
      List<Fact> arrivals,
      Consumer<TickListener> ticks,
      List<Message> sends) {
    TickRecorder rows = new TickRecorder(changesLeft);
    ticks.accept(rows);
    endStep(
        new RunningStep(Shard.WHOLE, node, startRows, arrivals, StepBatch.EMPTY, rows),
        sends,
        false);
  }

  /** Sets the simulated time of the following events, if the run has a clock. */
  public void time(long elapsedMillis) {
    millis = OptionalLong.of(elapsedMillis);
  }

  /**
   * Records that the current state violates an assertion.
   *
   * @param observer a program of one node, with the rules of the assertion
   * @param told the arrivals from which these rules derive the rows
   * @param rows the offending rows, such as those of {@code pre}
   */
  public void violation(CheckedProgram observer, List<Fact> told, List<Fact> rows) {
    Placement alone = Placement.asWritten(observer);
    PhysicalNode node = alone.nodes().getFirst();
    StepFunction function = StepFunction.of(alone, alone.part(node.part()), node.logical());
    TickRecorder first = new TickRecorder(changesLeft);
    NodeState started =
        function.step(function.start(), List.of(), StepBatch.EMPTY, any -> true, first).state();
    TickRecorder second = new TickRecorder(first.changesLeft());
    var _ = function.step(started, told, StepBatch.EMPTY, any -> true, second);
    changesLeft = second.changesLeft();
    Optional<List<Tick>> ticks =
        second
            .ticks()
            .map(later -> {
              List<Tick> all = new ArrayList<>(first.ticks().orElseThrow());
              all.add(later.getFirst());
              return all;
            });
    Start start = new Start(List.of(), first.constantRows());
    add(new TraceEvent.Violation(alone, start, ticks, List.copyOf(told), List.copyOf(rows)));
  }

  /** Returns the events so far. A step that has not ended counts as failed. */
  public RecordedRun finish() {
    endFailedStep();
    return new RecordedRun(
        placement, text, limits, List.copyOf(entries), excerpt.lines(), omittedLines);
  }

  private void endFailedStep() {
    RunningStep step = running;
    if (step != null) {
      endStep(step, List.of(), true);
    }
  }

  private void endStep(RunningStep step, List<Message> sends, boolean failed) {
    running = null;
    changesLeft = step.ticks().changesLeft();
    Optional<List<Tick>> ticks = step.ticks().ticks();
    Optional<Start> start =
        step.startRows().map(rows -> new Start(rows, step.ticks().constantRows()));
    boolean idle =
        start.isEmpty()
            && step.arrivals().isEmpty()
            && sends.isEmpty()
            && ticks.orElse(List.of()).stream().allMatch(tick -> tick.changes().isEmpty());
    if (failed || !idle) {
      add(
          new Step(
              step.shard(),
              step.node(),
              start,
              step.arrivals(),
              step.batch(),
              ticks,
              sends,
              failed));
    }
  }

  private void add(TraceEvent event) {
    endFailedStep();
    Optional<String> shortLine = EventLine.of(event, text, Excerpt.FACTS_MAX);
    shortLine.ifPresent(excerpt::add);
    if (charactersLeft >= 0) {
      Optional<String> line = EventLine.of(event, text, EventLine.ALL_FACTS);
      // An event without a line takes memory too.
      charactersLeft -= line.map(String::length).orElse(1);
      if (charactersLeft >= 0) {
        entries.add(new RecordedRun.Entry(event, line, millis));
        return;
      }
      changesLeft = -1;
    }
    omittedLines += shortLine.isPresent() ? 1 : 0;
  }
}
