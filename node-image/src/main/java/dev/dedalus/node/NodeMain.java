package dev.dedalus.node;

import dev.dedalus.admin.failure.Causes;
import dev.dedalus.admin.plan.PlanFile;
import dev.dedalus.admin.plan.SecretFiles;
import dev.dedalus.admin.transfer.TransferSecret;
import dev.dedalus.cutover.ControlServer;
import dev.dedalus.cutover.NetworkWarmUp;
import dev.dedalus.cutover.NodeCommands;
import dev.dedalus.cutover.ProcessCommands;
import dev.dedalus.engine.io.WalSchema;
import dev.dedalus.health.LastError;
import dev.dedalus.health.Log;
import dev.dedalus.health.StreamLog;
import dev.dedalus.placement.PhysicalNode;
import dev.dedalus.plan.Plan;
import dev.dedalus.process.ExitStatus;
import dev.dedalus.process.ListenAddress;
import dev.dedalus.process.MemoryBudget;
import dev.dedalus.process.NodeName;
import dev.dedalus.process.TerminationMessage;
import dev.dedalus.storage.DeploymentMark;
import dev.dedalus.transport.Epoch;
import dev.dedalus.transport.address.AddressFile;
import dev.dedalus.transport.address.HostHints;
import dev.dedalus.transport.address.NameLookup;
import dev.dedalus.transport.deployment.DeploymentId;
import dev.dedalus.transport.tls.PeerTls;
import dev.dedalus.wal.UnreadableWalException;
import java.io.IOException;
import java.security.SecureRandom;
import java.util.Optional;

/** The entry point of a node process. {@link NodeOptions#USAGE} lists its options. */
public final class NodeMain {
  private NodeMain() {}

  /** Runs the node and exits with an {@link ExitStatus}. */
  public static void main(String[] arguments) {
    TerminationMessage.CONTAINER.prepare(MemoryBudget.PROCESS);
    LastError cause = new LastError();
    int status = run(cause, arguments);
    TerminationMessage.CONTAINER.write(cause.explain(status));
    Runtime.getRuntime().halt(status);
  }

  private static int run(LastError cause, String... arguments) {
    NameLookup.rememberNothing();
    NodeOptions options;
    Log log;
    try {
      ListenAddress.defaultToAllInterfaces();
      options = NodeOptions.parse(NodeName.complete(arguments, System.getenv("HOSTNAME")));
      log = cause.watch(StreamLog.ofProcess(options.node()));
    } catch (IllegalArgumentException e) {
      System.err.println("dedalus-node: " + e.getMessage() + "\n" + NodeOptions.USAGE);
      return ExitStatus.WRONG_USAGE;
    }
    Plan plan;
    try {
      plan = SecretFiles.load(PlanFile.read(options.plan()), System.getenv());
    } catch (IOException e) {
      log.error(Causes.describe(e));
      return ExitStatus.WRONG_INPUT;
    }
    Optional<PhysicalNode> node = NodeSettings.find(plan.placement(), options.node());
    if (node.isEmpty()) {
      String names = String.join(", ", NodeSettings.names(plan.placement()));
      log.error("the plan has no node " + options.node() + "; it has " + names);
      return ExitStatus.WRONG_INPUT;
    }
    if (WalSchema.isLogged(plan.placement(), node.get()) && options.data().isEmpty()) {
      System.err.println(
          "dedalus-node: --data is missing: %s has durable relations%n%s"
              .formatted(options.node(), NodeOptions.USAGE));
      return ExitStatus.WRONG_USAGE;
    }
    plan.warning().ifPresent(log::warn);

    Optional<DeploymentId> deployment;
    try {
      deployment = deployment(options, plan, node.get());
    } catch (IOException e) {
      log.error(Causes.describe(e));
      return ExitStatus.WRONG_INPUT;
    }
    return serve(options, plan, node.get(), deployment, log);
  }

  /** Reads the node's identity, and compares it with the volume's before anything writes there. */
  private static Optional<DeploymentId> deployment(
      NodeOptions options, Plan plan, PhysicalNode node) throws IOException {
    Optional<DeploymentId> deployment = DeploymentId.of(options.addresses(), System.getenv());
    if (deployment.isPresent() && WalSchema.isLogged(plan.placement(), node)) {
      new DeploymentMark(options.data().orElseThrow()).require(deployment.get());
    }
    return deployment;
  }

  /** Sets up what outlasts a restart within this process, and starts the node until it exits. */
  private static int serve(
      NodeOptions given, Plan plan, PhysicalNode node, Optional<DeploymentId> deployment, Log log) {
    NodeOptions options = given;
    String name = options.node();
    Optional<PeerTls> tls;
    try {
      tls = PeerTls.start(System.getenv(), plan.placement(), name, log);
    } catch (IOException e) {
      log.error(Causes.describe(e));
      return ExitStatus.WRONG_INPUT;
    }
    NodeShutdown shutdown = NodeShutdown.install(options.parent(), log);
    HostHints hints = new HostHints();
    try {
      NetworkWarmUp warmUp = new NetworkWarmUp(plan.placement(), name, tls, log);
      ControlServer control =
          ControlServer.start(
              options.controlPort(),
              ProcessCommands.addTo(() -> new NodeCommands(shutdown::node), warmUp, hints));
      options = options.withControlPort(control.port());
    } catch (IOException e) {
      log.error(Causes.describe(e));
      return ExitStatus.FAILED;
    }
    HealthPort health = new HealthPort(options.healthPort(), tls);
    while (true) {
      switch (start(options, plan, node, deployment, tls, health, hints, shutdown, log)) {
        case NodeLifecycle.Exit(int status) -> {
          return status;
        }
        case NodeLifecycle.StartAgain(var ports) -> options = options.withPorts(ports);
      }
    }
  }

  private static NodeLifecycle.Outcome start(
      NodeOptions given,
      Plan plan,
      PhysicalNode node,
      Optional<DeploymentId> deployment,
      Optional<PeerTls> tls,
      HealthPort health,
      HostHints hints,
      NodeShutdown shutdown,
      Log log) {
    NodeOptions options = given;
    Optional<NodeWal> wal = Optional.empty();
    long now = System.currentTimeMillis();
    Optional<TransferSecret> secret;
    try {
      secret = TransferSecret.of(System.getenv());
      if (WalSchema.isLogged(plan.placement(), node)) {
        NodeStartup startup =
            new NodeStartup(
                options,
                options.data().orElseThrow(),
                System.getenv(),
                tls,
                health,
                System.out,
                log);
        wal = Optional.of(startup.open(plan, node, deployment));
        options = startup.options();
        now = wal.get().begin(System.currentTimeMillis());
      }
    } catch (IOException unusable) {
      log.error(NodeLifecycle.sentence(unusable));
      return new NodeLifecycle.Exit(
          unusable instanceof UnreadableWalException ? ExitStatus.WRONG_INPUT : ExitStatus.FAILED);
    }
    NodeSettings settings =
        new NodeSettings(
            plan.hash(),
            plan.placement(),
            plan.routers(),
            node,
            Epoch.starting(now, new SecureRandom()),
            options.port(),
            options.healthPort(),
            tls,
            deployment,
            secret);
    return new NodeLifecycle(options, settings, wal, health, hints, shutdown, System.out, log)
        .run(AddressFile.patience());
  }
}
