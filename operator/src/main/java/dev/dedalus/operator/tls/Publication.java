package dev.dedalus.operator.tls;

import dev.dedalus.admin.access.BindingFiles;
import dev.dedalus.admin.health.PeerTlsMode;
import dev.dedalus.crds.ClientTls;
import dev.dedalus.crds.Tls;
import dev.dedalus.operator.build.Ports;
import dev.dedalus.pki.Certificates;
import dev.dedalus.pki.Credential;
import dev.dedalus.pki.PemText;
import dev.dedalus.pki.Validity;
import java.net.URI;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Derives the Secrets that pods mount, the clients' CA bundle and the binding from a state. */
final class Publication {
  /** The binding's entry with the revision of its token, which outlives a deleted state. */
  static final String TOKEN_REVISION = "revision";

  private final TlsStore store;
  private final TlsNames names;
  private final TlsState state;
  private final Instant now;
  private final List<String> needed = new ArrayList<>();
  private final Map<String, Leaf> leaves = new TreeMap<>();
  private final List<String> problems = new ArrayList<>();
  private final List<String> renewed = new ArrayList<>();
  private boolean hasBinding;

  private Publication(TlsStore store, TlsNames names, TlsState state, Instant now) {
    this.store = store;
    this.names = names;
    this.state = state;
    this.now = now;
  }

  /**
   * Writes the objects that differ. A refusal for one object does not keep the others from being
   * renewed.
   *
   * @param identities the peers that need a certificate
   */
  static Publication write(
      TlsStore store,
      TlsNames names,
      TlsState state,
      List<String> identities,
      UserSecrets supplied,
      Instant now) {
    Publication publication = new Publication(store, names, state, now);
    String bundle = PemText.of(state.rotation().bundle());
    // Pods that are about to lose their mounts keep accepting both kinds of connection.
    String mode = state.peers().mode().orElse(PeerTlsMode.ACCEPT).text();
    for (String identity : identities) {
      publication.leaf(
          names.secret(identity),
          List.of(identity),
          Certificates.Purpose.PEER,
          Optional.ofNullable(supplied.credentials().get(identity)),
          Map.of(TlsMounts.AUTHORITIES, bundle, Leaf.MODE, mode));
    }
    state.settings().issuedClientTls().ifPresent(tls -> publication.clients(tls, bundle));
    if (state.settings().admission() != null) {
      publication.binding(bundle);
    }
    return publication;
  }

  /** The names of the Secrets that should exist. */
  List<String> needed() {
    return needed;
  }

  /** The Secrets that exist and match the state, by name. */
  Map<String, Leaf> leaves() {
    return leaves;
  }

  List<String> problems() {
    return problems;
  }

  /** Whether the binding exists and matches the state. */
  boolean hasBinding() {
    return hasBinding;
  }

  /** The names of the Secrets that have just received a new certificate. */
  List<String> renewed() {
    return renewed;
  }

  /** Returns the time at which the operator must issue the next certificate. */
  Optional<Instant> nextRenewal() {
    return state.rotation().active() instanceof Issuer.Own
        ? leaves.values().stream()
            .map(leaf -> Validity.ofOwn(leaf.credential().certificate()).renewal())
            .min(Comparator.naturalOrder())
        : Optional.empty();
  }

  private void clients(ClientTls tls, String bundle) {
    Map<String, String> data = Map.of(TlsMounts.AUTHORITIES, bundle);
    try {
      Optional<String> stored =
          store.configMap(names.bundle()).map(entries -> entries.get(TlsMounts.AUTHORITIES));
      if (!bundle.isEmpty() && !stored.equals(Optional.of(bundle))) {
        store.writeConfigMap(names.bundle(), data);
      }
    } catch (TlsStore.RefusedException refused) {
      problems.add(String.valueOf(refused.getMessage()));
    }
    leaf(
        names.clients(),
        names.serviceNames(tls),
        Certificates.Purpose.SERVER,
        Optional.empty(),
        data);
  }

  /** Writes no binding before the first CA and the first token exist. */
  private void binding(String bundle) {
    TlsSettings settings = state.settings();
    if ((settings.issuedClientTls().isPresent() && bundle.isEmpty())
        || settings.token().isPresent() != state.token().isPresent()) {
      return;
    }
    ClientTls tls = settings.clientTls();
    String scheme = tls == null ? "http" : "https";
    try {
      Map<String, String> data =
          BindingFiles.of(
              URI.create(scheme + "://" + names.host() + ":" + Ports.CLIENTS),
              state.token().map(TokenRotation::token),
              tls == null ? Optional.empty() : routerAuthorities(tls, bundle));
      state.token().ifPresent(token -> data.put(TOKEN_REVISION, String.valueOf(token.revision())));
      if (!store.secret(names.binding()).equals(Optional.of(data))) {
        store.writeSecret(names.binding(), data);
      }
      hasBinding = true;
    } catch (TlsStore.RefusedException refused) {
      problems.add(String.valueOf(refused.getMessage()));
    }
  }

  private Optional<String> routerAuthorities(ClientTls tls, String bundle)
      throws TlsStore.RefusedException {
    String own = tls.secretName();
    return own == null
        ? Optional.of(bundle)
        : store
            .userSecret(own)
            .map(data -> data.get(TlsMounts.AUTHORITIES))
            .filter(text -> !text.isBlank());
  }

  private void leaf(
      String name,
      List<String> dnsNames,
      Certificates.Purpose purpose,
      Optional<Credential> supplied,
      Map<String, String> otherEntries) {
    needed.add(name);
    Issuer issuer = state.rotation().active();
    try {
      Optional<Map<String, String>> stored = store.secret(name);
      Optional<Leaf> before = stored.flatMap(Leaf::parse);
      Optional<Credential> replacement =
          switch (issuer) {
            case Issuer.Own own -> renewal(own, before, dnsNames, purpose);
            case Issuer.External _ ->
                supplied.filter(one -> one.signerAmong(issuer.authorities()).isPresent());
          };
      Optional<Leaf> leaf =
          replacement.map(one -> Leaf.after(before, one, issuer)).or(() -> before);
      if (leaf.isEmpty()) {
        return;
      }
      Map<String, String> data = leaf.get().data();
      data.putAll(otherEntries);
      if (!stored.equals(Optional.of(data))) {
        store.writeSecret(name, data);
      }
      leaves.put(name, leaf.get());
      if (!leaf.equals(before)) {
        renewed.add(name);
      }
    } catch (TlsStore.RefusedException refused) {
      problems.add(String.valueOf(refused.getMessage()));
    }
  }

  /** Returns a new certificate, unless the existing one is right and not due. */
  private Optional<Credential> renewal(
      Issuer.Own issuer,
      Optional<Leaf> before,
      List<String> dnsNames,
      Certificates.Purpose purpose) {
    Duration lifetime = Tls.duration(state.settings().tls().certificateLifetime());
    if (before.isPresent() && before.get().isFrom(issuer)) {
      X509Certificate certificate = before.get().credential().certificate();
      Validity validity = Validity.ofOwn(certificate);
      if (validity.lifetime().equals(lifetime)
          && now.isBefore(validity.renewal())
          && !now.isBefore(certificate.getNotBefore().toInstant())
          && Certificates.hasNames(certificate, dnsNames)) {
        return Optional.empty();
      }
    }
    return Optional.of(
        Certificates.issue(issuer.authority(), dnsNames, purpose, Validity.from(now, lifetime)));
  }
}
