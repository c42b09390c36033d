package dev.dedalus.admin.plan;

import dev.dedalus.value.Sha256;
import java.util.regex.Pattern;

/**
 * The DNS names that identify the processes of a protocol in their certificates
 * (docs/internals/peer-protocol.md). The names are never resolved. They depend on neither the plan
 * nor the cluster domain.
 */
public final class PeerIdentity {
  /** The variable that names the directory with tls.crt, tls.key, ca.crt and mode. */
  public static final String DIRECTORY_VARIABLE = "DEDALUS_PEER_TLS_DIR";

  /** The variable with the suffix that all names of the protocol share. */
  public static final String DOMAIN_VARIABLE = "DEDALUS_PEER_TLS_DOMAIN";

  private static final Pattern PLAIN_NAME = Pattern.compile("[a-z][a-z0-9]*(_[a-z0-9]+)*");
  private static final int PLAIN_NAME_LENGTH_MAX = 50;
  private static final int HASH_BYTES = 16;

  private PeerIdentity() {}

  /** The domain of a protocol on Kubernetes, such as {@code ledger.prod.dedalus.internal}. */
  public static String domain(String protocol, String namespace) {
    return protocol + "." + namespace + ".dedalus.internal";
  }

  /** The name that all routers of a protocol share. */
  public static String ofRouters(String domain) {
    return "router." + domain;
  }

  /**
   * The name that all processes of a logical node share, such as {@code replica-0.DOMAIN}.
   *
   * <p>DNS labels ignore case and have no underscores. A component's name that would not stay
   * unique as a label is replaced by its hash.
   */
  public static String ofNode(String component, int instance, String domain) {
    String label =
        component.length() <= PLAIN_NAME_LENGTH_MAX && PLAIN_NAME.matcher(component).matches()
            ? component.replace('_', '-')
            : "h--" + Sha256.hex(component, HASH_BYTES);
    return label + "-" + instance + "." + domain;
  }
}
