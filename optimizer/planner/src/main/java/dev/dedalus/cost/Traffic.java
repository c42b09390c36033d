package dev.dedalus.cost;

import dev.dedalus.plan.Workload;
import dev.dedalus.plan.WorkloadData;
import java.util.List;
import java.util.OptionalInt;

/**
 * The requests of a cost simulation.
 *
 * @param kinds the kinds of requests; without any, only timers run
 * @param entry the instance, modulo their number, that receives all requests declared {@code to
 *     any}; if absent, the instances take turns
 */
public record Traffic(List<Kind> kinds, WorkloadData data, OptionalInt entry) {
  public Traffic {
    kinds = List.copyOf(kinds);
  }

  /** Creates traffic that all instances receive in turn. */
  public Traffic(List<Kind> kinds) {
    this(kinds, WorkloadData.NONE, OptionalInt.empty());
  }

  /** Returns the traffic of a workload. */
  public static Traffic of(Workload workload) {
    return new Traffic(
        workload.requests().stream()
            .map(load -> new Kind(load.name(), load.share(), load.payloadBytes()))
            .toList(),
        workload.data(),
        OptionalInt.empty());
  }

  /** Returns this traffic with one instance as its entry, as for the requests of one shard. */
  public Traffic enteringAt(int instance) {
    return new Traffic(kinds, data, OptionalInt.of(instance));
  }

  Traffic withoutSetup() {
    return new Traffic(kinds, new WorkloadData(data.fields(), List.of()), entry);
  }

  /**
   * A kind of request.
   *
   * @param request its name
   * @param share relative to the others, above 0
   * @param payloadBytes of each field of type bytes or string
   */
  public record Kind(String request, double share, int payloadBytes) {}

  /** Returns the mean size of a field of type bytes or string, over all requests. */
  double meanPayloadBytes() {
    double shares = 0;
    double bytes = 0;
    for (Kind kind : kinds) {
      shares += kind.share();
      bytes += kind.share() * kind.payloadBytes();
    }
    return shares == 0 ? 0 : bytes / shares;
  }
}
