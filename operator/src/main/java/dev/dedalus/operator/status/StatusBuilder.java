package dev.dedalus.operator.status;

import dev.dedalus.crds.resource.PlanResource;
import dev.dedalus.crds.resource.PlanSpec.PlanContent;
import dev.dedalus.crds.status.Condition;
import dev.dedalus.crds.status.ConditionType;
import dev.dedalus.crds.status.ProtocolStatus;
import dev.dedalus.crds.status.ProtocolStatus.ComponentStatus;
import dev.dedalus.crds.status.Reason;
import dev.dedalus.inputs.RecordedState;
import dev.dedalus.operator.apply.Applied;
import dev.dedalus.operator.apply.Truncation;
import dev.dedalus.operator.build.ObjectLabels;
import dev.dedalus.operator.build.PodAffinities;
import dev.dedalus.operator.build.Ports;
import dev.dedalus.operator.decide.Verdict;
import dev.dedalus.operator.fetch.ClientExposure;
import dev.dedalus.operator.fetch.PodProblem;
import dev.dedalus.operator.fetch.StatefulSetState;
import dev.dedalus.operator.replicas.Assessment;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Computes the status of a protocol. {@code Reconciling} and {@code Stalled} are never both true,
 * because tools that follow kstatus use whichever true condition comes first.
 */
public final class StatusBuilder {
  private static final Set<Reason> FINAL =
      Set.of(
          Reason.NameTaken,
          Reason.WriteRefused,
          Reason.MemoryTooSmall,
          Reason.PodsRefused,
          Reason.NoCandidateHost);

  /** Reasons that wait for pods, so their messages include the pods' problems. */
  private static final Set<Reason> OF_PODS =
      Set.of(Reason.Applying, Reason.RollingOut, Reason.Moving);

  /** The problems that take precedence over all others, the most urgent first. */
  private static final List<Reason> URGENT =
      List.of(
          Reason.VolumeTerminating,
          Reason.DataLost,
          Reason.QuorumLost,
          Reason.QuorumUnreachable,
          Reason.ServiceBlocked,
          Reason.StepStuck,
          Reason.NodeFenced,
          Reason.PodsIsolated,
          Reason.NodeRecovering,
          Reason.VolumeUnbound,
          Reason.VolumeReplaced);

  /** The problems of data, which need a user's decision whatever else the operator is doing. */
  private static final List<Reason> OF_DATA =
      List.of(Reason.VolumeTerminating, Reason.DataLost, Reason.QuorumLost);

  /** Problems that many pods report alike, so the status quotes only the first. */
  private static final Set<Reason> SHARED =
      Set.of(
          Reason.NoCandidateHost,
          Reason.PodsRefused,
          Reason.ServiceBlocked,
          Reason.StepStuck,
          Reason.NodeFenced);

  private final StatusInputs inputs;
  private final Conditions conditions;
  private final Readiness readiness;
  private String waitingFor = "";

  private StatusBuilder(StatusInputs inputs, Instant now) {
    this.inputs = inputs;
    this.conditions = new Conditions(inputs.before().conditions(), inputs.generation(), now);
    this.readiness = Readiness.of(inputs.sets());
  }

  /** Computes the status. */
  public static ProtocolStatus of(StatusInputs inputs, Instant now) {
    return new StatusBuilder(inputs, now).status();
  }

  private ProtocolStatus status() {
    switch (inputs.verdict()) {
      case Verdict.Paused _ -> paused();
      case Verdict.Hibernated _ -> hibernated();
      case Verdict.Stalled(Reason reason, String message) -> stalled(reason, message);
      case Verdict.Waiting(Reason reason, String message) -> waiting(reason, message);
      case Verdict.Refused refused -> stalled(Reason.StateWouldBeLost, refused.message());
      case Verdict.AwaitingApproval awaiting ->
          waiting(Reason.WaitingForApproval, awaiting.message());
      case Verdict.Running _ -> running();
    }
    degraded();
    boolean paused = inputs.verdict() instanceof Verdict.Paused;
    conditions.add(
        ConditionType.Paused,
        paused,
        paused ? Reason.PausedBySpec : Reason.NotPaused,
        paused ? "spec.paused is true, so the operator changes nothing" : "spec.paused is false");
    open();
    sharedHosts();
    waking();
    return new ProtocolStatus(
        inputs.generation(),
        conditions.all(),
        inputs.running().map(plan -> plan.getMetadata().getName()).orElse(null),
        inputs.proposed().orElse(null),
        readiness.wanted() == 0 && !(inputs.verdict() instanceof Verdict.Hibernated)
            ? null
            : readiness.text(),
        content().map(this::components).orElse(List.of()),
        content().map(plan -> plan.predicted().throughputPerSecond()).orElse(null),
        content().map(PlanContent::fragileAnswers).orElse(List.of()),
        inputs.running().map(this::endpoints).orElse(List.of()),
        waitingFor.isEmpty() ? null : Truncation.toCharacters(waitingFor, Condition.MESSAGE_MAX),
        inputs.effective().orElse(inputs.before().effective()),
        inputs
            .goal()
            .or(() -> Optional.ofNullable(inputs.before().goal()))
            .filter(goal -> !goal.isEmpty())
            .orElse(null),
        inputs.applied().migration().orElse(null),
        inputs.before().lastDataLoss(),
        content().map(RecordedState::shards).orElse(null),
        null,
        inputs.before().backup(),
        inputs.before().restore(),
        inputs.before().cutover(),
        inputs.before().initializedVolumes(),
        inputs.before().queuedGeneration(),
        inputs.before().deployment(),
        inputs.before().usedPermissions(),
        inputs.before().binding());
  }

  private void open() {
    ClientExposure exposure = inputs.exposure();
    Reason reason =
        switch (exposure) {
          case EVERY_SOURCE, NO_POLICY -> Reason.AnySourceAdmitted;
          case RESTRICTED -> Reason.SourcesRestricted;
          case AUTHENTICATED -> Reason.CallersAuthenticated;
          case NOT_RUNNING -> Reason.NotRunning;
        };
    String message =
        switch (exposure) {
          case EVERY_SOURCE -> "every pod in the cluster can send requests without credentials";
          case NO_POLICY -> "the routers have no NetworkPolicy, and require no credentials";
          case RESTRICTED ->
              "the routers require no credentials, and only their NetworkPolicy restricts clients";
          case AUTHENTICATED -> "the routers require credentials";
          case NOT_RUNNING -> "the protocol has no routers yet";
        };
    conditions.add(ConditionType.Open, exposure.isOpen(), reason, message);
  }

  /** Reads the StatefulSets and not the spec, which may be paused or not applied yet. */
  private void sharedHosts() {
    if (inputs.sets().stream()
        .map(set -> set.getSpec().getTemplate())
        .filter(pod -> pod.getMetadata().getLabels().containsKey(ObjectLabels.COMPONENT))
        .anyMatch(pod -> !PodAffinities.requiresHost(pod.getSpec()))) {
      conditions.add(
          ConditionType.HostRedundant,
          false,
          Reason.SharedHostsAllowed,
          "spec.allowSharedHosts lets logical nodes share a host, so the failure of one host can"
              + " stop the protocol and lose its data");
    }
  }

  private void paused() {
    String message = "spec.paused is true, so the operator ignores the rest of the spec";
    conditions.unknown(ConditionType.Ready, Reason.PausedBySpec, message);
    conditions.add(ConditionType.Reconciling, false, Reason.PausedBySpec, message);
    conditions.add(
        ConditionType.Stalled, false, Reason.NotStalled, "no problem blocks the operator");
    conditions.unknown(ConditionType.PlanAccepted, Reason.PausedBySpec, message);
    waitingFor = "spec.paused to become false";
  }

  private void hibernated() {
    Optional<Applied.Held> stopping = inputs.applied().held();
    Reason reason = stopping.isPresent() ? Reason.Hibernating : Reason.Hibernated;
    String message =
        stopping
            .map(Applied.Held::message)
            .orElse(
                "spec.hibernated is true, so no pod runs; "
                    + (inputs.assessment().isDataSafe()
                        ? "the volumes are retained"
                        : "some nodes have lost their volumes"));
    // With a false Ready, Flux and Helm would wait for a state that the spec does not ask for.
    stopping.ifPresent(_ -> conditions.add(ConditionType.Ready, false, reason, message));
    conditions.add(ConditionType.Reconciling, stopping.isPresent(), reason, message);
    conditions.add(
        ConditionType.Stalled, false, Reason.NotStalled, "no problem blocks the operator");
    conditions.unknown(
        ConditionType.PlanAccepted, reason, "the operator ignores the rest of the spec");
    conditions.add(ConditionType.Hibernated, stopping.isEmpty(), reason, message);
    waitingFor = stopping.isPresent() ? message : "spec.hibernated to become false";
  }

  /** Keeps the condition of an earlier hibernation until all pods are ready again. */
  private void waking() {
    Optional<Condition> last = inputs.before().hibernation();
    if (last.isEmpty() || inputs.verdict() instanceof Verdict.Hibernated) {
      return;
    }
    if (inputs.verdict() instanceof Verdict.Paused) {
      conditions.retain(last.get());
    } else if (!readiness.isComplete()
        || inputs.sets().stream().anyMatch(set -> StatefulSetState.of(set).wanted() == 0)) {
      conditions.add(
          ConditionType.Hibernated, false, Reason.Waking, "the pods are not all ready yet");
    }
  }

  private void stalled(Reason reason, String message) {
    String still =
        inputs.running().map(plan -> "; plan " + name(plan) + " stays active").orElse("");
    conditions.add(ConditionType.Ready, false, reason, message + still);
    conditions.add(ConditionType.Reconciling, false, reason, "a user must correct the problem");
    conditions.add(ConditionType.Stalled, true, reason, message);
    boolean accepted = inputs.verdict() instanceof Verdict.Running;
    accepted(accepted, reason, message);
    waitingFor = "a user to correct this: " + message;
  }

  private void waiting(Reason reason, String message) {
    conditions.add(ConditionType.Ready, false, reason, message);
    conditions.add(ConditionType.Reconciling, true, reason, message);
    conditions.add(
        ConditionType.Stalled, false, Reason.NotStalled, "no problem blocks the operator");
    accepted(inputs.verdict() instanceof Verdict.Running, reason, message);
    waitingFor = message;
  }

  private void running() {
    Optional<Applied.Held> held = inputs.applied().held();
    Optional<Reason> ofData = OF_DATA.stream().filter(this::hasProblem).findFirst();
    if (ofData.isPresent()) {
      stalled(ofData.get(), problems(ofData.get()));
    } else if (held.isPresent() && FINAL.contains(held.get().reason())) {
      stalled(held.get().reason(), held.get().message());
    } else if (held.isPresent()) {
      String problems = OF_PODS.contains(held.get().reason()) ? problems() : "";
      waiting(held.get().reason(), held.get().message() + problems);
    } else if (!inputs.applied().written().isEmpty() && !readiness.isComplete()) {
      waiting(Reason.Applying, late());
    } else if (hasProblem(Reason.ServiceBlocked) && readiness.current()) {
      stalled(Reason.ServiceBlocked, problems(Reason.ServiceBlocked));
    } else if (!readiness.isComplete()) {
      Reason reason = readiness.current() ? Reason.PodsNotReady : Reason.RollingOut;
      waiting(reason, late());
    } else {
      allPodsReady();
    }
  }

  /** A reconnect delays the change to {@code Ready}, but only an isolation reverts it. */
  private void allPodsReady() {
    Assessment assessment = inputs.assessment();
    Optional<Reason> isolation =
        Stream.of(Reason.QuorumUnreachable, Reason.PodsIsolated)
            .filter(this::hasProblem)
            .findFirst();
    List<String> connecting = assessment.unconnected();
    if (isolation.isPresent()) {
      waiting(isolation.get(), problems(isolation.get()));
    } else if (!assessment.isDataSafe()) {
      waiting(Reason.PodsNotReady, "waiting for nodes to recover their data" + problems());
    } else if (!connecting.isEmpty()
        && inputs.before().trueCondition(ConditionType.Ready).isEmpty()) {
      waiting(
          Reason.PodsNotReady, "waiting for " + connecting.getFirst() + " to connect to its peers");
    } else {
      String message = "all " + readiness.wanted() + " pods are ready" + unreported();
      conditions.add(ConditionType.Ready, true, Reason.AllReady, message);
      conditions.add(ConditionType.Reconciling, false, Reason.NothingToDo, message);
      conditions.add(
          ConditionType.Stalled, false, Reason.NotStalled, "no problem blocks the operator");
      accepted(true, Reason.Certified, "");
    }
  }

  private String unreported() {
    long pods = inputs.assessment().unreported();
    return pods == 0
        ? ""
        : "; "
            + pods
            + " of them do not report their connections, so the status and restarts rely on"
            + " their readiness. The reports need the operator's access to port "
            + Ports.HEALTH;
  }

  private void accepted(boolean isAccepted, Reason otherwise, String message) {
    if (isAccepted) {
      conditions.add(
          ConditionType.PlanAccepted,
          true,
          Reason.Certified,
          inputs.running().map(plan -> "plan " + name(plan)).orElse("the plan")
              + " passed its certificate check"
              + (inputs.verdict() instanceof Verdict.Running(String remark) && !remark.isEmpty()
                  ? "; " + remark
                  : ""));
    } else {
      conditions.add(ConditionType.PlanAccepted, false, otherwise, message);
    }
  }

  /** Names the unready StatefulSets, and the causes that are known. */
  private String late() {
    List<String> late = readiness.late();
    String names = String.join(", ", late.subList(0, Math.min(3, late.size())));
    String more = late.size() > 3 ? " and " + (late.size() - 3) + " more" : "";
    return readiness.ready()
        + " of "
        + readiness.wanted()
        + " pods are ready; waiting for "
        + names
        + more
        + problems();
  }

  /** The pods' problems as the end of a sentence; empty if none is known. */
  private String problems() {
    return inputs.problems().stream()
        .filter(problem -> !problem.is(Reason.ShardsUnavailable))
        .filter(problem -> !problem.is(Reason.MessagesStalled) && !isRepetition(problem))
        .map(PodProblem::message)
        .reduce((one, other) -> one + "; " + other)
        .map(all -> ": " + all)
        .orElse("");
  }

  private boolean isRepetition(PodProblem problem) {
    return problem.reason().filter(SHARED::contains).isPresent()
        && inputs.problems().stream()
            .takeWhile(other -> !other.equals(problem))
            .anyMatch(other -> other.reason().equals(problem.reason()));
  }

  private boolean hasProblem(Reason reason) {
    return inputs.problems().stream().anyMatch(problem -> problem.is(reason));
  }

  private String problems(Reason reason) {
    return inputs.problems().stream()
        .filter(problem -> problem.is(reason) && !isRepetition(problem))
        .map(PodProblem::message)
        .collect(Collectors.joining("; "));
  }

  private void degraded() {
    Optional<Reason> urgent = URGENT.stream().filter(this::hasProblem).findFirst();
    Optional<String> refusal =
        inputs
            .applied()
            .held()
            .filter(held -> held.reason() == Reason.PodsRefused)
            .map(Applied.Held::message)
            .or(() -> Optional.of(problems(Reason.PodsRefused)).filter(text -> !text.isEmpty()));
    if (urgent.isPresent()) {
      conditions.add(ConditionType.Degraded, true, urgent.get(), problems(urgent.get()));
    } else if (hasProblem(Reason.ShardsUnavailable) && wasComplete()) {
      String message = problems(Reason.ShardsUnavailable) + "; " + late();
      conditions.add(ConditionType.Degraded, true, Reason.ShardsUnavailable, message);
    } else if (!inputs.applied().conflicts().isEmpty()) {
      String message = String.join("; ", inputs.applied().conflicts());
      conditions.add(ConditionType.Degraded, true, Reason.FieldConflict, message);
    } else if (refusal.isPresent()) {
      conditions.add(ConditionType.Degraded, true, Reason.PodsRefused, refusal.get());
    } else if (hasProblem(Reason.NoCandidateHost)) {
      long others = inputs.problems().stream().filter(PodProblem::noHost).count() - 1;
      String more = others == 0 ? "" : "; " + others + " more cannot be scheduled either";
      Reason reason = Reason.NoCandidateHost;
      conditions.add(ConditionType.Degraded, true, reason, problems(reason) + more);
    } else if (inputs.running().isPresent()
        && !readiness.isComplete()
        && readiness.current()
        && wasComplete()) {
      conditions.add(ConditionType.Degraded, true, Reason.PodsMissing, late());
    } else if (hasProblem(Reason.PodsFailing)) {
      conditions.add(ConditionType.Degraded, true, Reason.PodsFailing, late());
    } else if (hasProblem(Reason.MessagesStalled)) {
      conditions.add(ConditionType.Degraded, true, Reason.MessagesStalled, stall());
    } else if (hasProblem(Reason.QuotaExceeded)) {
      String remedy = "; delete data, or raise the memory limit or spec.durability.size";
      conditions.add(
          ConditionType.Degraded,
          true,
          Reason.QuotaExceeded,
          problems(Reason.QuotaExceeded) + remedy);
    } else if (hasProblem(Reason.VolumeMismatch)) {
      conditions.add(
          ConditionType.Degraded, true, Reason.VolumeMismatch, problems(Reason.VolumeMismatch));
    } else {
      conditions.add(
          ConditionType.Degraded,
          false,
          Reason.AsPlanned,
          "no field conflict, unschedulable pod or lost pod was found");
    }
  }

  /** Leaves out the usage of the nodes, which would change the message in every reconcile. */
  private String stall() {
    return problems(Reason.MessagesStalled)
        + (hasProblem(Reason.QuotaExceeded)
            ? ". A storage quota is exceeded too, so the routers may reject requests"
            : "");
  }

  /** The same plan was ready once, and has not been since it lost a pod. */
  private boolean wasComplete() {
    ProtocolStatus before = inputs.before();
    boolean samePlan =
        inputs.running().map(StatusBuilder::name).equals(Optional.ofNullable(before.activePlan()));
    return samePlan
        && !(inputs.verdict() instanceof Verdict.Hibernated)
        && before.conditions().stream()
            .filter(Condition::isTrue)
            .anyMatch(one ->
                one.type().equals(ConditionType.Ready.name())
                    || one.reason().equals(Reason.PodsMissing.name())
                    || one.reason().equals(Reason.ShardsUnavailable.name()));
  }

  private List<ComponentStatus> components(PlanContent plan) {
    return plan.components().stream()
        .map(part ->
            new ComponentStatus(
                part.name(),
                part.component(),
                part.instances(),
                part.partitions(),
                Readiness.ofPart(inputs.sets(), ObjectLabels.value(part.name())),
                part.key(),
                part.hasLogs()))
        .toList();
  }

  private List<String> endpoints(PlanResource plan) {
    return List.of(
        plan.getSpec().protocol()
            + "."
            + plan.getMetadata().getNamespace()
            + ".svc:"
            + Ports.CLIENTS);
  }

  private Optional<PlanContent> content() {
    return inputs.running().map(plan -> plan.getSpec().current());
  }

  private static String name(PlanResource plan) {
    return plan.getMetadata().getName();
  }
}
