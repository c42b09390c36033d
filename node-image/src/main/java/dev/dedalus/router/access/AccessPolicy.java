package dev.dedalus.router.access;

import dev.dedalus.admin.access.AccessFile;
import java.util.HexFormat;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * One version of the access file, ready for use.
 *
 * @param hash identifies the version at {@code /tls}
 */
record AccessPolicy(
    AccessFile file,
    String hash,
    AccessRules rules,
    Set<TokenCache.Key> bindingTokens,
    Optional<TokenVerifier> verifier) {

  /**
   * Parses an access file. If only the rules have changed, the policy takes over the previous
   * verifier, so that the tokens verified by it stay cached.
   *
   * @throws IllegalArgumentException if the file is invalid
   */
  static AccessPolicy parse(String text, Optional<AccessPolicy> previous) {
    AccessFile file = AccessFile.parse(text);
    Optional<TokenVerifier> verifier =
        previous
            .filter(old -> old.file().tokens().equals(file.tokens()))
            .flatMap(AccessPolicy::verifier)
            .or(() -> file.tokens().map(TokenVerifier::new));
    Set<TokenCache.Key> bindingTokens =
        file.tokenHashes().stream()
            .map(hash -> TokenCache.Key.ofHash(HexFormat.of().parseHex(hash)))
            .collect(Collectors.toUnmodifiableSet());
    return new AccessPolicy(
        file, AccessFile.hash(text), new AccessRules(file.rules()), bindingTokens, verifier);
  }
}
