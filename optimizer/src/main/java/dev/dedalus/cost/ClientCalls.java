package dev.dedalus.cost;

/**
 * How requests reach a router, and what that costs it beyond the binary protocol
 * (docs/internals/planner.md#cost-of-http). The constants are fractions of the profile's price for
 * a single call.
 *
 * @param tls whether clients connect with TLS
 * @param tokens whether each call has a ServiceAccount token; that of a binding costs too little to
 *     count
 */
public record ClientCalls(ClientTransport transport, boolean tls, boolean tokens) {
  /** Pipelined requests share the costs of TLS and tokens, so the model ignores both. */
  public static final ClientCalls BINARY = new ClientCalls(ClientTransport.BINARY, false, false);

  /** The requests that share a batch. */
  private static final double BATCH = 64;

  private static final double LINE = 0.1;
  private static final double TLS = 0.5;
  private static final double TOKEN = 0.1;
  private static final double KEY = 0.5;

  /** The price of a byte in JSON, relative to that of a byte of a message. */
  private static final double JSON_BYTE = 2;

  /** Returns clients with the same access and another transport. */
  public ClientCalls over(ClientTransport other) {
    return other == ClientTransport.BINARY ? BINARY : new ClientCalls(other, tls, tokens);
  }

  /** Returns the same clients with one call for each request. */
  public ClientCalls singly() {
    return over(ClientTransport.HTTP);
  }

  /**
   * Returns the CPU time of all routers for one request, in microseconds.
   *
   * @param keyedShare the share of the requests that have an idempotency key
   * @param routerBytes the bytes that routers read and write for a request of the binary protocol
   */
  public double micros(MachineProfile profile, double keyedShare, double routerBytes) {
    double call = 1 + (tls ? TLS : 0) + (tokens ? TOKEN : 0);
    double json = JSON_BYTE * routerBytes * profile.byteMicros();
    return switch (transport) {
      case BINARY -> 0;
      case BATCHES -> (LINE + call / BATCH + KEY * keyedShare) * profile.httpCallMicros() + json;
      case HTTP -> (call + KEY * keyedShare) * profile.httpCallMicros() + json;
    };
  }
}
