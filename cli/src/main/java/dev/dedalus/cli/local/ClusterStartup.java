package dev.dedalus.cli.local;

import dev.dedalus.admin.cutover.ControlGroup;
import dev.dedalus.admin.cutover.ControlProtocol;
import dev.dedalus.admin.health.ProgressStatus;
import dev.dedalus.admin.health.Readiness;
import dev.dedalus.admin.transfer.Scheduler;
import dev.dedalus.process.PortAnnouncement;
import java.io.EOFException;
import java.io.IOException;
import java.net.ServerSocket;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Predicate;

/**
 * Starts all processes, collects their announcements, writes the address file and waits until they
 * are ready.
 */
final class ClusterStartup {
  /** The time after which the listener is told that processes are not ready yet. */
  static final long PATIENT_NANOS = TimeUnit.SECONDS.toNanos(3);

  private static final int EXIT_SECONDS_MAX = 5;
  private static final int ANSWER_MILLIS_MAX = 1_000;
  private static final long POLL_NANOS = TimeUnit.MILLISECONDS.toNanos(20);

  private final LocalOptions options;
  private final RunDirectory directory;
  private final ClusterListener listener;
  private long deadlineNanos;
  private final ProcessCommand command;
  private final SortedMap<String, ChildProcess> children;

  /**
   * Prepares a start.
   *
   * @param children receives, by name, every process that was started, also if the start fails
   */
  ClusterStartup(
      LocalOptions options,
      RunDirectory directory,
      ProcessCommand command,
      ClusterListener listener,
      SortedMap<String, ChildProcess> children) {
    this.options = options;
    this.directory = directory;
    this.command = command;
    this.listener = listener;
    this.children = children;
    this.deadlineNanos = System.nanoTime() + options.startMax().toNanos();
  }

  /** Runs the start; returns what each process has announced, by name. */
  SortedMap<String, PortAnnouncement> run(ReservedPorts reserved)
      throws LocalClusterException, IOException {
    directory.writeDeployment(options.data().orElseGet(directory::data));
    Optional<MigrationSource> migration = options.takeover();
    if (migration.isPresent()) {
      startBeside(migration.get());
    } else {
      requireFreePorts();
      start(name -> true);
    }
    SortedMap<String, PortAnnouncement> announcements = awaitAnnouncements();
    for (PortAnnouncement process : announcements.values()) {
      reserved.add(process, options.clientAddress());
    }
    recordStarts(announcements.values());
    SortedMap<String, String> addresses = new TreeMap<>();
    announcements.forEach(
        (name, announcement) -> addresses.put(name, "127.0.0.1:" + announcement.port()));
    directory.writeAddresses(addresses);
    if (migration.isPresent()) {
      if (migration.get().hasTraffic()) {
        ControlGroup.warmUp(
            TransferPorts.ofControl(directory.plan(), announcements, _ -> true), Scheduler.SYSTEM);
      }
      migration
          .get()
          .cutOver(
              options.routers().stream()
                  .map(name -> Objects.requireNonNull(addresses.get(name)))
                  .toList());
      admitClients(announcements);
    }
    awaitReady(announcements);
    return announcements;
  }

  /** The new routers share the client ports with the old ones from now on. */
  private void admitClients(SortedMap<String, PortAnnouncement> announcements) throws IOException {
    var ports =
        TransferPorts.ofControl(directory.plan(), announcements, options.routers()::contains);
    try (ControlGroup routers = ControlGroup.connect(ports, Scheduler.SYSTEM)) {
      routers.requireAll();
      routers.require(ControlProtocol.LISTEN);
    }
    renewDeadline();
  }

  /**
   * A node with a WAL announces its ports after its first fsync, and runs no step before it has the
   * addresses. Its record is therefore durable before it has any state to lose.
   */
  private void recordStarts(Collection<PortAnnouncement> announcements) throws IOException {
    command
        .records()
        .add(
            announcements.stream()
                .filter(process -> process.copyPort().isPresent())
                .map(PortAnnouncement::name)
                .toList());
  }

  /** A node that waits for a decision cannot become ready, and its loss is already recorded. */
  private void requireNoUndecidedLoss() throws LocalClusterException {
    List<String> lost =
        children.values().stream()
            .filter(ChildProcess::awaitsDecision)
            .map(ChildProcess::name)
            .toList();
    if (!lost.isEmpty()) {
      throw new LocalClusterException(
          ("cannot start, because the durable state of %s is lost."
                  + " Put the data back or accept the loss, and start again."
                  + " To use a backup instead, run with --restore and a new data directory.")
              .formatted(String.join(", ", lost)));
    }
  }

  private void requireFreePorts() throws LocalClusterException {
    for (int port : options.clientPorts()) {
      try (ServerSocket probe = new ServerSocket(port, 1, options.clientAddress())) {
        probe.setReuseAddress(true);
      } catch (IOException e) {
        throw new LocalClusterException(
            "port " + port + " is in use; choose another, or omit --port to use a free port", e);
      }
    }
  }

  private void start(Predicate<String> which) throws IOException {
    for (ProcessSpec spec : options.processes()) {
      if (which.test(spec.name())) {
        children.put(spec.name(), command.first(spec, options.takeover().isPresent()));
      }
    }
    renewDeadline();
  }

  private void renewDeadline() {
    deadlineNanos = System.nanoTime() + options.startMax().toNanos();
  }

  /** The processes without state start during the copy, which does not count for their deadline. */
  private void startBeside(MigrationSource migration) throws LocalClusterException, IOException {
    Set<String> waiting = migration.nodes();

    start(waiting::contains);
    awaitAll("open its state transfer port", child -> child.waiting().isDone());
    SortedMap<String, Integer> ports = new TreeMap<>();
    children.forEach((name, child) -> ports.put(name, child.waiting().join()));
    start(name -> !waiting.contains(name));
    prepare(migration, ports);
    renewDeadline();
  }

  /** If a node exits during the bulk copy, only its output has the cause, such as a full heap. */
  private void prepare(MigrationSource migration, Map<String, Integer> ports)
      throws LocalClusterException, IOException {
    try {
      migration.prepare(TransferPorts.of(directory.plan(), ports));
    } catch (IOException failure) {
      if (failure.getCause() instanceof EOFException) {
        CompletableFuture.anyOf(
                children.values().stream()
                    .map(ChildProcess::ended)
                    .toArray(CompletableFuture[]::new))
            .completeOnTimeout(failure, EXIT_SECONDS_MAX, TimeUnit.SECONDS)
            .join();
        requireRunning();
      }
      throw failure;
    }
  }

  private void requireRunning() throws LocalClusterException {
    for (ChildProcess child : children.values()) {
      if (child.ended().isDone()) {
        throw failed(child.ended().join().sentence() + " while starting", child);
      }
    }
  }

  private void awaitAll(String what, Predicate<ChildProcess> isDone) throws LocalClusterException {
    Set<String> done = new TreeSet<>();
    while (done.size() < children.size()) {
      children.values().stream().filter(isDone).map(ChildProcess::name).forEach(done::add);
      pause(what, done, new TreeMap<>());
    }
  }

  private SortedMap<String, PortAnnouncement> awaitAnnouncements() throws LocalClusterException {
    SortedMap<String, PortAnnouncement> announcements = new TreeMap<>();
    while (announcements.size() < children.size()) {
      for (ChildProcess child : children.values()) {
        if (child.announced().isDone() && !announcements.containsKey(child.name())) {
          announcements.put(child.name(), child.announced().join());
          listener.progress("started", announcements.size(), children.size());
        }
      }
      pause("announce its ports", announcements.keySet(), new TreeMap<>());
    }
    return announcements;
  }

  private void awaitReady(SortedMap<String, PortAnnouncement> announcements)
      throws LocalClusterException {
    long patientUntil = Math.min(System.nanoTime() + PATIENT_NANOS, deadlineNanos);
    SortedMap<String, PortAnnouncement> ready = new TreeMap<>();
    SortedMap<String, String> told = new TreeMap<>();
    long nextCheckNanos = patientUntil;
    while (ready.size() < children.size()) {
      requireNoUndecidedLoss();
      SortedMap<String, String> waiting = new TreeMap<>();
      for (PortAnnouncement announcement : announcements.values()) {
        if (!ready.containsKey(announcement.name())) {
          Readiness readiness = Readiness.ask(announcement.health());
          readiness.waitsFor().ifPresent(what -> waiting.put(announcement.name(), what));
          if (readiness.ready()) {
            ready.put(announcement.name(), announcement);
            listener.progress("ready", ready.size(), children.size());
          }
        }
      }
      if (System.nanoTime() - patientUntil > 0 && !waiting.isEmpty() && !waiting.equals(told)) {
        told = waiting;
        listener.waiting(waiting);
      }
      if (System.nanoTime() - nextCheckNanos > 0) {
        nextCheckNanos = System.nanoTime() + PATIENT_NANOS;
        if (announcements.values().stream().anyMatch(ClusterStartup::isBlocked)) {
          // Its repair needs running processes.
          listener.blocked();
          return;
        }
      }
      pause("become ready", ready.keySet(), waiting);
    }
  }

  private static boolean isBlocked(PortAnnouncement process) {
    return ProgressStatus.ask(process.health(), ANSWER_MILLIS_MAX)
        .filter(status -> status.state() == ProgressStatus.State.BLOCKED)
        .isPresent();
  }

  private void pause(String what, Set<String> done, SortedMap<String, String> waiting)
      throws LocalClusterException {
    requireRunning();
    if (done.size() == children.size()) {
      return;
    }
    if (Thread.currentThread().isInterrupted()) {
      throw new LocalClusterException("the start was interrupted");
    }
    if (System.nanoTime() > deadlineNanos) {
      ChildProcess late =
          children.values().stream()
              .filter(child -> !done.contains(child.name()))
              .findFirst()
              .get();
      throw failed(
          late.name()
              + " did not "
              + what
              + " within "
              + options.startMax().toSeconds()
              + " s"
              + (waiting.containsKey(late.name()) ? ": it " + waiting.get(late.name()) : ""),
          late);
    }
    LockSupport.parkNanos(POLL_NANOS);
  }

  private static LocalClusterException failed(String sentence, ChildProcess child) {
    String lines = String.join("\n  ", child.lastLines());
    return new LocalClusterException(
        lines.isEmpty() ? sentence : sentence + "\nits last output:\n  " + lines);
  }
}
