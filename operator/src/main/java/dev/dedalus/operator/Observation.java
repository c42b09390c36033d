package dev.dedalus.operator;

import dev.dedalus.crds.resource.PlanResource;
import dev.dedalus.crds.resource.ProtocolResource;
import dev.dedalus.operator.fetch.Fetch;
import dev.dedalus.operator.fetch.Fetched;
import dev.dedalus.operator.fetch.Orphan;
import dev.dedalus.operator.poll.MetricsSample;
import dev.dedalus.operator.poll.PodAnswers;
import dev.dedalus.operator.poll.PodPoller;
import dev.dedalus.operator.replicas.Assessment;
import dev.dedalus.operator.scale.Autoscaler;
import dev.dedalus.operator.volumes.DataStates;
import dev.dedalus.operator.volumes.ObservedVolumes;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Stage 1: everything that a decision depends on, as one immutable value.
 *
 * @param configMaps those with the protocol's labels, which include the full plans
 * @param metrics a sample that no earlier reconcile has seen, if the spec has a goal to measure
 * @param allProtocols lists the informer's protocols, which only an upgrade needs
 */
record Observation(
    Fetched fetched,
    List<Orphan> orphans,
    List<ConfigMap> configMaps,
    ObservedVolumes volumes,
    List<Pod> pods,
    PodAnswers answers,
    Optional<MetricsSample> metrics,
    Supplier<List<ProtocolResource>> allProtocols) {
  /** Reads the informers, the API server and the poller. It never waits for a pod. */
  static Observation of(
      ProtocolResource protocol, Context<ProtocolResource> context, PodPoller poller) {
    KubernetesClient client = context.getClient();
    ResourceID id = ResourceID.fromResource(protocol);
    Fetched fetched = Fetch.of(protocol, context);
    List<ConfigMap> configMaps = List.copyOf(context.getSecondaryResources(ConfigMap.class));
    List<Pod> pods = Fetch.pods(client, id);
    PodAnswers answers =
        poller.answers(
            id,
            pods,
            protocol.getStatus().observedGeneration() != protocol.getMetadata().getGeneration());
    ObservedVolumes volumes = ObservedVolumes.read(context, fetched);
    Assessment assessment =
        volumes
            .activePlan(fetched)
            .map(PlanResource::getSpec)
            .map(plan ->
                Assessment.of(
                    plan, pods, answers, DataStates.of(protocol, plan, volumes, pods, answers)))
            .orElse(Assessment.NONE);
    return new Observation(
        ProgressProblems.addTo(Fetch.withProblems(fetched, pods, client), pods, answers)
            .withAssessment(assessment),
        Orphan.find(fetched, context),
        configMaps,
        volumes,
        pods,
        answers,
        Autoscaler.samplePeriod(protocol)
            .flatMap(period -> poller.takeMetrics(id, PodPoller.Reader.AUTOSCALER, period)),
        () -> context.getPrimaryCache().list().toList());
  }

  ProtocolResource protocol() {
    return fetched.protocol();
  }
}
