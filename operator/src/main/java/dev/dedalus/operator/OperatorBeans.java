package dev.dedalus.operator;

import dev.dedalus.operator.apply.InterruptionNotice;
import dev.dedalus.operator.build.MetricsScraper;
import dev.dedalus.operator.build.Platform;
import dev.dedalus.operator.fetch.Fetch;
import dev.dedalus.operator.migrate.MigrationTasks;
import dev.dedalus.operator.migrate.PortForwardStateTransfer;
import dev.dedalus.operator.page.ClusterProtocols;
import dev.dedalus.operator.page.DashboardAccess;
import dev.dedalus.operator.page.StatusSnapshots;
import dev.dedalus.operator.plan.AsyncPlanner;
import dev.dedalus.operator.plan.OperatorSettings;
import dev.dedalus.operator.plan.PlannerMemory;
import dev.dedalus.operator.plan.PlannerProcess;
import dev.dedalus.operator.plan.PlanningMetrics;
import dev.dedalus.operator.poll.HttpPodProbe;
import dev.dedalus.operator.poll.PodPoller;
import dev.dedalus.operator.scale.Autoscaler;
import dev.dedalus.operator.tls.TlsServices;
import dev.dedalus.operator.validate.ProgramChecks;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.javaoperatorsdk.operator.api.config.LeaderElectionConfiguration;
import io.javaoperatorsdk.operator.api.config.LeaderElectionConfigurationBuilder;
import io.javaoperatorsdk.operator.api.reconciler.Constants;
import io.micrometer.core.instrument.MeterRegistry;
import jakarta.enterprise.inject.Produces;
import jakarta.inject.Singleton;
import java.time.InstantSource;
import java.util.List;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/** Creates the reconciler's collaborators in the deployed process. */
@Singleton
final class OperatorBeans {
  private static final int MIGRATION_THREADS = 8;
  private static final int POLLER_THREADS = 8;
  private static final int QUEUE_MAX = 256;

  @Produces
  @Singleton
  OperatorSettings settings(OperatorConfig config) {
    return new OperatorSettings(
        config.nodeImage(),
        config.operatorImage(),
        config.planningBudget(),
        (config.openshift() ? Platform.OPENSHIFT : Platform.KUBERNETES)
            .withOperatorIn(config.podNamespace())
            .withScraper(
                config
                    .prometheusNamespace()
                    .map(namespace ->
                        MetricsScraper.parse(
                            namespace, config.prometheusPodLabels().orElse(List.of())))),
        config.refuseOpenProtocols(),
        config.concurrentUpgrades());
  }

  @Produces
  @Singleton
  InstantSource clock() {
    return InstantSource.system();
  }

  @Produces
  @Singleton
  AsyncPlanner planner(OperatorSettings settings, PlannerProcess process, MeterRegistry registry) {
    Executor threads = threads("planner", 1);
    return new AsyncPlanner(
        threads, settings.planningBudget(), process::cpuNanos, new PlanningMetrics(registry));
  }

  @Produces
  @Singleton
  PlannerProcess plannerProcess(OperatorConfig config) {
    return new PlannerProcess(
        config.memoryMebibytes().map(PlannerMemory::of).orElseGet(PlannerMemory::ofThisContainer));
  }

  @Produces
  @Singleton
  ProgramChecks programChecks(AsyncPlanner planner, PlannerProcess process) {
    return (protocol, request) ->
        planner.check(
            protocol, request.hash(), cancellation -> process.check(request, cancellation));
  }

  @Produces
  @Singleton
  InterruptionNotice interruptionNotice(InstantSource clock) {
    return new InterruptionNotice(clock, InterruptionNotice.DEFAULT_PERIOD);
  }

  @Produces
  @Singleton
  MigrationTasks migrationTasks(InstantSource clock) {
    Executor threads = threads("mover", MIGRATION_THREADS);
    Executor urgent = threads("cutover", MIGRATION_THREADS);
    return new MigrationTasks(threads, urgent, clock, new PortForwardStateTransfer(clock));
  }

  @Produces
  @Singleton
  Autoscaler autoscaler(InstantSource clock) {
    return new Autoscaler(clock);
  }

  @Produces
  @Singleton
  TlsServices tlsServices(MeterRegistry registry, InstantSource clock) {
    return new TlsServices(registry, clock);
  }

  @Produces
  @Singleton
  PodPoller podPoller(KubernetesClient client, InstantSource clock) {
    PodPoller poller =
        new PodPoller(
            protocol -> Fetch.pods(client, protocol),
            new HttpPodProbe(client),
            threads("poller", POLLER_THREADS),
            clock);
    long millis = PodPoller.TICK.toMillis();
    var _ =
        Executors.newSingleThreadScheduledExecutor(
                Thread.ofPlatform().name("poller").daemon().factory())
            .scheduleWithFixedDelay(poller::tick, millis, millis, TimeUnit.MILLISECONDS);
    return poller;
  }

  @Produces
  @Singleton
  StatusSnapshots statusSnapshots(
      KubernetesClient client, OperatorConfig config, PodPoller poller, InstantSource clock) {
    boolean everywhere = config.namespaces().contains(Constants.WATCH_ALL_NAMESPACES);
    List<String> namespaces = everywhere ? List.of() : config.namespaces();
    return new StatusSnapshots(new ClusterProtocols(client, namespaces), poller, clock);
  }

  @Produces
  @Singleton
  DashboardAccess dashboardAccess(OperatorConfig config) {
    return new DashboardAccess(config.exposeDashboard());
  }

  @Produces
  @Singleton
  ReconcileMetrics metrics(MeterRegistry registry, InstantSource clock) {
    return new ReconcileMetrics(registry, clock);
  }

  @Produces
  @Singleton
  LeaderElectionConfiguration leader(OperatorConfig config, Leadership leadership) {
    LeaderElectionConfigurationBuilder election =
        LeaderElectionConfigurationBuilder.aLeaderElectionConfiguration(config.leaseName())
            .withLeaderCallbacks(leadership.callbacks());
    config.podNamespace().ifPresent(election::withLeaseNamespace);
    config.podName().ifPresent(election::withIdentity);
    return election.build();
  }

  /**
   * So many threads, which refuse work when too many pieces wait: whoever asks again brings it
   * again.
   */
  private static Executor threads(String name, int count) {
    return new ThreadPoolExecutor(
        count,
        count,
        0,
        TimeUnit.SECONDS,
        new ArrayBlockingQueue<>(QUEUE_MAX),
        Thread.ofPlatform().name(name + "-", 0).daemon().factory());
  }
}
