package dev.dedalus.router;

import dev.dedalus.admin.failure.Causes;
import dev.dedalus.admin.plan.PlanFile;
import dev.dedalus.health.LastError;
import dev.dedalus.health.Log;
import dev.dedalus.health.StreamLog;
import dev.dedalus.plan.Plan;
import dev.dedalus.process.ExitStatus;
import dev.dedalus.process.ListenAddress;
import dev.dedalus.process.NodeName;
import dev.dedalus.process.TerminationMessage;
import dev.dedalus.router.access.ClientPortSecurity;
import dev.dedalus.transport.address.NameLookup;
import dev.dedalus.transport.deployment.DeploymentId;
import dev.dedalus.transport.tls.PeerNames;
import java.io.IOException;
import java.time.InstantSource;
import java.util.Optional;

/** The entry point of a router process. {@link RouterOptions#USAGE} lists its options. */
public final class RouterMain {
  private RouterMain() {}

  /** Runs the router and exits with an {@link ExitStatus}. */
  public static void main(String[] arguments) {
    LastError cause = new LastError();
    int status = run(cause, arguments);
    TerminationMessage.CONTAINER.write(cause.explain(status));
    Runtime.getRuntime().halt(status);
  }

  private static int run(LastError cause, String... arguments) {
    NameLookup.rememberNothing();
    RouterOptions options;
    Log log;
    try {
      ListenAddress.defaultToAllInterfaces();
      options = RouterOptions.parse(NodeName.complete(arguments, System.getenv("HOSTNAME")));
      log = cause.watch(StreamLog.ofProcess(PeerNames.router(options.router())));
    } catch (IllegalArgumentException e) {
      System.err.println("dedalus-router: " + e.getMessage() + "\n" + RouterOptions.USAGE);
      return ExitStatus.WRONG_USAGE;
    }
    Plan plan;
    Optional<DeploymentId> deployment;
    ClientPortSecurity security;
    try {
      security =
          ClientPortSecurity.load(
              options.files().orFrom(System.getenv()), InstantSource.system(), log);
      plan = PlanFile.read(options.plan());
      deployment = DeploymentId.of(options.addresses(), System.getenv());
    } catch (IOException e) {
      log.error(Causes.describe(e));
      return ExitStatus.WRONG_INPUT;
    }
    RouterSettings settings =
        new RouterSettings(
            plan.placement(),
            plan.hash(),
            options.router(),
            plan.routers(),
            options.port(),
            options.clientPort(),
            options.healthPort(),
            options.limits(),
            options.origins(),
            security,
            options.listensLater(),
            deployment);
    return new RouterLifecycle(settings, options.addresses(), options.answersMax(), System.out, log)
        .run(options.controlPort());
  }
}
