package dev.dedalus.operator;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.testcluster.NeedsCluster;
import dev.dedalus.testcluster.TestCluster;
import dev.dedalus.testcluster.TestClusterException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The operator's chart in the ways in which platform teams install charts; no pod runs here. */
@NeedsCluster
class ChartsIT {
  private static final Path CHART = Path.of("../helm/dedalus-operator").toAbsolutePath();
  private static final String LEASE = "- name: DEDALUS_LEASE_NAME\n          value: ";

  private final TestCluster cluster;

  @TempDir private Path folder = Path.of("");

  ChartsIT(TestCluster cluster) {
    this.cluster = cluster;
  }

  @Test
  void releasesOfOneNameWorkInTwoNamespacesUnlessTheyWatchTheSame() {
    new OperatorFixture(cluster, "charts").close(); // installs the CRDs, for the short name "ded"
    List<String> teams = List.of("team-one", "team-two");
    teams.forEach(team -> cluster.kubectl("create", "namespace", team));
    install("team-one", "[]");
    assertRefused("only-one-dedalus-operator", "team-two", "[]");
    install("team-one", "[\"team-one\"]");
    assertRefused("only-one-dedalus-operator", "team-two", "[\"team-one\"]");
    assertRefused("team-one/dedalus-operator already watches", "team-two", "[]");

    install("team-two", "[\"team-two\"]");
    for (String team : teams) {
      String account = "--as=system:serviceaccount:" + team + ":dedalus-operator";
      assertEquals(
          "yes", cluster.kubectl("auth", "can-i", "list", "ded", "-n", team, account).strip());
      cluster.helm("uninstall", "dedalus-operator", "--namespace=" + team);
    }
    install("team-one", "[\"team-one\"]");
    install("team-one", "[]");
    cluster.helm("uninstall", "dedalus-operator", "--namespace=team-one");
    teams.forEach(team -> cluster.kubectl("delete", "namespace", team));
  }

  private void install(String team, String watched) {
    cluster.helm(
        "upgrade",
        "--install",
        "dedalus-operator",
        CHART.toString(),
        "--namespace=" + team,
        "--set-json=watchNamespaces=" + watched);
  }

  private void assertRefused(String cause, String team, String watched) {
    String message =
        assertThrows(TestClusterException.class, () -> install(team, watched)).toString();
    assertTrue(message.contains(cause), message);
  }

  /** Flux gives such versions to charts from an OCIRepository. The second is cut after its dot. */
  @ParameterizedTest
  @ValueSource(ints = {3, 39})
  void aVersionMayHaveBuildMetadata(int digits) throws IOException {
    String version = "0.5.0+" + "a".repeat(digits) + ".1";
    cluster.helm("package", CHART.toString(), "--version=" + version, "--destination=" + folder);
    String rendered =
        template("flux", folder.resolve("dedalus-operator-" + version + ".tgz").toString());
    Path objects = Files.writeString(folder.resolve("objects.yaml"), rendered);
    String created = cluster.kubectl("create", "--dry-run=server", "--filename=" + objects);
    assertTrue(created.contains("deployment.apps/flux-dedalus-operator created"), created);
  }

  @Test
  void theClusterAutoscalerMayEvictTheOperator() {
    String annotation = "cluster-autoscaler.kubernetes.io/safe-to-evict-local-volumes: tmp\n";
    assertTrue(render("a", "--set=podAnnotations=null").contains(annotation));
    String both = render("a", "--set=podAnnotations.team=blue");
    assertTrue(both.contains(annotation) && both.contains("team: blue\n"), both);
  }

  /** Another name for the same image would restart the pods of every protocol. */
  @Test
  void aDigestReplacesTheTagAndATagMayHaveADigest() {
    String digest = "sha256:" + "a".repeat(64);
    String replaced = render("a", "--set=nodeImage.tag=1.0,nodeImage.digest=" + digest);
    assertTrue(replaced.contains("dedalus/dedalus-node@" + digest), replaced);
    String both = render("a", "--set=nodeImage.tag=1.0@" + digest);
    assertTrue(both.contains("dedalus/dedalus-node:1.0@" + digest), both);
  }

  @Test
  void eachReleaseHasItsLease() {
    assertTrue(render("dedalus-operator").contains(LEASE + "dedalus-operator\n"));
    assertTrue(render("blue").contains(LEASE + "blue-dedalus-operator\n"));
  }

  @Test
  void namesMayBeOthers() {
    String named = render("blue", "--set=nameOverride=ops");
    assertTrue(named.contains("\n  name: blue-ops\n"), named);
    String whole = render("blue", "--set=fullnameOverride=ops");
    assertTrue(whole.contains("\n  name: ops\n") && !whole.contains("blue-"), whole);
  }

  @Test
  void onOpenshiftTheClusterSaysWhoPodsRunAs() {
    assertTrue(render("a").contains("runAsUser: 65532"));
    for (String option :
        List.of("--set=platform=openshift", "--api-versions=security.openshift.io/v1")) {
      String rendered = render("a", option);
      assertFalse(rendered.contains("runAsUser"), rendered);
      assertTrue(
          rendered.contains("- name: DEDALUS_OPENSHIFT\n          value: \"true\""), rendered);
    }
  }

  @Test
  void valuesOfAnEarlierChartAreEnough() {
    assertEquals(
        render("a"),
        render(
            "a",
            "--set=argocd=null,dashboard=null,platform=null,nameOverride=null",
            "--set=refuseOpenProtocols=null,monitoring=null"));
  }

  @ParameterizedTest
  @CsvSource({
    "200m, 200m",
    "0.2, 0.2",
    "250m, 250m",
    "0.5, 250m",
    "2, 250m",
    "1000m, 250m",
    "null, 250m"
  })
  void theCpuRequestDoesNotExceedTheLimit(String limit, String request) throws IOException {
    Path values =
        Files.writeString(
            folder.resolve("values.yaml"), "resources: {limits: {cpu: " + limit + "}}");
    String rendered = render("a", "--values=" + values).replaceAll("\\s+", " ");
    assertTrue(rendered.contains("requests: cpu: " + request + " memory: 256Mi"), rendered);
  }

  @Test
  void theDashboardIsExposedOnlyOnRequest() {
    String variable = "- name: DEDALUS_EXPOSE_DASHBOARD\n          value: \"true\"";
    assertFalse(render("a").contains(variable));
    assertTrue(render("a", "--set=dashboard.expose=true").contains(variable));
  }

  @Test
  void openProtocolsAreRefusedOnlyOnRequest() {
    String variable = "- name: DEDALUS_REFUSE_OPEN_PROTOCOLS\n          value: \"true\"";
    assertFalse(render("a").contains(variable));
    assertTrue(render("a", "--set=refuseOpenProtocols=true").contains(variable));
  }

  @Test
  void anotherChartIncludesItOnACondition() throws IOException {
    Files.writeString(
        folder.resolve("Chart.yaml"),
        """
        apiVersion: v2
        name: platform
        version: 1.0.0
        dependencies:
        - {name: dedalus-operator, version: ">=0.4.0", condition: dedalus-operator.enabled}
        """);
    cluster.helm("package", CHART.toString(), "--destination=" + folder.resolve("charts"));
    String with = template("p", folder.toString(), "--set=dedalus-operator.enabled=true");
    assertTrue(with.contains("kind: Deployment"), with);
    String without = template("p", folder.toString(), "--set=dedalus-operator.enabled=false");
    assertFalse(without.contains("kind:"), without);
  }

  /** The commands of docs/operate/gitops.md. */
  @Test
  void theHealthCheckIsMergedIntoTheConfigurationOfArgo() throws IOException {
    String space = "--namespace=argocd";
    cluster.helm("install", "dedalus-operator", CHART.toString(), "--create-namespace", space);
    cluster.kubectl(space, "create", "configmap", "argocd-cm", "--from-literal=a=b");
    String entry =
        cluster.kubectl(
            space,
            "get",
            "configmap",
            "dedalus-operator-argocd",
            "--output=jsonpath={\"{\"}\"data\":{.data}{\"}\"}");
    cluster.kubectl(space, "patch", "configmap", "argocd-cm", "--type=merge", "--patch=" + entry);
    String name = "resource\\.customizations\\.health\\.dedalus\\.dev_DedalusProtocol";
    String output = "--output=jsonpath={.data.a}:{.data." + name + "}";
    assertEquals(
        "b:" + Files.readString(CHART.resolve("argocd-health.lua")),
        cluster.kubectl(space, "get", "configmap", "argocd-cm", output));
    cluster.helm("uninstall", "dedalus-operator", space);
    cluster.kubectl("delete", "namespace", "argocd");
  }

  private String render(String release, String... options) {
    return template(release, CHART.toString(), options);
  }

  private String template(String release, String chart, String... options) {
    List<String> words = new ArrayList<>(List.of("template", release, chart));
    words.addAll(Arrays.asList(options));
    return cluster.helm(words.toArray(String[]::new));
  }
}
