package dev.dedalus.node.gate;

import dev.dedalus.health.Metric;
import dev.dedalus.health.SingleWriterCounter;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.concurrent.TimeUnit;

/** The metrics of a node's gate, which outlast its incarnations. */
public final class GateMetrics {
  final SingleWriterCounter barriers = new SingleWriterCounter();
  final SingleWriterCounter barrierNanos = new SingleWriterCounter();
  final SingleWriterCounter replayedBatches = new SingleWriterCounter();
  final SingleWriterCounter jointSteps = new SingleWriterCounter();
  final SingleWriterCounter jointNanos = new SingleWriterCounter();
  private final SingleWriterCounter silent = new SingleWriterCounter();
  private final SingleWriterCounter outstanding = new SingleWriterCounter();
  private final SingleWriterCounter waitingBytes = new SingleWriterCounter();

  /** Registers the metrics. */
  public GateMetrics(MeterRegistry registry) {
    Metric.GATE_BATCHES_OUTSTANDING.gauge(registry, outstanding::get);
    Metric.GATE_WAITING_BYTES.gauge(registry, waitingBytes::get);
    Metric.GATE_BARRIERS.count(registry, barriers);
    Metric.GATE_BARRIER_SECONDS.count(
        registry, () -> (double) barrierNanos.get() / TimeUnit.SECONDS.toNanos(1));
    Metric.GATE_BATCHES_REPLAYED.count(registry, replayedBatches);
    Metric.JOINT_SILENT.gauge(registry, silent::get);
    Metric.JOINT_STEPS.count(registry, jointSteps);
    Metric.JOINT_SECONDS.count(
        registry, () -> (double) jointNanos.get() / TimeUnit.SECONDS.toNanos(1));
  }

  /** Publishes the state of a gate after a pass. */
  public void update(GateEnd gate) {
    silent.set(gate.silentPeer().isPresent() ? 1 : 0);
    outstanding.set(gate.outstanding());
    waitingBytes.set(gate.heldBytes() + gate.queuedBytes());
  }
}
