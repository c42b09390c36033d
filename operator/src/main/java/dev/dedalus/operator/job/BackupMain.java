package dev.dedalus.operator.job;

import dev.dedalus.admin.failure.Causes;
import dev.dedalus.admin.s3.BackupStore;
import dev.dedalus.admin.transfer.DataNetwork;
import dev.dedalus.admin.transfer.Scheduler;
import dev.dedalus.admin.transfer.TransferContext;
import dev.dedalus.admin.transfer.TransferProtocol;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.Optional;

/** The main class of a Job's container. Its only argument is a {@link JobTask}. */
public final class BackupMain {
  /** The default path of a container's termination message. */
  private static final Path RESULT = Path.of("/dev/termination-log");

  /** The backup that {@link JobTask#DOWNLOAD} leaves in the pod's temporary directory. */
  public static final String DOWNLOADED = "/tmp/downloaded.backup";

  /** That backup with aligned replicas. {@link JobTask#RESTORE} sends it if it exists. */
  public static final String ALIGNED = "/tmp/aligned.backup";

  private BackupMain() {}

  /** Runs the task, and exits with status 1 if it fails. */
  public static void main(String[] arguments) throws IOException {
    JobResult result;
    int status;
    try (ApiRequests api = ApiRequests.open(Config.autoConfigure(null), ApiRequests.TIMEOUT)) {
      result =
          run(
              JobTask.valueOf(arguments[0]),
              api,
              JobSettings.parse(System.getenv().getOrDefault(JobSettings.VARIABLE, "")),
              Path.of(JobSettings.SECRET_DIRECTORY));
      status = result.misalignment() == null ? 0 : 1;
    } catch (IOException | KubernetesClientException failed) {
      result = new JobResult(null, Causes.describe(failed));
      status = 1;
    } catch (RuntimeException defect) {
      defect.printStackTrace();
      result = new JobResult(null, "internal error: " + defect + "; see the log of the Job's pod");
      status = 1;
    }
    System.out.println(result.toJson());
    Files.writeString(RESULT, result.toJson());
    System.exit(status);
  }

  private static TransferContext context() throws IOException {
    DataNetwork network =
        JobNetwork.create(
            new InetSocketAddress(TransferProtocol.DATA_PORT),
            Optional.ofNullable(System.getenv(JobNetwork.ADDRESS_VARIABLE)));
    return new TransferContext(
        Scheduler.SYSTEM,
        Optional.of(network),
        warning -> System.err.println("warning: " + warning));
  }

  /**
   * Runs a task.
   *
   * @param secret the directory with the keys of the storage's Secret
   */
  private static JobResult run(JobTask task, ApiRequests api, JobSettings settings, Path secret)
      throws IOException {
    JobCluster cluster = new JobCluster(api, settings);
    if (task == JobTask.BACKUP) {
      try (BackupStore store = settings.store(secret)) {
        return new BackupRun(cluster, store, context()).run();
      }
    }
    Path download = Files.createTempFile("dedalus-", ".backup");
    try {
      RestoreRun run =
          new RestoreRun(cluster, Objects.requireNonNull(settings.restore()), secret, download);
      JobResult result =
          task == JobTask.RESTORE ? run.restore(Path.of(ALIGNED), context()) : run.resolve();
      if (task == JobTask.DOWNLOAD) {
        Files.move(download, Path.of(DOWNLOADED));
      }
      return result;
    } finally {
      Files.deleteIfExists(download);
    }
  }
}
