package dev.dedalus.operator.fetch;

import dev.dedalus.crds.resource.PlanResource;
import dev.dedalus.crds.resource.ProtocolResource;
import dev.dedalus.crds.status.Reason;
import dev.dedalus.operator.build.ObjectLabels;
import dev.dedalus.operator.replicas.Assessment;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The state of a protocol at the start of a reconcile.
 *
 * @param objects what the protocol owns, but for plans and their ConfigMaps
 * @param plans all plans of the protocol
 * @param planConfigMaps names of the plans' ConfigMaps
 * @param problems why pods do not get ready, a sentence each; only looked for when some are not
 * @param assessment the state of the active plan's replica groups
 */
public record Fetched(
    ProtocolResource protocol,
    ProgramText program,
    List<HasMetadata> objects,
    List<PlanResource> plans,
    List<String> planConfigMaps,
    List<PodProblem> problems,
    Assessment assessment) {
  public Fetched {
    objects = List.copyOf(objects);
    plans = List.copyOf(plans);
    planConfigMaps = List.copyOf(planConfigMaps);
    problems = List.copyOf(problems);
  }

  /** Creates a state that has not been assessed yet. */
  public Fetched(
      ProtocolResource protocol,
      ProgramText program,
      List<HasMetadata> objects,
      List<PlanResource> plans,
      List<String> planConfigMaps,
      List<PodProblem> problems) {
    this(protocol, program, objects, plans, planConfigMaps, problems, Assessment.NONE);
  }

  /** Returns a copy with an assessment, and with the problems that it has found. */
  public Fetched withAssessment(Assessment assessed) {
    List<PodProblem> all =
        Stream.concat(
                new GroupProblems(
                        assessed,
                        protocol.getMetadata().getNamespace(),
                        protocol.getMetadata().getName())
                    .all(),
                problems.stream())
            .toList();
    return new Fetched(protocol, program, objects, plans, planConfigMaps, all, assessed);
  }

  /** Returns the message of the first problem with this reason. */
  public Optional<String> problem(Reason reason) {
    return problems.stream()
        .filter(problem -> problem.is(reason))
        .map(PodProblem::message)
        .findFirst();
  }

  /** Returns a copy with the objects as they are after a write. */
  public Fetched withObjects(List<HasMetadata> written) {
    return new Fetched(protocol, program, written, plans, planConfigMaps, problems, assessment);
  }

  /** Returns a copy with other problems. */
  public Fetched withProblems(List<PodProblem> others) {
    return new Fetched(protocol, program, objects, plans, planConfigMaps, others, assessment);
  }

  /** The StatefulSets that the protocol owns: labels alone can be anyone's. */
  public List<StatefulSet> ownSets() {
    return objects.stream()
        .filter(StatefulSet.class::isInstance)
        .map(StatefulSet.class::cast)
        .filter(set -> Ownership.of(set, protocol) == Ownership.OWNED)
        .toList();
  }

  /** The protocol's own StatefulSets that belong to a plan. */
  public List<StatefulSet> setsOf(PlanResource plan) {
    return ownSets().stream().filter(set -> ObjectLabels.belongsTo(set, plan)).toList();
  }

  /** Whether all pods of these StatefulSets exist, and a log entry keeps some from being ready. */
  public boolean areBlocked(List<StatefulSet> sets) {
    return sets.stream()
            .map(StatefulSetState::of)
            .allMatch(state -> state.isSeen() && state.wanted() > 0 && state.hasAllPods())
        && problems.stream()
            .anyMatch(problem ->
                problem.is(Reason.ServiceBlocked) && sets.stream().anyMatch(problem::isOf));
  }

  /** Whether the ConfigMap with the full plan exists. */
  public boolean hasConfigMap(PlanResource plan) {
    return planConfigMaps.contains(plan.getMetadata().getName());
  }

  /** The plan that the status names as active. */
  public Optional<PlanResource> activePlan() {
    return Optional.ofNullable(protocol.getStatus().activePlan()).flatMap(this::plan);
  }

  /** The plan of this name. */
  public Optional<PlanResource> plan(String name) {
    return plans.stream().filter(plan -> plan.getMetadata().getName().equals(name)).findFirst();
  }
}
