package dev.dedalus.cli.running;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.dedalus.admin.backup.BackupDestination;
import dev.dedalus.admin.backup.BackupManifest;
import dev.dedalus.admin.backup.BackupWriter;
import dev.dedalus.admin.backup.BackupWriter.Coverage;
import dev.dedalus.admin.backup.LostQuorum;
import dev.dedalus.admin.failure.Causes;
import dev.dedalus.admin.plan.PlanFile;
import dev.dedalus.admin.s3.BackupStore;
import dev.dedalus.admin.s3.Lineage;
import dev.dedalus.admin.s3.S3Url;
import dev.dedalus.admin.transfer.Endpoint;
import dev.dedalus.admin.transfer.Scheduler;
import dev.dedalus.admin.transfer.TransferContext;
import dev.dedalus.cli.local.LocalLineage;
import dev.dedalus.cli.terminal.CommandException;
import dev.dedalus.cli.terminal.OutputFormat;
import dev.dedalus.cli.terminal.Terminal;
import dev.dedalus.plan.Plan;
import dev.dedalus.process.ExitStatus;
import dev.dedalus.survivor.RaftService;
import dev.dedalus.survivor.SurvivorBackup;
import dev.dedalus.survivor.SurvivorCopies;
import dev.dedalus.transfer.Backup;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine.Option;

/** The file or object that a backup is written to, and the report about it. */
public final class BackupTarget {
  @Option(
      names = {"-o", "--to"},
      paramLabel = "FILE",
      required = true,
      description =
          "File or s3://BUCKET/PATH to write. An existing one is replaced atomically once the backup is "
              + "complete. A URL that ends with / gets a new object, named by time and ID.")
  private String location = "";

  @Option(
      names = "--all-nodes",
      description =
          "Fail if any node with durable state is unavailable. By default, the backup omits the "
              + "nodes that the program can rebuild from the others.")
  private boolean allNodes;

  @Option(
      names = "--from-survivor",
      description =
          "Back up a Raft service that has lost its quorum, from the servers that still have data. "
              + "Acknowledged writes may be lost. Read docs/operate/backups.md first.")
  private boolean fromSurvivor;

  @Option(
      names = "--bump-revision",
      paramLabel = "N",
      description =
          "With --from-survivor, skip N revisions (default: "
              + SurvivorBackup.BUMP_DEFAULT
              + "). Each million "
              + "also advances the service's time by one second, so rows can expire early.")
  private Optional<Long> bump = Optional.empty();

  @Option(
      names = "--output",
      paramLabel = "FORMAT",
      description = "Output format: text (default) or json.")
  private OutputFormat output = OutputFormat.text;

  private interface Copier {
    SurvivorCopies copyTo(Path scratch) throws IOException;
  }

  private interface Upload<T> {
    T to(BackupDestination destination) throws IOException;
  }

  /** Refuses options that do not fit together. */
  public void check() throws CommandException {
    if (fromSurvivor && allNodes) {
      throw CommandException.usage("--from-survivor cannot be combined with --all-nodes");
    }
    if (bump.isPresent() && !fromSurvivor) {
      throw CommandException.usage("--bump-revision needs --from-survivor");
    }
    if (bump.filter(gap -> gap < 0 || gap > SurvivorBackup.BUMP_MAX).isPresent()) {
      throw CommandException.usage("--bump-revision must be from 0 to " + SurvivorBackup.BUMP_MAX);
    }
  }

  /** Whether the user accepts a backup that may lack acknowledged writes. */
  public boolean isFromSurvivor() {
    return fromSurvivor;
  }

  /**
   * Takes the backup.
   *
   * @param endpoints the state transfer port of each node, by name
   * @return the exit status
   * @throws CommandException if a necessary node cannot be copied, or the backup not be stored
   */
  public int take(
      String name, Plan plan, Map<String, Endpoint> endpoints, Lineage lineage, Terminal terminal)
      throws CommandException {
    BackupWriter.Taken taken;
    try {
      Coverage coverage = allNodes ? Coverage.ALL_NODES : Coverage.AVAILABLE_NODES;
      BackupWriter writer = new BackupWriter(name, plan, endpoints, context(terminal));
      taken = store(lineage, destination -> writer.take(coverage, destination));
    } catch (IOException e) {
      throw CommandException.failed("cannot back up " + name + ": " + Causes.describe(e));
    }
    warnOfOmissions(taken.contents(), terminal);
    switch (output) {
      case text -> terminal.print(text(name, taken));
      case json -> terminal.print(json(taken) + "\n");
    }
    return ExitStatus.DONE;
  }

  /** Like {@link #take}, from the running survivors of a Raft service. */
  public int takeFromSurvivors(
      String name,
      Plan plan,
      Map<String, Endpoint> endpoints,
      LostQuorum.Origin origin,
      Lineage lineage,
      Terminal terminal)
      throws CommandException {
    Copier copier =
        scratch -> SurvivorCopies.ofRunning(plan, endpoints, context(terminal), scratch);
    return takeFromCopies(name, raftService(name, plan), copier, origin, lineage, terminal);
  }

  /** Like {@link #take}, from the survivors in the data directory of a stopped Raft service. */
  public int takeFromDirectory(Path directory, Terminal terminal) throws CommandException {
    DataDirectory data = new DataDirectory(directory);
    if (!Files.exists(data.planFile())) {
      throw CommandException.input(directory + " is not a data directory of 'dedalus run'");
    }
    try {
      if (OldProcesses.isInUse(data)) {
        throw CommandException.input(
            directory + " is in use; stop its protocol, or give the protocol's name");
      }
      Plan plan = PlanFile.read(data.planFile());
      String name = plan.program().source().name();
      Copier copier =
          scratch ->
              SurvivorCopies.ofStopped(plan, data.nodes(), context(terminal).warnings(), scratch);
      LostQuorum.Origin origin = new LostQuorum.Directory(directory.toRealPath().toString());
      return takeFromCopies(
          name, raftService(name, plan), copier, origin, LocalLineage.read(directory), terminal);
    } catch (IOException unreadable) {
      throw CommandException.input(Causes.describe(unreadable));
    }
  }

  private static RaftService raftService(String name, Plan plan) throws CommandException {
    try {
      return RaftService.of(plan);
    } catch (IOException other) {
      throw CommandException.input(
          "--from-survivor cannot recover %s, because %s; restore an earlier backup instead"
              .formatted(name, other.getMessage()));
    }
  }

  private int takeFromCopies(
      String name,
      RaftService service,
      Copier copier,
      LostQuorum.Origin origin,
      Lineage lineage,
      Terminal terminal)
      throws CommandException {
    try (TemporaryDirectory scratch = TemporaryDirectory.create()) {
      scratch.deleteOnExit();
      SurvivorCopies copies = copier.copyTo(scratch.path());
      SurvivorBackup backup =
          new SurvivorBackup(
              service, copies, Instant.now(), bump.orElse(SurvivorBackup.BUMP_DEFAULT));
      BackupManifest manifest = backup.newManifest(name, origin);
      BackupWriter.Snapshots snapshots =
          (node, to) -> {
            try (TemporaryDirectory wal = new TemporaryDirectory(scratch.path().resolve("next"))) {
              backup.write(node, to, wal.path());
            }
          };
      BackupDestination.Stored stored =
          store(
              lineage,
              destination -> BackupWriter.store(manifest, service.plan(), snapshots, destination));
      BackupWriter.Taken taken = new BackupWriter.Taken(manifest, stored, copies.pauseMillis());
      SurvivorReport report = new SurvivorReport(backup.shards(), service.exchangesMessages());
      report.warnings().forEach(context(terminal).warnings());
      switch (output) {
        case text -> terminal.print(text(name, taken) + report.text());
        case json -> terminal.print(json(taken).set("sources", report.json()) + "\n");
      }
      return ExitStatus.DONE;
    } catch (IOException e) {
      throw CommandException.failed("cannot back up " + name + ": " + Causes.describe(e));
    }
  }

  private static TransferContext context(Terminal terminal) {
    return TransferContext.ofCommand(
        Scheduler.SYSTEM, warning -> terminal.errors().println("warning: " + warning));
  }

  private <T> T store(Lineage lineage, Upload<T> upload) throws IOException, CommandException {
    if (!S3Url.isUrl(location)) {
      return upload.to(Backup.to(BackupArguments.file(location)));
    }
    S3Url url = BackupArguments.url(location);
    try (BackupStore store = BackupArguments.store()) {
      return upload.to(store.destination(url, lineage, Optional.empty()));
    }
  }

  /** Prints one line for each logical node that a backup omits. */
  public static void warnOfOmissions(BackupManifest backup, Terminal terminal) {
    backup.omitted().values().stream()
        .distinct()
        .forEach(omission ->
            terminal
                .errors()
                .printf(
                    "warning: backup %s omits %s, which a restore rebuilds from its peers: %s%n",
                    backup.id(), omission.logical(), omission.reason()));
  }

  private String text(String name, BackupWriter.Taken taken) {
    int shards = taken.contents().sharding().count();
    return "%s: backup %s of %d nodes%s in %s, %,d bytes; the nodes paused for %d ms%n"
        .formatted(
            name,
            taken.contents().id(),
            taken.contents().nodes().size(),
            shards == 1 ? "" : " with " + shards + " shards",
            taken.stored().location(),
            taken.stored().bytes(),
            taken.pauseMillis());
  }

  private ObjectNode json(BackupWriter.Taken taken) {
    ObjectNode json =
        JsonNodeFactory.instance
            .objectNode()
            .put("file", taken.stored().location())
            .put("id", taken.contents().id())
            .put("taken", taken.contents().taken().toString())
            .put("nodes", taken.contents().nodes().size())
            .put("shards", taken.contents().sharding().count())
            .put("bytes", taken.stored().bytes())
            .put("stoodMillis", taken.pauseMillis());
    taken.contents().omitted().keySet().forEach(json.putArray("omitted")::add);
    return json;
  }
}
