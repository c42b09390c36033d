package dev.dedalus.operator.validate;

import dev.dedalus.crds.status.Reason;
import dev.dedalus.operator.fetch.ClientExposure;
import dev.dedalus.operator.fetch.Fetched;

/**
 * Enforces the chart value {@code refuseOpenProtocols}. No protocol may start open or become open.
 * A protocol that already runs open is managed as usual, so enabling the value disrupts nothing.
 */
public final class OpenAccessRefusal {
  private OpenAccessRefusal() {}

  /** Turns a valid spec that would open the protocol into an invalid one. */
  public static Validated apply(Validated validated, Fetched fetched) {
    String name = fetched.protocol().getMetadata().getName();
    if (validated.usableSpec().filter(spec -> spec.access().admitsAnonymous()).isPresent()
        && !ClientExposure.of(name, fetched.objects(), fetched.protocol().getStatus().tls())
            .isOpen()) {
      return new Validated.Invalid(
          Reason.OpenAccessRefused,
          "this operator refuses open protocols; remove spec.access.anonymous, and give the clients"
              + " the Secret in status.binding");
    }
    return validated;
  }
}
