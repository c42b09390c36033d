package dev.dedalus.router.request;

import dev.dedalus.placement.Placement;
import dev.dedalus.placement.Routing;
import java.util.List;

/** Sends each request to the instances that read it. */
final class RequestDispatcher {
  private final List<Route> routes;
  private final NodeLinks nodes;

  /**
   * Prepares the routes.
   *
   * @param entries all request types, indexed by number
   */
  RequestDispatcher(List<RequestType> entries, Placement placement, NodeLinks nodes) {
    this.nodes = nodes;
    Routing routing = new Routing(placement);
    routes =
        entries.stream()
            .map(entry -> new Route(entry, routing, placement.shards(), nodes))
            .toList();
  }

  /**
   * Returns the first reachable instance, starting at {@code first}. Returns {@code first} if no
   * instance is reachable or the request has no choice of instance.
   */
  int reachable(InFlightRequest request, int first) {
    RequestType entry = request.entry();
    for (int i = 0; entry.hasChoice() && i < entry.instances(); i++) {
      int instance = (first + i) % entry.instances();
      if (areOpen(ways(request, instance))) {
        return instance;
      }
    }
    return first;
  }

  /** Sets the action that runs when a node has become unreachable. */
  void onBreak(Runnable action) {
    nodes.onBreak(action);
  }

  private static boolean areOpen(List<NodeLinks.Link> ways) {
    for (int i = 0; i < ways.size(); i++) {
      if (!ways.get(i).isOpen()) {
        return false;
      }
    }
    return !ways.isEmpty();
  }

  /** Sends or resends a request. */
  void send(InFlightRequest request) {
    switch (request.entry().request().target()) {
      case ONLY -> sendTo(request, 0);
      case ANY -> sendTo(request, request.instance());
      case ALL -> {
        for (int instance = 0; instance < request.entry().instances(); instance++) {
          sendTo(request, instance);
        }
      }
    }
  }

  private void sendTo(InFlightRequest request, int instance) {
    List<NodeLinks.Link> ways = ways(request, instance);
    for (int i = 0; i < ways.size(); i++) {
      ways.get(i).send(request.row());
    }
  }

  private List<NodeLinks.Link> ways(InFlightRequest request, int instance) {
    return routes.get(request.entry().number()).of(request, instance);
  }
}
