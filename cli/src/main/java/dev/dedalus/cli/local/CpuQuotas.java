package dev.dedalus.cli.local;

import dev.dedalus.admin.failure.Causes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.stream.Stream;

/**
 * Gives each process of a protocol the same CPU quota, so that throughput reflects the work per
 * process although all processes share a few cores. JIT compilation does not count against the
 * quota, because a long-running process compiles nothing. The quotas use control groups, which
 * {@link #close} removes. Groups that a killed process left behind are removed by the next run.
 */
public final class CpuQuotas implements AutoCloseable {
  /** The smallest quota. The kernel grants at least a millisecond per period. */
  public static final double CORES_MIN = 0.01;

  /** The fraction of all cores that the quotas may add up to. The load generator needs the rest. */
  private static final double PROCESSES_PART = 0.8;

  private static final String PREFIX = "dedalus-machines-";
  private static final long QUOTA_MICROS_MIN = 1_000;
  private static final long PERIOD_MICROS_MIN = 10_000;

  private final ControlGroups groups;
  private final Path folder;
  private final double cores;
  private int made;
  private boolean removed;
  private final Thread shutdownHook = new Thread(this::remove, "machines-removal");

  private CpuQuotas(ControlGroups groups, double cores) {
    this.groups = groups;
    this.folder = groups.parent().resolve(PREFIX + ProcessHandle.current().pid());
    this.cores = cores;
  }

  /**
   * The largest share that a number of processes can have here, in steps of a thousandth.
   *
   * @param available cores of this machine
   */
  public static double coresMax(int processes, int available) {
    return Math.floor(available * PROCESSES_PART / processes * 1_000) / 1_000;
  }

  /**
   * Creates the parent of the control groups.
   *
   * @param cores the share of a core that each process gets; not less than {@link #CORES_MIN}
   * @throws LocalClusterException if that is not possible here, with the reason
   */
  public static CpuQuotas prepare(double cores) throws LocalClusterException {
    return prepare(ControlGroups.find(Path.of("/proc/self")), cores);
  }

  static CpuQuotas prepare(ControlGroups groups, double cores) throws LocalClusterException {
    CpuQuotas quotas = new CpuQuotas(groups, cores);
    try {
      quotas.removeLeftovers();
      groups.makeParent(quotas.folder);
      Runtime.getRuntime().addShutdownHook(quotas.shutdownHook);
      return quotas;
    } catch (IOException e) {
      quotas.remove();
      throw new LocalClusterException(
          "CPU quotas need root and writable control groups: "
              + e.getClass().getSimpleName()
              + " "
              + Causes.describe(e),
          e);
    }
  }

  /** The share of a core that each process gets. */
  public double cores() {
    return cores;
  }

  /**
   * Applies the quota to each target, until {@link #end}.
   *
   * @throws IOException if a process has ended, or the kernel refuses
   */
  public synchronized void begin(Collection<? extends QuotaTarget> tenants) throws IOException {
    give(cores, tenants);
  }

  /**
   * Limits the targets' threads to half of the cores in total, until {@link #begin}. Otherwise the
   * JIT compiler of their process would get no more CPU time than one of these threads.
   *
   * @throws IOException if the kernel refuses
   */
  public synchronized void leaveRoomToCompile(Collection<QuotaTarget> tenants) throws IOException {
    List<Long> all = new ArrayList<>();
    for (QuotaTarget target : tenants) {
      if (target instanceof QuotaTarget.Threads threads) {
        all.addAll(threads.ids());
      }
    }
    if (!all.isEmpty()) {
      give(Runtime.getRuntime().availableProcessors() / 2.0, List.of(new QuotaTarget.Threads(all)));
    }
  }

  private void give(double share, Collection<? extends QuotaTarget> tenants) throws IOException {
    if (removed) {
      throw new IOException("the benchmark is stopping");
    }
    long periodMicros =
        Math.max(
            PERIOD_MICROS_MIN, Math.ceilDiv(QUOTA_MICROS_MIN * 1_000, Math.round(share * 1_000)));
    for (QuotaTarget target : tenants) {
      Path machine = folder.resolve(Integer.toString(made++));
      groups.makeLimited(machine, Math.round(periodMicros * share), periodMicros);
      switch (target) {
        case QuotaTarget.Whole process -> moveIn(process, machine);
        case QuotaTarget.Threads threads -> moveIn(threads, machine);
      }
    }
  }

  private void moveIn(QuotaTarget.Whole process, Path machine) throws IOException {
    ControlGroups.move(process.id(), machine);
    for (long thread : process.threads()) {
      if (process.isCompiler(thread)) {
        // Threads that a compiler starts stay with it.
        moveUnlessEnded(process, thread, folder);
      }
    }
  }

  private void moveIn(QuotaTarget.Threads threads, Path machine) throws IOException {
    QuotaTarget.Whole own = QuotaTarget.Whole.current();
    if (!groups.threads(folder).contains(own.id())) {
      ControlGroups.move(own.id(), folder);
    }
    for (long thread : threads.ids()) {
      if (!own.isCompiler(thread)) {
        moveUnlessEnded(own, thread, machine);
      }
    }
  }

  private void moveUnlessEnded(QuotaTarget.Whole of, long thread, Path group) throws IOException {
    try {
      groups.moveThread(thread, group);
    } catch (IOException e) {
      if (of.threads().contains(thread)) {
        throw e;
      }
    }
  }

  /** Lifts all quotas. */
  public synchronized void end() {
    if (removed) {
      return;
    }
    try {
      for (Path machine : children(folder, "")) {
        dissolve(machine);
      }
      groups.threads(folder).forEach(this::moveBack);
    } catch (IOException e) {
      System.err.println(
          "cannot remove all control groups in " + folder + ": " + Causes.describe(e));
    }
  }

  /** Removes the groups that killed benchmarks have left behind. */
  private void removeLeftovers() throws IOException {
    for (Path left : children(groups.parent(), PREFIX)) {
      String process = left.getFileName().toString().substring(PREFIX.length());
      if (process.equals(Long.toString(ProcessHandle.current().pid())) || !isAlive(process)) {
        for (Path machine : children(left, "")) {
          dissolve(machine);
        }
        Files.deleteIfExists(left);
      }
    }
  }

  private static boolean isAlive(String process) {
    return process.matches("[0-9]{1,18}")
        && ProcessHandle.of(Long.parseLong(process)).filter(ProcessHandle::isAlive).isPresent();
  }

  private static List<Path> children(Path group, String prefix) throws IOException {
    try (Stream<Path> all = Files.list(group)) {
      return all.filter(Files::isDirectory)
          .filter(child -> child.getFileName().toString().startsWith(prefix))
          .sorted()
          .toList();
    }
  }

  /** Puts the processes of a group back where they came from, and removes it. */
  private void dissolve(Path machine) throws IOException {
    for (long thread : groups.threads(machine)) {
      moveBack(thread);
    }
    Files.deleteIfExists(machine);
  }

  private void moveBack(long thread) {
    try {
      ControlGroups.move(thread, groups.own());
    } catch (IOException e) {
      // It has ended meanwhile; otherwise the removal of its group reports an error.
    }
  }

  private synchronized void remove() {
    if (Files.isDirectory(folder)) {
      end();
      try {
        Files.deleteIfExists(folder);
      } catch (IOException e) {
        System.err.println("cannot remove a control group: " + Causes.describe(e));
      }
    }
    removed = true;
  }

  /** Ends all shares and removes the groups. */
  @Override
  public void close() {
    remove();
    try {
      Runtime.getRuntime().removeShutdownHook(shutdownHook);
    } catch (IllegalStateException e) {
      // The JVM is shutting down, and the hook is running.
      return;
    }
  }
}
