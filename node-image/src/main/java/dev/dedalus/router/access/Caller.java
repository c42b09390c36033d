package dev.dedalus.router.access;

import dev.dedalus.admin.access.AccessFile;
import java.util.Optional;

/**
 * An authenticated caller.
 *
 * @param name {@code serviceaccount:NAMESPACE/NAME} or {@code certificate:NAME}. Session numbers
 *     are derived from this text, so its form must not change.
 * @param group the wildcard name that covers the caller, or else the same as {@code name}
 * @param expiresMillis when the caller's credentials expire, in Unix time
 */
public record Caller(String name, String group, long expiresMillis) implements Verdict {
  static final String SERVICE_ACCOUNT = "serviceaccount:";
  static final String CERTIFICATE = "certificate:";

  /** Whoever has the token of the protocol's binding. It may send every request. */
  static final Caller BINDING = new Caller("binding", "binding", Long.MAX_VALUE);

  /**
   * A client without valid credentials, where the access file admits it. It has the binding's name,
   * so its connections and sessions remain its own when it starts to send the token.
   */
  static final Caller ANONYMOUS = new Caller(BINDING.name, "anonymous", Long.MAX_VALUE);

  /**
   * Returns the name to which the caller's sessions and idempotency keys belong. Those of the
   * binding belong to nobody, as on an open router, so a retry across the switch runs only once.
   */
  public Optional<String> scope() {
    return name.equals(BINDING.name) ? Optional.empty() : Optional.of(name);
  }

  static Caller ofServiceAccount(String namespace, String account, long expiresMillis) {
    String prefix = SERVICE_ACCOUNT + namespace + "/";
    return new Caller(prefix + account, prefix + AccessFile.ALL, expiresMillis);
  }

  static Caller ofCertificate(String name, long expiresMillis) {
    return new Caller(CERTIFICATE + name, CERTIFICATE + name, expiresMillis);
  }
}
