package dev.dedalus.operator.fetch;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.dedalus.operator.InMemoryProtocol;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ClientExposureTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          null | RESTRICTED
          [{podSelector: {}}, {namespaceSelector: {}}] | EVERY_SOURCE
          [{podSelector: {}, namespaceSelector: {}}] | EVERY_SOURCE
          [{ipBlock: {cidr: 0.0.0.0/0}}] | EVERY_SOURCE
          [] | RESTRICTED
          [{podSelector: {}}] | RESTRICTED
          [{podSelector: {matchLabels: {a: b}}, namespaceSelector: {}}] | RESTRICTED
          [{namespaceSelector: {matchExpressions: [{key: a, operator: Exists}]}}] | RESTRICTED
          [{ipBlock: {cidr: 0.0.0.0/0, except: [10.0.0.0/8]}}] | RESTRICTED
          """)
  void withoutCredentialsThePolicyDecides(String from, ClientExposure expected) {
    InMemoryProtocol protocol =
        new InMemoryProtocol(
            """
            apiVersion: dedalus.dev/v1alpha1
            kind: DedalusProtocol
            metadata: {name: vote}
            spec: {program: {library: benchmark/voting}, access: {from: %s}}
            """
                .formatted(from));
    assertEquals(
        ClientExposure.NOT_RUNNING, ClientExposure.of("vote", protocol.fetch().objects(), null));

    var _ = protocol.deploy();
    List<HasMetadata> objects = protocol.fetch().objects();
    assertEquals(expected, ClientExposure.of("vote", objects, null));
    assertEquals(
        ClientExposure.NO_POLICY, ClientExposure.of("vote", protocol.fetch().ownSets(), null));
  }
}
