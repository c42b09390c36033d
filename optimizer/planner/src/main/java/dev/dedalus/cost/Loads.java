package dev.dedalus.cost;

import dev.dedalus.placement.Placement;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The CPU time per request of each part and of the routers, before partitioning. It excludes socket
 * operations, which depend on the number of nodes.
 *
 * @param parts by name
 * @param router all routers together
 * @param callMicros the additional cost of HTTP on all routers
 * @param measured the underlying counts
 * @param factors by the name of a part; they are not yet applied to the other components of this
 *     record
 */
public record Loads(
    SortedMap<String, PartLoad> parts,
    PartLoad router,
    double callMicros,
    Measurement measured,
    CostFactors factors) {
  public Loads {
    parts = Collections.unmodifiableSortedMap(new TreeMap<>(parts));
  }

  /** Prices a measurement. */
  public static Loads of(Measurement measured, MachineProfile profile) {
    SortedMap<String, PartLoad> parts = new TreeMap<>();
    for (Map.Entry<String, List<NodeWork>> part : measured.instances().entrySet()) {
      List<NodeWork> charged = new ArrayList<>();
      for (NodeWork work : part.getValue()) {
        charged.add(
            TimerWork.charge(measured.timers(), part.getKey(), charged.size(), work, profile));
      }
      parts.put(part.getKey(), load(charged, profile));
    }
    PartLoad router = load(List.of(measured.router()), profile.ofRouters());
    return new Loads(parts, router, 0, measured, CostFactors.NONE);
  }

  /** Returns these loads with another price for the clients' calls. */
  public Loads withCalls(double micros) {
    return new Loads(parts, router, micros, measured, factors);
  }

  /** Returns these loads with the marginal factor of each part's component, and of the routers. */
  public Loads withFactors(Placement placement, MachineProfile profile) {
    SortedMap<String, Double> byPart = new TreeMap<>();
    byPart.put(CostFactors.ROUTER, profile.marginalFactor(CostFactors.ROUTER));
    placement
        .parts()
        .forEach(part -> byPart.put(part.name(), profile.marginalFactor(part.component())));
    return new Loads(parts, router, callMicros, measured, new CostFactors(byPart));
  }

  private static PartLoad load(List<NodeWork> instances, MachineProfile profile) {
    NodeWork busiest = NodeWork.NONE;
    double most = 0;
    double total = 0;
    for (NodeWork work : instances) {
      double micros = CostTerm.micros(work, profile);
      total += micros;
      if (micros > most) {
        most = micros;
        busiest = work;
      }
    }
    return new PartLoad(busiest, most, total, instances.size());
  }

  /** The load of a part. */
  public PartLoad part(String name) {
    PartLoad load = parts.get(name);
    if (load == null) {
      throw new IllegalArgumentException("no part " + name);
    }
    return load;
  }

  /** Returns the CPU time per request of all nodes and routers together, in microseconds. */
  public double totalMicros() {
    double sum = factors.of(CostFactors.ROUTER) * (router.totalMicros() + callMicros);
    for (Map.Entry<String, PartLoad> part : parts.entrySet()) {
      sum += factors.of(part.getKey()) * part.getValue().totalMicros();
    }
    return sum;
  }
}
