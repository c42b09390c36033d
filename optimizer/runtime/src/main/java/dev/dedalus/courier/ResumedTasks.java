package dev.dedalus.courier;

import dev.dedalus.courier.Allowances.Pool;
import dev.dedalus.semantics.contract.Handler;
import dev.dedalus.semantics.contract.ToRouter.Front;
import dev.dedalus.semantics.contract.ToRouter.Successor;
import dev.dedalus.semantics.contract.ToServer;
import dev.dedalus.semantics.contract.ToServer.Place;
import dev.dedalus.semantics.contract.ToServer.Task;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Chooses the entries of one round from a listing. */
final class ResumedTasks {
  private final FlowControl flow;
  private final Handler handler;
  private final boolean multiplies;
  private final long limitBytes;
  private final long availableBytes;
  private final List<Task> tasks = new ArrayList<>();
  private long bytes;
  private long multiplyingBytes;

  /**
   * Starts an empty round.
   *
   * @param multiplies whether the fronts have multiplied in their last attempts
   */
  ResumedTasks(ShardLink link, FlowControl flow, Handler handler, boolean multiplies) {
    this.flow = flow;
    this.handler = handler;
    this.multiplies = multiplies;
    this.limitBytes = flow.allowances.limitBytes(link, Pool.RESUMED_WORK);
    this.availableBytes = flow.allowances.availableBytes(link, Pool.RESUMED_WORK);
  }

  /**
   * Adds the messages or timers that have room, and returns the number of fronts that it has dealt
   * with. It stops at a front that will have room soon, and passes over one that is too large.
   */
  int grant(List<Front> fronts, List<Successor> successors) {
    Map<Long, List<Successor>> byFront =
        successors.stream().collect(Collectors.groupingBy(Successor::front));
    for (int i = 0; i < fronts.size(); i++) {
      Front front = fronts.get(i);
      long need = front.need();
      if (add(front.place(), handler, need, multiplies)) {
        addSuccessors(byFront.getOrDefault(front.number(), List.of()), need);
      } else if (!isTooLarge(need)) {
        return i;
      }
    }
    return fronts.size();
  }

  private boolean isTooLarge(long need) {
    Backlog backlog = flow.backlog();
    return need > limitBytes
        || (multiplies
            && !backlog.yields(handler.stage(), 0)
            && !backlog.permits(handler.stage(), 0, need));
  }

  /** A message that has never been tried probably needs as much as the front of its channel. */
  private void addSuccessors(List<Successor> successors, long needOfFront) {
    for (Successor next : successors) {
      Handler its = flow.contract.handler(next.tag());
      long need = next.need() == 0 && its.equals(handler) ? needOfFront : next.need();
      if (!add(new Place(0, next.number(), 0), its, need, next.multiplies())) {
        return;
      }
    }
  }

  /** The allowance has a margin if there is room, because the need may have grown. */
  private boolean add(Place place, Handler of, long need, boolean mustMultiply) {
    long left = availableBytes - bytes;
    if (need > left || (mustMultiply && !flow.permits(of.stage(), multiplyingBytes, need))) {
      return false;
    }
    long generous = need + Math.min(need / 8 + FlowControl.ALLOWANCE_BYTES_MIN, (left - need) / 8);
    boolean permitsMargin = of.sends() && flow.permits(of.stage(), multiplyingBytes, generous);
    append(
        place, of, mustMultiply && !permitsMargin ? need : generous, mustMultiply || permitsMargin);
    return true;
  }

  /** Adds some fronts with equal parts of the available credit. They must not multiply. */
  void probe(List<Front> fronts) {
    for (Front front : fronts) {
      long allowance = Math.min(front.need(), availableBytes / fronts.size());
      append(front.place(), handler, allowance, false);
    }
  }

  private void append(Place place, Handler of, long allowance, boolean mayMultiply) {
    tasks.add(
        new Task(
            place.deadline(), place.number(), place.ordinal(), of.tag(), allowance, mayMultiply));
    bytes += allowance;
    multiplyingBytes += mayMultiply ? allowance : 0;
  }

  boolean isEmpty() {
    return tasks.isEmpty();
  }

  long bytes() {
    return bytes;
  }

  long multiplyingBytes() {
    return multiplyingBytes;
  }

  ToServer message(long id) {
    return new ToServer.ResumeParked(id, tasks);
  }
}
