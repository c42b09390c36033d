package dev.dedalus.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.dedalus.cli.running.LocalCredentials;
import dev.dedalus.cli.running.RunningProtocols;
import dev.dedalus.crds.ProtocolSpec;
import dev.dedalus.crds.manifest.ManifestReader;
import dev.dedalus.router.access.ClientPortFiles;
import java.net.InetAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class IgnoredSecurityFieldsTest {
  private static final String PREFIX = "warning: dedalus run ignores ";

  @TempDir private Path temporary = Path.of("");

  @Test
  void namesEachFieldAndItsLocalCounterpart() throws Exception {
    assertEquals(
        List.of(
            PREFIX + "spec.access.tls; clients use plaintext, as the options say",
            PREFIX + "spec.access.rules; every caller may send every request",
            PREFIX
                + "spec.tls; peers use plaintext unless you set up TLS (docs/internals/processes.md)"),
        warnings("access: {tls: {}, rules: []}, tls: {}", "127.0.0.1", ClientPortFiles.NONE));
    ClientPortFiles rules = new ClientPortFiles(Optional.empty(), Optional.of(Path.of("a.json")));
    assertEquals(
        List.of(PREFIX + "spec.access.rules; the routers use --access instead"),
        warnings("access: {rules: []}", "127.0.0.1", rules));
  }

  @Test
  void sourcesMatterOnlyBeyondTheLoopbackInterface() throws Exception {
    String fields = "access: {from: [{podSelector: {}}]}, tls: {peers: Disabled}";
    assertEquals(List.of(), warnings(fields, "127.0.0.1", ClientPortFiles.NONE));
    assertEquals(
        List.of(PREFIX + "spec.access.from; every host that reaches --bind can connect"),
        warnings(fields, "0.0.0.0", ClientPortFiles.NONE));
  }

  private List<String> warnings(String fields, String address, ClientPortFiles files)
      throws Exception {
    String text =
        "{apiVersion: dedalus.dev/v1alpha1, kind: DedalusProtocol, metadata: {name: kv},"
            + " spec: {program: {library: kv}, %s}}".formatted(fields);
    ProtocolSpec spec =
        ManifestReader.read("test", text).manifest().orElseThrow().protocol().spec();
    try (LocalCredentials local =
        LocalCredentials.create(
            new RunningProtocols(temporary.resolve("dedalus")),
            files,
            Optional.empty(),
            Optional.empty())) {
      return IgnoredSecurityFields.warnings(spec, InetAddress.ofLiteral(address), local);
    }
  }
}
