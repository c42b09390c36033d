package dev.dedalus.courier;

import dev.dedalus.courier.Allowances.Pool;
import dev.dedalus.value.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * Chooses the entries of one round from a listing. A front has the columns (deadline, number,
 * ordinal, need). A later message of its pair has (the front's number, number, tag, need,
 * multiplies).
 */
final class ResumedTasks {
  private final FlowControl flow;
  private final Handlers.Handler handler;
  private final boolean multiplies;
  private final long limitBytes;
  private final long availableBytes;
  private final List<Value> tasks = new ArrayList<>();
  private long bytes;
  private long multiplyingBytes;

  /**
   * Starts an empty round.
   *
   * @param multiplies whether the fronts have multiplied in their last attempts
   */
  ResumedTasks(ShardLink link, FlowControl flow, Handlers.Handler handler, boolean multiplies) {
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
  int grant(List<Columns> fronts, List<Columns> successors) {
    Map<Long, List<Columns>> byFront =
        successors.stream().collect(Collectors.groupingBy(one -> one.number(0)));
    for (int i = 0; i < fronts.size(); i++) {
      Columns front = fronts.get(i);
      long need = front.number(3);
      if (add(front.values().subList(0, 3), handler, need, multiplies)) {
        addSuccessors(byFront.getOrDefault(front.number(1), List.of()), need);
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
  private void addSuccessors(List<Columns> successors, long needOfFront) {
    for (Columns next : successors) {
      Handlers.Handler its = flow.handlers.get(next.number(2));
      long need = next.number(3) == 0 && its.equals(handler) ? needOfFront : next.number(3);
      if (!add(List.of(Value.of(0), next.values().get(1), Value.of(0)), its, need, next.flag(4))) {
        return;
      }
    }
  }

  /** The allowance has a margin if there is room, because the need may have grown. */
  private boolean add(List<Value> place, Handlers.Handler of, long need, boolean mustMultiply) {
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
  void probe(List<Columns> fronts) {
    for (Columns front : fronts) {
      long allowance = Math.min(front.number(3), availableBytes / fronts.size());
      append(front.values().subList(0, 3), handler, allowance, false);
    }
  }

  private void append(List<Value> place, Handlers.Handler of, long allowance, boolean mayMultiply) {
    List<Value> task = new ArrayList<>(place);
    task.addAll(List.of(Value.of(of.tag()), Value.of(allowance), Value.of(mayMultiply)));
    tasks.add(new Value.TupleValue(task));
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

  /** Returns the last column of {@code resume_parked}. */
  Value value() {
    return new Value.SetValue(tasks);
  }
}
