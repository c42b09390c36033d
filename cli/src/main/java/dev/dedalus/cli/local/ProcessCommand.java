package dev.dedalus.cli.local;

import dev.dedalus.admin.health.BudgetVariables;
import dev.dedalus.admin.health.StorageRecords;
import dev.dedalus.admin.transfer.TransferSecret;
import dev.dedalus.evaluate.RequestBudget;
import dev.dedalus.process.PortAnnouncement;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Starts the processes of a cluster with their command lines and environment. */
final class ProcessCommand {
  private static final String CLIENT_PORT = "--client-port";

  private final JavaCommand java;
  private final RunDirectory directory;
  private final Path data;
  private final RequestBudget budget;
  private final ClusterListener listener;

  /**
   * Prepares the commands of one run.
   *
   * @param data the directory of the nodes' WALs
   */
  ProcessCommand(
      JavaCommand java,
      RunDirectory directory,
      Path data,
      RequestBudget budget,
      ClusterListener listener) {
    this.listener = listener;
    this.java = java;
    this.directory = directory;
    this.data = data;
    this.budget = budget;
  }

  /** The records of the nodes' first starts. */
  StartRecords records() {
    return new StartRecords(data);
  }

  /**
   * Starts a process on any free ports, except for those that its arguments name.
   *
   * @param migrates whether a router's client port still belongs to the router of another plan
   */
  ChildProcess first(ProcessSpec spec, boolean migrates) throws IOException {
    boolean waits = migrates && spec.arguments().contains(CLIENT_PORT);
    return start(spec, waits ? List.of("--listen", "later") : List.of());
  }

  /** Starts a process on the ports that it had, so that its peers need no new address. */
  ChildProcess again(ProcessSpec spec, PortAnnouncement before) throws IOException {
    List<String> ports = new ArrayList<>();
    ports.addAll(List.of("--port", Integer.toString(before.port())));
    ports.addAll(List.of("--health-port", Integer.toString(before.healthPort())));
    if (before.clientPort().isPresent() && !spec.arguments().contains(CLIENT_PORT)) {
      ports.addAll(List.of(CLIENT_PORT, Integer.toString(before.clientPort().getAsInt())));
    }
    if (before.copyPort().isPresent()) {
      ports.addAll(List.of("--copy-port", Integer.toString(before.copyPort().getAsInt())));
    }
    before
        .controlPort()
        .ifPresent(port -> ports.addAll(List.of("--control-port", Integer.toString(port))));
    return start(spec, ports);
  }

  private ChildProcess start(ProcessSpec spec, List<String> ports) throws IOException {
    ProcessBuilder builder = new ProcessBuilder(command(spec, ports));
    builder.environment().put(StorageRecords.VARIABLE, records().directory().toString());
    builder.environment().put(TransferSecret.VARIABLE, directory.transferSecret().toString());
    builder.environment().putAll(BudgetVariables.of(budget));
    String name = spec.name();
    return ChildProcess.start(
        name,
        builder,
        directory.log(name),
        status -> listener.lostDisk(name, data.resolve(name), status));
  }

  private List<String> command(ProcessSpec spec, List<String> ports) {
    List<String> arguments = new ArrayList<>();
    arguments.addAll(List.of("--plan", directory.plan().toString()));
    arguments.addAll(List.of("--node", spec.name()));
    arguments.addAll(List.of("--addresses", directory.addresses().toString()));
    if (spec.isNode()) {
      arguments.addAll(List.of("--data", data.resolve(spec.name()).toString()));
    }
    arguments.addAll(spec.arguments());
    arguments.addAll(ports);
    return java.of(spec.mainClass(), arguments);
  }
}
