package dev.dedalus.inputs;

import dev.dedalus.admin.access.AccessFile;
import dev.dedalus.crds.Access;
import dev.dedalus.crds.AccessRule;
import dev.dedalus.crds.ClientTls;
import dev.dedalus.crds.Mesh;
import dev.dedalus.crds.ProtocolSpec;
import dev.dedalus.crds.Tls;
import dev.dedalus.crds.manifest.Manifest;
import dev.dedalus.crds.manifest.ManifestCode;
import dev.dedalus.crds.manifest.ManifestProblem;
import dev.dedalus.syntax.Suggestion;
import java.net.InetAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Checks the TLS settings, the access rules and the mesh settings of a manifest. */
final class ManifestSecurity {
  /** A kubelet takes up to 90 seconds to deliver a renewed certificate. */
  private static final Duration CERTIFICATE_LIFETIME_MIN = Duration.ofMinutes(2);

  private static final Duration CA_LIFETIME_MIN = Duration.ofMinutes(30);
  private static final int PORT_MAX = 65_535;

  private final Manifest manifest;
  private final ProtocolSpec spec;
  private final List<ManifestProblem> problems = new ArrayList<>();

  private ManifestSecurity(Manifest manifest) {
    this.manifest = manifest;
    this.spec = manifest.protocol().spec();
  }

  /** Returns the problems, given the names of the program's requests. */
  static List<ManifestProblem> check(Manifest manifest, List<String> requests) {
    ManifestSecurity check = new ManifestSecurity(manifest);
    check.certificates();
    check.clientTls();
    check.admission();
    check.mesh();
    List<AccessRule> rules = check.spec.access().rules();
    for (int i = 0; rules != null && i < rules.size(); i++) {
      check.rule(rules.get(i), "spec.access.rules[" + i + "]", requests);
    }
    if (rules == null && check.spec.access().audience() != null) {
      check.reject(
          "spec.access.audience",
          "has no effect without spec.access.rules",
          "add rules, or remove the field");
    }
    return check.problems;
  }

  private void certificates() {
    Tls tls = spec.tlsOrDefault();
    Duration lifetime = Tls.duration(tls.certificateLifetime());
    if (lifetime.compareTo(CERTIFICATE_LIFETIME_MIN) < 0) {
      reject(
          "spec.tls.certificateLifetime",
          "is shorter than the time that a renewal needs to reach the pods",
          "it must be at least 2m");
    }
    Duration caLifetime = Tls.duration(tls.caLifetime());
    if (caLifetime.compareTo(CA_LIFETIME_MIN) < 0 || caLifetime.compareTo(lifetime) < 0) {
      reject(
          "spec.tls.caLifetime",
          "is too short",
          "it must be at least 30m, and at least certificateLifetime");
    }
    if ((manifest.protocol().metadata().name() + "-tls").equals(tls.secretPrefix())) {
      reject(
          "spec.tls.secretPrefix",
          "is the prefix of the operator's own Secrets",
          "choose another prefix");
    }
  }

  private void admission() {
    Access access = spec.access();
    if (access.admitsAnonymous() && access.rules() != null) {
      reject(
          "spec.access.anonymous",
          "admits every caller, so spec.access.rules would have no effect",
          "remove one of them; to serve callers without TLS, set spec.access.plaintext");
    }
    if (access.token() != null && access.rules() != null) {
      reject(
          "spec.access.token",
          "has no effect, because spec.access.rules replace the token",
          "remove the field");
    }
    if (spec.clientTls() == null && !spec.admitsPlaintext()) {
      reject(
          "spec.tls.secretPrefix",
          "leaves the operator no CA for the routers' certificate",
          "set spec.access.tls.secretName, or spec.access.plaintext to serve clients without TLS");
    }
    if (access.from() == null && access.service().type() != Access.ServiceType.ClusterIP) {
      reject(
          "spec.access.service.type",
          "exposes the Service, but only the pods of this namespace may connect",
          "list the clients in spec.access.from, such as [{ipBlock: {cidr: 0.0.0.0/0}}] for all");
    }
  }

  private void clientTls() {
    ClientTls tls = spec.access().tls();
    if (tls == null) {
      return;
    }
    if (tls.secretName() == null && spec.tlsOrDefault().secretPrefix() != null) {
      reject(
          "spec.access.tls",
          "needs secretName, because the operator has no CA if spec.tls.secretPrefix is set",
          "name a Secret with the routers' certificate");
    }
    if (tls.secretName() != null && !tls.extraNames().isEmpty()) {
      reject(
          "spec.access.tls.extraNames",
          "has no effect on the certificate in secretName",
          "add the names to that certificate");
    }
    if (tls.clientCa() != null && spec.access().rules() == null) {
      reject(
          "spec.access.tls.clientCa",
          "has no effect without spec.access.rules",
          "add rules with certificateNames, or remove the field");
    }
    for (int i = 0; i < tls.extraNames().size(); i++) {
      extraName(tls.extraNames().get(i), "spec.access.tls.extraNames[" + i + "]");
    }
  }

  private void extraName(String name, String path) {
    if (name.endsWith(".dedalus.internal")) {
      reject(path, "is in dedalus.internal, which identifies pods", "use another domain");
    } else if (!name.matches("(\\*\\.)?" + ClientTls.DNS_NAME) && !isIpv6Address(name)) {
      reject(
          path,
          "is neither a DNS name nor an IP address",
          "write a name in lower case without a scheme or port, such as kv.example.com");
    }
  }

  private static boolean isIpv6Address(String text) {
    try {
      var _ = InetAddress.ofLiteral(text);
      return text.matches("[0-9a-fA-F:]+");
    } catch (IllegalArgumentException e) {
      return false;
    }
  }

  private void mesh() {
    Mesh mesh = spec.mesh();
    if (mesh != null && mesh.tunnelPorts().stream().anyMatch(port -> port < 1 || port > PORT_MAX)) {
      reject("spec.mesh.tunnelPorts", "has an invalid port", "a port is between 1 and 65535");
    }
  }

  private void rule(AccessRule rule, String path, List<String> requests) {
    try {
      var _ = new AccessFile.Rule(rule.serviceAccounts(), rule.certificateNames(), rule.requests());
    } catch (IllegalArgumentException invalid) {
      reject(path, "is invalid", String.valueOf(invalid.getMessage()));
    }
    ClientTls tls = spec.access().tls();
    if (!rule.certificateNames().isEmpty() && (tls == null || tls.clientCa() == null)) {
      reject(
          path + ".certificateNames",
          "needs the CA of the client certificates",
          "set spec.access.tls.clientCa");
    }
    for (int i = 0; i < rule.requests().size(); i++) {
      String name = rule.requests().get(i);
      if (!name.equals(AccessFile.ALL) && !requests.contains(name)) {
        problems.add(
            manifest.problem(
                ManifestCode.UNKNOWN_NAME,
                path + ".requests[" + i + "]",
                "the program has no request \"" + name + "\"",
                Suggestion.listing(name, requests)));
      }
    }
  }

  private void reject(String path, String what, String help) {
    problems.add(manifest.problem(ManifestCode.NOT_ALLOWED, path, path + " " + what, help));
  }
}
