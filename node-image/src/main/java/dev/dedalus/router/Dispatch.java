package dev.dedalus.router;

import dev.dedalus.placement.Routing;
import java.util.List;

/** Sends requests to the instances that read them. */
final class Dispatch {
  private final List<Route> routes;

  /**
   * Prepares the routes.
   *
   * @param entries all of them, by number
   */
  Dispatch(List<EntryPoint> entries, Routing routing, NodePort nodes) {
    routes = entries.stream().map(entry -> new Route(entry, routing, nodes)).toList();
  }

  /**
   * The first instance, from this one on, that can be reached; this one if none can, or if there is
   * no choice.
   */
  int reachable(OpenRequest request, int first) {
    EntryPoint entry = request.entry();
    for (int i = 0; entry.hasChoice() && i < entry.instances(); i++) {
      int instance = (first + i) % entry.instances();
      if (areOpen(ways(request, instance))) {
        return instance;
      }
    }
    return first;
  }

  private static boolean areOpen(List<NodePort.Way> ways) {
    for (int i = 0; i < ways.size(); i++) {
      if (!ways.get(i).isOpen()) {
        return false;
      }
    }
    return !ways.isEmpty();
  }

  /** Sends a request, again if it was sent before. */
  void send(OpenRequest request) {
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

  private void sendTo(OpenRequest request, int instance) {
    List<NodePort.Way> ways = ways(request, instance);
    for (int i = 0; i < ways.size(); i++) {
      ways.get(i).send(request.row());
    }
  }

  private List<NodePort.Way> ways(OpenRequest request, int instance) {
    return routes.get(request.entry().number()).of(request, instance);
  }
}
