package dev.dedalus.operator.fetch;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import dev.dedalus.crds.Restore;
import dev.dedalus.crds.resource.PlanResource;
import dev.dedalus.crds.resource.ProtocolResource;
import dev.dedalus.inputs.ConfigMapProgram;
import dev.dedalus.operator.build.ObjectLabels;
import dev.dedalus.syntax.SourceText;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** Reads a protocol's state from the informers, and from the API server what they do not watch. */
public final class Fetch {
  private Fetch() {}

  /** Reads everything but the pods' problems, which {@link #withProblems} adds. */
  public static Fetched of(ProtocolResource protocol, Context<ProtocolResource> context) {
    List<HasMetadata> objects = new ArrayList<>();
    for (Class<? extends HasMetadata> kind : OwnedKinds.ALL) {
      objects.addAll(context.getSecondaryResources(kind));
    }
    objects.sort(
        Comparator.comparing((HasMetadata object) -> object.getKind())
            .thenComparing(object -> object.getMetadata().getName()));

    List<PlanResource> plans =
        context
            .getSecondaryResourcesAsStream(PlanResource.class)
            .sorted(Comparator.comparing(plan -> plan.getMetadata().getName()))
            .toList();

    return new Fetched(
        protocol,
        program(protocol, context),
        objects,
        plans,
        context
            .getSecondaryResourcesAsStream(ConfigMap.class)
            .map(map -> map.getMetadata().getName())
            .sorted()
            .toList(),
        List.of());
  }

  /** Asks the API server whether all nodes of a protocol have received their backup. */
  public static boolean isRestored(KubernetesClient client, ObjectMeta protocol) {
    String record = Restore.record(protocol.getName(), protocol.getUid());
    return client.configMaps().inNamespace(protocol.getNamespace()).withName(record).get() != null;
  }

  /** Lists the pods of a protocol's nodes and routers. No informer watches pods. */
  public static List<Pod> pods(KubernetesClient client, ResourceID protocol) {
    return client
        .pods()
        .inNamespace(protocol.getNamespace().orElseThrow())
        .withLabel(ObjectLabels.PROTOCOL, protocol.getName())
        .list()
        .getItems();
  }

  /** Adds the reasons why pods are not ready, if any is not. */
  public static Fetched withProblems(Fetched fetched, List<Pod> pods, KubernetesClient client) {
    List<StatefulSet> sets =
        fetched.objects().stream()
            .filter(StatefulSet.class::isInstance)
            .map(StatefulSet.class::cast)
            .toList();
    if (sets.stream().allMatch(set -> StatefulSetState.of(set).isSettled())) {
      return fetched;
    }
    ProtocolResource protocol = fetched.protocol();
    Optional<PlanResource> active = fetched.activePlan();
    return fetched.withProblems(PodProblems.of(client, protocol, sets, pods, active));
  }

  /**
   * Whether the cached protocol names another active plan or cutover than the API server. After a
   * migration has been committed, nothing may be done for the previous plan. Only protocols with a
   * migration pay for the extra read.
   */
  public static boolean isStale(Fetched fetched, KubernetesClient client) {
    ProtocolResource protocol = fetched.protocol();
    return fetched.plans().stream().anyMatch(plan -> plan.getSpec().move() != null)
        && live(protocol, client)
            .map(ProtocolResource::getStatus)
            .filter(now -> Objects.equals(now.activePlan(), protocol.getStatus().activePlan()))
            .filter(now -> Objects.equals(now.cutover(), protocol.getStatus().cutover()))
            .isEmpty();
  }

  /** The protocol of this name as the API server has it. The operator may list, but not get it. */
  public static Optional<ProtocolResource> live(
      ProtocolResource protocol, KubernetesClient client) {
    return client
        .resources(ProtocolResource.class)
        .inNamespace(protocol.getMetadata().getNamespace())
        .withField("metadata.name", protocol.getMetadata().getName())
        .list()
        .getItems()
        .stream()
        .findFirst();
  }

  private static ProgramText program(ProtocolResource protocol, Context<ProtocolResource> context) {
    JsonNode spec = protocol.getSpec();
    JsonNode reference =
        spec == null ? MissingNode.getInstance() : spec.at("/program/configMapRef");
    if (reference.path("name").isMissingNode() || reference.path("key").isMissingNode()) {
      return new ProgramText.InSpec();
    }
    String name = reference.get("name").asText();
    String key = reference.get("key").asText();
    ConfigMap map =
        context
            .getClient()
            .configMaps()
            .inNamespace(protocol.getMetadata().getNamespace())
            .withName(name)
            .get();
    if (map == null) {
      return new ProgramText.Missing(
          "the ConfigMap " + name + ", which spec.program names, does not exist");
    }
    SortedMap<String, SourceText> entries = new TreeMap<>();
    if (map.getData() != null) {
      map.getData()
          .forEach((entry, text) ->
              entries.put(entry, new SourceText("configmap:" + name + "/" + entry, text)));
    }
    SourceText program = entries.get(key);
    return program == null
        ? new ProgramText.Missing("the ConfigMap " + name + " has no entry " + key)
        : new ProgramText.Found(new ConfigMapProgram(program, entries));
  }
}
