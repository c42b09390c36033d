package dev.dedalus.operator.tls;

import io.fabric8.kubernetes.api.model.Secret;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Recently read Secrets. The operator may neither list nor watch Secrets, and a burst of reconciles
 * should not read each of them each time.
 */
final class SecretCache {
  static final int SECRETS_MAX = 2_048;
  static final Duration AGE_MAX = Duration.ofSeconds(30);

  private final Map<String, Entry> entries = new LinkedHashMap<>();

  private record Entry(Secret secret, Instant expiry) {}

  synchronized Optional<Secret> get(String key, Instant now) {
    return Optional.ofNullable(entries.get(key))
        .filter(entry -> now.isBefore(entry.expiry()))
        .map(Entry::secret);
  }

  synchronized void put(String key, Secret secret, Instant now) {
    entries.remove(key);
    entries.put(key, new Entry(secret, now.plus(AGE_MAX)));
    var oldestFirst = entries.values().iterator();
    while (!now.isBefore(oldestFirst.next().expiry()) || entries.size() > SECRETS_MAX) {
      oldestFirst.remove();
    }
  }

  synchronized void remove(String key) {
    entries.remove(key);
  }
}
