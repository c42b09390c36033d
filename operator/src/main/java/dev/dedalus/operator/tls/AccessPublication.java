package dev.dedalus.operator.tls;

import dev.dedalus.admin.access.AccessFile;
import dev.dedalus.crds.AccessRule;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * The ConfigMap with the routers' access file.
 *
 * @param hash the hash of the stored file; empty if routers mount none, or the write was refused
 */
record AccessPublication(Optional<String> hash, List<String> problems) {

  /** Writes the file if it differs. While the issuer's keys are unavailable, it keeps the last. */
  static AccessPublication write(
      TlsStore store, TlsNames names, TlsState state, Supplier<Optional<IssuerKeys.Keys>> issuer) {
    TlsSettings settings = state.settings();
    List<AccessRule> rules = Objects.requireNonNullElse(settings.rules(), List.of());
    if (!settings.hasAccessFile()) {
      return new AccessPublication(Optional.empty(), List.of());
    }
    try {
      Optional<String> stored =
          store.configMap(names.access()).map(data -> data.get(TlsMounts.ACCESS_FILE));
      List<String> problems = new ArrayList<>();
      Optional<IssuerKeys.Keys> keys = Optional.empty();
      if (rules.stream().anyMatch(rule -> !rule.serviceAccounts().isEmpty())) {
        keys = issuer.get();
        if (keys.isEmpty()) {
          keys = stored.flatMap(AccessPublication::keys);
          problems.add(
              "the operator cannot read the token issuer's keys at %s of the API server, so routers %s"
                  .formatted(
                      IssuerKeys.KEYS_PATH,
                      keys.isEmpty() ? "reject all tokens" : "use the last known keys"));
        }
      }
      String text = file(state, rules, keys, names.audience(settings)).toJson();
      if (!stored.equals(Optional.of(text))) {
        store.writeConfigMap(names.access(), Map.of(TlsMounts.ACCESS_FILE, text));
      }
      return new AccessPublication(Optional.of(AccessFile.hash(text)), problems);
    } catch (TlsStore.RefusedException refused) {
      return new AccessPublication(Optional.empty(), List.of(String.valueOf(refused.getMessage())));
    }
  }

  private static AccessFile file(
      TlsState state, List<AccessRule> rules, Optional<IssuerKeys.Keys> keys, String audience) {
    TlsSettings.Admission admission = state.settings().admission();
    return new AccessFile(
        keys.map(known -> new AccessFile.Tokens(known.issuer(), audience, known.jwks())),
        state.token().map(TokenRotation::hashes).orElse(List.of()),
        rules.stream()
            .map(rule ->
                new AccessFile.Rule(
                    rule.serviceAccounts(), rule.certificateNames(), rule.requests()))
            .toList(),
        admission != null && admission.anonymous(),
        admission != null && admission.plaintext());
  }

  private static Optional<IssuerKeys.Keys> keys(String text) {
    try {
      return AccessFile.parse(text)
          .tokens()
          .map(tokens -> new IssuerKeys.Keys(tokens.issuer(), tokens.jwks()));
    } catch (IllegalArgumentException invalid) {
      return Optional.empty();
    }
  }
}
