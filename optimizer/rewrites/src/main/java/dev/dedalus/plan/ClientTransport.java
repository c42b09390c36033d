package dev.dedalus.plan;

import java.util.Arrays;
import java.util.Optional;

/** The way in which clients send their requests to a router. */
public enum ClientTransport {
  /** A few sessions of the binary protocol, which pipeline. */
  BINARY("Binary"),
  /** HTTP calls with many requests each. */
  BATCHES("Batches"),
  /** One HTTP call for each request. */
  HTTP("Http");

  private final String label;

  ClientTransport(String label) {
    this.label = label;
  }

  /** Returns the name in manifests and plans. */
  public String label() {
    return label;
  }

  /** Returns the transport with this label. */
  public static Optional<ClientTransport> of(String label) {
    return Arrays.stream(values()).filter(transport -> transport.label.equals(label)).findFirst();
  }
}
