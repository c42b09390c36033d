package dev.dedalus.operator.tls;

import java.util.Map;
import java.util.Optional;

/**
 * The Secrets and ConfigMaps in a protocol's namespace, as text entries. A failure that a retry can
 * heal is an unchecked exception.
 */
interface TlsStore {
  /** An object cannot be read or written until someone removes the obstacle. */
  final class RefusedException extends Exception {
    RefusedException(String message) {
      super(message);
    }
  }

  /** Reads a Secret that the protocol owns. */
  Optional<Map<String, String>> secret(String name) throws RefusedException;

  /** Reads a Secret that the spec names. */
  Optional<Map<String, String>> userSecret(String name) throws RefusedException;

  /** Creates or replaces a Secret. The write fails if the Secret has changed since it was read. */
  void writeSecret(String name, Map<String, String> data) throws RefusedException;

  /** Reads a ConfigMap that the protocol owns. */
  Optional<Map<String, String>> configMap(String name) throws RefusedException;

  /** Creates or replaces a ConfigMap. */
  void writeConfigMap(String name, Map<String, String> data) throws RefusedException;
}
