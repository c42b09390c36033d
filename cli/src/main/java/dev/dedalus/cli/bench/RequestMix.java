package dev.dedalus.cli.bench;

import dev.dedalus.plan.ClientTransport;
import dev.dedalus.plan.Workload;
import dev.dedalus.semantics.CheckedProgram;
import dev.dedalus.semantics.IntRange;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.random.RandomGenerator;

/** Kinds of requests by their shares. */
public final class RequestMix {
  /**
   * A kind of request.
   *
   * @param request its name
   * @param share relative to the others, above 0
   * @param payloadBytes size of each field of type bytes or string
   * @param ranges the declared ranges, by field
   * @param keyed whether it has an idempotency key over HTTP
   */
  public record Kind(
      String request, double share, int payloadBytes, Map<String, IntRange> ranges, boolean keyed) {
    public Kind {
      ranges = Map.copyOf(ranges);
    }

    /** Creates a kind without ranges. */
    public Kind(String request, double share, int payloadBytes) {
      this(request, share, payloadBytes, Map.of(), false);
    }
  }

  /**
   * The keys of a program that declares {@code sharded by}.
   *
   * @param fields the name of the key field, by request
   */
  public record Keys(Map<String, String> fields, KeyDistribution distribution) {
    public Keys {
      fields = Map.copyOf(fields);
    }
  }

  private final List<Kind> kinds;
  private final Optional<Keys> keys;
  private final int answering;
  private final double sum;
  private final ClientTransport transport;

  /**
   * A mix.
   *
   * @param answering how many logical nodes may answer a request
   * @throws IllegalArgumentException if it is empty, or a share is not above 0
   */
  public RequestMix(List<Kind> kinds, int answering) {
    this(kinds, answering, Optional.empty(), ClientTransport.BINARY);
  }

  private RequestMix(
      List<Kind> kinds, int answering, Optional<Keys> keys, ClientTransport transport) {
    this.transport = transport;
    this.keys = keys;
    this.kinds = List.copyOf(kinds);
    this.answering = answering;
    this.sum = kinds.stream().mapToDouble(Kind::share).sum();
    if (kinds.isEmpty() || kinds.stream().anyMatch(kind -> !(kind.share() > 0))) {
      throw new IllegalArgumentException("a mix needs requests with shares above 0");
    }
  }

  /**
   * The requests of a workload.
   *
   * @param answering how many logical nodes may answer one
   */
  public static RequestMix of(CheckedProgram program, Workload workload, int answering) {
    return new RequestMix(
        workload.requests().stream()
            .map(load ->
                new Kind(
                    load.name(),
                    load.share(),
                    load.payloadBytes(),
                    program.request(load.name()).ranges(),
                    load.keyed()))
            .toList(),
        answering,
        Optional.empty(),
        workload.calls().transport());
  }

  /** Returns this mix with keys that follow a distribution. */
  public RequestMix with(Keys chosen) {
    return new RequestMix(kinds, answering, Optional.of(chosen), transport);
  }

  /** Returns this mix over another transport. */
  public RequestMix over(ClientTransport chosen) {
    return new RequestMix(kinds, answering, keys, chosen);
  }

  ClientTransport transport() {
    return transport;
  }

  /** Returns the keys; empty if the program is not sharded. */
  Optional<Keys> keys() {
    return keys;
  }

  /** The kinds, in order. */
  List<Kind> kinds() {
    return new ArrayList<>(kinds);
  }

  /** How many logical nodes may answer a request. */
  int answering() {
    return answering;
  }

  /** The position of the next kind. */
  int draw(RandomGenerator random) {
    if (kinds.size() == 1) {
      return 0;
    }
    double at = random.nextDouble() * sum;
    for (int i = 0; i < kinds.size() - 1; i++) {
      at -= kinds.get(i).share();
      if (at < 0) {
        return i;
      }
    }
    return kinds.size() - 1;
  }
}
