package dev.dedalus.operator.tls;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/** The earliest expiry of a certificate and of a CA, over all protocols. */
public final class TlsMetrics {
  /** Nothing announces the deletion of a protocol, so one that is not checked again is dropped. */
  static final Duration AGE_MAX = TlsReport.IDLE.multipliedBy(3);

  private final InstantSource clock;
  private final Counter issued;
  private final Map<String, Expiries> protocols = new HashMap<>();

  private record Expiries(Optional<Instant> certificate, Optional<Instant> ca, Instant recorded) {}

  /** Registers the metrics. */
  public TlsMetrics(MeterRegistry registry, InstantSource clock) {
    this.clock = clock;
    this.issued =
        Counter.builder("dedalus.operator.certificates.issued")
            .description("Certificates issued, or copied from the user's Secrets")
            .register(registry);
    Gauge.builder(
            "dedalus.operator.certificate.expiry.timestamp.seconds",
            () -> earliest(Expiries::certificate))
        .description("The earliest expiry of a stored or served certificate, in Unix time")
        .register(registry);
    Gauge.builder("dedalus.operator.ca.expiry.timestamp.seconds", () -> earliest(Expiries::ca))
        .description("The earliest expiry of a CA that has signed a certificate, in Unix time")
        .register(registry);
  }

  synchronized void record(String protocol, TlsOutcome outcome) {
    issued.increment(outcome.renewed().size());
    dropOld();
    protocols.put(
        protocol, new Expiries(outcome.certificateExpiry(), outcome.caExpiry(), clock.instant()));
  }

  /** Keeps the last values of a protocol whose state is unavailable, because they still expire. */
  synchronized void retain(String protocol) {
    protocols.computeIfPresent(
        protocol, (_, last) -> new Expiries(last.certificate(), last.ca(), clock.instant()));
  }

  private synchronized double earliest(Function<Expiries, Optional<Instant>> kind) {
    dropOld();
    return protocols.values().stream()
        .flatMap(expiries -> kind.apply(expiries).stream())
        .mapToDouble(time -> (double) time.getEpochSecond())
        .min()
        .orElse(Double.NaN);
  }

  private void dropOld() {
    Instant oldest = clock.instant().minus(AGE_MAX);
    protocols.values().removeIf(expiries -> expiries.recorded().isBefore(oldest));
  }
}
