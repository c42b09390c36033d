package dev.dedalus.operator.page;

import java.net.InetAddress;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Decides who may read the dashboard, which shares its port with the metrics and has no
 * authentication. By default it is served only to {@code kubectl port-forward}, which Kubernetes
 * authorizes and which arrives on the pod's loopback interface.
 *
 * @param isExposed whether every client that reaches the port may read the dashboard
 */
public record DashboardAccess(boolean isExposed) {
  /** Any other name could be that of a web site which resolves to the forwarded port. */
  private static final Pattern FIXED_HOST =
      Pattern.compile("(?i)(localhost|[0-9.]+|\\[[0-9a-f:.]+])");

  /**
   * Returns whether a request may be answered.
   *
   * @param local the IP address that the client connected to; the remote address would not do,
   *     because a service mesh forwards other pods' requests from a loopback address
   * @param host the host that the request names, without the port
   */
  boolean permits(String local, @Nullable String host) {
    return isExposed
        || (InetAddress.ofLiteral(local).isLoopbackAddress()
            && host != null
            && FIXED_HOST.matcher(host).matches());
  }
}
