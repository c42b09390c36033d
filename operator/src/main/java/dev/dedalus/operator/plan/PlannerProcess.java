package dev.dedalus.operator.plan;

import dev.dedalus.crds.status.Reason;
import dev.dedalus.operator.validate.CheckOutcome;
import dev.dedalus.operator.validate.CheckRequest;
import dev.dedalus.operator.validate.Validated;
import dev.dedalus.planner.search.CancellationToken;
import dev.dedalus.planner.search.PlanningStoppedException;
import java.io.IOException;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/**
 * Checks and plans in a child process, so that no program can exhaust the operator's memory
 * (decision 83). The process starts on demand and serves requests until one of them ends it. Only
 * one thread may send requests.
 */
public final class PlannerProcess implements PlanSearch, AutoCloseable {
  /** A process can die of something other than its request, so that request gets a new one. */
  private static final int ATTEMPTS_MAX = 2;

  private static final int OBJECTS_PER_MEBIBYTE = 8;
  private static final long POLL_MILLIS = 50;

  /** The planner notices a cancellation between steps, and a heavy step takes over a second. */
  private static final long CANCEL_MILLIS_MAX = 2_000;

  private final PlannerMemory memory;
  private @Nullable PlannerJvm jvm;
  private long earlierCpuNanos;
  private long cpuNanos;

  /** Starts no process yet. */
  public PlannerProcess(PlannerMemory memory) {
    this.memory = memory;
  }

  /** Checks a spec and its program. */
  public CheckOutcome check(CheckRequest request, CancellationToken cancellation) {
    return call(new PlannerProtocol.Check(request), CheckOutcome.class, cancellation);
  }

  @Override
  public PlanOutcome plan(
      Validated.Valid valid,
      String nodeImage,
      OptionalInt routers,
      CancellationToken cancellation) {
    var request = new PlannerProtocol.Search(valid, nodeImage, routers);
    PlanOutcome outcome = call(request, PlanOutcome.class, cancellation);
    return outcome instanceof PlanOutcome.Made made ? withinObjectLimit(made) : outcome;
  }

  /**
   * The operator holds a plan's StatefulSets and pods in its own heap, which has as much room as
   * the planner's.
   */
  private PlanOutcome withinObjectLimit(PlanOutcome.Made made) {
    long objects =
        made.content().predicted().pods()
            + made.content().components().stream().mapToLong(part -> part.instances()).sum();
    long objectsMax = OBJECTS_PER_MEBIBYTE * memory.heapMebibytes();
    return objects <= objectsMax
        ? made
        : new PlanOutcome.Failed(
            Reason.PlanTooLarge,
            ("the plan has %d pods and StatefulSets, but the operator's memory allows %d: use fewer"
                    + " nodes, or raise resources.limits.memory in the operator's chart")
                .formatted(objects, objectsMax));
  }

  /** Returns the CPU time of all processes so far. It never decreases. */
  public long cpuNanos() {
    if (jvm != null) {
      cpuNanos = Math.max(cpuNanos, earlierCpuNanos + jvm.cpuNanos());
    }
    return cpuNanos;
  }

  private <T> T call(
      PlannerProtocol.Request request, Class<T> type, CancellationToken cancellation) {
    for (int attempt = 1; ; attempt++) {
      try {
        String reply = exchange(PlannerProtocol.JSON.writeValueAsString(request), cancellation);
        return switch (reply) {
          case PlannerProtocol.CANCELLED -> throw new PlanningStoppedException();
          case PlannerProtocol.TOO_LARGE ->
              throw new PlannerFailure(
                  Reason.PlanTooLarge,
                  "the planner's result exceeds %d MiB: make the program or its parameters smaller"
                      .formatted(PlannerProtocol.REPLY_CHARACTERS_MAX >> 20));
          default -> PlannerProtocol.JSON.readValue(reply, type);
        };
      } catch (IOException | ExecutionException broken) {
        diagnose(broken, attempt == ATTEMPTS_MAX);
      } catch (InterruptedException interrupted) {
        close();
        Thread.currentThread().interrupt();
        throw new PlanningStoppedException();
      }
    }
  }

  private String exchange(String request, CancellationToken cancellation)
      throws IOException, ExecutionException, InterruptedException {
    PlannerJvm running = running();
    Future<String> pending = running.ask(request);
    while (!cancellation.isCancelled()) {
      Optional<String> reply = await(pending, POLL_MILLIS);
      if (reply.isPresent()) {
        return reply.get();
      }
    }
    // A process that stops by itself retains its compiled code for the next request.
    running.cancel();
    Optional<String> reply = await(pending, CANCEL_MILLIS_MAX);
    if (reply.isEmpty()) {
      close();
    }
    return reply.orElse(PlannerProtocol.CANCELLED);
  }

  private PlannerJvm running() throws IOException {
    if (jvm == null || !jvm.isAlive()) {
      close();
      earlierCpuNanos = cpuNanos;
      jvm = new PlannerJvm(memory);
    }
    return jvm;
  }

  private static Optional<String> await(Future<String> reply, long millis)
      throws ExecutionException, InterruptedException {
    try {
      return Optional.of(reply.get(millis, TimeUnit.MILLISECONDS));
    } catch (TimeoutException pending) {
      return Optional.empty();
    }
  }

  /** Stops the process, and throws the cause of its failure unless another attempt may succeed. */
  private void diagnose(Exception broken, boolean isLastAttempt) {
    PlannerJvm failed = jvm;
    if (failed != null && failed.stop() == PlannerProtocol.OUT_OF_MEMORY) {
      throw outOfMemory(
          "the program needs more than the planner's heap of " + memory.heapMebibytes(), false);
    }
    if (!isLastAttempt) {
      return;
    }
    if (failed == null) {
      throw new IllegalStateException("cannot start the planner process", broken);
    }
    if (failed.hasFilledContainer()) {
      throw outOfMemory(
          "the operator and its planner need more than their container's "
              + memory.containerMebibytes(),
          true);
    }
    throw new IllegalStateException(
        "the planner process exited with status " + failed.stop(), broken);
  }

  private static PlannerFailure outOfMemory(String needMebibytes, boolean isTransient) {
    return new PlannerFailure(
        Reason.PlanningOutOfMemory,
        needMebibytes
            + " MiB: look for rules that multiply rows or messages, or raise"
            + " resources.limits.memory in the operator's chart",
        isTransient);
  }

  /** Kills the process. A later request starts another one. */
  @Override
  public void close() {
    if (jvm != null) {
      jvm.stop();
      jvm = null;
    }
  }
}
