package dev.dedalus.plan;

import dev.dedalus.semantics.CheckedProgram;
import java.util.List;
import java.util.OptionalInt;
import java.util.function.Predicate;

/**
 * The requests that clients are expected to send.
 *
 * @param requests each with a share above 0; requests that are not listed are not sent
 * @param clients the number of sessions that share the load, if it is known
 * @param concurrency the number of requests in flight, if it is known
 */
public record Workload(
    List<RequestLoad> requests,
    OptionalInt clients,
    OptionalInt concurrency,
    ClientCalls calls,
    WorkloadData data) {
  /** The greatest number of clients, or of requests in flight, that a workload can state. */
  public static final int CLIENTS_MAX = 1_000_000;

  /** The default size of a field of type bytes or string. */
  public static final int PAYLOAD_BYTES = 16;

  public Workload {
    requests = List.copyOf(requests);
  }

  public Workload(List<RequestLoad> requests, OptionalInt clients) {
    this(requests, clients, OptionalInt.empty(), ClientCalls.BINARY, WorkloadData.NONE);
  }

  public Workload(List<RequestLoad> requests) {
    this(requests, OptionalInt.empty());
  }

  /**
   * A kind of request.
   *
   * @param share relative to the others
   * @param payloadBytes of each field of type bytes or string
   * @param keyed whether each has an idempotency key
   */
  public record RequestLoad(String name, double share, int payloadBytes, boolean keyed) {
    public RequestLoad(String name, double share, int payloadBytes) {
      this(name, share, payloadBytes, false);
    }
  }

  /** Returns the same requests with other data. */
  public Workload with(WorkloadData other) {
    return new Workload(requests, clients, concurrency, calls, other);
  }

  /** Returns the same requests from other clients. */
  public Workload with(ClientCalls other) {
    return new Workload(requests, clients, concurrency, other, data);
  }

  /** Returns the same requests with a number of them in flight. */
  public Workload withConcurrency(int inFlight) {
    return new Workload(requests, clients, OptionalInt.of(inFlight), calls, data);
  }

  /** Returns the size of a request's fields, or the default if the workload does not list it. */
  public int payloadBytes(String name) {
    return requests.stream()
        .filter(request -> request.name().equals(name))
        .mapToInt(RequestLoad::payloadBytes)
        .findFirst()
        .orElse(PAYLOAD_BYTES);
  }

  /** Returns the share of the requests that have an idempotency key. */
  public double keyedShare() {
    return share(RequestLoad::keyed);
  }

  /** Returns the share of a request, from 0 to 1. */
  public double share(String name) {
    return share(request -> request.name().equals(name));
  }

  private double share(Predicate<RequestLoad> kinds) {
    double some = requests.stream().filter(kinds).mapToDouble(RequestLoad::share).sum();
    return some == 0 ? 0 : some / requests.stream().mapToDouble(RequestLoad::share).sum();
  }

  /** Returns a workload in which all requests of a program are equally frequent. */
  public static Workload equalShares(CheckedProgram program) {
    return new Workload(
        program.requests().stream()
            .map(request -> new RequestLoad(request.relation(), 1, PAYLOAD_BYTES))
            .toList());
  }
}
