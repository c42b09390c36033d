package dev.dedalus.admin.health;

import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;

/**
 * How a process uses TLS on the peer port. Processes in neighbouring modes can talk to each other,
 * so a running protocol switches to TLS by passing through the modes in order.
 */
public enum PeerTlsMode {
  /** Accepts TLS and plaintext, and connects in plaintext. */
  ACCEPT,
  /** Accepts TLS and plaintext, and connects with TLS. */
  SPEAK,
  /** Accepts only TLS, and connects with TLS. */
  REQUIRE;

  /** The mode's name in the file {@code mode} and in {@code /tls}. */
  public String text() {
    return name().toLowerCase(Locale.ROOT);
  }

  /** Returns the mode with this name. */
  public static Optional<PeerTlsMode> of(String text) {
    return Arrays.stream(values()).filter(mode -> mode.text().equals(text)).findFirst();
  }
}
