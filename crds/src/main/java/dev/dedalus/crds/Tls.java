package dev.dedalus.crds;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Default;
import io.fabric8.generator.annotation.Min;
import io.fabric8.generator.annotation.Pattern;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** Mutual TLS between a protocol's pods, and the source of its certificates. */
public record Tls(
    @JsonPropertyDescription(
            "With `Enabled`, pods use mutual TLS with each other. Set `Disabled` if a service mesh"
                + " encrypts and authenticates that traffic. A running protocol switches in either"
                + " direction with one rolling update.")
        @Default("Enabled")
        Peers peers,
    @JsonPropertyDescription(
            "Takes the pods' certificates from your own Secrets instead of the operator's CA. The"
                + " Secrets are named `PREFIX-router` and `PREFIX-COMPONENT-N`, one for each"
                + " logical node. Each has the keys `tls.crt`, `tls.key` and `ca.crt`, as"
                + " cert-manager writes them.")
        @Nullable
        @Pattern("[a-z0-9]([-a-z0-9]{0,98}[a-z0-9])?")
        String secretPrefix,
    @JsonPropertyDescription(
            "The lifetime of the certificates that the operator issues, such as `24h` or `90d`."
                + " The minimum is `2m`. The operator renews a certificate when a third of its"
                + " lifetime remains. The protocol stops serving if the operator is down for longer"
                + " than that.")
        @Default(Tls.CERTIFICATE_LIFETIME)
        @Pattern(Tls.DURATION)
        String certificateLifetime,
    @JsonPropertyDescription(
            "The lifetime of each new CA that the operator creates. It must be at least `30m` and"
                + " at least `certificateLifetime`. The operator begins to replace a CA when a"
                + " third of its lifetime remains.")
        @Default(Tls.CA_LIFETIME)
        @Pattern(Tls.DURATION)
        String caLifetime,
    @JsonPropertyDescription(
            "Raise this number to replace the operator's CA and all certificates. After a key has"
                + " leaked, also set `spec.access.tls.caNotice` to `0s`.")
        @Default("0")
        @Min(0)
        int caRevision) {
  static final String DURATION = "[0-9]{1,5}(s|m|h|d)";
  static final String CERTIFICATE_LIFETIME = "90d";
  static final String CA_LIFETIME = "1825d";

  /** The settings of a spec without {@code tls}. */
  public static final Tls DEFAULT =
      new Tls(Peers.Enabled, null, CERTIFICATE_LIFETIME, CA_LIFETIME, 0);

  /** Whether pods use mutual TLS. */
  public enum Peers {
    Enabled,
    Disabled
  }

  /** Parses a lifetime that the manifest reader has accepted. */
  public static Duration duration(String text) {
    return Duration.parse((text.endsWith("d") ? "P" : "PT") + text);
  }
}
