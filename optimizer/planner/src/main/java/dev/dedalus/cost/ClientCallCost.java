package dev.dedalus.cost;

import dev.dedalus.plan.ClientCalls;

/**
 * What HTTP costs a router beyond the binary protocol (docs/internals/planner.md#cost-of-http). The
 * constants are fractions of the profile's price for a single call.
 */
public final class ClientCallCost {
  /** The requests that share a batch. */
  private static final double BATCH = 64;

  private static final double LINE = 0.1;
  private static final double TLS = 0.5;
  private static final double TOKEN = 0.1;
  private static final double KEY = 0.5;

  /** The price of a byte in JSON, relative to that of a byte of a message. */
  private static final double JSON_BYTE = 2;

  private ClientCallCost() {}

  /**
   * Returns the CPU time of all routers for one request, in microseconds.
   *
   * @param keyedShare the share of the requests that have an idempotency key
   * @param routerBytes the bytes that routers read and write for a request of the binary protocol
   */
  public static double micros(
      ClientCalls calls, MachineProfile profile, double keyedShare, double routerBytes) {
    double call = 1 + (calls.tls() ? TLS : 0) + (calls.tokens() ? TOKEN : 0);
    double json = JSON_BYTE * routerBytes * profile.byteMicros();
    return switch (calls.transport()) {
      case BINARY -> 0;
      case BATCHES -> (LINE + call / BATCH + KEY * keyedShare) * profile.httpCallMicros() + json;
      case HTTP -> (call + KEY * keyedShare) * profile.httpCallMicros() + json;
    };
  }
}
