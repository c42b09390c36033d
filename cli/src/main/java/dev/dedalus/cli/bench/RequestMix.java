package dev.dedalus.cli.bench;

import dev.dedalus.plan.ClientTransport;
import dev.dedalus.plan.FieldValues;
import dev.dedalus.plan.Workload;
import dev.dedalus.plan.WorkloadData;
import dev.dedalus.semantics.CheckedProgram;
import dev.dedalus.value.Row;
import dev.dedalus.workload.RequestShape;
import dev.dedalus.workload.RequestSource;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/** Kinds of requests by their shares. */
public final class RequestMix {
  /**
   * A kind of request.
   *
   * @param share relative to the others, above 0
   * @param keyed whether it has an idempotency key over HTTP
   */
  public record Kind(RequestShape shape, double share, boolean keyed) {
    String request() {
      return shape.name();
    }
  }

  private final List<Kind> kinds;
  private final List<Kind> setupKinds;
  private final WorkloadData data;
  private final OptionalInt setupStep;
  private final int answering;
  private final double sum;
  private final ClientTransport transport;

  private RequestMix(
      List<Kind> kinds,
      List<Kind> setupKinds,
      WorkloadData data,
      OptionalInt setupStep,
      int answering,
      ClientTransport transport) {
    this.transport = transport;
    this.kinds = List.copyOf(kinds);
    this.setupKinds = setupKinds;
    this.data = data;
    this.setupStep = setupStep;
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
                    RequestShape.of(program, load.name(), load.payloadBytes()),
                    load.share(),
                    load.keyed()))
            .toList(),
        workload.data().setup().stream()
            .map(step ->
                new Kind(RequestShape.of(program, step.request(), step.payloadBytes()), 1, false))
            .toList(),
        workload.data(),
        OptionalInt.empty(),
        answering,
        workload.calls().transport());
  }

  /** Returns this mix over another transport. */
  public RequestMix over(ClientTransport chosen) {
    return new RequestMix(kinds, setupKinds, data, setupStep, answering, chosen);
  }

  /** Returns the requests that precede this mix. */
  public List<WorkloadData.Setup> setup() {
    return data.setup();
  }

  /** Returns the mix that sends only one element of {@link #setup}. */
  public RequestMix ofSetup(int step) {
    return new RequestMix(
        kinds, setupKinds, data, OptionalInt.of(step), answering, ClientTransport.BINARY);
  }

  ClientTransport transport() {
    return transport;
  }

  boolean isSharded() {
    return kinds.stream().anyMatch(kind -> kind.shape().shardKey().isPresent());
  }

  /** Returns the distribution of the shard keys, if they recur. */
  Optional<FieldValues.Recurring> keys() {
    return kinds.stream()
        .map(Kind::shape)
        .flatMap(shape ->
            shape.fields().stream()
                .filter(field -> shape.shardKey().equals(Optional.of(field.name())))
                .map(field -> shape.values(field, data)))
        .filter(FieldValues.Recurring.class::isInstance)
        .map(FieldValues.Recurring.class::cast)
        .findFirst();
  }

  /** The kinds that are sent, in order. */
  List<Kind> kinds() {
    return setupStep.isPresent() ? List.of(setupKinds.get(setupStep.getAsInt())) : kinds;
  }

  /** Returns a new source of the fields of requests. */
  RequestSource source(long seed) {
    return new RequestSource(
        Stream.concat(kinds.stream(), setupKinds.stream()).map(Kind::shape).toList(),
        data,
        1,
        seed);
  }

  /** Returns the generator of one of the {@link #kinds}. */
  Supplier<Row> generator(RequestSource source, Kind kind) {
    return setupStep.isPresent() ? source.setup(kind.shape()) : source.requests(kind.shape());
  }

  /** How many logical nodes may answer a request. */
  int answering() {
    return answering;
  }

  /** The position of the next kind. */
  int draw(RandomGenerator random) {
    if (kinds.size() == 1 || setupStep.isPresent()) {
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
