package dev.dedalus.cli.running;

import dev.dedalus.admin.watch.MonitorTarget;
import dev.dedalus.admin.watch.PlanOutline;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Supplier;

/** Where the processes of a protocol are that runs here, now. Each of its plans is read once. */
public final class WatchedProtocol implements Supplier<Optional<MonitorTarget>> {
  private final RunningProtocols running;
  private final String name;
  private Optional<Path> file = Optional.empty();
  private Optional<PlanOutline> plan = Optional.empty();

  /** One that need not run yet. */
  public WatchedProtocol(RunningProtocols running, String name) {
    this.running = running;
    this.name = name;
  }

  /** Empty if it does not run, is starting, or has no node processes. */
  @Override
  public Optional<MonitorTarget> get() {
    Optional<RunningProtocol.Reach> found = running.find(name).map(RunningProtocol::reach);
    if (found.isEmpty() || found.get().plan().isEmpty()) {
      return Optional.empty();
    }
    RunningProtocol.Reach reach = found.get();
    if (!reach.plan().equals(file)) {
      plan = reach.plan().flatMap(WatchedProtocol::read);
      file = plan.flatMap(known -> reach.plan());
    }
    SortedMap<String, InetSocketAddress> processes = new TreeMap<>();
    reach
        .healthPorts()
        .forEach((process, port) ->
            processes.put(process, new InetSocketAddress(InetAddress.getLoopbackAddress(), port)));
    Optional<String> move =
        reach.next().map(next -> "starting plan " + next + "; requests wait during the cutover");
    return plan.map(known -> new MonitorTarget(known, processes, move));
  }

  private static Optional<PlanOutline> read(Path file) {
    try {
      return PlanOutline.read(Files.readString(file, StandardCharsets.UTF_8));
    } catch (IOException ended) {
      return Optional.empty();
    }
  }
}
