package dev.dedalus.cli.bench;

import dev.dedalus.plan.ClientTransport;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * What the processes of a protocol did under the load of other clients.
 *
 * @param perSecond the requests that were answered
 * @param transport that of most requests
 * @param sent the messages that routers sent to nodes, by relation
 * @param nodes the work of each node and router for one request
 * @param joint present if a coordinator has committed joint steps
 */
public record ObservedLoad(
    double perSecond,
    ClientTransport transport,
    SortedMap<String, Double> sent,
    List<BenchReport.Node> nodes,
    Optional<Joint> joint) {
  public ObservedLoad {
    sent = Collections.unmodifiableSortedMap(new TreeMap<>(sent));
    nodes = List.copyOf(nodes);
  }

  /** The joint steps of the coordinator that has waited longest for votes. */
  public record Joint(String coordinator, double perSecond, double meanMillis) {}

  /** Returns the processes of a part, or the routers. */
  public List<BenchReport.Node> of(String part) {
    return nodes.stream().filter(node -> node.component().equals(part)).toList();
  }
}
