package dev.dedalus.operator.migrate;

import dev.dedalus.admin.plan.RecordedProgram;
import dev.dedalus.admin.transfer.Endpoint;
import dev.dedalus.admin.transfer.PreCopyTransfer;
import dev.dedalus.admin.transfer.RestoreCoordinator;
import dev.dedalus.admin.transfer.Scheduler;
import dev.dedalus.admin.transfer.ShardHost;
import dev.dedalus.admin.transfer.TransferContext;
import dev.dedalus.admin.transfer.TransferProtocol;
import dev.dedalus.crds.resource.PackedPlan;
import dev.dedalus.crds.resource.PodEndpoint;
import dev.dedalus.inputs.RecordedState;
import dev.dedalus.operator.build.Blueprint;
import dev.dedalus.operator.build.NodePod;
import dev.dedalus.placement.ShardRange;
import dev.dedalus.plan.ChangedDeadlines;
import dev.dedalus.plan.Conversion;
import dev.dedalus.plan.PlanFormatException;
import dev.dedalus.plan.PlanJson;
import dev.dedalus.plan.SchemaChange;
import dev.dedalus.replication.ReplicatedLog;
import dev.dedalus.semantics.CheckedProgram;
import dev.dedalus.value.Value.NodeValue;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jboss.logging.Logger;

/** Creates the state transfers between the pods of two plans. */
record PodTransfers(KubernetesClient client) {
  private static final Logger LOG = Logger.getLogger(PodTransfers.class);

  /** Prepares a transfer, without connecting to any pod. */
  PreCopyTransfer create(Blueprint from, Blueprint to) throws IOException {
    Optional<SchemaChange> change = RecordedState.change(from.plan(), to.plan());
    Conversion conversion = change.map(SchemaChange::conversion).orElse(Conversion.NONE);
    List<ReplicatedLog> logs = List.of();
    if (!RecordedState.haveSameProgram(from.plan(), to.plan())) {
      RecordedProgram recorded = new RecordedProgram(planText(from));
      CheckedProgram next = program(to);
      logs = recorded.logsBefore(next);
      Optional<ChangedDeadlines> deadlines =
          recorded
              .changeTo(next)
              .map(rules -> ChangedDeadlines.since(rules.before()))
              .or(() -> RecordedState.schema(from.plan()).map(ChangedDeadlines::since));
      if (deadlines.isPresent()) {
        conversion = deadlines.get().addTo(conversion, next, to.spec().plan().discard());
      }
    }
    TransferContext context =
        new TransferContext(
            Scheduler.SYSTEM,
            Optional.empty(),
            warning -> LOG.warnf("%s/%s: %s", to.namespace(), to.protocol(), warning));
    return new PreCopyTransfer(
        new RestoreCoordinator(id(to), nodes(to), ports(to), conversion, context),
        change.flatMap(SchemaChange::resize),
        logs);
  }

  /** Performs the bulk copy of a transfer from the pods of a plan. */
  void begin(PreCopyTransfer transfer, Blueprint from) throws IOException {
    transfer.begin(nodes(from), ports(from));
  }

  /** Starts the nodes of a committed plan over new connections. */
  void release(Blueprint to) throws IOException {
    var _ = new RestoreCoordinator(id(to), nodes(to), ports(to), Conversion.NONE).release();
  }

  private CheckedProgram program(Blueprint to) throws IOException {
    try {
      return PlanJson.readProgram(planText(to));
    } catch (PlanFormatException e) {
      throw new IOException(
          "ConfigMap " + to.planName() + " has no valid plan: " + e.getMessage(), e);
    }
  }

  private String planText(Blueprint blueprint) throws IOException {
    String name = blueprint.planName();
    ConfigMap map = client.configMaps().inNamespace(blueprint.namespace()).withName(name).get();
    return PackedPlan.require(name, Optional.ofNullable(map)).text();
  }

  private static String id(Blueprint to) {
    return String.valueOf(to.move());
  }

  private static SortedMap<String, ShardHost> nodes(Blueprint blueprint) {
    SortedMap<String, ShardHost> nodes = new TreeMap<>();
    int shards = RecordedState.shards(blueprint.plan());
    for (NodePod pod : NodePod.ofLogged(blueprint)) {
      ShardRange range =
          shards == 1
              ? ShardRange.WHOLE
              : ShardRange.ofPartition(pod.partition(), pod.part().partitions(), shards);
      nodes.put(
          pod.node(), new ShardHost(new NodeValue(pod.part().component(), pod.instance()), range));
    }
    return nodes;
  }

  private Map<String, Endpoint> ports(Blueprint blueprint) {
    Map<String, Endpoint> ports = new TreeMap<>();
    for (NodePod pod : NodePod.ofLogged(blueprint)) {
      ports.put(
          pod.node(),
          new PodEndpoint(client, blueprint.namespace(), pod.pod(), TransferProtocol.POD_PORT));
    }
    return ports;
  }
}
