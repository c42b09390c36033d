package dev.dedalus.crds.status;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import org.jspecify.annotations.Nullable;

/** The state of a protocol's certificates, and what its clients need to connect. */
@JsonIgnoreProperties(ignoreUnknown = true)
@JsonInclude(JsonInclude.Include.NON_EMPTY)
public record TlsSummary(
    @JsonPropertyDescription(
            "The mode that the operator has given the pods: `off`, `accept` (accept TLS, send"
                + " plaintext), `speak` (send TLS, accept plaintext) or `require`. The condition"
                + " `TlsReady` says whether the pods have confirmed it.")
        String peers,
    @JsonPropertyDescription(
            "The phase of a CA replacement: `Trust` while pods and clients receive the new CA, and"
                + " `Sign` while they receive its certificates. The field is absent otherwise.")
        @Nullable String caReplacement,
    @JsonPropertyDescription("The time at which the CA that signs the certificates expires.")
        @Nullable String caExpiry,
    @JsonPropertyDescription(
            "The earliest time at which a certificate expires, among those that the operator has"
                + " stored and those that the pods serve.")
        @Nullable String certificateExpiry,
    @JsonPropertyDescription(
            "The ConfigMap whose key `ca.crt` holds the CAs that clients must trust. The field is"
                + " absent unless the operator issues the routers' certificate.")
        @Nullable String caBundle,
    @JsonPropertyDescription(
            "The audience that callers' ServiceAccount tokens must have. The field is absent"
                + " without `spec.access.rules`.")
        @Nullable String audience,
    @JsonPropertyDescription(
            "The credentials that clients need: `Token`, `Rules`, or `None` for as long as a router"
                + " serves clients without any.")
        @Nullable Authentication authentication,
    @JsonPropertyDescription("The `spec.access.token.revision` of the token in the binding.")
        @Nullable Integer tokenRevision,
    @JsonPropertyDescription(
            "The time until which routers accept the previous token. The field is absent except"
                + " in the grace period of a rotation.")
        @Nullable String previousTokenExpiry) {

  /** The credentials that clients need. */
  public enum Authentication {
    None,
    Token,
    Rules
  }

  /** Whether all routers require credentials. */
  public boolean requiresCredentials() {
    return authentication != null && authentication != Authentication.None;
  }
}
