package dev.dedalus.operator;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.crds.status.ConditionType;
import dev.dedalus.crds.status.ProtocolStatus;
import dev.dedalus.crds.status.Reason;
import dev.dedalus.operator.build.BackupJobs;
import dev.dedalus.operator.build.Blueprint;
import dev.dedalus.operator.build.ObjectKey;
import dev.dedalus.operator.decide.ReconcileAction;
import dev.dedalus.operator.job.JobSettings;
import dev.dedalus.operator.job.JobTask;
import dev.dedalus.operator.validate.Validated;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.VolumeProjection;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import java.io.IOException;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Takes manifests through validate, plan, decide, build and status, without an API server. */
class ManifestToObjectsTest {
  private static final String STORE =
      """
      apiVersion: dedalus.dev/v1alpha1
      kind: DedalusProtocol
      metadata: {name: store}
      spec:
        program: {library: quorum-write}
      """;

  @ParameterizedTest
  @MethodSource("dev.dedalus.operator.Samples#all")
  @Tag("slow-rewrites")
  void allSamples(String sample) throws IOException {
    aSampleBecomesReadyWithThePlannedPods(sample);
  }

  @Test
  void aManifestBecomesAPlanObjectsAndAReadyStatus() {
    InMemoryProtocol protocol = new InMemoryProtocol(STORE);
    assertEquals(Reason.Planning, reconciling(protocol.status(protocol.decideOnce())));

    ReconcileAction.Apply action = protocol.deploy();
    String plan = action.plan().getMetadata().getName();
    List<String> objects =
        protocol.fetch().objects().stream().map(one -> ObjectKey.of(one).toString()).toList();
    assertEquals(
        List.of(
            "ServiceAccount/store-node",
            "Service/store-peers",
            "Service/store",
            "NetworkPolicy/store-coordinator-part",
            "NetworkPolicy/store-replica-part",
            "NetworkPolicy/store-router",
            "PodDisruptionBudget/store-router",
            "PodDisruptionBudget/store-coordinator-nodes",
            "PodDisruptionBudget/store-replica-nodes",
            "StatefulSet/store-coordinator-0",
            "StatefulSet/store-coordinator-1",
            "StatefulSet/store-replica-0",
            "StatefulSet/store-replica-1",
            "StatefulSet/store-replica-2",
            "StatefulSet/store-router"),
        objects);
    assertEquals(objects, action.plan().getSpec().plan().objects().create());
    assertEquals(List.of(plan), protocol.fetch().planConfigMaps());
    assertEquals("0/6", protocol.status(action).pods());
    assertEquals(Reason.RollingOut, reconciling(protocol.status(action)));

    protocol.makeReady();
    ProtocolStatus ready = protocol.status(protocol.decide());
    assertTrue(ready.trueCondition(ConditionType.Ready).isPresent(), ready::toString);
    assertEquals(plan, ready.activePlan());
    assertEquals("6/6", ready.pods());
    assertEquals(List.of("store.test.svc:8080"), ready.endpoints());
  }

  @Test
  void onlyNodesMountTheSecretOfAParameter() {
    String reference = "{\"secretKeyRef\":{\"name\":\"keys\",\"key\":\"signing\"}}";
    InMemoryProtocol protocol = new InMemoryProtocol(withKey(reference));
    ProtocolStatus status = protocol.status(protocol.deploy());

    List<StatefulSet> sets =
        protocol.fetch().objects().stream()
            .filter(StatefulSet.class::isInstance)
            .map(StatefulSet.class::cast)
            .toList();
    assertTrue(sets.size() > 1);
    for (StatefulSet set : sets) {
      PodSpec pod = set.getSpec().getTemplate().getSpec();
      assertEquals(
          set.getMetadata().getName().equals("store-router")
              ? List.of()
              : List.of("keys/signing from signing of keys"),
          mountedKeys(pod, pod.getContainers().getFirst()));
    }
    assertEquals(
        reference,
        String.valueOf(Objects.requireNonNull(status.effective()).parameters().get("key")));
    assertEquals(Optional.empty(), warnings(protocol));
  }

  @Test
  void onlyTheAligningContainerOfARestoreJobMountsTheSecret() {
    Blueprint blueprint =
        Samples.blueprint(
            withKey("{secretKeyRef: {name: keys, key: signing}}")
                + "  restore: {backup: latest, source: {url: 's3://backups/', secretName: s3,"
                + " endpoint: 'https://s3.example.com'}}\n");
    Job job =
        new BackupJobs(blueprint, "operator")
            .restore(
                JobTask.RESTORE,
                Objects.requireNonNull(blueprint.spec().restore()),
                new JobSettings.Wanted("latest", "latest", null),
                true);

    PodSpec pod = job.getSpec().getTemplate().getSpec();
    assertEquals(
        List.of("keys/signing from signing of keys"),
        mountedKeys(pod, pod.getInitContainers().getLast()));
    assertEquals(List.of(), mountedKeys(pod, pod.getContainers().getFirst()));
  }

  /** Follows the variable to the mount at its path, and to the Secrets of its volume. */
  private static List<String> mountedKeys(PodSpec pod, Container node) {
    return node.getEnv().stream()
        .filter(variable -> variable.getName().equals("DEDALUS_SECRETS"))
        .flatMap(variable ->
            node.getVolumeMounts().stream()
                .filter(mount -> mount.getMountPath().equals(variable.getValue())))
        .flatMap(
            mount -> pod.getVolumes().stream().filter(one -> one.getName().equals(mount.getName())))
        .flatMap(volume -> volume.getProjected().getSources().stream())
        .map(VolumeProjection::getSecret)
        .flatMap(secret ->
            secret.getItems().stream()
                .map(item ->
                    "%s from %s of %s".formatted(item.getPath(), item.getKey(), secret.getName())))
        .toList();
  }

  @Test
  void theStatusWarnsOfAKeyInTheManifest() {
    String message = warnings(new InMemoryProtocol(withKey("k".repeat(32)))).orElseThrow();
    assertTrue(message.matches("DED-0813 at spec.parameters.key: .*secretKeyRef.*"), message);
  }

  private static Optional<String> warnings(InMemoryProtocol protocol) {
    return ((Validated.Valid) Samples.validated(protocol.fetch())).program().warnings();
  }

  private static String withKey(String value) {
    return STORE.replace("quorum-write", "benchmark/hash-set")
        + "  parameters: {key: "
        + value
        + "}\n";
  }

  @ParameterizedTest
  @MethodSource("dev.dedalus.operator.Samples#representative")
  void aSampleBecomesReadyWithThePlannedPods(String sample) throws IOException {
    InMemoryProtocol protocol = new InMemoryProtocol(Samples.text(sample));
    ReconcileAction.Apply action = protocol.deploy();
    protocol.makeReady();
    ProtocolStatus status = protocol.status(action);
    int pods = action.plan().getSpec().plan().predicted().pods();
    assertEquals(pods + "/" + pods, status.pods());
    assertTrue(status.trueCondition(ConditionType.Ready).isPresent(), status::toString);
  }

  private static Reason reconciling(ProtocolStatus status) {
    return Reason.valueOf(status.trueCondition(ConditionType.Reconciling).orElseThrow().reason());
  }
}
