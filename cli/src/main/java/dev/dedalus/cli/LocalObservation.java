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
import dev.dedalus.cost.MachineProfile;
import dev.dedalus.plan.Plan;
import java.io.IOException;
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
    RunningProtocol.Reach reach = running.require(name, terminal).reach();
    if (reach.plan().isEmpty()) {
      throw CommandException.input(
          name + " runs an earlier version, which does not report its load");
    }
    try {
      Plan plan = PlanFile.read(reach.plan().get());
      terminal.progress("watching " + name);
      BenchTarget target = BenchTarget.observed(reach.healthPorts(), plan.placement());
      return new LocalObservation(
          new Deployment(name, plan, profile, plan.workload().calls(), Map.of(), false),
          WorkloadObserver.observe(name, target, WorkloadObserver.TIME));
    } catch (IOException ended) {
      throw RunningProtocols.failure(name, ended);
    }
  }
}
