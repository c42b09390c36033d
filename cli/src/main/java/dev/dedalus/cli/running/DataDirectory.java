package dev.dedalus.cli.running;

import dev.dedalus.admin.failure.Causes;
import dev.dedalus.admin.plan.SecretFiles;
import dev.dedalus.admin.transfer.DueRowsException;
import dev.dedalus.cli.local.LocalLineage;
import dev.dedalus.cli.local.StartRecords;
import dev.dedalus.cli.terminal.CommandException;
import dev.dedalus.cli.terminal.Terminal;
import dev.dedalus.cutover.Fence;
import dev.dedalus.placement.PhysicalNode;
import dev.dedalus.placement.Placement;
import dev.dedalus.plan.ChangedDeadlines;
import dev.dedalus.plan.Conversion;
import dev.dedalus.plan.DurableSchema;
import dev.dedalus.plan.Plan;
import dev.dedalus.plan.PlanFormatException;
import dev.dedalus.plan.PlanJson;
import dev.dedalus.plan.SchemaChange;
import dev.dedalus.storage.DeploymentMark;
import dev.dedalus.storage.StoredNode;
import dev.dedalus.transfer.Backup;
import dev.dedalus.transfer.BackupFile;
import dev.dedalus.transfer.OfflineRestore;
import dev.dedalus.value.Sha256;
import dev.dedalus.wal.DirectoryDisk;
import dev.dedalus.wal.Disk;
import dev.dedalus.wal.OwnerOnly;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The directory in which a locally running protocol stores the write-ahead log of each node and the
 * plan that wrote them.
 */
public final class DataDirectory {
  private static final String PLAN = "plan.json";
  private static final String HALF = PLAN + ".new";
  private static final String NODES = "nodes";
  private static final int PLACE_BYTES = 6;
  private static final Pattern NODES_NAME = Pattern.compile(NODES + "(-\\p{XDigit}{12})?");

  private final Path folder;

  /** Refers to a directory, which need not exist. */
  public DataDirectory(Path folder) {
    this.folder = folder.toAbsolutePath();
  }

  /** The directory with the nodes' WALs. After a migration, its name is derived from the plan. */
  public Path nodes() {
    try {
      Path moved = moved(Files.readString(folder.resolve(PLAN)));
      boolean exists = Files.isDirectory(moved) || new StartRecords(moved).exist();
      return exists ? moved : folder.resolve(NODES);
    } catch (IOException nothingYet) {
      return folder.resolve(NODES);
    }
  }

  /** The file with the plan that wrote the WALs. A new directory does not have it yet. */
  public Path planFile() {
    return folder.resolve(PLAN);
  }

  /** Derives the WAL directory from the plan file's content, so that both change atomically. */
  private Path moved(String plan) {
    return folder.resolve(NODES + "-" + Sha256.hex(plan, PLACE_BYTES));
  }

  /**
   * The WAL directories of all nodes, including the missing directories of nodes that have started.
   * If this directory belongs to a single node, it is the only result.
   */
  public List<Path> logs() throws CommandException {
    if (!Files.isDirectory(folder)) {
      throw CommandException.usage("the directory " + folder + " does not exist");
    }
    Path nodes = nodes();
    if (!Files.isDirectory(nodes) && !new StartRecords(nodes).exist()) {
      return List.of(folder);
    }
    try (Stream<Path> present = Files.isDirectory(nodes) ? Files.list(nodes) : Stream.empty()) {
      Path file = folder.resolve(PLAN);
      List<String> started =
          Files.exists(file) ? started(PlanJson.read(Files.readString(file))) : List.of();
      return Stream.concat(present, started.stream().map(nodes::resolve))
          .distinct()
          .sorted()
          .toList();
    } catch (PlanFormatException e) {
      throw CommandException.input("cannot read " + folder.resolve(PLAN) + ": " + e.getMessage());
    } catch (IOException e) {
      throw CommandException.failed("cannot read " + nodes + ": " + e);
    }
  }

  /**
   * The nodes of the recorded plan that have had a WAL. WALs without records come from an earlier
   * release, a restore or a migration, and then all nodes count as started.
   */
  private List<String> started(Plan stored) throws IOException {
    Path nodes = nodes();
    StartRecords records = new StartRecords(nodes);
    List<String> all = Backup.nodes(stored).stream().map(PhysicalNode::name).toList();
    if (records.exist()) {
      return all.stream().filter(records::hasStarted).toList();
    }
    for (String node : all) {
      if (new StoredNode(nodes.resolve(node)).hasWal()) {
        return all;
      }
    }
    // The first run creates the records before the identity, so they were deleted with the WALs.
    return new DeploymentMark(folder).read().isPresent() ? all : List.of();
  }

  /** Returns a node of the recorded plan that has lost its state and has not recovered. */
  Optional<String> lostNode(Plan stored) throws IOException {
    for (String name : started(stored)) {
      StoredNode node = new StoredNode(nodes().resolve(name));
      if (!node.hasWal() || node.recordedLoss().isPresent()) {
        return Optional.of(name);
      }
    }
    return Optional.empty();
  }

  /** Refuses a migration that would pass a lost node's state on as an intact one. */
  private void requireNoLoss(Plan stored) throws IOException, CommandException {
    Optional<String> lost = lostNode(stored);
    if (lost.isPresent()) {
      throw CommandException.input(
          ("cannot migrate %s to another plan, because %s has lost its durable state and has not"
                  + " recovered. Run the recorded plan %s on this directory until all nodes are"
                  + " ready, and try again.")
              .formatted(folder, lost.get(), folder.resolve(PLAN)));
    }
  }

  /**
   * Prepares the directory for a plan. If it holds the WALs of a plan with other nodes, they are
   * migrated offline to the nodes of this plan.
   *
   * @param discard relations whose rows may be lost if the new program no longer keeps them
   * @throws CommandException if other rows would be lost, or the directory cannot be read or
   *     written
   */
  public void prepare(Plan wanted, Discards discard, Terminal terminal) throws CommandException {
    Path file = folder.resolve(PLAN);
    try {
      if (!Files.exists(file)) {
        begin(wanted);
        new StartRecords(nodes()).add(List.of());
        return;
      }
      Plan stored = PlanJson.read(Files.readString(file));
      requireNodes(stored);
      UsedDiscards permissions = permissions(discard);
      if (stored.nodesHash().equals(wanted.nodesHash())) {
        new StartRecords(nodes()).add(started(stored));
        return;
      }
      SchemaChange change = change(stored, wanted);
      Optional<String> refusal =
          permissions.refusal(stored, wanted).or(() -> change.resize().map(_ -> onlyLive()));
      if (refusal.isPresent()) {
        throw CommandException.input(
            "cannot migrate the data in " + folder + " to the new plan: " + refusal.get());
      }
      requireNoLoss(stored);
      migrate(
          stored,
          wanted,
          ChangedDeadlines.since(stored.program())
              .addTo(change.conversion(), wanted.program(), permissions.permitted()),
          terminal);
      permissions.record(stored, wanted);
      new StartRecords(nodes()).add(started(wanted));
      String cause =
          stored.programText().equals(wanted.programText())
              ? ""
              : ", because the program or its library revision has changed";
      terminal.errors().println("migrated the data in " + folder + " to the new plan" + cause);
    } catch (DueRowsException e) {
      throw CommandException.input(
          "cannot migrate the data in " + folder + " to the new plan: " + e.getMessage());
    } catch (PlanFormatException e) {
      throw CommandException.input(file + " is not a valid plan: " + e.getMessage());
    } catch (IOException e) {
      throw CommandException.failed("cannot use " + folder + ": " + Causes.describe(e));
    }
  }

  /**
   * Lets the stopped nodes of the recorded plan run again after a cutover that has not committed.
   */
  void removeFences(Plan recorded) throws CommandException {
    try {
      for (PhysicalNode node : Backup.nodes(recorded)) {
        Fence.remove(nodes().resolve(node.name()));
      }
    } catch (IOException e) {
      throw CommandException.failed("cannot use " + folder + ": " + Causes.describe(e));
    }
  }

  /** Returns what a migration of this directory may discard. */
  UsedDiscards permissions(Discards discards) throws IOException {
    return new UsedDiscards(folder, discards);
  }

  private String onlyLive() {
    return ("only a live migration can change the number of logical nodes; run the recorded plan %s"
            + " on this directory, and then use dedalus apply")
        .formatted(planFile());
  }

  /** Determines how a migration between two plans affects the durable state. */
  public static SchemaChange change(Plan from, Plan to) {
    return SchemaChange.between(
        DurableSchema.of(from.placement()), DurableSchema.of(to.placement()));
  }

  /** Refuses to start empty beside WALs that the plan file no longer leads to. */
  private void requireNodes(Plan stored) throws IOException, CommandException {
    List<Path> others = otherNodes();
    if (!Files.isDirectory(nodes()) && !others.isEmpty() && !Backup.nodes(stored).isEmpty()) {
      throw CommandException.input(
          ("%s does not belong to the WALs in %s. The file was edited or replaced, and their"
                  + " directory is named after its exact content. Put the original file back.")
              .formatted(folder.resolve(PLAN), others.getFirst()));
    }
  }

  /** The WAL directories of other plans than the recorded one. */
  private List<Path> otherNodes() throws IOException {
    Path current = nodes();
    try (Stream<Path> all = Files.list(folder)) {
      return all.filter(path -> NODES_NAME.matcher(path.getFileName().toString()).matches())
          .filter(path -> !path.equals(current))
          .sorted()
          .toList();
    }
  }

  /** Migrates the WALs offline. Replacing the plan file switches from the old WALs to the new. */
  private void migrate(Plan from, Plan to, Conversion conversion, Terminal terminal)
      throws IOException {
    Path before = nodes();
    try (Disk disk = DirectoryDisk.take(folder);
        AlignedCopy aligned = alignedCopy(terminal)) {
      Placement placement = SecretFiles.load(to, System.getenv()).placement();
      Generation next = next(to);
      new OfflineRestore(
              aligned.of(from, before, to.program()), placement, to.nodesHash(), conversion)
          .write(next.nodes());
      write(next.planText(), disk);
    }
    delete(before);
  }

  /** Deletes what an interrupted attempt has left. The caller must have locked this directory. */
  private AlignedCopy alignedCopy(Terminal terminal) throws IOException {
    TemporaryDirectory scratch = new TemporaryDirectory(folder.resolve("aligning"));
    scratch.close();
    return new AlignedCopy(scratch, terminal);
  }

  /**
   * The target of a migration.
   *
   * @param planText the content of the plan file that makes it the current generation
   * @param nodes the directory for its WALs
   */
  record Generation(String planText, Path nodes) {}

  /**
   * Chooses an empty place for the next plan's WALs. The current plan's nodes can keep running.
   *
   * @throws IOException if the leftovers of an earlier attempt cannot be deleted
   */
  Generation next(Plan plan) throws IOException {
    String text = PlanJson.write(plan);
    // The recorded plan can be the next one, while a plan with other routers runs on its WALs.
    if (text.equals(Files.readString(folder.resolve(PLAN)))) {
      text += "\n";
    }
    Generation next = new Generation(text, moved(text));
    delete(next.nodes());
    return next;
  }

  /**
   * Commits a migration. After a failure, only {@link #isCurrent} tells whether it has committed.
   */
  void commit(Generation next) throws IOException {
    try (Disk disk = DirectoryDisk.take(folder)) {
      write(next.planText(), disk);
    }
  }

  /** Whether the plan file leads to this generation's WALs. */
  boolean isCurrent(Generation generation) throws IOException {
    return generation.planText().equals(Files.readString(folder.resolve(PLAN)));
  }

  /**
   * Deletes a directory of WALs.
   *
   * @throws IOException if the plan file leads to these WALs, or they cannot be deleted
   */
  void delete(Path wals) throws IOException {
    Path recorded = moved(Files.readString(folder.resolve(PLAN)));
    if (wals.equals(recorded)) {
      throw new IOException(wals + " holds the WALs of the recorded plan");
    }
    new TemporaryDirectory(new StartRecords(wals).directory()).close();
    new TemporaryDirectory(wals).close();
  }

  /**
   * Restores a backup into this directory, for the nodes of a plan.
   *
   * @throws CommandException if the directory is not empty, the backup does not fit the program, or
   *     files cannot be read or written
   */
  public void restore(BackupSource source, Plan plan, Collection<String> discard, Terminal terminal)
      throws CommandException {
    try (BackupFile backup = source.open();
        Disk disk = DirectoryDisk.take(folder)) {
      requireEmpty(disk);
      Conversion conversion = backup.archive().conversionTo(plan.program(), discard);
      Placement placement = SecretFiles.load(plan, System.getenv()).placement();
      try (AlignedCopy aligned = alignedCopy(terminal)) {
        new OfflineRestore(
                aligned.of(backup, plan.program()), placement, plan.nodesHash(), conversion)
            .write(nodes());
      } catch (IOException e) {
        new TemporaryDirectory(nodes()).close();
        throw e;
      }
      Files.writeString(folder.resolve(LocalLineage.RESTORED_FROM), backup.contents().id() + "\n");
      write(PlanJson.write(plan), disk);
      BackupTarget.warnOfOmissions(backup.contents(), terminal);
    } catch (IOException e) {
      throw CommandException.input(Causes.describe(e));
    }
  }

  /**
   * Deletes the directory, which must be one that no user has chosen. An interruption leaves all of
   * its data or none.
   *
   * @throws CommandException if a node runs on it, or it cannot be deleted
   */
  public void reset() throws CommandException {
    TemporaryDirectory removed =
        new TemporaryDirectory(folder.resolveSibling(folder.getFileName() + ".deleted"));
    try (removed) {
      if (OldProcesses.isInUse(this)) {
        throw CommandException.input(folder + " is in use; stop its protocol before you reset it");
      }
      removed.close();
      if (Files.exists(folder)) {
        Files.move(folder, removed.path(), StandardCopyOption.ATOMIC_MOVE);
      }
    } catch (IOException e) {
      throw CommandException.failed("cannot delete " + folder + ": " + Causes.describe(e));
    }
  }

  /** Writes the plan before any WAL exists, because the WALs cannot be read without it. */
  private void begin(Plan plan) throws IOException, CommandException {
    try (Disk disk = DirectoryDisk.take(folder)) {
      disk.delete(HALF);
      requireEmpty(disk);
      write(PlanJson.write(plan), disk);
    }
  }

  private void requireEmpty(Disk disk) throws IOException, CommandException {
    if (!disk.names().isEmpty()) {
      throw CommandException.input(
          folder
              + (disk.names().contains(PLAN)
                  ? " already contains a protocol's data"
                  : " is not empty, and contains no plan")
              + "; use a new or empty directory");
    }
  }

  /** Replaces the plan file. The program's parameters in it may be cryptographic keys. */
  private void write(String plan, Disk disk) throws IOException {
    disk.delete(HALF);
    OwnerOnly.createFile(folder.resolve(HALF));
    try (Disk.DiskFile half = disk.open(HALF)) {
      half.write(ByteBuffer.wrap(plan.getBytes(StandardCharsets.UTF_8)), 0);
      half.force();
    }
    disk.rename(HALF, PLAN);
    disk.force();
  }

  /** Returns the path of the directory. */
  @Override
  public String toString() {
    return folder.toString();
  }
}
