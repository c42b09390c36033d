package dev.dedalus.operator.tls;

import dev.dedalus.crds.ProtocolSpec;
import dev.dedalus.crds.resource.PlanResource;
import dev.dedalus.crds.resource.ProtocolResource;
import dev.dedalus.crds.status.Reason;
import dev.dedalus.operator.apply.Applied;
import dev.dedalus.operator.apply.EventWriter;
import dev.dedalus.operator.apply.ObjectWriter;
import dev.dedalus.operator.build.ObjectNames;
import dev.dedalus.operator.decide.ReconcileAction;
import dev.dedalus.operator.decide.Verdict;
import dev.dedalus.operator.fetch.AccessFormat;
import dev.dedalus.operator.fetch.Fetched;
import dev.dedalus.operator.poll.PodAnswers;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The immutable result of one step of a protocol's TLS. It says which mounts the workload gets, and
 * what the status reports.
 */
public final class ProtocolTls {
  private static final ProtocolTls UNCHANGED = new ProtocolTls(null, null, null);
  private static final Applied.Held AWAITING_IMAGE =
      new Applied.Held(
          Reason.Applying,
          "the routers stay open until they have the operator's node image, because that of 0.6.0"
              + " knows no token; the condition UpToDate says what the upgrade waits for");

  private final @Nullable TlsWorkload workload;
  private final @Nullable TlsReport report;
  private final Applied.@Nullable Held awaited;

  private ProtocolTls(
      @Nullable TlsWorkload workload, @Nullable TlsReport report, Applied.@Nullable Held awaited) {
    this.workload = workload;
    this.report = report;
    this.awaited = awaited;
  }

  /**
   * Takes the next step, and writes its Secrets. Certificates are renewed whatever the action is.
   *
   * @param nodeImage the operator's node image
   */
  public static ProtocolTls advance(
      TlsServices services,
      Context<ProtocolResource> context,
      ObjectWriter writer,
      Fetched fetched,
      List<Pod> allPods,
      PodAnswers answers,
      ReconcileAction action,
      String nodeImage) {
    boolean awaitsImage =
        AccessFormat.predatesBindings(fetched.ownSets())
            && action
                .activePlan()
                .filter(plan -> !plan.getSpec().current().nodeImage().equals(nodeImage))
                .isPresent();
    Optional<TlsSettings> wanted =
        spec(action).map(awaitsImage ? TlsSettings::beforeUpgrade : TlsSettings::of);
    Optional<Applied.Held> missingToken =
        spec(action)
            .map(ProtocolSpec::access)
            .filter(access -> awaitsImage && access.rules() == null && !access.admitsAnonymous())
            .map(_ -> AWAITING_IMAGE);
    boolean isMounted = fetched.ownSets().stream().map(Fleet::template).anyMatch(TlsMounts::hasAny);
    if (wanted.isEmpty() && !isMounted) {
      return UNCHANGED;
    }
    if (!isMounted
        && wanted.filter(one -> one.encryptsPeers() || one.restrictsClients()).isEmpty()) {
      return new ProtocolTls(null, TlsReport.OFF, missingToken.orElse(null));
    }
    ProtocolResource protocol = fetched.protocol();
    String uid = protocol.getMetadata().getUid();
    KubernetesClient client = context.getClient();
    TlsNames names = names(protocol, action);
    List<PodReport> pods = reports(names, allPods, answers);
    Instant now = services.clock.instant();
    ApiTlsStore store = new ApiTlsStore(context, protocol, writer, services.secrets, now);
    try {
      TlsOutcome outcome =
          new TlsReconciler(store, names, fetched.ownSets(), pods, now)
              .run(wanted, () -> services.issuerKeys.current(client::raw, now));
      services.metrics.record(uid, outcome);
      EventWriter events = new EventWriter(client, services.clock);
      TlsEvents.of(outcome).forEach(event -> events.write(protocol, event));
      TlsWorkload workload = TlsWorkload.of(names, outcome);
      return new ProtocolTls(
          workload,
          TlsReport.of(names, outcome, now),
          workload
              .blockade()
              .or(() -> missingToken)
              .or(() -> missingBinding(names, outcome))
              .or(() -> outdatedRules(outcome))
              .orElse(null));
    } catch (TlsStore.RefusedException refused) {
      services.metrics.retain(uid);
      String problem = String.valueOf(refused.getMessage());
      Fleet fleet = new Fleet(fetched.ownSets(), pods);
      Optional<TlsWorkload> workload =
          wanted.map(settings -> TlsWorkload.withoutState(names, settings, fleet, problem));
      return new ProtocolTls(
          workload.orElse(null),
          TlsReport.refused(Optional.ofNullable(protocol.getStatus().tls()), problem),
          workload.flatMap(TlsWorkload::blockade).orElse(null));
    }
  }

  private static List<PodReport> reports(TlsNames names, List<Pod> pods, PodAnswers answers) {
    String account = new ObjectNames(names.protocol()).account();
    return pods.stream()
        .filter(pod -> account.equals(pod.getSpec().getServiceAccountName()))
        .map(pod -> PodReport.of(pod, answers))
        .toList();
  }

  /** Adds certificates and access rules to a desired object. */
  public HasMetadata complete(HasMetadata desired, Fetched fetched) {
    return workload == null ? desired : workload.complete(desired, fetched.objects());
  }

  /** Returns why a desired object must be neither created nor changed yet. */
  public Optional<Applied.Held> obstacle(HasMetadata desired) {
    return workload == null ? Optional.empty() : workload.obstacle(desired);
  }

  /** Keeps a protocol from being ready while its routers do not enforce the spec. */
  public Applied amend(ReconcileAction action, Applied applied) {
    return awaited != null && action.verdict() instanceof Verdict.Running
        ? applied.waiting(awaited)
        : applied;
  }

  /** Returns empty if the last report still applies. */
  public Optional<TlsReport> report() {
    return Optional.ofNullable(report);
  }

  private static Optional<ProtocolSpec> spec(ReconcileAction action) {
    return switch (action) {
      case ReconcileAction.Apply apply -> Optional.of(apply.spec());
      case ReconcileAction.Migrate migrate -> Optional.of(migrate.spec());
      case ReconcileAction.Wait _,
          ReconcileAction.Hold _,
          ReconcileAction.Recreate _,
          ReconcileAction.Commit _ ->
          Optional.empty();
    };
  }

  private static TlsNames names(ProtocolResource protocol, ReconcileAction action) {
    List<PlanResource> plans = new ArrayList<>(action.activePlan().stream().toList());
    if (action instanceof ReconcileAction.Migrate migrate) {
      plans.add(migrate.to());
    }
    return new TlsNames(
        protocol.getMetadata().getNamespace(),
        protocol.getMetadata().getName(),
        plans.stream().map(plan -> plan.getSpec().current()).toList());
  }

  /** Without the binding, no client of a protocol with a token can be served. */
  private static Optional<Applied.Held> missingBinding(TlsNames names, TlsOutcome outcome) {
    TlsSettings settings = outcome.state().settings();
    return settings
        .token()
        .filter(_ -> settings.requiresCredentials() && !outcome.publication().hasBinding())
        .map(_ ->
            new Applied.Held(
                Reason.WaitingForCertificates,
                "waiting for the Secret %s: %s"
                    .formatted(names.binding(), TlsReport.list(outcome.problems(), "; "))));
  }

  private static Optional<Applied.Held> outdatedRules(TlsOutcome outcome) {
    List<String> late =
        outcome.fleet().pods().stream()
            .filter(pod -> outcome.accessHash().isPresent())
            .filter(pod ->
                pod.clients()
                    .filter(port -> !port.accessHash().equals(outcome.accessHash()))
                    .isPresent())
            .map(PodReport::name)
            .toList();
    return late.isEmpty()
        ? Optional.empty()
        : Optional.of(
            new Applied.Held(
                Reason.Applying,
                "waiting for " + TlsReport.list(late, ", ") + " to load the new access rules"));
  }
}
