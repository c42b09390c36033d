package dev.dedalus.cli.kubectl;

import dev.dedalus.admin.transfer.Endpoint;
import dev.dedalus.admin.transfer.Scheduler;
import dev.dedalus.cli.terminal.CommandException;
import dev.dedalus.cli.terminal.Terminal;
import dev.dedalus.crds.status.ProtocolStatus;
import dev.dedalus.placement.PhysicalNode;
import dev.dedalus.placement.Placement;
import dev.dedalus.process.ExitStatus;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code kubectl dedalus replace}. */
@Command(
    name = "replace",
    description = {
      "Replaces a node whose volume is damaged or bound to a lost host.",
      "Deletes the node's PersistentVolumeClaim and pod, which cannot be undone, and waits up to"
          + " ten minutes while the new pod recovers from its peers."
    },
    footer = {
      "",
      "Examples:",
      "  kubectl dedalus replace kv acceptor-1-0 --dry-run",
      "  kubectl dedalus replace kv kv-acceptor-1-0",
      "",
      "The command refuses if the node's component does not declare `recovers from peers`, or"
          + " if more of its logical nodes would be down than it survives. With shards, only the"
          + " nodes that host the same shards count. In a component that survives no failure, like"
          + " that of `chain`, the node must be the only one that is down. The command also refuses"
          + " while the plan is changing, unless the migration only waits for unready pods.",
      "",
      "For a replica with a log position, the command refuses if the other replicas are"
          + " behind the trimmed log, which ready replicas can be if they were cut off. To check"
          + " this, even with --dry-run, it briefly pauses the other nodes, which write a snapshot"
          + " as for a backup.",
      "",
      "A ready pod that does not respond counts as down. Run one replacement at a time.",
      "",
      "Exits with status 1 and deletes nothing if the node could not recover.",
      "Exits with status 3 if the new pod is not ready in time."
    })
final class ReplaceCommand implements Callable<Integer> {
  private static final Duration WAIT_MAX = Duration.ofMinutes(10);
  private static final Duration POLL_PERIOD = Duration.ofSeconds(1);

  private final Terminal terminal;
  private final ClusterOptions cluster;

  @Parameters(index = "0", paramLabel = "NAME", description = "Name of the DedalusProtocol.")
  private String name = "";

  @Parameters(index = "1", paramLabel = "NODE", description = "Name of the node or of its pod.")
  private String nodeOrPod = "";

  @Option(names = "--dry-run", description = "Check and print what would be deleted.")
  private boolean isDryRun;

  @Option(
      names = "--allow-ready",
      description = "Replace the node even if it is ready, for example to move it to another zone.")
  private boolean allowsReady;

  @Option(names = "--no-wait", description = "Do not wait for the new pod.")
  private boolean skipsWait;

  ReplaceCommand(Terminal terminal, ClusterOptions cluster) {
    this.terminal = terminal;
    this.cluster = cluster;
  }

  @Override
  public Integer call() throws CommandException {
    try (Cluster connected = cluster.connect()) {
      ProtocolStatus status = connected.protocol(name).getStatus();
      String active = status.activePlan();
      if (active == null) {
        throw CommandException.input(
            name + " is not running: see " + connected.command("dedalus status " + name));
      }
      Replacement.requireStablePlan(name, status);
      Replacement.requireConnectedPods(name, status);
      Placement placement = connected.wholePlan(active).placement();
      List<String> names = placement.nodes().stream().map(PhysicalNode::name).toList();
      Map<String, String> podNames = connected.pods(active, names);
      PhysicalNode node = find(connected, placement, podNames);
      NodePods pods = connected.nodePods(name);
      Replacement.requireRecoverable(
          placement, node, other -> pods.isUp(podNames.getOrDefault(other.name(), "")));
      String podName = podNames.getOrDefault(node.name(), "");
      if (pods.isUp(podName) && !allowsReady) {
        throw CommandException.input(
            podName + " is ready; to delete its volume nevertheless, add --allow-ready");
      }
      List<String> ready =
          names.stream().filter(other -> pods.isUp(podNames.getOrDefault(other, ""))).toList();
      Map<String, Endpoint> ports = connected.transferPorts(active, ready);
      Replacement.requireRespondingPeers(placement, node, ports);
      // This check comes last, because it makes the other nodes pause and write a snapshot.
      Replacement.requireNoLogGap(placement, node, ports);
      replace(connected, pods, podName);
      return ExitStatus.DONE;
    }
  }

  private PhysicalNode find(Cluster connected, Placement placement, Map<String, String> podNames)
      throws CommandException {
    return placement.nodes().stream()
        .filter(
            node -> nodeOrPod.equals(node.name()) || nodeOrPod.equals(podNames.get(node.name())))
        .findFirst()
        .orElseThrow(() ->
            CommandException.input(
                "%s has no node %s; list its pods with: %s"
                    .formatted(
                        name,
                        nodeOrPod,
                        connected.command(
                            "get pods -l dedalus.dev/protocol="
                                + name
                                + ",dedalus.dev/role=node"))));
  }

  private void replace(Cluster connected, NodePods pods, String podName) throws CommandException {
    Optional<Pod> pod = pods.pod(podName);
    Optional<PersistentVolumeClaim> claim = pod.flatMap(pods::claim);
    if (claim.isEmpty()) {
      throw CommandException.input(
          "the pod %s or its claim does not exist yet: see %s"
              .formatted(podName, connected.command("dedalus status " + name)));
    }
    String objects = "the claim " + claim.get().getMetadata().getName() + " and the pod " + podName;
    if (isDryRun) {
      terminal.print(name + ": would delete " + objects);
      return;
    }
    // In this order, so that the next pod cannot mount the old claim.
    connected.delete(claim.get());
    connected.delete(pod.orElseThrow());
    terminal.print(name + ": deleted " + objects);
    if (!skipsWait) {
      awaitRecovery(connected, pod.orElseThrow());
      terminal.print(name + ": " + podName + " has recovered on a new volume");
    }
  }

  /** Never forces the deletion of the old pod, whose host may still be running it. */
  private void awaitRecovery(Cluster connected, Pod old) throws CommandException {
    String podName = old.getMetadata().getName();
    long deadline = Scheduler.SYSTEM.nanos() + WAIT_MAX.toNanos();
    String reported = "";
    for (NodePods pods = connected.nodePods(name);
        !pods.isUp(podName);
        pods = connected.nodePods(name)) {
      boolean isOld =
          pods.pod(podName)
              .filter(pod -> Objects.equals(pod.getMetadata().getUid(), old.getMetadata().getUid()))
              .isPresent();
      String obstacle =
          isOld
              ? "the old pod to terminate; if its host is permanently gone, run: kubectl delete node "
                  + old.getSpec().getNodeName()
              : "the new pod to recover; see " + connected.command("dedalus status " + name);
      if (Scheduler.SYSTEM.nanos() - deadline >= 0) {
        throw CommandException.failed(
            "the replacement continues, but it is still waiting for " + obstacle);
      }
      if (!obstacle.equals(reported)) {
        terminal.errors().println("waiting for " + obstacle);
        reported = obstacle;
      }
      Scheduler.SYSTEM.sleep(POLL_PERIOD.toNanos());
    }
  }
}
