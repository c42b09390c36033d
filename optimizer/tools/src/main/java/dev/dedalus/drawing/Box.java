package dev.dedalus.drawing;

import dev.dedalus.placement.Part;
import dev.dedalus.plan.Route;
import dev.dedalus.planner.explain.CostedPlacement;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * A part, or clients with their routers.
 *
 * @param name of the part, or {@code client}
 * @param size how many nodes there are, in words
 * @param nodes how many there are
 * @param micros what a request costs the busiest of them
 * @param share that over what it costs the busiest node of all
 * @param among what its nodes send each other
 */
record Box(
    String name,
    String size,
    int nodes,
    double micros,
    double share,
    boolean busiest,
    Optional<Wire> among) {

  static Box ofClients(CostedPlacement costed) {
    int routers = costed.routers();
    return of(costed, Route.CLIENT, plural(routers, "router"), routers, Optional.empty());
  }

  static Box of(CostedPlacement costed, Part part, Optional<Wire> among) {
    int instances = costed.placement().program().component(part.component()).instances();
    return of(costed, part.name(), size(part, instances), instances * part.partitions(), among);
  }

  private static Box of(
      CostedPlacement costed, String name, String size, int nodes, Optional<Wire> among) {
    double micros = costed.micros(name);
    double most =
        costed.prediction().loadMicrosPerRequest().values().stream()
            .mapToDouble(Double::doubleValue)
            .max()
            .orElse(0);
    double share = most == 0 ? 0 : micros / most;
    return new Box(name, size, nodes, micros, share, costed.isBusiest(name), among);
  }

  static String size(Part part, int instances) {
    if (part.partitions() == 1) {
      return plural(instances, "instance");
    }
    return (instances > 1 ? instances + " × " : "") + plural(part.partitions(), "partition");
  }

  /** {@code 1 rule}, {@code 2 rules}. */
  static String plural(int number, String word) {
    return number + " " + word + (number == 1 ? "" : "s");
  }

  boolean isClients() {
    return name.equals(Route.CLIENT);
  }

  /** What its nodes send each other, in lines. */
  List<Wire.Line> lines() {
    return among.map(Wire::label).orElse(List.of());
  }

  /** Everything, for whoever points at it or has it read. */
  String title() {
    String all = heading() + ", " + size + ", " + load() + " per request";
    return among.map(wire -> all + "; " + wire.title()).orElse(all);
  }

  /** What stands above all else. */
  String heading() {
    return isClients() ? "clients" : name;
  }

  /** {@code 14.24 µs, busiest}. */
  String load() {
    return String.format(Locale.ROOT, "%.2f µs%s", micros, busiest ? ", busiest" : "");
  }
}
