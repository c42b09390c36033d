package dev.dedalus.cli;

import dev.dedalus.admin.plan.PlanFile;
import dev.dedalus.cli.analyze.Deployment;
import dev.dedalus.cli.bench.BenchTarget;
import dev.dedalus.cli.bench.ObservedLoad;
import dev.dedalus.cli.bench.WorkloadObserver;
import dev.dedalus.cli.running.RunningProtocol;
import dev.dedalus.cli.running.RunningProtocols;
import dev.dedalus.cli.terminal.CommandException;
import dev.dedalus.cli.terminal.Terminal;
import dev.dedalus.client.Binding;
import dev.dedalus.cost.MachineProfile;
import dev.dedalus.inputs.Inputs;
import dev.dedalus.plan.ClientCalls;
import dev.dedalus.plan.ClientTransport;
import dev.dedalus.plan.Plan;
import dev.dedalus.plan.ProgramText;
import dev.dedalus.planner.search.Planner;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;

/** A local protocol, and the load that its clients have generated for a few seconds. */
record LocalObservation(Deployment deployment, ObservedLoad load) {
  /**
   * Observes a protocol.
   *
   * @throws CommandException if it does not run, or has no load
   */
  static LocalObservation of(
      RunningProtocols running, String name, MachineProfile profile, Terminal terminal)
      throws CommandException {
    RunningProtocol.Reach reach = running.requireNodes(name, terminal).reach();
    try {
      Plan plan = PlanFile.read(reach.plan().orElseThrow());
      terminal.progress("watching " + name);
      BenchTarget target = BenchTarget.observed(reach.healthPorts(), plan.placement());
      return new LocalObservation(
          new Deployment(
              name,
              plan,
              profile,
              access(running.binding(name)),
              plannedAccess(plan),
              Map.of(),
              false),
          WorkloadObserver.observe(name, target, WorkloadObserver.TIME));
    } catch (IOException ended) {
      throw RunningProtocols.failure(name, ended);
    }
  }

  /**
   * Returns this observation with the workload and the goals of a manifest, which may be newer than
   * the running plan.
   *
   * @throws CommandException if the manifest has another program
   */
  LocalObservation with(Inputs inputs) throws CommandException {
    Plan running = deployment.plan();
    if (!ProgramText.of(inputs.program()).equals(running.programText())) {
      throw CommandException.input(
          deployment.name() + " runs another program than this file; apply the file first");
    }
    Plan plan =
        Planner.reestimate(
            running,
            inputs.workload(),
            inputs.goals().withShards(running.goals().shards()),
            inputs.profile());
    return new LocalObservation(
        new Deployment(
            deployment.name(),
            plan,
            inputs.profile(),
            deployment.access(),
            plannedAccess(plan),
            Map.of(),
            false),
        load);
  }

  private static ClientCalls access(Path binding) throws IOException {
    boolean tls = Files.exists(binding) && Binding.read(binding).uri().getScheme().equals("https");
    return new ClientCalls(ClientTransport.HTTP, tls, false);
  }

  /** A plan for binary clients does not record its access, so this assumes the default. */
  private static ClientCalls plannedAccess(Plan plan) {
    ClientCalls calls = plan.workload().calls();
    return calls.equals(ClientCalls.BINARY) ? ClientCalls.DEFAULT : calls;
  }
}
