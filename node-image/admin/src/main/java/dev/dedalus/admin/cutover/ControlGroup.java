package dev.dedalus.admin.cutover;

import dev.dedalus.admin.transfer.Endpoint;
import dev.dedalus.admin.transfer.Scheduler;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentSkipListMap;

/** Connections to the control ports of several processes, which get each command concurrently. */
public final class ControlGroup implements AutoCloseable {
  private static final Duration COMMAND_TIMEOUT = Duration.ofSeconds(10);
  private static final Duration WARM_UP_TIMEOUT = Duration.ofSeconds(30);

  private final Scheduler scheduler;
  private final Map<String, ControlClient> clients = new ConcurrentSkipListMap<>();
  private final List<IOException> unreachable = new ArrayList<>();

  private ControlGroup(Scheduler scheduler) {
    this.scheduler = scheduler;
  }

  /** Connects to the processes that answer, and leaves out the others. */
  public static ControlGroup connect(Map<String, Endpoint> endpoints, Scheduler scheduler) {
    ControlGroup group = new ControlGroup(scheduler);
    List<Callable<Object>> calls = new ArrayList<>();
    new TreeMap<>(endpoints)
        .forEach((name, endpoint) ->
            calls.add(() -> group.clients.put(name, ControlClient.connect(name, endpoint))));
    group.unreachable.addAll(scheduler.failures(calls));
    return group;
  }

  /**
   * Lifts the fences of an attempt that can no longer commit, over new connections.
   *
   * @throws IOException if a node may still be fenced; the call must then be repeated
   */
  public static void lift(Map<String, Endpoint> nodes, long attempt, Scheduler scheduler)
      throws IOException {
    String command = ControlProtocol.LIFT + " " + FenceId.endOf(attempt).text();
    scheduler.forEach(
        new TreeMap<>(nodes).entrySet(),
        node -> {
          try (ControlClient client = ControlClient.connect(node.getKey(), node.getValue())) {
            var _ = client.call(command, COMMAND_TIMEOUT);
          }
        });
  }

  /**
   * Lets the new processes of a migration warm up their networks. This only shortens the pause, so
   * a process that fails to do it is ignored.
   */
  public static void warmUp(Map<String, Endpoint> processes, Scheduler scheduler) {
    try (ControlGroup group = connect(processes, scheduler)) {
      var _ = group.send(ControlProtocol.WARM, WARM_UP_TIMEOUT);
    }
  }

  /**
   * Tells a process the IP addresses of host names.
   *
   * @throws IOException if the process is unreachable, or refuses the addresses
   */
  public static void sendHosts(String name, Endpoint process, Map<String, String> hosts)
      throws IOException {
    StringBuilder command = new StringBuilder(ControlProtocol.HOSTS + " " + hosts.size());
    hosts.forEach((host, address) -> command.append('\n').append(host).append(' ').append(address));
    try (ControlClient client = ControlClient.connect(name, process)) {
      var _ = client.call(command.toString(), COMMAND_TIMEOUT);
    }
  }

  /** Throws the reason why a process was left out, if any was. */
  public void requireAll() throws IOException {
    throwFirst(unreachable);
  }

  /** Returns the names of the connected processes. */
  public List<String> names() {
    return List.copyOf(clients.keySet());
  }

  /** Returns the highest attempt that any of the nodes knew when it was connected. */
  long highestAttempt() {
    return clients.values().stream().mapToLong(ControlClient::highestAttempt).max().orElse(0);
  }

  /** Sends a command that must succeed in all connected processes. */
  public void require(String command) throws IOException {
    throwFirst(send(command, COMMAND_TIMEOUT));
  }

  /** Sends a command to all connected processes, and returns the failures. */
  List<IOException> send(String command, Duration timeout) {
    return scheduler.failures(
        clients.values().stream()
            .<Callable<Object>>map(client -> () -> client.call(command, timeout))
            .toList());
  }

  static void throwFirst(List<IOException> failures) throws IOException {
    if (!failures.isEmpty()) {
      throw failures.getFirst();
    }
  }

  @Override
  public void close() {
    clients.values().forEach(ControlClient::close);
  }
}
