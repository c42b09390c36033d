package dev.dedalus.drawing;

import dev.dedalus.plan.Route;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * How far below clients each box is drawn: as many wires away as requests reach it by. Of two boxes
 * with a wire between them one is lower.
 */
final class Layers {
  private final Dataflow flow;
  private final Map<String, Integer> distances = new HashMap<>();

  private Layers(Dataflow flow) {
    this.flow = flow;
  }

  /** The layer of each box by its name, from 0; no layer is left out. */
  static Map<String, Integer> of(Dataflow flow) {
    Layers layers = new Layers(flow);
    layers.measure();
    return layers.apart();
  }

  /** What is sent rarely only counts for boxes that nothing else reaches. */
  private void measure() {
    distances.put(Route.CLIENT, 0);
    while (distances.size() < flow.boxes().size()) {
      Optional<Wire> next = next(wire -> !wire.isRare()).or(() -> next(wire -> true));
      if (next.isPresent()) {
        distances.put(next.get().to(), distance(next.get().from()) + 1);
      } else {
        flow.boxes().forEach(box -> distances.putIfAbsent(box.name(), 1));
      }
    }
  }

  private Optional<Wire> next(Predicate<Wire> which) {
    return flow.wires().stream()
        .filter(which)
        .filter(wire -> distances.containsKey(wire.from()) && !distances.containsKey(wire.to()))
        .min(Comparator.comparingInt(wire -> distance(wire.from())));
  }

  private int distance(String box) {
    return distances.getOrDefault(box, 0);
  }

  private Map<String, Integer> apart() {
    Map<String, Integer> layers = new HashMap<>();
    List<Box> nearFirst =
        flow.boxes().stream().sorted(Comparator.comparingInt(box -> distance(box.name()))).toList();
    for (Box box : nearFirst) {
      int layer = distance(box.name());
      while (isBesideNeighbour(layers, box, layer)) {
        layer++;
      }
      layers.put(box.name(), layer);
    }
    return layers;
  }

  private boolean isBesideNeighbour(Map<String, Integer> layers, Box box, int layer) {
    return layers.entrySet().stream()
        .filter(other -> other.getValue() == layer)
        .anyMatch(other ->
            flow.wires().stream().anyMatch(wire -> wire.connects(box.name(), other.getKey())));
  }
}
