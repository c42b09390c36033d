package dev.dedalus.node.gate;

import dev.dedalus.gate.KeyedDownstream;

/** Counts the arrivals of a partition that the markers of its gate cover. */
final class CoveredArrivals implements Barriers {
  private final KeyedDownstream<Received> protocol;
  private final GateContext context;

  /** Until the first marker, no arrival and no timer is covered. */
  private Received covered;

  private long factsTaken;
  private long rowsTaken;

  /** The arrivals that the node had received in this incarnation at some time. */
  record Received(long facts, long rows, long nanos) {}

  CoveredArrivals(KeyedDownstream<Received> protocol, GateContext context) {
    this.protocol = protocol;
    this.context = context;
    this.covered = new Received(0, 0, context.clock().nanos() - 1);
  }

  /** Takes note of the latest marker. */
  void update() {
    Received latest = protocol.covered().orElse(covered);
    if (!latest.equals(covered)) {
      covered = latest;
      context.metrics().barrierNanos.add(context.clock().nanos() - latest.nanos());
    }
  }

  @Override
  public int facts(int waiting) {
    return Math.clamp(covered.facts() - factsTaken, 0, waiting);
  }

  @Override
  public int rows(int waiting) {
    return Math.clamp(covered.rows() - rowsTaken, 0, waiting);
  }

  @Override
  public long dueBy(long now) {
    return covered.nanos();
  }

  @Override
  public void took(int facts, int rows) {
    factsTaken += facts;
    rowsTaken += rows;
  }

  @Override
  public void request(int waitingFacts, int waitingRows, boolean isTimerDue, long now) {
    if (protocol.mayRequestBarrier()
        && (isTimerDue || facts(waitingFacts) < waitingFacts || rows(waitingRows) < waitingRows)) {
      context.metrics().barriers.increment();
      protocol.requestBarrier(
          new Received(factsTaken + waitingFacts, rowsTaken + waitingRows, now));
    }
  }

  @Override
  public boolean isAwaited() {
    return !protocol.mayRequestBarrier();
  }
}
