package dev.dedalus.transport;

import dev.dedalus.health.Metric;
import dev.dedalus.health.SingleWriterCounter;
import io.micrometer.core.instrument.MeterRegistry;

/** The counters for one peer. The network's thread increments them. */
public final class PeerCounters {
  final SingleWriterCounter messagesSent = new SingleWriterCounter();
  final SingleWriterCounter messagesReceived = new SingleWriterCounter();
  final SingleWriterCounter bytesSent = new SingleWriterCounter();
  final SingleWriterCounter bytesReceived = new SingleWriterCounter();
  final SingleWriterCounter bytesUnconfirmed = new SingleWriterCounter();
  final SingleWriterCounter messagesLost = new SingleWriterCounter();
  final SingleWriterCounter relayed = new SingleWriterCounter();
  final SingleWriterCounter failures = new SingleWriterCounter();

  PeerCounters(MeterRegistry registry, String peer) {
    Metric.PEER_MESSAGES_SENT.count(registry, messagesSent, "peer", peer);
    Metric.PEER_MESSAGES_RECEIVED.count(registry, messagesReceived, "peer", peer);
    Metric.PEER_BYTES_SENT.count(registry, bytesSent, "peer", peer);
    Metric.PEER_BYTES_RECEIVED.count(registry, bytesReceived, "peer", peer);
    Metric.PEER_BYTES_UNCONFIRMED.gauge(registry, bytesUnconfirmed::get, "peer", peer);
    Metric.PEER_MESSAGES_LOST.count(registry, messagesLost, "peer", peer);
    Metric.PEER_RELAYED.gauge(registry, relayed::get, "peer", peer);
    Metric.PEER_FAILURES.count(registry, failures, "peer", peer);
  }

  /** Messages lost so far because a generation of the channel ended. */
  public long messagesLost() {
    return messagesLost.get();
  }

  /** How often the peer has been treated as failed. */
  public long failures() {
    return failures.get();
  }

  /** The bytes that are currently unacknowledged. */
  public long bytesUnconfirmed() {
    return bytesUnconfirmed.get();
  }
}
