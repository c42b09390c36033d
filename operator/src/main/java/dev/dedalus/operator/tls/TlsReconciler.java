package dev.dedalus.operator.tls;

import dev.dedalus.admin.access.BindingFiles;
import dev.dedalus.admin.access.RandomToken;
import dev.dedalus.admin.health.PeerTlsMode;
import dev.dedalus.admin.health.TlsStatus;
import dev.dedalus.crds.Access;
import dev.dedalus.crds.Tls;
import dev.dedalus.pki.Certificates;
import dev.dedalus.pki.PemText;
import dev.dedalus.pki.Validity;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Advances a protocol's TLS by one step. It first brings the derived objects in line with the
 * stored state, so the evidence for a step is about that state even after a crash. It stores the
 * next state before anything is derived from it.
 */
final class TlsReconciler {
  private final TlsStore store;
  private final TlsNames names;
  private final List<StatefulSet> sets;
  private final List<PodReport> pods;
  private final Instant now;

  TlsReconciler(
      TlsStore store, TlsNames names, List<StatefulSet> sets, List<PodReport> pods, Instant now) {
    this.store = store;
    this.names = names;
    this.sets = sets;
    this.pods = pods;
    this.now = now;
  }

  /**
   * Runs the step. Without settings it only renews, with the stored settings and in the same mode.
   *
   * @param keys is asked only if a rule names a ServiceAccount
   * @throws TlsStore.RefusedException if the state cannot be read or written, or if there are
   *     neither settings nor a stored state
   */
  TlsOutcome run(Optional<TlsSettings> wanted, Supplier<Optional<IssuerKeys.Keys>> keys)
      throws TlsStore.RefusedException {
    Optional<Map<String, String>> stored = store.secret(names.state());
    if (stored.isEmpty() && wanted.isEmpty()) {
      throw new TlsStore.RefusedException(
          ("the Secret %s is missing, so no certificate is renewed; the operator creates a new CA"
                  + " once the spec is valid and not paused")
              .formatted(names.state()));
    }
    TlsState found = stored.isPresent() ? parse(stored.get()) : recover(wanted.orElseThrow());
    TlsState state = wanted.map(found::withSettings).orElse(found);
    TlsSettings settings = state.settings();
    Fleet fleet = new Fleet(sets, pods);
    boolean hasPeers = settings.encryptsPeers() || state.peers().mode().isPresent() || isMounted();
    List<String> identities = hasPeers ? identities() : List.of();
    String prefix = settings.tls().secretPrefix();
    UserSecrets supplied =
        prefix == null || !hasPeers
            ? UserSecrets.NONE
            : UserSecrets.read(store, prefix, identities, now);

    Publication publication = Publication.write(store, names, state, identities, supplied, now);
    List<String> renewed = new ArrayList<>(publication.renewed());
    boolean isPublished = publication.problems().isEmpty();
    Fleet confirmed = new Fleet(sets, pods.stream().map(PodReport::ifFresh).toList());
    TlsState next =
        new TlsState(
            settings,
            wanted.isPresent()
                ? state.peers().next(settings.encryptsPeers(), confirmed, isPublished, now)
                : state.peers(),
            rotate(state, confirmed, publication, supplied),
            nextToken(state, confirmed, publication, keys));
    if (!stored.equals(Optional.of(next.data()))) {
      store.writeSecret(names.state(), next.data());
    }
    if (!next.equals(state)) {
      publication = Publication.write(store, names, next, identities, supplied, now);
      renewed.addAll(publication.renewed());
    }
    AccessPublication access = AccessPublication.write(store, names, next, keys);
    List<String> problems =
        Stream.of(supplied.problems(), publication.problems(), access.problems())
            .flatMap(List::stream)
            .toList();
    return new TlsOutcome(state, next, fleet, publication, access.hash(), renewed, problems);
  }

  /** Includes the StatefulSets that no plan describes, because their pods may run for long. */
  private List<String> identities() {
    Stream<String> mounted =
        sets.stream()
            .flatMap(set -> TlsMounts.peerSecret(Fleet.template(set)).stream())
            .flatMap(secret -> names.identityOfSecret(secret).stream());
    return Stream.concat(names.identities().stream(), mounted).distinct().toList();
  }

  private TlsState parse(Map<String, String> data) throws TlsStore.RefusedException {
    try {
      return TlsState.parse(data);
    } catch (IllegalArgumentException invalid) {
      throw new TlsStore.RefusedException(
          "the Secret %s is corrupt (%s); delete it, and the operator creates a new CA"
              .formatted(names.state(), invalid.getMessage()));
    }
  }

  /**
   * Returns the first state. If a state was deleted, pods keep their mode and their trust, and
   * clients their token.
   */
  private TlsState recover(TlsSettings settings) throws TlsStore.RefusedException {
    List<X509Certificate> trusted = new ArrayList<>();
    Optional<PeerTlsMode> mode = Optional.empty();
    List<String> secrets = new ArrayList<>();
    if (isMounted()) {
      identities().forEach(identity -> secrets.add(names.secret(identity)));
    }
    if (isInUse(names.clients())) {
      secrets.add(names.clients());
    }
    for (String name : secrets) {
      Map<String, String> data = store.secret(name).orElse(Map.of());
      mode = mode.or(() -> PeerTlsMode.of(data.getOrDefault(Leaf.MODE, "")));
      try {
        trusted.addAll(PemText.certificates(data.getOrDefault(TlsMounts.AUTHORITIES, "")));
      } catch (IllegalArgumentException invalid) {
        // The other Secrets have the same bundle.
      }
    }
    if (mode.isEmpty() && isMounted()) {
      boolean all = sets.stream().allMatch(set -> TlsMounts.hasPeer(Fleet.template(set)));
      mode = Optional.of(all ? PeerTlsMode.REQUIRE : PeerTlsMode.ACCEPT);
    }
    return new TlsState(
        settings,
        new ModeSwitch(mode, Optional.empty()),
        CaRotation.of(new Issuer.External(trusted)),
        recoverToken(settings));
  }

  private Optional<TokenRotation> recoverToken(TlsSettings settings) {
    try {
      return store
          .secret(names.binding())
          .filter(files -> settings.token().isPresent() && files.containsKey(BindingFiles.TOKEN))
          .map(files ->
              TokenRotation.of(
                  Objects.requireNonNull(files.get(BindingFiles.TOKEN)),
                  Integer.parseInt(files.getOrDefault(Publication.TOKEN_REVISION, ""))));
    } catch (TlsStore.RefusedException | NumberFormatException unusable) {
      // The publication reports a foreign binding, and replaces an edited one.
      return Optional.empty();
    }
  }

  private Optional<TokenRotation> nextToken(
      TlsState state,
      Fleet fleet,
      Publication publication,
      Supplier<Optional<IssuerKeys.Keys>> keys) {
    Optional<Access.Token> wanted = state.settings().token();
    if (wanted.isEmpty() || state.token().isEmpty()) {
      return wanted.map(first -> TokenRotation.of(RandomToken.generate(), first.revision()));
    }
    TokenRotation token = state.token().get();
    Optional<String> file =
        token.inProgress()
            ? AccessPublication.write(store, names, state, keys).hash()
            : Optional.empty();
    boolean isPublished = file.isPresent() && publication.hasBinding();
    return Optional.of(token.towards(wanted.get(), isPublished, fleet.allRoutersHave(file), now));
  }

  private CaRotation rotate(
      TlsState state, Fleet fleet, Publication publication, UserSecrets supplied) {
    CaRotation rotation = state.rotation();
    Tls tls = state.settings().tls();
    Issuer wanted =
        tls.secretPrefix() != null
            ? supplied.issuer().orElse(rotation.active())
            : rotation.usableOwn(tls.caRevision(), now).orElseGet(() -> newAuthority(tls));
    boolean allServeActive =
        publication.problems().isEmpty()
            && publication.leaves().values().stream()
                .allMatch(leaf -> leaf.isFrom(rotation.active()))
            && servingOthers(names, fleet, publication).isEmpty();
    boolean isOverdue =
        publication.needed().stream()
            .filter(this::isInUse)
            .map(name -> Optional.ofNullable(publication.leaves().get(name)))
            .anyMatch(leaf -> leaf.map(one -> one.isOverdue(now)).orElse(true));
    CaRotation.Evidence evidence =
        new CaRotation.Evidence(
            publication.problems().isEmpty(),
            fleet.notTrusting(wanted.authorities()).isEmpty(),
            allServeActive,
            isOverdue);
    return rotation.towards(wanted, evidence, state.settings().caNotice(), now);
  }

  /** Returns the pods that may serve a certificate of another CA than their Secret's. */
  static List<String> servingOthers(TlsNames names, Fleet fleet, Publication publication) {
    Set<String> late = new TreeSet<>();
    for (PodReport pod : fleet.tlsPods()) {
      Optional<Leaf> leaf =
          TlsMounts.peerSecret(pod.pod().getSpec()).map(publication.leaves()::get);
      if (!serves(pod.peers().map(TlsStatus.Peers::certificate), leaf)) {
        late.add(pod.name());
      }
    }
    Optional<Leaf> forClients = Optional.ofNullable(publication.leaves().get(names.clients()));
    for (PodReport pod : fleet.pods()) {
      if (TlsMounts.mountsSecret(pod.pod().getSpec(), names.clients())
          && !serves(pod.clients().flatMap(TlsStatus.Clients::certificate), forClients)) {
        late.add(pod.name());
      }
    }
    return List.copyOf(late);
  }

  private static boolean serves(Optional<TlsStatus.Certificate> served, Optional<Leaf> leaf) {
    return served.isPresent()
        && leaf.isPresent()
        && leaf.get().fingerprints().contains(served.get().fingerprint());
  }

  private Issuer newAuthority(Tls tls) {
    Validity validity = Validity.from(now, Tls.duration(tls.caLifetime()));
    return new Issuer.Own(Certificates.authority(names.protocol(), validity), tls.caRevision());
  }

  private boolean isMounted() {
    return podSpecs().anyMatch(TlsMounts::hasPeer);
  }

  private boolean isInUse(String secret) {
    return podSpecs().anyMatch(pod -> TlsMounts.mountsSecret(pod, secret));
  }

  private Stream<PodSpec> podSpecs() {
    return Stream.concat(
        sets.stream().map(Fleet::template), pods.stream().map(pod -> pod.pod().getSpec()));
  }
}
