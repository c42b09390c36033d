package dev.dedalus.operator.tls;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import dev.dedalus.admin.health.PeerTlsMode;
import dev.dedalus.pki.Credential;
import dev.dedalus.pki.PemText;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * All progress of a protocol's TLS and of its token. It is stored in one Secret, which no pod
 * mounts.
 */
record TlsState(
    TlsSettings settings, ModeSwitch peers, CaRotation rotation, Optional<TokenRotation> token) {
  private static final String PROGRESS = "state.json";
  private static final String ACTIVE = "ca";
  private static final String NEXT = "next-ca";
  private static final String PREVIOUS = "previous-ca.crt";
  private static final JsonMapper JSON =
      JsonMapper.builder().disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES).build();

  /**
   * The stored form of everything but certificates and keys.
   *
   * @param capableImages unused; without it, an operator up to 0.6.0 takes the Secret for corrupt
   */
  private record Progress(
      TlsSettings settings,
      String mode,
      @Nullable String modePublished,
      int revision,
      int nextRevision,
      @Nullable String nextPublished,
      List<String> capableImages,
      @Nullable TokenRotation token) {}

  /**
   * Reads the entries of the Secret.
   *
   * @throws IllegalArgumentException if they are invalid
   */
  static TlsState parse(Map<String, String> data) {
    try {
      Progress progress = JSON.readValue(data.getOrDefault(PROGRESS, ""), Progress.class);
      Optional<PeerTlsMode> mode =
          Optional.ofNullable(progress).flatMap(read -> PeerTlsMode.of(read.mode()));
      if (progress == null
          || (mode.isEmpty() && !ModeSwitch.OFF.text().equals(progress.mode()))
          || Objects.isNull(progress.settings())
          || Objects.isNull(progress.settings().tls())) {
        throw new IllegalArgumentException(PROGRESS + " is incomplete");
      }
      return new TlsState(
          progress.settings(),
          new ModeSwitch(mode, time(progress.modePublished())),
          new CaRotation(
              issuer(data, ACTIVE, progress.revision()).orElse(Issuer.NONE),
              issuer(data, NEXT, progress.nextRevision()),
              time(progress.nextPublished()),
              PemText.certificates(data.getOrDefault(PREVIOUS, ""))),
          Optional.ofNullable(progress.token()));
    } catch (JsonProcessingException | DateTimeException e) {
      throw new IllegalArgumentException(PROGRESS + " is invalid", e);
    }
  }

  /** Returns the entries of the Secret. */
  Map<String, String> data() {
    Map<String, String> data = new TreeMap<>();
    put(data, ACTIVE, rotation.active());
    rotation.next().ifPresent(next -> put(data, NEXT, next));
    if (!rotation.previous().isEmpty()) {
      data.put(PREVIOUS, PemText.of(rotation.previous()));
    }
    Progress progress =
        new Progress(
            settings,
            peers.text(),
            peers.published().map(Instant::toString).orElse(null),
            revision(rotation.active()),
            rotation.next().map(TlsState::revision).orElse(0),
            rotation.nextPublished().map(Instant::toString).orElse(null),
            List.of(),
            token.orElse(null));
    data.put(PROGRESS, JSON.valueToTree(progress).toString());
    return data;
  }

  TlsState withSettings(TlsSettings others) {
    return new TlsState(others, peers, rotation, token);
  }

  private static Optional<Instant> time(@Nullable String text) {
    return Optional.ofNullable(text).map(Instant::parse);
  }

  private static int revision(Issuer issuer) {
    return issuer instanceof Issuer.Own own ? own.revision() : 0;
  }

  private static Optional<Issuer> issuer(Map<String, String> data, String name, int revision) {
    String certificates = data.get(name + ".crt");
    String key = data.get(name + ".key");
    if (certificates == null) {
      return Optional.empty();
    }
    if (key == null) {
      return Optional.of(new Issuer.External(PemText.certificates(certificates)));
    }
    Map<String, String> pair = Map.of(Credential.CERTIFICATE, certificates, Credential.KEY, key);
    return Optional.of(new Issuer.Own(Credential.parse(pair), revision));
  }

  private static void put(Map<String, String> data, String name, Issuer issuer) {
    if (!issuer.authorities().isEmpty()) {
      data.put(name + ".crt", PemText.of(issuer.authorities()));
    }
    if (issuer instanceof Issuer.Own own) {
      data.put(name + ".key", PemText.of(own.authority().key()));
    }
  }
}
