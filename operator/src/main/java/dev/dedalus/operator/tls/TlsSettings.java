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
 * The parts of a spec that certificates and the access file depend on. The state stores the last
 * valid settings, so that renewals continue while the spec is paused or invalid.
 */
record TlsSettings(
    Tls tls,
    @Nullable ClientTls clientTls,
    @Nullable List<AccessRule> rules,
    @Nullable String audience) {

  static TlsSettings of(ProtocolSpec spec) {
    Access access = spec.access();
    return new TlsSettings(spec.tlsOrDefault(), access.tls(), access.rules(), access.audience());
  }

  boolean encryptsPeers() {
    return tls.peers() == Tls.Peers.Enabled;
  }

  /** Whether routers must serve TLS or check callers. */
  boolean restrictsClients() {
    return clientTls != null || rules != null;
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
