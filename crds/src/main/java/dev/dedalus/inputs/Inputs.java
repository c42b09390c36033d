package dev.dedalus.inputs;

import dev.dedalus.cost.MachineProfile;
import dev.dedalus.function.ArithmeticMode;
import dev.dedalus.plan.ClientCalls;
import dev.dedalus.plan.Goals;
import dev.dedalus.plan.ShardBounds;
import dev.dedalus.plan.Workload;
import dev.dedalus.semantics.CheckedProgram;

/**
 * What there is to plan.
 *
 * @param name of the protocol: the manifest's name, or the program's
 * @param program as it will run: with logs, or without any, and then nodes keep nothing over a
 *     crash
 * @param profile what things cost on the machines that are planned for
 */
public record Inputs(
    String name, CheckedProgram program, Workload workload, Goals goals, MachineProfile profile) {
  /** With the prices that are shipped. */
  public Inputs(String name, CheckedProgram program, Workload workload, Goals goals) {
    this(name, program, workload, goals, MachineProfile.SHIPPED);
  }

  /** Returns these inputs on other machines, with the same cost factors. */
  public Inputs on(MachineProfile machines) {
    return new Inputs(name, program, workload, goals, machines.withFactors(profile.factors()));
  }

  /** Returns these inputs with bounds on the number of shards, which every plan respects. */
  public Inputs withShards(ShardBounds bounds) {
    return new Inputs(name, program, workload, goals.withShards(bounds), profile);
  }

  /** The same without logs. */
  public Inputs ephemeral() {
    return new Inputs(name, program.ephemeral(), workload, goals, profile);
  }

  /** The same with logs. */
  public Inputs logged() {
    return new Inputs(name, program.logged(), workload, goals, profile);
  }

  /** The same with the arithmetic of plans before 0.7.0. */
  public Inputs wrapping() {
    return withProgram(program.with(ArithmeticMode.WRAPPING));
  }

  /** The same for clients with the binary protocol. */
  Inputs binary() {
    return new Inputs(name, program, workload.with(ClientCalls.BINARY), goals, profile);
  }

  /** Returns these inputs with a program that has the same requests. */
  public Inputs withProgram(CheckedProgram other) {
    return new Inputs(name, other, workload, goals, profile);
  }
}
