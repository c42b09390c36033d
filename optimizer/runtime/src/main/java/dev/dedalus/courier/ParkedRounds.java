package dev.dedalus.courier;

import dev.dedalus.courier.Allowances.Pool;
import dev.dedalus.semantics.contract.Handler;
import dev.dedalus.semantics.contract.ToRouter.Front;
import dev.dedalus.semantics.contract.ToRouter.Fronts;
import dev.dedalus.semantics.contract.ToRouter.ParkedPage;
import dev.dedalus.semantics.contract.ToServer;
import dev.dedalus.semantics.contract.ToServer.Place;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongSupplier;

/**
 * Resumes the parked messages and the held timers of a shard, latest stage first. A round lists the
 * next fronts of one queue, and gives them the allowances that they last needed.
 *
 * <p>A need may be out of date, because the rows or the program have changed. A queue that gets no
 * room is therefore <em>probed</em> every second: some fronts run with what is available, and must
 * not multiply.
 */
final class ParkedRounds {
  static final long PROBE_MILLIS = 1_000;

  private static final int TASKS_MAX = 2_048;
  private static final long ROUND_MILLIS = 250;

  /** Precedes the places of all fronts. */
  private static final Place START = new Place(Long.MIN_VALUE, -1, 0);

  private final ShardLink link;
  private final FlowControl flow;
  private final LongSupplier clock;
  private final Map<QueueKey, Queue> queues = new HashMap<>();
  private final RoundCalls calls;

  private record QueueKey(long tag, boolean multiplies) {}

  /** The fronts of one channel or table that multiply, or those that do not. */
  private static final class Queue {
    final Handler handler;
    final boolean multiplies;
    final BatchSize size = new BatchSize(TASKS_MAX, ROUND_MILLIS);
    Place cursor = START;
    long resumeMillis = Long.MIN_VALUE;
    long probeMillis = Long.MIN_VALUE;
    long startedMillis = Long.MIN_VALUE;
    int probes = 1;
    boolean isProbing;
    long resumedAt;

    Queue(Handler handler, boolean multiplies) {
      this.handler = handler;
      this.multiplies = multiplies;
    }
  }

  ParkedRounds(ShardLink link, FlowControl flow, LongSupplier clock) {
    this.link = link;
    this.flow = flow;
    this.clock = clock;
    this.calls = new RoundCalls(link, clock);
  }

  void reported() {
    calls.reported();
    Map<QueueKey, Queue> known = new HashMap<>(queues);
    queues.clear();
    for (Fronts fronts : link.status.flow().fronts()) {
      QueueKey key = new QueueKey(fronts.tag(), fronts.multiplies());
      Queue queue =
          known.getOrDefault(key, new Queue(flow.contract.handler(key.tag()), key.multiplies()));
      if (queue.isProbing && !calls.isOpen()) {
        judgeProbe(queue, fronts.resumedAt() != queue.resumedAt);
      }
      queue.resumedAt = queue.isProbing ? queue.resumedAt : fronts.resumedAt();
      queues.put(key, queue);
    }
  }

  /** A probe that has executed something is followed at once by a larger one. */
  private static void judgeProbe(Queue queue, boolean hasExecuted) {
    queue.isProbing = false;
    queue.probes = hasExecuted ? Math.min(2 * queue.probes, TASKS_MAX) : 1;
    queue.probeMillis = hasExecuted ? Long.MIN_VALUE : queue.probeMillis;
  }

  void advance() {
    if (!calls.mayStart() || queues.isEmpty() || flow.backlog().isPurging()) {
      return;
    }
    long now = clock.getAsLong();
    queues.values().stream()
        .filter(queue -> now >= queue.resumeMillis && (mayRun(queue) || now >= queue.probeMillis))
        .min(order(now))
        .ifPresent(this::list);
  }

  /** A queue that has waited for a second goes first, so that a busy one starves none. */
  private static Comparator<Queue> order(long now) {
    return Comparator.comparing((Queue queue) -> queue.startedMillis > now - PROBE_MILLIS)
        .thenComparingInt(queue -> -queue.handler.stage())
        .thenComparingLong(queue -> queue.startedMillis)
        .thenComparingLong(queue -> queue.handler.tag())
        .thenComparing(queue -> queue.multiplies);
  }

  private boolean mayRun(Queue queue) {
    return !queue.multiplies || flow.permits(queue.handler.stage(), 0, 0);
  }

  private void list(Queue queue) {
    int limit = mayRun(queue) ? queue.size.get() : Math.min(queue.probes, queue.size.get());
    queue.startedMillis = clock.getAsLong();
    calls.call(
        id ->
            new ToServer.ListParked(id, queue.handler.tag(), queue.multiplies, queue.cursor, limit),
        ParkedPage.class,
        reply ->
            reply.filter(_ -> !flow.isResting()).ifPresent(page -> listed(queue, page, limit)));
  }

  private void listed(Queue queue, ParkedPage page, int limit) {
    List<Front> fronts = page.fronts();
    long now = clock.getAsLong();
    if (fronts.isEmpty()) {
      if (queue.cursor.equals(START)) {
        calls.awaitStatus();
      }
      queue.cursor = START;
      advance();
      return;
    }
    ResumedTasks tasks = new ResumedTasks(link, flow, queue.handler, queue.multiplies);
    int examined = tasks.grant(fronts, page.successors());
    if (tasks.isEmpty() && now >= queue.probeMillis) {
      examined = Math.min(queue.probes, fronts.size());
      tasks.probe(fronts.subList(0, examined));
      queue.isProbing = true;
      queue.probeMillis = now + PROBE_MILLIS;
    }
    if (examined == fronts.size() && examined < limit) {
      queue.cursor = START;
    } else if (examined > 0) {
      queue.cursor = fronts.get(examined - 1).place();
    }
    if (tasks.isEmpty()) {
      queue.resumeMillis = now + Courier.PAUSE_MILLIS;
      advance();
    } else {
      resume(queue, tasks);
    }
  }

  private void resume(Queue queue, ResumedTasks tasks) {
    Allowances.Reservation reservation =
        flow.allowances.reserve(link, Pool.RESUMED_WORK, tasks.bytes(), tasks.multiplyingBytes());
    calls.run(
        tasks::message,
        reservation,
        queue.size,
        () -> queue.resumeMillis = clock.getAsLong() + Courier.PAUSE_MILLIS);
  }
}
