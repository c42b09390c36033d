package dev.dedalus.cli.bench;

import dev.dedalus.plan.ClientTransport;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * What the processes of a protocol did under the load of other clients.
 *
 * @param perSecond the requests that were answered
 * @param transport that of most requests
 * @param sent the messages that routers sent to nodes, by relation
 * @param nodes the work of each node and router for one request
 */
public record ObservedLoad(
    double perSecond,
    ClientTransport transport,
    SortedMap<String, Double> sent,
    List<BenchReport.Node> nodes) {
  public ObservedLoad {
    sent = Collections.unmodifiableSortedMap(new TreeMap<>(sent));
    nodes = List.copyOf(nodes);
  }

  /** Returns the processes of a part, or the routers. */
  public List<BenchReport.Node> of(String part) {
    return nodes.stream().filter(node -> node.component().equals(part)).toList();
  }
}
