package dev.dedalus.plan;

/**
 * How requests reach a router.
 *
 * @param tls whether clients connect with TLS
 * @param tokens whether each call has a ServiceAccount token; that of a binding costs too little to
 *     count
 */
public record ClientCalls(ClientTransport transport, boolean tls, boolean tokens) {
  /** Pipelined requests share the costs of TLS and tokens, so the model ignores both. */
  public static final ClientCalls BINARY = new ClientCalls(ClientTransport.BINARY, false, false);

  /** The clients of a program that states nothing else: single calls with TLS. */
  public static final ClientCalls DEFAULT = new ClientCalls(ClientTransport.HTTP, true, false);

  /** Returns clients with the same access and another transport. */
  public ClientCalls over(ClientTransport other) {
    return other == ClientTransport.BINARY ? BINARY : new ClientCalls(other, tls, tokens);
  }

  /** Returns the same clients with one call for each request. */
  public ClientCalls singly() {
    return over(ClientTransport.HTTP);
  }
}
