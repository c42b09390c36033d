package dev.dedalus.transport.tls;

import dev.dedalus.admin.plan.PeerIdentity;
import dev.dedalus.placement.PhysicalNode;
import dev.dedalus.placement.Placement;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/** Maps the processes of a plan to the DNS names that their certificates must have. */
public final class PeerNames {
  private static final Pattern ROUTER = Pattern.compile("router-(0|[1-9][0-9]{0,2})");

  /** The type of a dNSName among the subject alternative names (RFC 5280). */
  private static final Integer DNS_NAME = 2;

  private final Map<String, String> nodes = new HashMap<>();
  private final String routers;

  /**
   * Creates the names of a plan.
   *
   * @param domain the suffix of all names, which identifies the protocol
   */
  public PeerNames(Placement placement, String domain) {
    String suffix = domain.toLowerCase(Locale.ROOT);
    routers = PeerIdentity.ofRouters(suffix);
    for (PhysicalNode node : placement.nodes()) {
      nodes.put(node.name(), PeerIdentity.ofNode(node.component(), node.instance(), suffix));
    }
  }

  /** Returns the physical name of the router with a number. */
  public static String router(int number) {
    return "router-" + number;
  }

  /** Whether a physical name is that of a router. */
  public static boolean isRouter(String process) {
    return ROUTER.matcher(process).matches();
  }

  /** The DNS name of a process, or empty if the plan has no such process. */
  public Optional<String> of(String process) {
    return isRouter(process) ? Optional.of(routers) : Optional.ofNullable(nodes.get(process));
  }

  /** Checks that a certificate has the name of a process. Wildcards match nothing. */
  void verify(X509Certificate certificate, String process) throws CertificateException {
    String expected =
        of(process)
            .orElseThrow(() -> new CertificateException("the plan has no process " + process));
    List<String> names = dnsNames(certificate);
    if (names.stream().noneMatch(expected::equalsIgnoreCase)) {
      throw new CertificateException(
          "%s needs a certificate for %s, but this one is for %s"
              .formatted(process, expected, names));
    }
  }

  private static List<String> dnsNames(X509Certificate certificate) throws CertificateException {
    Collection<List<?>> names = certificate.getSubjectAlternativeNames();
    return names == null
        ? List.of()
        : names.stream()
            .filter(name -> DNS_NAME.equals(name.getFirst()))
            .map(name -> String.valueOf(name.get(1)))
            .toList();
  }
}
