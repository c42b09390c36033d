package dev.dedalus.transport.deployment;

import java.util.Optional;

/** The plan field of a connection's first frame: {@code HASH}, or {@code HASH@IDENTITY}. */
public record PlanClaim(String hash, Optional<DeploymentId> deployment) {
  private static final char SEPARATOR = '@';

  /** Parses the field. With an invalid identity, the whole text is a hash that matches no plan. */
  public static PlanClaim parse(String text) {
    int at = text.indexOf(SEPARATOR);
    String identity = text.substring(at + 1);
    return at >= 0 && DeploymentId.isValid(identity)
        ? new PlanClaim(text.substring(0, at), Optional.of(new DeploymentId(identity)))
        : new PlanClaim(text, Optional.empty());
  }

  /** The content of the field. */
  public String text() {
    return deployment.map(id -> hash + SEPARATOR + id).orElse(hash);
  }
}
