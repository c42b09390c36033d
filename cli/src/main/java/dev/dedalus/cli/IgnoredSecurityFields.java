package dev.dedalus.cli;

import dev.dedalus.cli.running.LocalCredentials;
import dev.dedalus.crds.Access;
import dev.dedalus.crds.ProtocolSpec;
import dev.dedalus.crds.Tls;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.List;

/** Warns about the protections of a manifest that only the operator provides. */
final class IgnoredSecurityFields {
  private IgnoredSecurityFields() {}

  /**
   * Returns a line for each such field. On the loopback interface, {@code spec.access.from} gets
   * none, because no other host can connect.
   */
  static List<String> warnings(ProtocolSpec spec, InetAddress address, LocalCredentials local) {
    List<String> lines = new ArrayList<>();
    Access access = spec.access();
    if (access.from() != null && !address.isLoopbackAddress()) {
      lines.add(warning("spec.access.from", "every host that reaches --bind can connect"));
    }
    if (access.tls() != null && !local.hasOwnCertificate()) {
      lines.add(
          warning(
              "spec.access.tls",
              local.files().tls().isPresent()
                  ? "the routers use --tls-cert instead"
                  : "clients use plaintext, as the options say"));
    }
    if (access.rules() != null) {
      lines.add(
          warning(
              "spec.access.rules",
              local.token().isPresent()
                  ? "the binding's token allows every request unless you pass --access"
                  : local.files().access().isPresent()
                      ? "the routers use --access instead"
                      : "every caller may send every request"));
    }
    if (spec.tls() != null && spec.tls().peers() == Tls.Peers.Enabled) {
      lines.add(
          warning(
              "spec.tls",
              "peers use plaintext unless you set up TLS (docs/internals/processes.md)"));
    }
    return lines;
  }

  private static String warning(String field, String effect) {
    return "warning: dedalus run ignores " + field + "; " + effect;
  }
}
