package dev.dedalus.operator.tls;

import dev.dedalus.crds.Access;
import dev.dedalus.crds.AccessRule;
import dev.dedalus.crds.ClientTls;
import dev.dedalus.crds.ProtocolSpec;
import dev.dedalus.crds.Tls;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The parts of a spec that certificates, the access file and the binding depend on. The state
 * stores the last valid settings, so that renewals continue while the spec is paused or invalid.
 *
 * @param admission null while the routers have the image of 0.6.0, which knows none of it
 */
record TlsSettings(
    Tls tls,
    @Nullable ClientTls clientTls,
    @Nullable List<AccessRule> rules,
    @Nullable String audience,
    @Nullable Admission admission) {

  /** Which clients the routers serve, apart from the rules. */
  record Admission(boolean anonymous, boolean plaintext, Access.Token token) {}

  static TlsSettings of(ProtocolSpec spec) {
    Access access = spec.access();
    return new TlsSettings(
        spec.tlsOrDefault(),
        spec.clientTls(),
        access.rules(),
        access.audience(),
        new Admission(access.admitsAnonymous(), spec.admitsPlaintext(), access.tokenOrDefault()));
  }

  /** Returns the settings that routers of 0.6.0 can follow until they get the operator's image. */
  static TlsSettings beforeUpgrade(ProtocolSpec spec) {
    Access access = spec.access();
    return new TlsSettings(
        spec.tlsOrDefault(), access.tls(), access.rules(), access.audience(), null);
  }

  boolean encryptsPeers() {
    return tls.peers() == Tls.Peers.Enabled;
  }

  /** Whether routers mount a certificate or an access file. */
  boolean restrictsClients() {
    return clientTls != null || hasAccessFile();
  }

  boolean hasAccessFile() {
    return rules != null || admission != null;
  }

  boolean requiresCredentials() {
    return admission == null ? rules != null : !admission.anonymous();
  }

  boolean requiresTls() {
    return clientTls != null && (admission == null || !admission.plaintext());
  }

  /** Returns the settings of the binding's token; empty if the binding has none. */
  Optional<Access.Token> token() {
    return Optional.ofNullable(admission).map(Admission::token).filter(_ -> rules == null);
  }

  /** How long the clients' bundle contains a CA before that CA signs. */
  Duration caNotice() {
    return Collections.min(
        List.of(
            issuedClientTls().map(client -> Tls.duration(client.caNotice())).orElse(Duration.ZERO),
            Tls.duration(tls.caLifetime()).dividedBy(4)));
  }

  /** Returns the client settings if the protocol's CA issues the routers' certificate. */
  Optional<ClientTls> issuedClientTls() {
    return Optional.ofNullable(clientTls).filter(client -> client.secretName() == null);
  }
}
