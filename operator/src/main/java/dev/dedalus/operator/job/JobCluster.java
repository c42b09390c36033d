package dev.dedalus.operator.job;

import dev.dedalus.admin.transfer.Endpoint;
import dev.dedalus.admin.transfer.TransferProtocol;
import dev.dedalus.crds.resource.ClusterRestore;
import dev.dedalus.crds.resource.PackedPlan;
import dev.dedalus.crds.resource.PlanPods;
import dev.dedalus.crds.resource.PodEndpoint;
import dev.dedalus.crds.resource.ProtocolResource;
import dev.dedalus.plan.Plan;
import io.fabric8.kubernetes.api.model.ConfigMap;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** A Job's view of its protocol. The Job's Role permits exactly these requests. */
record JobCluster(ApiRequests api, JobSettings settings) implements ClusterRestore.Api {
  /** A plan, and the state transfer ports of its nodes. */
  record Nodes(Plan plan, Map<String, Endpoint> endpoints) {}

  /**
   * Reads the protocol. The operator can delegate only {@code list}, because it lacks {@code get}.
   */
  @Override
  public ProtocolResource protocol() throws IOException {
    return api
        .send(
            "read the DedalusProtocol " + settings.protocol(),
            client ->
                client
                    .resources(ProtocolResource.class)
                    .inNamespace(settings.namespace())
                    .withField("metadata.name", settings.protocol())
                    .list())
        .getItems()
        .stream()
        .filter(protocol -> protocol.getMetadata().getUid().equals(settings.uid()))
        .findFirst()
        .orElseThrow(() -> new IOException("the protocol has been deleted"));
  }

  /** Fails unless a plan is still the active one. */
  void requireActive(String plan) throws IOException {
    if (!plan.equals(protocol().getStatus().activePlan())) {
      throw new IOException("the plan " + plan + " has been replaced in the meantime");
    }
  }

  Nodes nodes(String planName) throws IOException {
    PackedPlan packed = PackedPlan.require(planName, configMap(planName));
    Plan plan = packed.read();
    Map<String, Endpoint> endpoints = new TreeMap<>();
    PlanPods.of(packed.map())
        .forEach((node, pod) ->
            endpoints.put(
                node,
                new PodEndpoint(
                    api.client(), settings.namespace(), pod, TransferProtocol.POD_PORT)));
    return new Nodes(plan, endpoints);
  }

  private Optional<ConfigMap> configMap(String name) throws IOException {
    return api.send(
        "read the ConfigMap " + name,
        client ->
            Optional.ofNullable(
                client.configMaps().inNamespace(settings.namespace()).withName(name).get()));
  }

  @Override
  public boolean hasConfigMap(String name) throws IOException {
    return configMap(name).isPresent();
  }

  @Override
  public void create(ConfigMap map) throws IOException {
    var _ =
        api.send(
            "create the ConfigMap " + map.getMetadata().getName(),
            client ->
                // An attempt that timed out may have created it.
                client.resource(map).inNamespace(settings.namespace()).createOr(_ -> map));
  }
}
