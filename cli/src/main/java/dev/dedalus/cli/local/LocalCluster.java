package dev.dedalus.cli.local;

import dev.dedalus.admin.failure.Causes;
import dev.dedalus.admin.transfer.Endpoint;
import dev.dedalus.process.PortAnnouncement;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * A protocol that runs on this machine: one process per physical node and router, on loopback. No
 * process outlives the one that started it, and none outlives {@link #close}.
 */
public final class LocalCluster implements AutoCloseable {
  /** How long routers, and then nodes, may take to end before they are ended by force. */
  private static final long STOP_NANOS = TimeUnit.SECONDS.toNanos(6);

  private final RunDirectory directory;
  private final LocalOptions options;
  private final ProcessCommand command;
  private final SortedMap<String, ChildProcess> children = new ConcurrentSkipListMap<>();
  private final ReservedPorts ports = new ReservedPorts();
  private final List<NodeFailure> failures = new ArrayList<>();
  private final ScheduledExecutorService scheduler =
      Executors.newSingleThreadScheduledExecutor(
          Thread.ofPlatform().daemon().name("restarts").factory());
  private final Thread shutdownHook = new Thread(this::stopAll, "local-cluster-stop");
  private SortedMap<String, PortAnnouncement> announcements = new TreeMap<>();

  private volatile boolean closing;

  private LocalCluster(LocalOptions options, RunDirectory directory, ClusterListener listener) {
    this.options = options;
    this.directory = directory;
    this.command =
        new ProcessCommand(
            new JavaCommand(
                options.processes().size(),
                options.clientAddress(),
                options.takeover().map(MigrationSource::hasTraffic).orElse(true)),
            directory,
            options.data().orElseGet(directory::data),
            options.budget(),
            listener);
  }

  /**
   * Starts all processes and waits until they are ready.
   *
   * @param listener receives the progress, and later the unexpected exits
   * @throws LocalClusterException if a process did not start; nothing is left running
   */
  public static LocalCluster start(LocalOptions options, ClusterListener listener)
      throws LocalClusterException {
    try {
      LocalCluster cluster =
          new LocalCluster(options, RunDirectory.create(options.planJson()), listener);
      try {
        cluster.run(listener);
        return cluster;
      } catch (LocalClusterException | IOException | RuntimeException e) {
        cluster.close();
        throw e;
      }
    } catch (IOException e) {
      throw new LocalClusterException("the cluster could not be started: " + Causes.describe(e), e);
    }
  }

  /** What each process has announced, by name. */
  public SortedMap<String, PortAnnouncement> processes() {
    return new TreeMap<>(announcements);
  }

  /** Ports on loopback where clients connect, HTTP and binary alike, router by router. */
  public List<Integer> clientPorts() {
    return announcements.values().stream()
        .filter(announcement -> announcement.clientPort().isPresent())
        .map(announcement -> announcement.clientPort().getAsInt())
        .toList();
  }

  /** The process of a node or router, the latest one. */
  public ProcessHandle handle(String name) {
    return Optional.ofNullable(children.get(name))
        .map(ChildProcess::handle)
        .orElseThrow(() -> new IllegalArgumentException("no process " + name));
  }

  /** Where the plan, the addresses and one log per process are, until {@link #close}. */
  public Path runDirectory() {
    return directory.root();
  }

  /** The address at which clients on this host reach the routers. */
  public InetAddress clientHost() {
    InetAddress bound = options.clientAddress();
    return bound.isAnyLocalAddress() ? InetAddress.getLoopbackAddress() : bound;
  }

  /** The plan that all processes read, until {@link #close}. */
  public Path plan() {
    return directory.plan();
  }

  /** The processes that have exited unexpectedly and were not restarted. */
  public List<NodeFailure> failures() {
    synchronized (failures) {
      return List.copyOf(failures);
    }
  }

  /** The control port of each node, by name. */
  public Map<String, Endpoint> nodeControls() throws IOException {
    return TransferPorts.ofControl(
        plan(), announcements, Predicate.not(options.routers()::contains));
  }

  /** The control port of each router, by name. */
  public Map<String, Endpoint> routerControls() throws IOException {
    return TransferPorts.ofControl(plan(), announcements, options.routers()::contains);
  }

  /** Ends all processes, at the latest by force, and deletes the run directory. */
  @Override
  public void close() {
    stopAll();
    try {
      Runtime.getRuntime().removeShutdownHook(shutdownHook);
    } catch (IllegalStateException e) {
      // The JVM is shutting down, and the hook is running.
      return;
    }
  }

  private void run(ClusterListener listener) throws LocalClusterException, IOException {
    Runtime.getRuntime().addShutdownHook(shutdownHook);
    announcements = new ClusterStartup(options, directory, command, listener, children).run(ports);
    for (ProcessSpec spec : options.processes()) {
      PortAnnouncement announcement =
          Optional.ofNullable(announcements.get(spec.name())).orElseThrow();
      RestartBudget budget = new RestartBudget(options.restartsMax());
      ProcessSupervisor supervisor =
          new ProcessSupervisor(this, spec, announcement, budget, listener, scheduler);
      Optional.ofNullable(children.get(spec.name())).ifPresent(supervisor::watch);
    }
  }

  /** Whether the processes are to run. */
  boolean isWanted() {
    return !closing;
  }

  /** Does something unless the cluster ends. */
  void unlessClosing(Runnable action) {
    if (!closing) {
      action.run();
    }
  }

  /** How long a process may take to become ready. */
  Duration startMax() {
    return options.startMax();
  }

  /** A process has ended for good. */
  void giveUp(NodeFailure failure) {
    synchronized (failures) {
      failures.add(failure);
    }
  }

  /**
   * Starts a process again.
   *
   * @throws IOException if that is not possible, or no more wanted
   */
  synchronized ChildProcess startAgain(ProcessSpec spec, PortAnnouncement before)
      throws IOException {
    if (closing) {
      throw new IOException("the cluster is stopping");
    }
    ChildProcess child = command.again(spec, before);
    children.put(spec.name(), child);
    return child;
  }

  private synchronized void stopAll() {
    closing = true;
    var _ = scheduler.shutdownNow();
    // Routers stop first, so that the nodes can still answer the requests in flight.
    List<String> routers = options.routers();
    boolean interrupted = stop(child -> routers.contains(child.name()), ChildProcess::drain);
    interrupted |= stop(child -> true, ChildProcess::stop);
    try (ports) {
      directory.delete();
    } catch (IOException e) {
      System.err.println(
          "cannot delete all files in " + directory.root() + ": " + Causes.describe(e));
    }
    if (interrupted) {
      Thread.currentThread().interrupt();
    }
  }

  /** Returns whether the thread was interrupted meanwhile. */
  private boolean stop(Predicate<ChildProcess> which, Consumer<ChildProcess> how) {
    List<ChildProcess> stopped = children.values().stream().filter(which).toList();
    stopped.forEach(how);
    long deadlineNanos = System.nanoTime() + STOP_NANOS;
    boolean interrupted = false;
    for (ChildProcess child : stopped) {
      interrupted |= child.awaitEnd(deadlineNanos);
    }
    return interrupted;
  }
}
