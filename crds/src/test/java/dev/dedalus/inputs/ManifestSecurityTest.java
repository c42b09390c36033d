package dev.dedalus.inputs;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.dedalus.syntax.Finding;
import dev.dedalus.syntax.SourceText;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ManifestSecurityTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          tls: {certificateLifetime: 2m, caLifetime: 30m} |
          access: {tls: {extraNames: ["*.a.b", 10.0.0.1, "2001:db8::1"]}, rules: []} |
          tls: {certificateLifetime: 119s} | tls.certificateLifetime
          tls: {certificateLifetime: 1y} | tls.certificateLifetime
          tls: {caLifetime: 89d} | tls.caLifetime
          tls: {secretPrefix: a-tls}, access: {plaintext: true} | tls.secretPrefix
          tls: {secretPrefix: b}, access: {tls: {}} | access.tls
          access: {tls: {secretName: s, extraNames: [b]}} | access.tls.extraNames
          access: {tls: {extraNames: ["https://b"]}} | access.tls.extraNames[0]
          access: {tls: {extraNames: [leader-0.a.b.dedalus.internal]}} | access.tls.extraNames[0]
          access: {tls: {clientCa: {configMapName: c}}} | access.tls.clientCa
          tls: {secretPrefix: b} | tls.secretPrefix
          tls: {secretPrefix: b}, access: {plaintext: true} |
          tls: {secretPrefix: b}, access: {anonymous: true} |
          access: {anonymous: true, rules: []} | access.anonymous
          access: {anonymous: false, plaintext: true, rules: []} |
          access: {token: {revision: 1}, rules: []} | access.token
          access: {token: {gracePeriod: 1y}} | access.token.gracePeriod
          access: {service: {type: LoadBalancer}} | access.service.type
          access: {service: {type: NodePort}, from: [{ipBlock: {cidr: 0.0.0.0/0}}]} |
          access: {audience: b} | access.audience
          access: {rules: [{requests: [command]}]} | access.rules[0]
          access: {rules: [{serviceAccounts: [b], requests: ["*"]}]} | access.rules[0]
          access: {rules: [{serviceAccounts: [b/c], requests: [x]}]} | access.rules[0].requests[0]
          access: {rules: [{certificateNames: [b], requests: ["*"]}]} | access.rules[0].certificateNames
          mesh: {namespace: m, tunnelPorts: [0]} | mesh.tunnelPorts
          """)
  void anInvalidOrIneffectiveSettingIsAnError(String fields, String path) {
    String manifest =
        """
        apiVersion: dedalus.dev/v1alpha1
        kind: DedalusProtocol
        metadata: {name: a}
        spec: {program: {library: benchmark/voting}, %s}
        """
            .formatted(fields);

    ReadResult result = ManifestInputs.read(new SourceText("a.yaml", manifest));

    assertEquals(
        path == null ? List.of() : List.of("spec." + path),
        result.findings().stream().filter(Finding::error).map(Finding::path).toList());
  }
}
