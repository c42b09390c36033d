package dev.dedalus.cli.kubectl;

import dev.dedalus.admin.failure.Causes;
import dev.dedalus.admin.transfer.Endpoint;
import dev.dedalus.admin.transfer.Scheduler;
import dev.dedalus.admin.transfer.TransferProtocol;
import dev.dedalus.cli.terminal.CommandException;
import dev.dedalus.crds.DedalusProtocol;
import dev.dedalus.crds.resource.PackedPlan;
import dev.dedalus.crds.resource.PlanPods;
import dev.dedalus.crds.resource.PlanResource;
import dev.dedalus.crds.resource.PodEndpoint;
import dev.dedalus.crds.resource.PodPorts;
import dev.dedalus.crds.resource.ProtocolResource;
import dev.dedalus.crds.resource.SurvivorOrigin.Workload;
import dev.dedalus.plan.Plan;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.fabric8.kubernetes.client.readiness.Readiness;
import java.io.IOException;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** One namespace of a cluster, as its API server shows it to the user. */
final class Cluster implements AutoCloseable {
  private static final String PROTOCOL_LABEL = "dedalus.dev/protocol";
  private static final int FORBIDDEN = 403;
  private static final int NOT_FOUND = 404;
  private static final Duration POLL_PERIOD = Duration.ofMillis(500);

  private final KubernetesClient client;

  private Cluster(KubernetesClient client) {
    this.client = client;
  }

  static Cluster connect(Config config) {
    return new Cluster(new KubernetesClientBuilder().withConfig(config).build());
  }

  String namespace() {
    String namespace = client.getNamespace();
    return namespace == null ? "default" : namespace;
  }

  /** Returns a kubectl command for a message. It names the namespace, so that it can be pasted. */
  String command(String arguments) {
    return "kubectl " + arguments + " -n " + namespace();
  }

  /**
   * A protocol.
   *
   * @throws CommandException if there is none of this name, or the API server does not answer
   */
  ProtocolResource protocol(String name) throws CommandException {
    return find(ProtocolResource.class, DedalusProtocol.KIND, name);
  }

  /**
   * A plan's object.
   *
   * @throws CommandException if it is gone, or the API server does not answer
   */
  PlanResource plan(String name) throws CommandException {
    return find(PlanResource.class, PlanResource.KIND, name);
  }

  private <T extends HasMetadata> T find(Class<T> type, String kind, String name)
      throws CommandException {
    T found = ask(kind, () -> named(type, name).get());
    if (found == null) {
      throw CommandException.input(
          "there is no " + kind + " " + name + " in namespace " + namespace());
    }
    return found;
  }

  private <T extends HasMetadata> Resource<T> named(Class<T> type, String name) {
    return client.resources(type).inNamespace(namespace()).withName(name);
  }

  /**
   * A ConfigMap, if it is there.
   *
   * @throws CommandException if the API server does not answer
   */
  Optional<ConfigMap> configMap(String name) throws CommandException {
    return Optional.ofNullable(ask("ConfigMap", () -> named(ConfigMap.class, name).get()));
  }

  /**
   * Writes a ConfigMap that is not there yet.
   *
   * @throws CommandException if the API server refuses
   */
  void create(ConfigMap map) throws CommandException {
    var _ = ask("ConfigMap", () -> client.resource(map).inNamespace(namespace()).create());
  }

  /**
   * Reads the full plan from its ConfigMap.
   *
   * @throws CommandException if it is missing or unreadable, or the API server does not answer
   */
  Plan wholePlan(String name) throws CommandException {
    try {
      return PackedPlan.require(name, configMap(name)).read();
    } catch (IOException e) {
      throw CommandException.input(Causes.describe(e));
    }
  }

  /** Like {@link #wholePlan}, but returns the JSON without parsing it. */
  String planJson(String name) throws CommandException {
    try {
      return PackedPlan.require(name, configMap(name)).text();
    } catch (IOException e) {
      throw CommandException.input(Causes.describe(e));
    }
  }

  /**
   * Forwards a port of the pods of some nodes to this machine.
   *
   * @param plan the name of the plan that they run
   * @throws CommandException if a pod is not there, or the API server does not let it be reached
   */
  PodPorts forward(String plan, List<String> nodes, int port) throws CommandException {
    SortedMap<String, String> pods = pods(plan, nodes);
    PodPorts ports = new PodPorts();
    try {
      for (String node : nodes) {
        var _ =
            ask(
                "Pod",
                () -> {
                  ports.add(client, namespace(), node, pods.getOrDefault(node, ""), port);
                  return node;
                });
      }
      return ports;
    } catch (CommandException e) {
      ports.close();
      throw e;
    }
  }

  /**
   * Returns the state transfer ports of some nodes, by name.
   *
   * @param plan the name of the plan that they run
   */
  Map<String, Endpoint> transferPorts(String plan, List<String> nodes) throws CommandException {
    return endpoints(plan, nodes, TransferProtocol.POD_PORT);
  }

  /** Returns one port of each of these nodes. */
  Map<String, Endpoint> endpoints(String plan, List<String> nodes, int port)
      throws CommandException {
    Map<String, Endpoint> endpoints = new TreeMap<>();
    pods(plan, nodes)
        .forEach(
            (node, pod) -> endpoints.put(node, new PodEndpoint(client, namespace(), pod, port)));
    return endpoints;
  }

  /**
   * Returns the client port of a ready router that the protocol's Service selects.
   *
   * @throws CommandException if there is none
   */
  Endpoint router(String protocol) throws CommandException {
    Service service = find(Service.class, "Service", protocol);
    var selected =
        client.pods().inNamespace(namespace()).withLabels(service.getSpec().getSelector());
    int port = service.getSpec().getPorts().getFirst().getPort();
    return ask("Pod", () -> selected.list().getItems()).stream()
        .filter(pod -> !pod.isMarkedForDeletion() && Readiness.isPodReady(pod))
        .findFirst()
        .map(pod -> new PodEndpoint(client, namespace(), pod.getMetadata().getName(), port))
        .orElseThrow(() ->
            CommandException.failed(
                protocol + " has no ready router: see " + command("dedalus status " + protocol)));
  }

  /** Returns the entries of a Secret. */
  Map<String, byte[]> secret(String name) throws CommandException {
    Map<String, byte[]> entries = new TreeMap<>();
    find(Secret.class, "Secret", name)
        .getData()
        .forEach((key, text) -> entries.put(key, Base64.getDecoder().decode(text)));
    return entries;
  }

  /** Returns the pods and the claims of a protocol. */
  NodePods nodePods(String protocol) throws CommandException {
    return new NodePods(list(Pod.class, protocol), list(PersistentVolumeClaim.class, protocol));
  }

  private <T extends HasMetadata> List<T> list(Class<T> type, String protocol)
      throws CommandException {
    return ask(
        type.getSimpleName(),
        () ->
            client
                .resources(type)
                .inNamespace(namespace())
                .withLabel(PROTOCOL_LABEL, protocol)
                .list()
                .getItems());
  }

  /** Looks for a protocol in any namespace. Returns empty if the user lacks the permission. */
  Optional<Workload> workload(String namespace, String name) throws CommandException {
    try {
      ProtocolResource protocol =
          client.resources(ProtocolResource.class).inNamespace(namespace).withName(name).get();
      List<Pod> pods =
          client
              .resources(Pod.class)
              .inNamespace(namespace)
              .withLabel(PROTOCOL_LABEL, name)
              .list()
              .getItems();
      return Optional.of(new Workload(Optional.ofNullable(protocol), pods));
    } catch (KubernetesClientException e) {
      if (e.getCode() == FORBIDDEN) {
        return Optional.empty();
      }
      throw CommandException.failed(sentence(DedalusProtocol.KIND, e));
    }
  }

  /** Starts the deletion of an object, and does not wait for it. */
  void delete(HasMetadata object) throws CommandException {
    var _ = ask(object.getKind(), () -> client.resource(object).delete());
  }

  /** Returns the names of a plan's pods by process, which must include those of some nodes. */
  SortedMap<String, String> pods(String plan, List<String> nodes) throws CommandException {
    SortedMap<String, String> pods = configMap(plan).map(PlanPods::of).orElse(new TreeMap<>());
    if (!pods.keySet().containsAll(nodes)) {
      throw CommandException.input(
          "the ConfigMap " + plan + " does not list the pods of all nodes");
    }
    return pods;
  }

  /**
   * Writes that a plan may run.
   *
   * @throws CommandException if the API server refuses
   */
  void approve(String plan) throws CommandException {
    PatchContext merge = PatchContext.of(PatchType.JSON_MERGE);
    PlanResource approved =
        ask(
            PlanResource.KIND,
            () -> named(PlanResource.class, plan).patch(merge, "{\"spec\":{\"approved\":true}}"));
    if (approved == null || !approved.getSpec().hasApproval()) {
      throw CommandException.failed("the API server has not written the approval of " + plan);
    }
  }

  /**
   * Sets {@code spec.restore.shards} of a protocol.
   *
   * @throws CommandException if the API server refuses
   */
  void setRestoreShards(String protocol, int shards) throws CommandException {
    String patch = "{\"spec\":{\"restore\":{\"shards\":" + shards + "}}}";
    try {
      var _ =
          ask(
              DedalusProtocol.KIND,
              () ->
                  named(ProtocolResource.class, protocol)
                      .patch(PatchContext.of(PatchType.JSON_MERGE), patch));
    } catch (CommandException refused) {
      throw CommandException.failed(
          ("the backup has %s shards; set spec.restore.shards of %s to that number and run"
                  + " this command again, because it cannot set the field itself (%s)")
              .formatted(shards, protocol, refused.getMessage()));
    }
  }

  /**
   * Polls a protocol until it meets a condition or the time is up, and returns its last state. A
   * watch would need more RBAC permissions.
   *
   * @throws CommandException if the protocol is deleted, or the API server does not answer
   */
  ProtocolResource await(String name, Predicate<ProtocolResource> condition, Duration limit)
      throws CommandException {
    long deadline = Scheduler.SYSTEM.nanos() + limit.toNanos();
    ProtocolResource protocol = protocol(name);
    while (!condition.test(protocol) && Scheduler.SYSTEM.nanos() - deadline < 0) {
      Scheduler.SYSTEM.sleep(POLL_PERIOD.toNanos());
      protocol = protocol(name);
    }
    return protocol;
  }

  private <T> T ask(String kind, Supplier<T> question) throws CommandException {
    try {
      return question.get();
    } catch (KubernetesClientException e) {
      throw CommandException.failed(sentence(kind, e));
    }
  }

  private String sentence(String kind, KubernetesClientException e) {
    if (e.getCode() == NOT_FOUND) {
      return "the cluster has no resource type " + kind + ": install the chart dedalus-crds";
    }
    if (e.getStatus() != null && e.getStatus().getMessage() != null) {
      return "the API server returned an error: " + e.getStatus().getMessage();
    }
    String reason = Causes.describe(Causes.root(e));
    return "the API server at " + client.getMasterUrl() + " does not answer: " + reason;
  }

  @Override
  public void close() {
    client.close();
  }

  /** Returns the name of the plan that a protocol runs, or throws the given kind of exception. */
  String activePlan(String name, Function<String, CommandException> notRunning)
      throws CommandException {
    String active = protocol(name).getStatus().activePlan();
    if (active == null) {
      throw notRunning.apply(name + " is not running: see " + command("dedalus status " + name));
    }
    return active;
  }
}
