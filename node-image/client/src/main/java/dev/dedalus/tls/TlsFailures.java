package dev.dedalus.tls;

import io.netty.handler.ssl.NotSslRecordException;
import java.nio.channels.ClosedChannelException;
import java.security.cert.CertPathBuilderException;
import java.security.cert.CertPathValidatorException;
import java.security.cert.PKIXReason;
import java.util.Objects;

/** Describes why a handshake or a certificate check failed. */
public final class TlsFailures {
  private static final int LENGTH_MAX = 300;

  private TlsFailures() {}

  /** Returns the cause as one short line, which contains no data that was sent in plaintext. */
  public static String describe(Throwable failure) {
    Throwable root = failure;
    for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
      if (cause instanceof NotSslRecordException) {
        return "the other side does not speak TLS";
      } else if (cause instanceof ClosedChannelException) {
        return "the connection was closed during the handshake";
      } else if (isUntrusted(cause)) {
        return "the certificate is not issued by a trusted CA";
      }
      root = cause;
    }
    String message = Objects.requireNonNullElse(root.getMessage(), root.getClass().getSimpleName());
    return printable(message);
  }

  /** Shortens text that the other side may have chosen, and replaces its control characters. */
  public static String printable(String text) {
    return text.substring(0, Math.min(text.length(), LENGTH_MAX)).replaceAll("\\p{Cc}", "?");
  }

  private static boolean isUntrusted(Throwable cause) {
    return cause instanceof CertPathBuilderException
        || (cause instanceof CertPathValidatorException invalid
            && (invalid.getReason() == PKIXReason.NO_TRUST_ANCHOR
                || invalid.getReason()
                    == CertPathValidatorException.BasicReason.INVALID_SIGNATURE));
  }
}
