package dev.dedalus.operator;

import static dev.dedalus.operator.ShardedStore.LARGE;
import static dev.dedalus.operator.ShardedStore.SMALL;
import static dev.dedalus.operator.VolumeFixture.NAME;
import static dev.dedalus.operator.VolumeFixture.assertContains;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.crds.status.ConditionType;
import dev.dedalus.crds.status.Reason;
import dev.dedalus.testcluster.NeedsCluster;
import dev.dedalus.testcluster.TestCluster;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.batch.v1.CronJob;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudget;
import java.io.ByteArrayInputStream;
import java.security.GeneralSecurityException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** Hibernation with an API server, and an operator that has only its chart's permissions. */
@NeedsCluster
@Tag("slow-operator")
@Execution(ExecutionMode.CONCURRENT)
class HibernationIT {
  private static final String STORAGE =
      "{url: 's3://backups/', endpoint: 'https://store.invalid', secretName: s3}";
  private static final String BACKUP =
      "backup: {schedule: '0 0 29 2 *', destination: " + STORAGE + "}\n";

  private VolumeFixture volumes;
  private OperatorFixture operator;

  @BeforeEach
  void start(TestCluster cluster) {
    volumes = new VolumeFixture(cluster, "hibernation");
    operator = volumes.operator;
  }

  @AfterEach
  void stop() {
    volumes.close();
  }

  @Test
  void aProtocolStopsAndWakesAfterItsCaHasExpired() throws Exception {
    String spec = spec(SMALL) + BACKUP;
    String plan = volumes.run(spec);
    Map<String, String> claims = VolumeFixture.uids(volumes.claims());
    awaitSchedule(false);

    hibernate(spec);

    assertEquals("0/0", operator.protocol(NAME).getStatus().pods());
    awaitSchedule(true);
    volumes.await(PodDisruptionBudget.class, List::isEmpty);

    operator.stopOperator();
    operator.certificateTimeShift = Duration.ofDays(2_000);
    operator.apply(NAME, spec);
    operator.startOperator();
    volumes.await(Pod.class, pods -> !pods.isEmpty());

    assertValidCertificates(Instant.now().plus(operator.certificateTimeShift));
    operator.await(NAME, protocol -> "0/4".equals(protocol.getStatus().pods()));
    assertTrue(volumes.list(CronJob.class).getFirst().getSpec().getSuspend());
    assertEquals(plan, operator.makeReady(NAME).getStatus().activePlan());
    awaitSchedule(false);
    assertEquals(claims, VolumeFixture.uids(volumes.claims()));
    assertEquals(List.of(), operator.events(NAME, "DriftCorrected"));
    assertEquals(List.of(), operator.events(NAME, "PodsMissing"));
  }

  @Test
  void anUncommittedMigrationIsRolledBackAndRepeatedAfterWaking() {
    String plan = volumes.run(spec(SMALL));
    Map<String, String> claims = VolumeFixture.uids(volumes.claims());
    operator.apply(NAME, spec(LARGE));
    volumes.await(StatefulSet.class, sets -> sets.size() > SMALL);

    hibernate(spec(LARGE));

    assertEquals(plan, volumes.active());
    assertEquals(SMALL, volumes.list(StatefulSet.class).size());
    assertTrue(VolumeFixture.uids(volumes.claims()).entrySet().containsAll(claims.entrySet()));
    assertNotEquals(plan, volumes.run(spec(LARGE)));
  }

  @Test
  void aCommittedMigrationRetainsAllVolumesAndFinishesAfterWaking() throws Exception {
    String plan = volumes.run(spec(SMALL));
    operator.stopOperator();
    FailingStateTransfer transfer =
        volumes.useTransfer(FailingStateTransfer.Stage.COMMITTED, Integer.MAX_VALUE);
    operator.startOperator();
    try (var _ = FakeKubelet.of(operator, NAME)) {
      operator.apply(NAME, spec(LARGE));
      operator.await(NAME, transfer.reached);
    }
    String next = volumes.active();
    assertNotEquals(plan, next);

    hibernate(spec(LARGE));

    assertEquals(
        List.of("Retain", "Retain", "Retain", "Retain", "Retain", "Retain"),
        volumes.list(StatefulSet.class).stream()
            .filter(set -> !set.getSpec().getVolumeClaimTemplates().isEmpty())
            .map(set -> set.getSpec().getPersistentVolumeClaimRetentionPolicy().getWhenDeleted())
            .toList());
    operator.stopOperator();
    volumes.useTransfer(FailingStateTransfer.Stage.STARTED, 0);
    operator.startOperator();
    operator.apply(NAME, spec(LARGE));
    int planned = operator.plan(next).getSpec().current().predicted().pods();
    volumes.await(Pod.class, pods -> pods.size() == planned);
    assertEquals(
        2 * (SMALL - 1),
        volumes.list(StatefulSet.class).stream()
            .filter(set -> !set.getSpec().getVolumeClaimTemplates().isEmpty())
            .count(),
        "the old nodes stay until the new plan is ready");
    FakeKubelet.release(operator, String.valueOf(operator.plan(next).getSpec().move()));
    assertEquals(next, operator.makeReady(NAME).getStatus().activePlan());
    volumes.await(StatefulSet.class, sets -> sets.size() == SMALL);
    int mounted = volumes.mountedClaims().size();
    volumes.await(PersistentVolumeClaim.class, claims -> claims.size() == mounted);
  }

  @Test
  void aRestoreStartsAgainAfterWaking() {
    String spec = spec(SMALL) + "restore: {backup: b0123456789a, source: " + STORAGE + "}\n";
    operator.apply(NAME, spec);
    awaitJobs(1);

    hibernate(spec);
    awaitJobs(0);

    operator.apply(NAME, spec);
    awaitJobs(1);
  }

  @Test
  void anInvalidSpecHibernatesButDoesNotWake() {
    volumes.run(spec(SMALL));
    String invalid = spec(SMALL) + "parameters: {unknown: 1}\n";
    hibernate(invalid);

    operator.apply(NAME, invalid);

    volumes.await(ConditionType.Stalled, Reason.SpecInvalid);
    assertEquals(0, operator.pods(NAME));
  }

  @Test
  void stateInMemoryPreventsAHibernation() {
    String spec = spec(SMALL) + "durability: {mode: Ephemeral}\n";
    operator.apply(NAME, spec);
    operator.makeReady(NAME);

    operator.apply(NAME, spec + "hibernated: true");

    assertContains(volumes.await(ConditionType.Stalled, Reason.StateWouldBeLost), "items");
    assertEquals(SMALL, operator.pods(NAME));
  }

  private static String spec(int maxPods) {
    return ShardedStore.PROGRAM
        + "\ngoals: {maxPods: "
        + maxPods
        + "}\n"
        + ShardedStore.ASSUMED
        + "\n";
  }

  private void hibernate(String spec) {
    operator.apply(NAME, spec + "hibernated: true");
    volumes.await(ConditionType.Hibernated, Reason.Hibernated);
    assertEquals(List.of(), volumes.list(Pod.class));
  }

  private void awaitSchedule(boolean isSuspended) {
    volumes.await(
        CronJob.class,
        jobs -> jobs.size() == 1 && jobs.getFirst().getSpec().getSuspend() == isSuspended);
  }

  private void awaitJobs(int count) {
    operator
        .client
        .resources(Job.class)
        .inNamespace(operator.namespace)
        .informOnCondition(jobs -> jobs.size() == count)
        .orTimeout(1, TimeUnit.MINUTES)
        .join();
  }

  /** Checks the certificate that a node mounts against the CA beside it. */
  private void assertValidCertificates(Instant now) throws GeneralSecurityException {
    String name =
        volumes.list(Pod.class).getFirst().getSpec().getVolumes().stream()
            .filter(volume -> volume.getName().equals("peer-tls"))
            .map(volume -> volume.getProjected().getSources().getFirst().getSecret().getName())
            .findFirst()
            .orElseThrow();
    Secret secret =
        operator.client.secrets().inNamespace(operator.namespace).withName(name).require();
    X509Certificate leaf = certificate(secret, "tls.crt");
    X509Certificate authority = certificate(secret, "ca.crt");
    leaf.verify(authority.getPublicKey());
    assertTrue(leaf.getNotAfter().toInstant().isAfter(now));
    assertTrue(authority.getNotAfter().toInstant().isAfter(now));
  }

  private static X509Certificate certificate(Secret secret, String key)
      throws GeneralSecurityException {
    byte[] text = Base64.getDecoder().decode(Objects.requireNonNull(secret.getData().get(key)));
    return (X509Certificate)
        CertificateFactory.getInstance("X.509").generateCertificate(new ByteArrayInputStream(text));
  }
}
