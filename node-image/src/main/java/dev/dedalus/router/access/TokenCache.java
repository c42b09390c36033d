package dev.dedalus.router.access;

import dev.dedalus.value.Sha256;
import java.nio.ByteBuffer;
import java.util.LinkedHashMap;
import org.jspecify.annotations.Nullable;

/**
 * The most recently used tokens that one verifier has accepted. It stores the SHA-256 hash of a
 * token, and never the token.
 */
final class TokenCache {
  /** The number of tokens, which take about 4 MB. */
  static final int TOKENS_MAX = 10_000;

  /** The hash of a token. */
  record Key(long first, long second, long third, long fourth) {
    static Key of(String token) {
      return ofHash(Sha256.of(token));
    }

    static Key ofHash(byte[] bytes) {
      ByteBuffer hash = ByteBuffer.wrap(bytes);
      return new Key(hash.getLong(), hash.getLong(), hash.getLong(), hash.getLong());
    }
  }

  private final LinkedHashMap<Key, Caller> callers = new LinkedHashMap<>(16, 0.75f, true);

  @Nullable Caller get(Key token) {
    return callers.get(token);
  }

  void put(Key token, Caller caller) {
    callers.put(token, caller);
    if (callers.size() > TOKENS_MAX) {
      callers.pollFirstEntry();
    }
  }

  void clear() {
    callers.clear();
  }
}
