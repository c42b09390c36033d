package dev.dedalus.crds.manifest;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ClientSourceCheckTest {
  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "{podSelector: {}}",
        "{namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: shop, empty: ''}}}",
        "{podSelector: {matchExpressions: [{key: app, operator: Exists}]}, namespaceSelector: {}}",
        "{ipBlock: {cidr: 0.0.0.0/0, except: [10.0.0.0/8, 192.0.2.1/32]}}",
        "{ipBlock: {cidr: '2001:db8::/32', except: ['2001:db8:1::/48']}}, {ipBlock: {cidr: '::/0'}}"
      })
  void acceptsNetworkPolicyPeers(String sources) {
    assertEquals(List.of(), problems(sources));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          {} | ` selects nothing`
          {podSelector: null} | ` selects nothing`
          {podSelector: {}, ipBlock: {cidr: 10.0.0.0/8}} | ` has both ipBlock and a selector`
          {podSelector: {app: web}} | .podSelector has no field "app"
          {podSelector: {matchLabels: {a b: c}}} | .podSelector.matchLabels has the invalid label key "a b"
          {podSelector: {matchLabels: {A/b: c}}} | .podSelector.matchLabels has the invalid label key "A/b"
          {podSelector: {matchLabels: {a: 'c*'}}} | .podSelector.matchLabels has the invalid label value "c*"
          {podSelector: {matchExpressions: [{key: a, operator: In}]}} | .podSelector.matchExpressions[0] has no values
          {podSelector: {matchExpressions: [{key: a, operator: Exists, values: [b]}]}} | \
            .podSelector.matchExpressions[0] has values
          {ipBlock: {cidr: 10.0.0.1}} | .ipBlock.cidr is not a range in CIDR notation
          {ipBlock: {cidr: 10.0.0.1/8}} | .ipBlock.cidr is not a range in CIDR notation
          {ipBlock: {cidr: 10.0.0.0/33}} | .ipBlock.cidr is not a range in CIDR notation
          {ipBlock: {cidr: 010.0.0.0/8}} | .ipBlock.cidr is not a range in CIDR notation
          {ipBlock: {cidr: 256.0.0.0/8}} | .ipBlock.cidr is not a range in CIDR notation
          {ipBlock: {cidr: '::ffff:a00:0/104'}} | .ipBlock.cidr is not a range in CIDR notation
          {ipBlock: {cidr: 10.0.0.0/8, except: [10.0.0.0/8]}} | .ipBlock.except[0] is not a part of 10.0.0.0/8
          {ipBlock: {cidr: 10.0.0.0/8, except: [11.0.0.0/16]}} | .ipBlock.except[0] is not a part of 10.0.0.0/8
          {ipBlock: {cidr: 0.0.0.0/0, except: ['::/8']}} | .ipBlock.except[0] is not a part of 0.0.0.0/0
          """)
  void rejectsWhatTheApiServerWouldReject(String source, String message) {
    assertEquals(List.of("spec.access.from[0]" + message), problems(source));
  }

  private static List<String> problems(String sources) {
    String manifest =
        """
        apiVersion: dedalus.dev/v1alpha1
        kind: DedalusProtocol
        metadata: {name: store}
        spec: {program: {library: kv}, access: {from: [%s]}}
        """
            .formatted(sources);
    return ManifestReader.read("store.yaml", manifest).problems().stream()
        .map(ManifestProblem::message)
        .toList();
  }
}
