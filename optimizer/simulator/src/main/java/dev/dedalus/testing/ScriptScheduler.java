package dev.dedalus.testing;

import dev.dedalus.simulation.Execution;
import dev.dedalus.simulation.RoundScheduler;
import dev.dedalus.simulation.SimulatedProcess;
import dev.dedalus.simulation.network.InFlight;
import dev.dedalus.simulation.network.SimulatedNetwork;
import dev.dedalus.syntax.ScriptEvent;
import dev.dedalus.value.Value.NodeValue;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.Consumer;

/**
 * Schedules a test that checks only its final state. The seed determines the delivery of messages,
 * the number of steps between two statements, the order of statements with the same time, and the
 * messages that a crash loses.
 */
final class ScriptScheduler {
  private static final int LONGEST_PAUSE_BITS = 8;
  private static final int INITIAL_FIRINGS = 3;

  private final TestRun run;
  private final Execution execution;
  private final ShardSchedule schedule;
  private final SplittableRandom random;
  private final RoundScheduler rounds;

  /** Receives the position in the script and the new number of shards before each split. */
  private final Consumer<String> splitLog;

  private long stepsLeft;
  private int splits;

  ScriptScheduler(TestRun run, ShardSchedule schedule, long seed, Consumer<String> splitLog) {
    this.run = run;
    this.execution = run.execution;
    this.schedule = schedule;
    this.splitLog = splitLog;
    this.random = new SplittableRandom(seed);
    this.rounds =
        new RoundScheduler(
            execution, random, RoundScheduler.Order.RANDOM, INITIAL_FIRINGS, this::countStep);
    this.stepsLeft = FairScheduler.STEPS_MAX * schedule.initialCount();
    run.faults.limitCrashes(schedule.crashes()::includes);
  }

  /** Executes the script, and checks the final state. */
  void run() {
    for (int phase = -1; !run.script.next().isEmpty(); ) {
      if (phase != run.script.phase() && run.script.waitsForQuiet()) {
        untilQuiet();
        splitIfDue();
      }
      phase = run.script.phase();
      pause();
      executeAnyStatement();
    }
    untilQuiet();
    splitIfDue();
    run.monitor.checkFinalState(run.coverage);
  }

  private void executeAnyStatement() {
    Set<NodeValue> downBefore = Set.copyOf(run.faults.down());
    run.script.execute(random.nextInt(run.script.next().size()), random.nextInt(Integer.MAX_VALUE));
    for (SimulatedProcess receiver : execution.processes()) {
      SimulatedNetwork shard = execution.network().network(receiver.shard);
      for (InFlight message : List.copyOf(receiver.scheduling().waiting())) {
        NodeValue sender = message.sender();
        if (sender != null
            && shard.isDown(sender)
            && !downBefore.contains(sender)
            && random.nextBoolean()) {
          receiver.scheduling().drop(message);
        }
      }
    }
  }

  /**
   * A split loses the requests in flight, and a script does not retry them. A program may also need
   * every node and link to recover from a restart. A split that is due therefore waits for the next
   * quiet point without an unanswered request or a fault.
   */
  private void splitIfDue() {
    List<Integer> points = schedule.splitPoints();
    while (splits < points.size() && points.get(splits) <= run.script.phase() && canSplit()) {
      int count = execution.network().shards().size() * schedule.splitFactor();
      List<ScriptEvent> next = run.script.next();
      splitLog.accept(
          "split into "
              + count
              + (next.isEmpty()
                  ? " after the script"
                  : " before line " + next.getFirst().span().line()));
      run.narration.note(() -> "split into " + count + " shards: all nodes restart");
      splits++;
      stepsLeft = FairScheduler.STEPS_MAX * count;
      execution.split(count);
      untilQuiet();
    }
  }

  private boolean canSplit() {
    return run.faults.down().isEmpty()
        && execution.network().networks().stream().allMatch(SimulatedNetwork::isHealthy)
        && !run.script.awaitsReply();
  }

  /** Runs no, some or many steps between two statements. */
  private void pause() {
    int longest = 1 << random.nextInt(LONGEST_PAUSE_BITS);
    rounds.run((long) random.nextInt(longest) * execution.network().shards().size());
  }

  /**
   * Runs until no message is in flight, and a round of all timers changes no retained row and
   * causes no reply.
   */
  private void untilQuiet() {
    rounds.drain();
    execution.history().collectReplies();
    for (int round = 0; round < FairScheduler.ROUNDS_MAX; round++) {
      long before = execution.progressHash();
      rounds.round();
      if (before == execution.progressHash()) {
        return;
      }
    }
  }

  /** Timers ignore their durations here, so the clocks advance by a millisecond with each step. */
  private void countStep() {
    execution.elapse(1);
    if (--stepsLeft < 0) {
      throw FairScheduler.notQuiet();
    }
  }
}
