package dev.dedalus.operator.tls;

import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** Secrets and ConfigMaps in memory, with an operator that can be killed between two writes. */
final class MemoryStore implements TlsStore {
  final Map<String, Map<String, String>> objects = new TreeMap<>();
  final Set<String> forbidden = new TreeSet<>();
  int writes;
  int writesUntilKill = Integer.MAX_VALUE;

  static final class KilledException extends RuntimeException {}

  @Override
  public Optional<Map<String, String>> secret(String name) throws RefusedException {
    if (forbidden.contains(name)) {
      throw new RefusedException(name + " is forbidden");
    }
    return Optional.ofNullable(objects.get(name));
  }

  @Override
  public Optional<Map<String, String>> userSecret(String name) throws RefusedException {
    return secret(name);
  }

  @Override
  public Optional<Map<String, String>> configMap(String name) throws RefusedException {
    return secret(name);
  }

  @Override
  public void writeSecret(String name, Map<String, String> data) {
    objects.put(name, Map.copyOf(data));
    writes++;
    if (--writesUntilKill == 0) {
      throw new KilledException();
    }
  }

  @Override
  public void writeConfigMap(String name, Map<String, String> data) {
    writeSecret(name, data);
  }

  Map<String, String> get(String name) {
    return Objects.requireNonNull(objects.get(name), name);
  }

  String get(String name, String key) {
    return Objects.requireNonNull(get(name).get(key), key);
  }
}
