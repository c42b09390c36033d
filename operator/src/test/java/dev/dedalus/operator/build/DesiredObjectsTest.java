package dev.dedalus.operator.build;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.admin.health.BudgetVariables;
import dev.dedalus.evaluate.RequestBudget;
import dev.dedalus.operator.FrozenPlans;
import dev.dedalus.operator.Samples;
import io.fabric8.kubernetes.api.model.Affinity;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PodAntiAffinity;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicy;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudget;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Properties of the objects built from real plans. {@link GoldenObjectsTest} pins their text. */
class DesiredObjectsTest {
  private static final String PLATFORM =
      """
      apiVersion: dedalus.dev/v1alpha1
      kind: DedalusProtocol
      metadata: {name: custom}
      spec:
        program: {library: benchmark/voting}
        durability: {mode: Ephemeral}
        pods:
          resources: {limits: {cpu: 2}}
          podTemplate:
            annotations: {all: "1"}
            priorityClassName: low
            imagePullSecrets: [{name: registry}]
            tolerations: [{key: dedicated, operator: Exists}]
            affinity:
              nodeAffinity:
                requiredDuringSchedulingIgnoredDuringExecution:
                  nodeSelectorTerms: [{matchExpressions: [{key: zone, operator: In, values: [a]}]}]
              podAntiAffinity:
                requiredDuringSchedulingIgnoredDuringExecution:
                - {topologyKey: rack, labelSelector: {matchLabels: {noisy: "true"}}}
        access:
          allowedOrigins: ["https://a.example", "https://b.example"]
          service: {annotations: {example.com/internal: "true"}}
          routers:
            resources: {requests: {cpu: 0.5}}
            podTemplate:
              annotations: {routers: "2"}
              priorityClassName: high
              tolerations: [{key: edge, effect: NoExecute, tolerationSeconds: 5}]
      """;

  @ParameterizedTest
  @MethodSource("dev.dedalus.operator.Samples#all")
  @Tag("slow-rewrites")
  void allSamples(String sample) throws IOException {
    areAsManyPodsAsPlanned(sample);
    haveNamesOfTheirOwnThatFit(sample);
  }

  @ParameterizedTest
  @MethodSource("dev.dedalus.operator.Samples#representative")
  void areAsManyPodsAsPlanned(String sample) throws IOException {
    Blueprint blueprint = Samples.blueprint(Samples.text(sample));
    int pods = sets(blueprint).stream().mapToInt(set -> set.getSpec().getReplicas()).sum();
    assertEquals(blueprint.plan().predicted().pods(), pods);
  }

  @ParameterizedTest
  @MethodSource("dev.dedalus.operator.Samples#representative")
  void haveNamesOfTheirOwnThatFit(String sample) throws IOException {
    Set<String> names = new HashSet<>();
    for (HasMetadata object : DesiredObjects.of(Samples.blueprint(Samples.text(sample)))) {
      String name = object.getMetadata().getName();
      assertTrue(names.add(object.getKind() + "/" + name), name);
      assertTrue(name.length() <= 40 && name.matches("[a-z]([-a-z0-9]*[a-z0-9])?"), name);
    }
  }

  @Test
  void onlyNodesGetARaisedBudget() {
    for (var set :
        FrozenPlans.sets(
            FrozenPlans.blueprint(
                "small", "{requestBudget: {workMillions: 50, mebibytes: 4096}}"))) {
      Map<String, String> environment = new TreeMap<>();
      set.getSpec()
          .getTemplate()
          .getSpec()
          .getContainers()
          .getFirst()
          .getEnv()
          .forEach(one -> environment.put(one.getName(), one.getValue()));
      assertEquals(
          set.getMetadata().getName().endsWith("router")
              ? RequestBudget.STANDARD
              : new RequestBudget(50_000_000, 4L << 30),
          BudgetVariables.read(environment));
    }
  }

  @Test
  void logSettingsReachNodesAndRoutersAsVariables() {
    for (var set : FrozenPlans.sets(FrozenPlans.blueprint("small", "{logging: {format: Json}}"))) {
      assertEquals(
          List.of("DEDALUS_LOG_LEVEL=Info", "DEDALUS_LOG_FORMAT=Json"),
          set.getSpec().getTemplate().getSpec().getContainers().getFirst().getEnv().stream()
              .map(variable -> variable.getName() + "=" + variable.getValue())
              .toList());
    }
  }

  @Test
  void podsAreRestricted() throws IOException {
    for (StatefulSet set : sets(Samples.blueprint(Samples.text("quorum-write")))) {
      PodSpec pod = set.getSpec().getTemplate().getSpec();
      assertEquals(false, pod.getAutomountServiceAccountToken());
      assertEquals(true, pod.getSecurityContext().getRunAsNonRoot());
      assertEquals("RuntimeDefault", pod.getSecurityContext().getSeccompProfile().getType());
      var container = pod.getContainers().getFirst().getSecurityContext();
      assertEquals(true, container.getReadOnlyRootFilesystem());
      assertEquals(List.of("ALL"), container.getCapabilities().getDrop());
    }
  }

  @Test
  void areCountedAsTheApiServerCountsThem() throws IOException {
    Blueprint blueprint = Samples.blueprint(Samples.text("voting-small"));
    String packed = PlanConfigMap.pack("x".repeat(100_000));
    ConfigMap map = PlanConfigMap.of(blueprint, blueprint.owner(), packed);
    int bytes =
        map.getData().values().stream().mapToInt(String::length).sum()
            + Base64.getDecoder().decode(packed).length;
    int counted = PlanConfigMap.bytes(blueprint.plan(), packed);
    assertTrue(counted >= bytes, counted + " < " + bytes);
    assertTrue(counted < bytes + (32 << 10), "plans that fit are not refused: " + counted);
  }

  @Test
  void takeWhatTheSpecSaysOfPods() {
    Blueprint blueprint =
        Samples.blueprint(
            """
            apiVersion: dedalus.dev/v1alpha1
            kind: DedalusProtocol
            metadata: {name: custom}
            spec:
              program: {library: benchmark/voting}
              goals: {throughput: 100000}
              durability: {mode: Ephemeral}
              access: {service: {type: NodePort}, from: []}
              components:
                participant:
                  resources: {requests: {cpu: 2}, limits: {memory: 1Gi}}
                  podTemplate:
                    labels: {team: a, dedalus.dev/part: mine}
                    annotations: {note: b}
                    nodeSelector: {disk: fast}
                    priorityClassName: high
            """);
    StatefulSet set =
        sets(blueprint).stream()
            .filter(one -> one.getMetadata().getName().equals("custom-participant-0"))
            .findFirst()
            .orElseThrow();
    var template = set.getSpec().getTemplate();
    assertEquals("a", template.getMetadata().getLabels().get("team"));
    assertEquals("participant", template.getMetadata().getLabels().get(ObjectLabels.PART));
    assertEquals("b", template.getMetadata().getAnnotations().get("note"));
    assertEquals("fast", template.getSpec().getNodeSelector().get("disk"));
    assertEquals("high", template.getSpec().getPriorityClassName());
    var resources = template.getSpec().getContainers().getFirst().getResources();
    assertEquals("2", String.valueOf(resources.getRequests().get("cpu")));
    assertEquals("1Gi", String.valueOf(resources.getLimits().get("memory")));
  }

  @Test
  void whatHoldsForAllPodsHoldsForRoutersToo() {
    Blueprint blueprint = Samples.blueprint(PLATFORM);
    for (StatefulSet set : sets(blueprint)) {
      boolean router = set.getMetadata().getName().endsWith("router");
      PodSpec pod = set.getSpec().getTemplate().getSpec();
      assertEquals("registry", pod.getImagePullSecrets().getFirst().getName());
      assertEquals("dedicated", pod.getTolerations().getFirst().getKey());
      assertEquals(router ? 2 : 1, pod.getTolerations().size());
      assertEquals(router ? "high" : "low", pod.getPriorityClassName());
      assertEquals(
          router ? "{all=1, routers=2}" : "{all=1}",
          String.valueOf(set.getSpec().getTemplate().getMetadata().getAnnotations()));
      var resources = pod.getContainers().getFirst().getResources();
      assertEquals("2", String.valueOf(resources.getLimits().get("cpu")));
      assertEquals(router ? "0.5" : "50m", String.valueOf(resources.getRequests().get("cpu")));
      Affinity affinity = pod.getAffinity();
      var zones = affinity.getNodeAffinity().getRequiredDuringSchedulingIgnoredDuringExecution();
      assertEquals(1, zones.getNodeSelectorTerms().size());
      PodAntiAffinity apart = affinity.getPodAntiAffinity();
      assertEquals(
          router ? 1 : 2, apart.getRequiredDuringSchedulingIgnoredDuringExecution().size());
      assertEquals(1, apart.getPreferredDuringSchedulingIgnoredDuringExecution().size());
    }
  }

  @Test
  void theServiceOfClientsTakesAnnotations() {
    HasMetadata service =
        DesiredObjects.of(Samples.blueprint(PLATFORM)).stream()
            .filter(object -> object.getMetadata().getName().equals("custom"))
            .findFirst()
            .orElseThrow();
    assertEquals("{example.com/internal=true}", service.getMetadata().getAnnotations().toString());
  }

  @Test
  void routersKnowWhosePagesMaySendRequests() {
    String told = "--allowed-origins, https://a.example,https://b.example";
    for (StatefulSet set : sets(Samples.blueprint(PLATFORM))) {
      var container = set.getSpec().getTemplate().getSpec().getContainers().getFirst();
      boolean router = set.getMetadata().getName().endsWith("router");
      assertEquals(router, container.getArgs().toString().contains(told));
    }
  }

  @Test
  void onOpenshiftTheNamespaceSaysWhoPodsAreAndDnsHasAnotherPort() throws IOException {
    Blueprint blueprint = Samples.blueprint(Samples.text("voting-small"), Platform.OPENSHIFT);
    for (StatefulSet set : sets(blueprint)) {
      var security = set.getSpec().getTemplate().getSpec().getSecurityContext();
      assertEquals(true, security.getRunAsNonRoot());
      assertNull(security.getRunAsUser());
      assertNull(security.getRunAsGroup());
    }
    for (HasMetadata object : DesiredObjects.of(blueprint)) {
      if (object instanceof NetworkPolicy policy) {
        assertTrue(
            policy.getSpec().getEgress().getFirst().getPorts().stream()
                .anyMatch(port -> port.getPort().getIntVal() == 5353));
      }
    }
  }

  /** Whatever pods a quota keeps away: those that have to stay are counted. */
  @Test
  void budgetsKeepAllPodsButThoseThatMayBeDown() throws IOException {
    Blueprint blueprint = Samples.blueprint(Samples.text("voting-small"));
    Map<String, Integer> stay = new TreeMap<>();
    for (HasMetadata object : DesiredObjects.of(blueprint)) {
      if (object instanceof PodDisruptionBudget budget
          && budget.getSpec().getMinAvailable() != null) {
        stay.put(budget.getMetadata().getName(), budget.getSpec().getMinAvailable().getIntVal());
      }
    }
    assertEquals(
        "{voting-small-leader-nodes=2, voting-small-participant-nodes=2}", stay.toString());
  }

  @Test
  void aNodeThatHasToCatchUpIsAskedOftenAndPatiently() {
    String program =
        """
        program stores;
        request put(id: int) to any store -> done;
        reply done(id: int);
        component store[2] survives 1 ready full {
          table items(id: int);
          items(id) :- put(_, id).
          full() :- items(_).
          done@c(id) :~ put(c, id).
        }
        """;
    Blueprint blueprint =
        Samples.blueprint(
            """
            apiVersion: dedalus.dev/v1alpha1
            kind: DedalusProtocol
            metadata: {name: stores}
            spec:
              program:
                inline: |
            """
                + program.indent(6)
                + "  durability: {mode: Ephemeral}\n");
    for (StatefulSet set : sets(blueprint)) {
      var template = set.getSpec().getTemplate();
      var probe = template.getSpec().getContainers().getFirst().getReadinessProbe();
      boolean router = set.getMetadata().getName().endsWith("router");
      assertEquals(
          router ? null : "full",
          template.getMetadata().getAnnotations().get(NodeStatefulSet.READY));
      assertEquals(router ? 2 : 1, probe.getPeriodSeconds());
      assertEquals(router ? 2 : 30, probe.getTimeoutSeconds());
      assertEquals("/readyz", probe.getHttpGet().getPath());
    }
  }

  private static List<StatefulSet> sets(Blueprint blueprint) {
    return DesiredObjects.of(blueprint).stream()
        .filter(StatefulSet.class::isInstance)
        .map(StatefulSet.class::cast)
        .toList();
  }

  /** Only nodes that keep something can begin with a backup. */
  @Test
  void nodesWithLogsWaitForTheBackup() {
    Blueprint blueprint =
        Samples.blueprint(
            """
            apiVersion: dedalus.dev/v1alpha1
            kind: DedalusProtocol
            metadata: {name: copy}
            spec:
              program: {library: kv}
              restore: {backup: b39a2c71d80e}
            """);
    for (StatefulSet set : sets(blueprint)) {
      PodSpec pod = set.getSpec().getTemplate().getSpec();
      List<String> arguments = pod.getContainers().getFirst().getArgs();
      assertEquals(
          arguments.contains("--data"),
          String.join(" ", arguments).contains("--restore b39a2c71d80e"));
      assertEquals(
          arguments.contains("--data") ? "copy-restored-" + blueprint.owner().getUid() : "",
          pod.getContainers().getFirst().getEnv().stream()
              .filter(variable -> variable.getName().equals("DEDALUS_RESTORED"))
              .map(variable -> variable.getValueFrom().getConfigMapKeyRef().getName())
              .collect(Collectors.joining()));
    }
  }

  /** Nodes that take over run beside those that hand over, and share nothing with them. */
  @Test
  void nodesOfAMoveHaveNamesAndVolumesOfTheirOwn() {
    Blueprint now =
        Samples.blueprint(
            """
            apiVersion: dedalus.dev/v1alpha1
            kind: DedalusProtocol
            metadata: {name: copy}
            spec:
              program: {library: kv}
              restore: {backup: b39a2c71d80e}
            """);
    Blueprint next =
        new Blueprint(
            now.namespace(),
            now.protocol(),
            now.owner(),
            now.plan(),
            now.spec(),
            now.platform(),
            "0123456789ab");
    List<String> before = names(now);
    List<String> after = names(next);
    assertTrue(after.stream().noneMatch(before::contains), after.toString());
    for (StatefulSet set : sets(next)) {
      PodSpec pod = set.getSpec().getTemplate().getSpec();
      List<String> arguments = pod.getContainers().getFirst().getArgs();
      assertEquals(
          arguments.contains("--data"),
          String.join(" ", arguments).contains("--restore 0123456789ab"));
      assertEquals(
          "0123456789ab", set.getSpec().getSelector().getMatchLabels().get(ObjectLabels.MOVE));
      set.getSpec()
          .getVolumeClaimTemplates()
          .forEach(claim -> assertEquals("data-0123456789ab", claim.getMetadata().getName()));
    }
    assertEquals(
        NodePod.ofLogged(next).stream().map(NodePod::node).toList(),
        NodePod.ofLogged(now).stream().map(NodePod::node).toList());

    List<HasMetadata> prepared = DesiredObjects.during(now, next, MigrationStage.NODES, "");
    assertEquals(before.size() + after.size() - 1, names(prepared).size());
    List<HasMetadata> handing = DesiredObjects.during(now, next, MigrationStage.ROUTERS, "");
    assertEquals(before.size() + after.size(), names(handing).size());
    assertEquals(
        List.of(),
        handing.stream()
            .filter(StatefulSet.class::isInstance)
            .map(StatefulSet.class::cast)
            .filter(set -> set.getSpec().getReplicas() == 0)
            .map(set -> set.getMetadata().getName())
            .toList());
    Map<String, String> routers = selector(prepared);
    assertEquals(selector(DesiredObjects.of(now)), routers);
    Map<String, String> old = new TreeMap<>(routers);
    old.put("controller-revision-hash", "r1");
    assertEquals(old, selector(DesiredObjects.during(now, next, MigrationStage.ROUTERS, "r1")));
    assertEquals(routers, selector(handing));
    assertBudgetsSelectOnly(now, handing);
    List<HasMetadata> committed = new ArrayList<>(DesiredObjects.of(next));
    committed.addAll(sets(now));
    assertBudgetsSelectOnly(next, committed);
  }

  private static void assertBudgetsSelectOnly(Blueprint plan, List<HasMetadata> objects) {
    for (HasMetadata object : objects) {
      if (object instanceof StatefulSet set) {
        Map<String, String> labels = set.getSpec().getTemplate().getMetadata().getLabels();
        long budgets =
            objects.stream()
                .filter(PodDisruptionBudget.class::isInstance)
                .map(budget -> ((PodDisruptionBudget) budget).getSpec().getSelector())
                .filter(pods -> labels.entrySet().containsAll(pods.getMatchLabels().entrySet()))
                .filter(pods ->
                    pods.getMatchExpressions().stream()
                        .noneMatch(absent -> labels.containsKey(absent.getKey())))
                .count();
        String name = set.getMetadata().getName();
        assertEquals(names(plan).contains(name) ? 1 : 0, budgets, name);
      }
    }
  }

  /** To which routers the Service sends clients. */
  private static Map<String, String> selector(List<HasMetadata> objects) {
    return objects.stream()
        .filter(Service.class::isInstance)
        .map(Service.class::cast)
        .filter(service -> service.getMetadata().getName().equals("copy"))
        .findFirst()
        .orElseThrow()
        .getSpec()
        .getSelector();
  }

  private static List<String> names(Blueprint blueprint) {
    return names(DesiredObjects.of(blueprint));
  }

  private static List<String> names(List<HasMetadata> objects) {
    return objects.stream()
        .filter(StatefulSet.class::isInstance)
        .map(object -> object.getMetadata().getName())
        .toList();
  }
}
