package dev.dedalus.operator;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.dedalus.testcluster.NeedsCluster;
import dev.dedalus.testcluster.TestCluster;
import io.fabric8.kubernetes.api.model.LabelSelector;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicy;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Prometheus scrapes the operator's process and a sharded protocol. No kubelet runs the pods, so a
 * local process of the same plan takes the place of each. The test translates the PodMonitors into
 * a scrape configuration, as the Prometheus Operator would.
 */
@NeedsCluster
@Tag("slow-monitoring")
class PrometheusIT {
  private static final ObjectMapper JSON = new ObjectMapper();
  private static final String NAMESPACE = "scraped";
  private static final String NAME = "shop";

  /** Autoscaled, so that it has the condition {@code GoalMet}. */
  private static final String SPEC =
      ShardedStore.PROGRAM + ", goals: {autoscale: {minPods: 8, maxPods: 8}}";

  private static final String BACKUP =
      "backup: {schedule: '0 0 29 2 *', destination: {url: 's3://backups/',"
          + " endpoint: 'https://store.invalid', secretName: s3}}";
  private static final Pattern METRIC = Pattern.compile("dedalus_[a-z_]+");

  @TempDir private Path directory = Path.of("");

  private final List<Process> running = new ArrayList<>();

  @AfterEach
  void stopProtocols() throws InterruptedException {
    running.forEach(Process::destroy);
    for (Process run : running) {
      run.waitFor();
    }
  }

  @Test
  void everyQueryOfTheDashboardReturnsData(TestCluster cluster) throws Exception {
    MonitoringChart chart =
        MonitoringChart.render(
            cluster,
            "--set=monitoring.prometheus.podLabels.app=prometheus",
            "--set=monitoring.prometheus.podLabels.example\\.com/team=a");
    Map<String, String> variables = new HashMap<>(chart.variables());
    variables.putAll(
        Map.of("DEDALUS_LEASE_NAME", NAMESPACE, OperatorProcess.NAMESPACES, NAMESPACE));
    try (OperatorFixture fixture = new OperatorFixture(cluster, NAMESPACE)) {
      fixture.stopOperator();
      try (var operator = OperatorProcess.start(cluster.kubeconfig(), NAMESPACE, 128, variables)) {
        int operatorPort = operator.port();
        fixture.apply(NAME, "{" + SPEC + ", " + ShardedStore.ASSUMED + ", " + BACKUP + "}");
        fixture.makeReady(NAME);
        recordBackup(cluster);
        assertPoliciesAdmitPrometheus(fixture);
        Path manifest =
            Files.writeString(directory.resolve("shop.yaml"), ShardedStore.manifest(SPEC));
        JsonNode local = runLocally(manifest.toString());
        JsonNode bank = runLocally("--base", "../crds/samples/bank.yaml");
        configure(chart, fixture, operatorPort, local, bank);
        try (Prometheus prometheus = Prometheus.start(directory)) {
          awaitData(prometheus, queries(chart), local.at("/urls/0").asText());
          // The disk of the test's host may really be slow.
          assertEquals(List.of(), prometheus.query("ALERTS{alertname!='DedalusSlowFsync'}"));
        }
        fixture.client.resource(fixture.protocol(NAME)).delete();
        long deadline = System.nanoTime() + TimeUnit.MINUTES.toNanos(1);
        while (operator.get("/q/metrics").contains("protocol=\"" + NAME)) {
          assertTrue(System.nanoTime() < deadline, "a deleted protocol still has metrics");
          LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(100));
        }
      }
    }
  }

  /** Writes the result that a Job would have reported. BackupsIT tests that path. */
  private static void recordBackup(TestCluster cluster) {
    String patch =
        """
        {"status": {"backup": {"lastSuccess": {"time": "%s", "job": "first",
          "id": "b0123456789a", "url": "s3://backups/x", "bytes": 1234}}}}
        """
            .formatted(Instant.now().truncatedTo(ChronoUnit.SECONDS));
    cluster.kubectl(
        "patch",
        "--namespace",
        NAMESPACE,
        "ded/" + NAME,
        "--subresource=status",
        "--type=merge",
        "--patch",
        patch);
  }

  private static void assertPoliciesAdmitPrometheus(OperatorFixture fixture) {
    List<NetworkPolicy> policies =
        new ArrayList<>(
            fixture.client.resources(NetworkPolicy.class).inNamespace(NAMESPACE).list().getItems());
    // This policy only adds the backup Jobs to the clients of the nodes.
    policies.removeIf(policy -> policy.getMetadata().getName().endsWith("-backup-ingress"));
    assertEquals(2, policies.size());
    for (NetworkPolicy policy : policies) {
      assertEquals(
          """
          {"from":[{"namespaceSelector":{"matchLabels":{"kubernetes.io/metadata.name":"monitoring"}},\
          "podSelector":{"matchLabels":{"app":"prometheus","example.com/team":"a"}}}],\
          "ports":[{"port":9400,"protocol":"TCP"}]}\
          """,
          JSON.valueToTree(policy.getSpec().getIngress().getLast()).toString());
    }
  }

  /** Starts a protocol, and returns its URLs and processes. */
  private JsonNode runLocally(String... arguments) throws IOException {
    List<String> command =
        new ArrayList<>(
            List.of("../dedalus", "run", "--temporary", "--anonymous", "--output", "json"));
    command.addAll(List.of(arguments));
    Process run =
        new ProcessBuilder(command).redirectError(ProcessBuilder.Redirect.INHERIT).start();
    running.add(run);
    JsonNode started = JSON.readTree(JSON.createParser(run.getInputStream()));
    assertTrue(started != null, "dedalus run has failed");
    return started;
  }

  private void configure(
      MonitoringChart chart,
      OperatorFixture fixture,
      int operatorPort,
      JsonNode local,
      JsonNode bank)
      throws IOException {
    ObjectNode config = JSON.createObjectNode();
    config.putObject("global").put("scrape_interval", "1s").put("evaluation_interval", "1s");
    config.putArray("rule_files").add("rules.yaml");
    ArrayNode jobs = config.putArray("scrape_configs");
    ArrayNode operator = job(jobs, chart.object("PodMonitor", ""));
    target(operator, operatorPort).put("namespace", "dedalus").put("pod", "operator");

    JsonNode monitor = chart.object("PodMonitor", "-protocols");
    ArrayNode targets = job(jobs, monitor);
    Map<String, Integer> ports = new HashMap<>();
    for (JsonNode process : local.get("processes")) {
      ports.put(NAME + "-" + process.get("name").asText(), process.get("healthPort").asInt());
    }
    LabelSelector selector = JSON.convertValue(monitor.at("/spec/selector"), LabelSelector.class);
    String port = monitor.at("/spec/podMetricsEndpoints/0/port").asText();
    for (Pod pod :
        fixture
            .client
            .pods()
            .inNamespace(NAMESPACE)
            .withLabelSelector(selector)
            .list()
            .getItems()) {
      assertTrue(
          pod.getSpec().getContainers().getFirst().getPorts().stream()
              .anyMatch(one -> one.getName().equals(port) && one.getContainerPort() == 9400));
      String name = pod.getMetadata().getName();
      ObjectNode labels =
          target(targets, ports.getOrDefault(name, 0)).put("namespace", NAMESPACE).put("pod", name);
      assertTrue(ports.remove(name) != null, name);
      pod.getMetadata()
          .getLabels()
          .forEach((key, value) ->
              labels.put("__meta_kubernetes_pod_label_" + key.replaceAll("\\W", "_"), value));
    }
    assertEquals(Map.of(), ports, "processes whose pods the PodMonitor does not select");
    // Only a service with messages or timers has their metrics.
    for (JsonNode process : bank.get("processes")) {
      target(targets, process.get("healthPort").asInt()).put("namespace", "bank");
    }
    chart.writeRules(directory);
    Files.writeString(directory.resolve("prometheus.yaml"), config.toString());
  }

  /** Adds the job of a PodMonitor, and returns its list of targets. */
  private static ArrayNode job(ArrayNode jobs, JsonNode monitor) {
    JsonNode endpoint = monitor.at("/spec/podMetricsEndpoints/0");
    ObjectNode job =
        jobs.addObject()
            .put("job_name", monitor.at("/metadata/name").asText())
            .put("metrics_path", endpoint.get("path").asText())
            .put("honor_labels", endpoint.path("honorLabels").asBoolean());
    ArrayNode relabelings = job.putArray("relabel_configs");
    for (JsonNode relabeling : endpoint.path("relabelings")) {
      relabelings
          .addObject()
          .put("action", relabeling.get("action").asText())
          .put("target_label", relabeling.get("targetLabel").asText())
          .set("source_labels", relabeling.get("sourceLabels"));
    }
    return job.putArray("static_configs");
  }

  /** Adds a target, and returns its labels. */
  private static ObjectNode target(ArrayNode targets, int port) {
    ObjectNode target = targets.addObject();
    target.putArray("targets").add("127.0.0.1:" + port);
    return target.putObject("labels");
  }

  /** The dashboard's queries, those of its variables, and every metric that an alert reads. */
  private static List<String> queries(MonitoringChart chart) throws IOException {
    List<String> queries = new ArrayList<>(chart.dashboard().findValuesAsText("expr"));
    assertTrue(queries.size() > 30, queries::toString);
    for (JsonNode variable : chart.dashboard().at("/templating/list")) {
      if (variable.get("type").asText().equals("query")) {
        String query = variable.get("query").asText();
        queries.add(
            query.replaceFirst(
                "^label_values\\((.*), (\\w+)\\)$", "$1 and on () count({$2=~'.+'})"));
      }
    }
    chart.alerts().stream()
        .flatMap(alert -> METRIC.matcher(alert.get("expr").asText()).results())
        .map(MatchResult::group)
        // The local processes have no certificates and no access rules.
        .filter(name -> !name.equals("dedalus_client_access_denied_total"))
        .filter(name -> !name.equals("dedalus_tls_certificate_expiry_timestamp_seconds"))
        .forEach(queries::add);
    queries.add("up{protocol='shop', role='node'} and on () up{protocol='shop', role='router'}");
    return queries.stream()
        .map(query ->
            query
                .replace("$namespace", NAMESPACE)
                .replace("$protocol", NAME)
                .replace("$__rate_interval", "1m")
                .replace("$__interval", "1s"))
        .toList();
  }

  /** Sends requests until every query has returned a number. */
  private static void awaitData(Prometheus prometheus, List<String> queries, String url)
      throws Exception {
    long deadline = System.nanoTime() + TimeUnit.MINUTES.toNanos(2);
    List<String> empty = queries;
    try (HttpClient client = HttpClient.newHttpClient()) {
      for (int key = 0; !empty.isEmpty(); key++) {
        assertTrue(System.nanoTime() < deadline, "no data for " + String.join("\n", empty));
        HttpRequest put =
            HttpRequest.newBuilder(URI.create(url).resolve("/v1/requests/put"))
                .header("Content-Type", "application/json")
                .POST(
                    HttpRequest.BodyPublishers.ofString(
                        "{\"key\": \"k%d\", \"tag\": \"v\"}".formatted(key)))
                .build();
        HttpResponse<String> response = client.send(put, HttpResponse.BodyHandlers.ofString());
        assertEquals(200, response.statusCode(), response.body());
        LockSupport.parkNanos(TimeUnit.SECONDS.toNanos(1));
        List<String> remaining = new ArrayList<>();
        for (String query : empty) {
          if (prometheus.query(query).isEmpty()) {
            remaining.add(query);
          }
        }
        empty = remaining;
      }
    }
  }
}
