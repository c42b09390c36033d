package dev.dedalus.plan;

import dev.dedalus.cost.Traffic;
import dev.dedalus.semantics.CheckedProgram;
import java.util.List;
import java.util.OptionalInt;

/**
 * What clients send.
 *
 * @param requests each with a share above 0; requests that are not listed are not sent
 * @param clients the number of binary sessions that share the load, if it is known
 */
public record Workload(List<RequestLoad> requests, OptionalInt clients) {
  /** The greatest number of clients that a workload can state. */
  public static final int CLIENTS_MAX = 1_000_000;

  /** Bytes of a field of type bytes or string where nothing else is said. */
  public static final int PAYLOAD_BYTES = 16;

  public Workload {
    requests = List.copyOf(requests);
  }

  public Workload(List<RequestLoad> requests) {
    this(requests, OptionalInt.empty());
  }

  /**
   * A kind of request.
   *
   * @param share relative to the others
   * @param payloadBytes of each field of type bytes or string
   */
  public record RequestLoad(String name, double share, int payloadBytes) {}

  /** All requests of a program, equally often. */
  public static Workload equalShares(CheckedProgram program) {
    return new Workload(
        program.requests().stream()
            .map(request -> new RequestLoad(request.relation(), 1, PAYLOAD_BYTES))
            .toList());
  }

  /** What clients send while costs are measured. */
  public Traffic traffic() {
    return new Traffic(
        requests.stream()
            .map(load -> new Traffic.Kind(load.name(), load.share(), load.payloadBytes()))
            .toList());
  }
}
