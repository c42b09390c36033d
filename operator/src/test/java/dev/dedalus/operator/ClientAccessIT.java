package dev.dedalus.operator;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.dedalus.crds.status.ConditionType;
import dev.dedalus.crds.status.ProtocolStatus;
import dev.dedalus.crds.status.Reason;
import dev.dedalus.testcluster.NeedsCluster;
import dev.dedalus.testcluster.TestCluster;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicy;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/** The sources that the routers' NetworkPolicy admits, as the API server stores it. */
@NeedsCluster
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class ClientAccessIT {
  private static final String ANONYMOUS = "access: {anonymous: true}";
  private static final String SOURCES =
      """
      [{"podSelector":{}},\
      {"namespaceSelector":{"matchLabels":{"team":"a"}},\
      "podSelector":{"matchExpressions":[{"key":"app","operator":"Exists"}]}},\
      {"ipBlock":{"cidr":"192.0.2.0/24"}},\
      {"ipBlock":{"cidr":"2001:db8::/32","except":["2001:db8:1::/48"]}}]\
      """;

  private OperatorFixture fixture;

  @BeforeAll
  void start(TestCluster cluster) {
    fixture = new OperatorFixture(cluster, "client-access");
  }

  @AfterAll
  void stop() {
    fixture.close();
  }

  @Test
  void changingTheAccessRestartsNoPod() throws InterruptedException {
    fixture.apply("store", OperatorFixture.ECHO);
    fixture.makeReady("store");
    assertEquals(List.of("[{\"podSelector\":{}}]"), clientRules("store"));
    assertEquals("False", open("store"));
    assertEquals(
        new ProtocolStatus.Binding("store-app"), fixture.protocol("store").getStatus().binding());
    List<Long> generations = setGenerations("store");

    change("store", "access: {from: " + SOURCES + "}");
    assertEquals(List.of(SOURCES), clientRules("store"));
    assertEquals("False", open("store"));
    int before = fixture.writes().size();
    fixture.awaitReconcile(() -> fixture.touch("store-peers"));
    assertEquals(List.of(), fixture.writes().subList(before, fixture.writes().size()));

    change("store", "access: {from: []}");
    assertEquals(List.of(), clientRules("store"));

    change("store", "access: {from: [{namespaceSelector: {}}]}");
    assertEquals("False", open("store"));
    change("store", "access: {anonymous: true}");
    assertEquals("True", open("store"));

    assertEquals(generations, setGenerations("store"));
    assertEquals(
        1,
        fixture.plans().stream().filter(one -> one.getSpec().protocol().equals("store")).count());
  }

  @Test
  @Tag("slow-operator")
  void anOperatorThatRefusesOpenProtocolsStopsNone() {
    fixture.apply("running", OperatorFixture.ECHO + ANONYMOUS);
    fixture.makeReady("running");
    fixture.stopOperator();
    fixture.refusesOpenProtocols = true;
    fixture.startOperator();
    try {
      fixture.apply("new", OperatorFixture.ECHO + ANONYMOUS);
      fixture.await("new", ConditionType.Stalled, Reason.OpenAccessRefused);
      assertEquals(List.of(), fixture.objects("new"));

      change("running", "access: {anonymous: true, service: {annotations: {still: managed}}}");
      assertEquals("True", open("running"));

      change("running", "access: {from: []}");
      List<Long> generations = setGenerations("running");
      fixture.apply("running", OperatorFixture.ECHO + ANONYMOUS);
      fixture.await("running", ConditionType.Stalled, Reason.OpenAccessRefused);
      assertEquals(List.of(), clientRules("running"));
      assertEquals("False", open("running"));
      assertEquals(generations, setGenerations("running"));
    } finally {
      fixture.stopOperator();
      fixture.refusesOpenProtocols = false;
      fixture.startOperator();
    }
  }

  private String open(String name) {
    return OperatorFixture.condition(fixture.protocol(name), ConditionType.Open).status();
  }

  private void change(String name, String access) {
    fixture.apply(name, OperatorFixture.ECHO + access);
    fixture.await(name, ConditionType.Ready, Reason.AllReady);
  }

  /** The peers of each rule for the client port, as JSON. */
  private List<String> clientRules(String name) {
    NetworkPolicy policy =
        fixture
            .client
            .resources(NetworkPolicy.class)
            .inNamespace(fixture.namespace)
            .withName(name + "-router")
            .require();
    return policy.getSpec().getIngress().stream()
        .filter(rule -> rule.getPorts().getFirst().getPort().getIntVal() == 8080)
        .map(rule -> fixture.client.getKubernetesSerialization().asJson(rule.getFrom()))
        .toList();
  }

  private List<Long> setGenerations(String name) {
    return fixture.objects(name).stream()
        .filter(StatefulSet.class::isInstance)
        .map(set -> set.getMetadata().getGeneration())
        .toList();
  }
}
