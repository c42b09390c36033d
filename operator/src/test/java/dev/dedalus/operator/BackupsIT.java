package dev.dedalus.operator;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.admin.s3.Lineage;
import dev.dedalus.crds.manifest.ManifestReader;
import dev.dedalus.crds.resource.ProtocolResource;
import dev.dedalus.crds.resource.SurvivorOrigin;
import dev.dedalus.crds.status.BackupStatus;
import dev.dedalus.crds.status.ConditionType;
import dev.dedalus.crds.status.ProtocolStatus;
import dev.dedalus.crds.status.Reason;
import dev.dedalus.operator.build.ObjectLabels;
import dev.dedalus.operator.job.JobResult;
import dev.dedalus.operator.job.JobTask;
import dev.dedalus.testcluster.NeedsCluster;
import dev.dedalus.testcluster.TestCluster;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.authorization.v1.SubjectAccessReview;
import io.fabric8.kubernetes.api.model.authorization.v1.SubjectAccessReviewBuilder;
import io.fabric8.kubernetes.api.model.batch.v1.CronJob;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.fabric8.kubernetes.api.model.batch.v1.JobBuilder;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Scheduled backups and restores with an API server, its controllers, and an operator that has only
 * its chart's permissions. No pod runs, so the test ends the Jobs' pods.
 */
@NeedsCluster
@Tag("slow-operator")
class BackupsIT {
  private static final String NAME = VolumeFixture.NAME;
  private static final String ID = "b0123456789a";
  private static final String STORAGE =
      "{url: 's3://backups/$(HOME)/', endpoint: 'https://store.invalid', secretName: s3}";

  private VolumeFixture volumes;
  private OperatorFixture operator;
  private TestCluster cluster;

  @BeforeEach
  void start(TestCluster cluster) {
    this.cluster = cluster;
    volumes = new VolumeFixture(cluster, "backups");
    operator = volumes.operator;
  }

  @AfterEach
  void stop() {
    volumes.close();
  }

  private static String spec(String more) {
    return ShardedStore.PROGRAM + "\ngoals: {maxPods: " + ShardedStore.SMALL + "}\n" + more;
  }

  private static String backup(String schedule) {
    return "backup: {schedule: '" + schedule + "', destination: " + STORAGE + "}\n";
  }

  private static JobResult stored(int shards, List<String> omitted) {
    return new JobResult(
        new JobResult.Backup(ID, "s3://backups/x", 1_234, shards, omitted, null), null);
  }

  @Test
  void theResultsOfScheduledBackupsReachTheStatus() throws Exception {
    volumes.run(spec(""));
    Map<String, String> pods = volumes.podUids();
    operator.apply(NAME, spec(backup("0 0 29 2 *")));
    volumes.await(CronJob.class, all -> all.size() == 1);
    operator.await(
        NAME,
        protocol ->
            protocol.getStatus().condition(ConditionType.LastBackupSucceeded).stream()
                .anyMatch(one -> one.reason().equals(Reason.NoBackupYet.name())));
    assertEquals("yes", can("create", "pods/store-store-0-0", "portforward"));
    assertEquals("no", can("create", "pods/store-router-0", "portforward"));
    assertEquals("no", can("create", "configmaps"));

    kubectl("create", "job", "first", "--from=cronjob/store-backup");
    finish(awaitPod(JobTask.BACKUP, "first"), 0, stored(1, List.of("store[1]")));
    BackupStatus.Success success =
        awaitBackup(status -> status.lastSuccess() != null).lastSuccess();
    assertEquals(
        new BackupStatus.Success(
            Objects.requireNonNull(success).time(),
            "first",
            ID,
            "s3://backups/x",
            1_234L,
            List.of("store[1]")),
        success);
    operator.awaitEvent("BackupOmitsNodes", "store[1]");
    operator.await(NAME, ConditionType.LastBackupSucceeded, Reason.LastBackupSucceeded);

    failWithoutRetries("second", "answered 403");
    BackupStatus failed = awaitBackup(status -> status.lastFailure() != null);
    assertEquals(success, failed.lastSuccess());
    assertTrue(operator.warnings(NAME, "BackupFailed").contains("Job second: answered 403"));
    ProtocolStatus reported = operator.protocol(NAME).getStatus();
    assertEquals(
        "False", reported.condition(ConditionType.LastBackupSucceeded).orElseThrow().status());
    assertTrue(reported.trueCondition(ConditionType.Ready).isPresent());

    operator.apply(NAME, spec(""));
    volumes.await(CronJob.class, List::isEmpty);
    operator.await(NAME, protocol -> protocol.getStatus().backup() == null);
    assertEquals(
        Optional.empty(),
        operator.protocol(NAME).getStatus().condition(ConditionType.LastBackupSucceeded));
    assertNull(
        operator
            .client
            .rbac()
            .roles()
            .inNamespace(operator.namespace)
            .withName("store-backup")
            .get());
    assertEquals(pods, volumes.podUids());
  }

  @Test
  void aScheduleThatNeverFiresIsInvalidAndStopsNoPod() {
    String leapDay = backup("0 3 29 2 *").replace("{schedule", "{timeZone: Asia/Tokyo, schedule");
    volumes.run(spec(leapDay));
    Map<String, String> pods = volumes.podUids();
    String next = awaitBackup(status -> status.nextScheduleTime() != null).nextScheduleTime();
    assertTrue(String.valueOf(next).endsWith("-02-28T18:00:00Z"), next);

    operator.apply(NAME, spec(backup("0 3 31 2 *")));
    String message = operator.await(NAME, ConditionType.Stalled, Reason.SpecInvalid).message();
    assertTrue(message.contains("spec.backup.schedule matches no date"), message);
    assertEquals(next, awaitBackup(_ -> true).nextScheduleTime());

    // An earlier operator has accepted this schedule, and has written it to the CronJob.
    operator.stopOperator();
    kubectl("patch", "cronjob", "store-backup", "--patch={\"spec\":{\"schedule\":\"0 3 31 2 *\"}}");
    operator.startOperator();
    operator.await(NAME, protocol -> protocol.getStatus().backup() == null);
    assertEquals(pods, volumes.podUids());

    operator.apply(NAME, spec(leapDay));
    awaitBackup(status -> status.nextScheduleTime() != null);
    operator.apply(NAME, spec(leapDay.replace("{timeZone", "{suspend: true, timeZone")));
    operator.await(NAME, protocol -> protocol.getStatus().backup() == null);
    operator.await(NAME, ConditionType.Ready, Reason.AllReady);
    assertEquals(pods, volumes.podUids());
  }

  @Test
  void aRefusedCronJobIsAFailure() {
    limit("count/cronjobs.batch", "0");
    operator.apply(NAME, spec(backup("0 0 29 2 *")));
    BackupStatus status = awaitBackup(current -> current.lastFailure() != null);
    String message = Objects.requireNonNull(status.lastFailure()).message();
    assertTrue(message.contains("exceeded quota"), message);
    assertEquals(message, status.waitingFor());
  }

  @Test
  void aQuotaThatRejectsAJobsPodIsQuotedAndTheLimitOfThePodsSatisfiesIt() throws Exception {
    limit("limits.cpu", "40");
    String restore = "restore: {backup: latest, source: " + STORAGE + "}\n";
    operator.apply(NAME, spec(restore));
    operator.await(
        NAME,
        protocol ->
            String.valueOf(protocol.getStatus().restore())
                .matches(".*must specify limits.cpu.*set spec.restore.resources.*"));

    operator.apply(NAME, spec(restore + "pods: {resources: {limits: {cpu: 2, memory: 200Mi}}}"));
    assertEquals(
        Map.of("cpu", new Quantity("2"), "memory", new Quantity("512Mi")),
        awaitPod(JobTask.RESOLVE, "secretName")
            .getSpec()
            .getContainers()
            .getFirst()
            .getResources()
            .getLimits());
  }

  @Test
  void aBackupThatTimesOutWithoutAPodQuotesTheRejection() throws Exception {
    limit("limits.cpu", "40");
    operator.apply(NAME, spec(backup("0 0 29 2 *")));
    volumes.await(CronJob.class, all -> all.size() == 1);
    kubectl("create", "job", "first", "--from=cronjob/store-backup");
    awaitBackup(status -> String.valueOf(status.waitingFor()).contains("spec.backup.resources"));
    kubectl("patch", "job", "first", "--patch={\"spec\":{\"activeDeadlineSeconds\":1}}");
    awaitBackup(status -> String.valueOf(status.lastFailure()).matches(".*deadline.*limits.cpu.*"));
  }

  @Test
  void aJobWithAWebIdentityMountsATokenAndNoSecret() throws Exception {
    String role = "webIdentity: {roleArn: backups, stsEndpoint: 'https://sts.invalid'}";
    operator.apply(
        NAME,
        spec("restore: {backup: latest, source: " + STORAGE.replace("secretName: s3", role) + "}"));
    PodSpec pod = awaitPod(JobTask.RESOLVE, "roleArn").getSpec();
    assertTrue(pod.getVolumes().stream().allMatch(volume -> volume.getSecret() == null));
    var token =
        pod.getVolumes().getFirst().getProjected().getSources().getFirst().getServiceAccountToken();
    assertEquals("sts.amazonaws.com", token.getAudience());
    assertEquals(
        "/etc/dedalus/identity/token",
        pod.getContainers().getFirst().getVolumeMounts().getFirst().getMountPath()
            + "/"
            + token.getPath());
  }

  /** Creates a quota, and waits until it is enforced. */
  private void limit(String resource, String amount) {
    kubectl("create", "quota", "limit", "--hard=" + resource + "=" + amount);
    kubectl("wait", "quota/limit", "--for=jsonpath={.status.used}", "--timeout=120s");
  }

  @Test
  void theCheckOfSchedulesAgreesWithTheApiServer() {
    List<String> items =
        List.of(
            "0", "7", "13", "24", "60", "?", "*/0", "*/90", "*-3", "3/2", "5-1", "1-2-3", "1,,2",
            "1-", "/2", "1/2/3", "Mon-FRI", "sat-sun", "dec", "L", "06");
    for (int field = 0; field < 5; field++) {
      for (String item : items) {
        requireAgreement("* ".repeat(field) + item + " *".repeat(4 - field), "Etc/UTC");
      }
    }
    List.of("@midnight", "@annually", "@reboot", "@every")
        .forEach(macro -> requireAgreement(macro, "UTC"));
    List.of(
            "Europe/Berlin",
            "Europe/Berln",
            "Local",
            "EST",
            "PST",
            "GMT+0",
            "GMT+1",
            "SystemV/EST5")
        .forEach(zone -> requireAgreement("@daily", zone));
  }

  private void requireAgreement(String schedule, String zone) {
    String manifest =
        """
        apiVersion: dedalus.dev/v1alpha1
        kind: DedalusProtocol
        metadata: {name: store}
        spec:
          program: {library: kv}
          backup: {schedule: '%s', timeZone: '%s', destination: %s}
        """
            .formatted(schedule, zone, STORAGE);
    assertEquals(
        isAccepted(schedule, zone),
        ManifestReader.read("store.yaml", manifest).problems().isEmpty(),
        schedule + " in " + zone);
  }

  private boolean isAccepted(String schedule, String zone) {
    String cronJob =
        """
        apiVersion: batch/v1
        kind: CronJob
        metadata: {name: trial}
        spec:
          schedule: '%s'
          timeZone: '%s'
          jobTemplate: {spec: {template: {spec: {restartPolicy: Never, containers: [{name: a, image: a}]}}}}
        """
            .formatted(schedule, zone);
    try {
      operator.client.resource(cronJob).inNamespace(operator.namespace).dryRun().create();
      return true;
    } catch (KubernetesClientException refused) {
      assertEquals(422, refused.getCode(), refused::toString);
      return false;
    }
  }

  private void failWithoutRetries(String name, String problem) throws Exception {
    var template = volumes.list(CronJob.class).getFirst().getSpec().getJobTemplate();
    template.getMetadata().setName(name);
    template.getSpec().setBackoffLimit(0);
    operator
        .client
        .resource(
            new JobBuilder()
                .withMetadata(template.getMetadata())
                .withSpec(template.getSpec())
                .build())
        .inNamespace(operator.namespace)
        .create();
    finish(awaitPod(JobTask.BACKUP, name), 1, new JobResult(null, problem));
  }

  @Test
  void aRestoreFindsItsBackupOnceAndWaitsForEnoughShards() throws Exception {
    String restore = "restore: {backup: latest, source: " + STORAGE + "}\n";
    operator.apply(NAME, spec(restore + backup("0 0 29 2 *")));
    finish(awaitPod(JobTask.RESOLVE, "secretName"), 1, new JobResult(null, "there is no backup"));
    operator.awaitEvent("RestoreFailed", "there is no backup");
    startUnready("store-store-0-0");
    operator.await(
        NAME,
        protocol ->
            String.valueOf(protocol.getStatus().waitingFor()).contains("there is no backup"));
    assertTrue(volumes.list(CronJob.class).getFirst().getSpec().getSuspend());

    operator.apply(NAME, spec(restore.replace("$(HOME)", "other") + backup("0 0 29 2 *")));
    finish(awaitPod(JobTask.RESOLVE, "other"), 0, stored(4, List.of()));
    Pod sender = awaitPod(JobTask.RESTORE, ID);
    ProtocolResource protocol = operator.protocol(NAME);
    assertEquals(4, protocol.getStatus().shards());
    assertTrue(settings(sender).contains("\"plan\":\"" + protocol.getStatus().activePlan() + "\""));
    assertEquals("yes", can("create", "configmaps"));
    volumes.await(
        Pod.class,
        pods ->
            pods.stream()
                .anyMatch(pod ->
                    pod.getSpec().getContainers().getFirst().getArgs().contains("latestbackup")));

    assertEquals(List.of(), sender.getSpec().getInitContainers());
    finish(sender, 1, new JobResult(null, null, "replica[1] lags"));
    Pod aligning = awaitPod(JobTask.RESTORE, ID);
    assertEquals(
        List.of("download", "align"),
        aligning.getSpec().getInitContainers().stream().map(Container::getName).toList());
    assertFalse(operator.warnings(NAME, "RestoreFailed").contains("backoff limit"));
    finish(aligning, 0, stored(4, List.of()));
    operator.awaitEvent("Restored", ID);
    volumes.await(CronJob.class, all -> !all.getFirst().getSpec().getSuspend());
    volumes.await(Job.class, List::isEmpty);
    assertEquals("no", can("create", "configmaps"));
    assertEquals(ID, Objects.requireNonNull(operator.protocol(NAME).getStatus().restore()).id());
  }

  @Test
  void aBackupFromSurvivorsIsSentOnlyAfterTheirProtocolHasStopped() throws Exception {
    operator.apply("old", spec("paused: true"));
    String uid = operator.protocol("old").getMetadata().getUid();
    operator.apply(NAME, spec("restore: {backup: latest, source: " + STORAGE + "}"));
    SurvivorOrigin origin = new SurvivorOrigin(ID, operator.namespace, "old", uid);
    finish(
        awaitPod(JobTask.RESOLVE, "secretName"),
        0,
        new JobResult(new JobResult.Backup(ID, "s3://backups/x", 1, 1, List.of(), origin), null));
    ProtocolResource waiting =
        operator.await(
            NAME,
            protocol ->
                String.valueOf(protocol.getStatus().restore()).contains("hibernate or delete it"));
    assertNull(Objects.requireNonNull(waiting.getStatus().restore()).id());

    kubectl("delete", "ded/old");
    awaitPod(JobTask.RESTORE, ID);
    ProtocolResource restored = operator.protocol(NAME);
    assertEquals(restored.getMetadata().getUid(), restored.getStatus().deployment());
    assertEquals(Lineage.of(restored.getMetadata().getUid(), Optional.of(ID)), restored.lineage());
  }

  private BackupStatus awaitBackup(Predicate<BackupStatus> condition) {
    return Objects.requireNonNull(
        operator
            .await(
                NAME,
                protocol ->
                    Optional.ofNullable(protocol.getStatus().backup())
                        .filter(condition)
                        .isPresent())
            .getStatus()
            .backup());
  }

  private static String settings(Pod pod) {
    return pod.getSpec().getContainers().getFirst().getEnv().getFirst().getValue();
  }

  /** Waits for a Job's pending pod whose name or settings contain a text. */
  private Pod awaitPod(JobTask task, String text) throws Exception {
    Predicate<Pod> isWanted =
        pod ->
            pod.getStatus().getPhase().equals("Pending")
                && pod.getSpec().getContainers().getFirst().getArgs().equals(List.of(task.name()))
                && (pod.getMetadata().getName() + settings(pod)).contains(text);
    return operator
        .client
        .pods()
        .inNamespace(operator.namespace)
        .withLabel(ObjectLabels.BACKUP_OF, NAME)
        .informOnCondition(pods -> pods.stream().anyMatch(isWanted))
        .get(2, TimeUnit.MINUTES)
        .stream()
        .filter(isWanted)
        .findFirst()
        .orElseThrow();
  }

  private void finish(Pod pod, int exitCode, JobResult result) {
    operator
        .client
        .resource(pod)
        .editStatus(current ->
            new PodBuilder(current)
                .editStatus()
                .withPhase(exitCode == 0 ? "Succeeded" : "Failed")
                .addNewContainerStatus()
                .withName("backup")
                .withNewState()
                .withNewTerminated()
                .withExitCode(exitCode)
                .withMessage(result.toJson())
                .endTerminated()
                .endState()
                .endContainerStatus()
                .endStatus()
                .build());
  }

  private void startUnready(String name) {
    volumes.await(
        Pod.class, pods -> pods.stream().anyMatch(pod -> VolumeFixture.name(pod).equals(name)));
    operator
        .client
        .pods()
        .inNamespace(operator.namespace)
        .withName(name)
        .editStatus(pod ->
            new PodBuilder(pod)
                .editStatus()
                .addNewContainerStatus()
                .withName("node")
                .withStarted(true)
                .withReady(false)
                .endContainerStatus()
                .endStatus()
                .build());
  }

  /** Asks the API server whether the Jobs' ServiceAccount has a permission. */
  private String can(String verb, String resource, String... subresource) {
    String[] object = (resource + "/").split("/", -1);
    SubjectAccessReview review =
        new SubjectAccessReviewBuilder()
            .withNewSpec()
            .withUser("system:serviceaccount:" + operator.namespace + ":store-backup")
            .withNewResourceAttributes()
            .withNamespace(operator.namespace)
            .withVerb(verb)
            .withResource(object[0])
            .withName(object[1])
            .withSubresource(String.join("", subresource))
            .endResourceAttributes()
            .endSpec()
            .build();
    return operator
            .client
            .authorization()
            .v1()
            .subjectAccessReview()
            .create(review)
            .getStatus()
            .getAllowed()
        ? "yes"
        : "no";
  }

  private void kubectl(String... arguments) {
    List<String> all = new ArrayList<>(List.of("--namespace", operator.namespace));
    all.addAll(List.of(arguments));
    cluster.kubectl(all.toArray(String[]::new));
  }
}
