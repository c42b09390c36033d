package dev.dedalus.node;

import dev.dedalus.admin.transfer.TransferSecret;
import dev.dedalus.placement.CarryingParts;
import dev.dedalus.placement.PhysicalNode;
import dev.dedalus.placement.Placement;
import dev.dedalus.placement.ShardRange;
import dev.dedalus.plan.ExternalInputs;
import dev.dedalus.semantics.Relation;
import dev.dedalus.transport.Epoch;
import dev.dedalus.transport.NetworkSettings;
import dev.dedalus.transport.ReplyPaths;
import dev.dedalus.transport.deployment.DeploymentId;
import dev.dedalus.transport.tls.PeerTls;
import dev.dedalus.value.Fact;
import dev.dedalus.value.Row;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.ObjIntConsumer;
import java.util.stream.Collectors;

/**
 * The configuration of a node process.
 *
 * @param plan the plan's hash
 * @param routers the plan's initial number of routers; more may have been added
 * @param port the peer port, or 0 for any free port
 * @param healthPort the health and metrics port, or 0 for any free port
 * @param tls the credentials of the peer port, or empty for plaintext; the caller closes them
 * @param deployment the identity that peers must share, if they have one
 * @param secret the secret of a local protocol
 */
public record NodeSettings(
    String plan,
    Placement placement,
    int routers,
    PhysicalNode node,
    Epoch epoch,
    int port,
    int healthPort,
    Optional<PeerTls> tls,
    Optional<DeploymentId> deployment,
    Optional<TransferSecret> secret) {

  /** Creates the settings of a node without TLS, an identity or a secret. */
  public NodeSettings(
      String plan,
      Placement placement,
      int routers,
      PhysicalNode node,
      Epoch epoch,
      int port,
      int healthPort) {
    this(
        plan,
        placement,
        routers,
        node,
        epoch,
        port,
        healthPort,
        Optional.empty(),
        Optional.empty(),
        Optional.empty());
  }

  /** Returns the physical node with this name. */
  public static Optional<PhysicalNode> find(Placement placement, String name) {
    return placement.nodes().stream().filter(node -> node.name().equals(name)).findFirst();
  }

  /** Returns the names of all nodes, for error messages. */
  static List<String> names(Placement placement) {
    return placement.nodes().stream().map(PhysicalNode::name).toList();
  }

  /** Returns the shards that the node hosts. */
  ShardRange shards() {
    return placement.shardsOf(node);
  }

  /** Partitions that host different shards never exchange messages, so they are not siblings. */
  NetworkSettings network() {
    return NetworkSettings.of(plan, node.name(), epoch, port)
        .withTls(tls)
        .withDeployment(deployment)
        .withSecret(secret)
        .withInputs(ExternalInputs.of(placement.program()))
        .withRouters(ReplyPaths.senders(placement).contains(node.name()) ? routers : 0)
        .withGroup(
            CarryingParts.othersOf(placement, node).stream()
                .map(PhysicalNode::name)
                .collect(Collectors.toSet()))
        .withSiblings(
            placement.nodes().stream()
                .filter(other -> other.logical().equals(node.logical()) && !other.equals(node))
                .filter(other -> placement.shardsOf(other).overlaps(shards()))
                .map(PhysicalNode::name)
                .collect(Collectors.toSet()));
  }

  /** Returns the names of the relations that reach the node through its gate. */
  Set<String> throughGate() {
    return placement.gateAt(node.part()).map(gate -> gate.arrivingAt(node.part())).orElse(Set.of());
  }

  /** Passes {@code self::working} to each hosted shard that a peer of the same part also hosts. */
  void workingSignals(String peer, ObjIntConsumer<Fact> toShard) {
    for (PhysicalNode other : placement.nodes()) {
      if (other.part().equals(node.part())
          && other.partition() == node.partition()
          && other.name().equals(peer)) {
        Fact signal = new Fact(Relation.WORKING, Row.of(other.logical()));
        shards().shards().forEach(shard -> toShard.accept(signal, shard.index()));
      }
    }
  }
}
