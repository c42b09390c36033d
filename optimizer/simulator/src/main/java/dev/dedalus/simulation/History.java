package dev.dedalus.simulation;

import dev.dedalus.evaluate.Message;
import dev.dedalus.linearizability.LinearizationSearch;
import dev.dedalus.placement.Shard;
import dev.dedalus.semantics.CheckedProgram;
import dev.dedalus.semantics.ObservedRelations;
import dev.dedalus.semantics.Request;
import dev.dedalus.simulation.network.ShardedNetwork;
import dev.dedalus.simulation.network.SimulatedNetwork;
import dev.dedalus.value.Fact;
import dev.dedalus.value.Row;
import dev.dedalus.value.Value;
import dev.dedalus.value.Value.ClientValue;
import dev.dedalus.value.Value.NodeValue;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.SequencedMap;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.stream.IntStream;

/** The requests and replies of one run, in order. Moments count these events from 1. */
public final class History {
  private final CheckedProgram program;
  private final ShardedNetwork network;
  private final SequencedMap<Fact, Operation> operations = new LinkedHashMap<>();

  /** The request that a reply with this id answers. */
  private final Map<RequestId, Fact> current = new HashMap<>();

  private final Map<RequestId, List<Call>> calls = new HashMap<>();
  private final Map<RequestId, Set<Fact>> answers = new HashMap<>();
  private final Set<Fact> requests = new LinkedHashSet<>();
  private final Set<Fact> replies = new LinkedHashSet<>();
  private Optional<BiConsumer<Call, NodeValue>> router = Optional.empty();
  private boolean recordsReusedIds;
  private int heard;
  private long moment;

  /** A session and an id, which a request shares with its retries and replies. */
  public record RequestId(Value client, Value id) {}

  /**
   * A request and its first reply.
   *
   * @param request with the client as its first column, like the reply
   */
  public record Operation(RequestId id, Fact request, long start, long end, Optional<Fact> reply)
      implements LinearizationSearch.Interval {}

  History(CheckedProgram program, ShardedNetwork network) {
    this.program = program;
    this.network = network;
  }

  /**
   * Makes a different request with a used id an operation too, for a model that may have to reject
   * it.
   */
  public void recordReusedIds() {
    recordsReusedIds = true;
  }

  /** Returns a row with the client as its first column. */
  public static Fact withClient(String relation, Value client, List<Value> columns) {
    List<Value> row = new ArrayList<>(List.of(client));
    row.addAll(columns);
    return new Fact(relation, Row.of(row));
  }

  /** Returns the id of a request, or empty if it has no column {@code id}. */
  public Optional<RequestId> id(Fact request) {
    return id(request.relation(), request.row().get(0), request.row());
  }

  private Optional<RequestId> id(String relation, Value client, Row row) {
    OptionalInt column = ShardedNetwork.idColumn(program.global(relation));
    return column.isPresent()
        ? Optional.of(new RequestId(client, row.get(column.getAsInt())))
        : Optional.empty();
  }

  /**
   * Begins a call, without sending its request.
   *
   * @param request with the client as its first column
   * @param to the receiver of all attempts, if the client names one
   */
  public Call call(Fact request, Optional<NodeValue> to) {
    Call call = new Call(request, to, program.request(request.relation()).replies());
    id(request).ifPresent(id -> calls.computeIfAbsent(id, _ -> new ArrayList<>()).add(call));
    return call;
  }

  /**
   * Sends the request of a call, for the first time or again. Without a router, any attempt can go
   * to any instance, which includes all that a router would do.
   *
   * @param target the instance of a {@code to any} request, or the next one that is not down
   */
  public void send(Call call, int target) {
    Fact request = call.request();
    requests.add(request);
    id(request).ifPresent(id -> begin(id, request));
    ClientValue client = (ClientValue) request.row().get(0);
    Optional<NodeValue> receiver = call.to().or(() -> receiver(request, target));
    if (receiver.isEmpty()) {
      network.submit(client, request.relation(), columns(request));
    } else if (router.isPresent()) {
      router.get().accept(call, receiver.get());
    } else {
      network.submit(client, request.relation(), columns(request), receiver.get());
    }
  }

  /** Returns the declared columns of a request or reply whose first column is the client. */
  public static List<Value> columns(Fact fact) {
    return fact.row().slice(1, fact.row().arity()).values();
  }

  /** Returns a request or reply without its first column, which is the client. */
  public static Fact withoutClient(Fact fact) {
    return new Fact(fact.relation(), Row.of(columns(fact)));
  }

  /** Returns the shard of a request's key. */
  public Shard shard(Fact request) {
    return ShardedNetwork.key(program, request.relation(), columns(request))
        .map(key -> Shard.ofKey(key, network.shards().size()))
        .orElse(Shard.WHOLE);
  }

  private void begin(RequestId id, Fact request) {
    if (!current.containsKey(id) || recordsReusedIds) {
      current.put(id, request);
      operations.computeIfAbsent(
          request,
          first ->
              new Operation(id, first, ++moment, LinearizationSearch.PENDING, Optional.empty()));
    }
  }

  /** Returns the instance that gets a {@code to any} request; empty for other requests. */
  public Optional<NodeValue> receiver(Fact request, int target) {
    Request declared = program.request(request.relation());
    if (declared.target() != Request.Target.ANY) {
      return Optional.empty();
    }
    List<NodeValue> nodes = program.component(declared.component()).nodes();
    SimulatedNetwork shard = network.networks().get(shard(request).index());
    return IntStream.range(0, nodes.size())
        .mapToObj(offset -> nodes.get((target % nodes.size() + offset) % nodes.size()))
        .filter(node -> !shard.isDown(node))
        .findFirst()
        .or(() -> Optional.of(nodes.getFirst()));
  }

  /** Records the replies that nodes have sent since the last call. */
  public void collectReplies() {
    List<Message> sent = network.replies();
    for (; heard < sent.size(); heard++) {
      Fact reply = add(sent.get(heard));
      if (router.isEmpty()) {
        replyId(reply)
            .map(calls::get)
            .ifPresent(waiting -> waiting.forEach(call -> call.receive(reply)));
      }
    }
  }

  /**
   * Hands all {@code to any} requests to a router. It alone answers their calls, but the history
   * also records the replies that it drops.
   */
  public void routeThrough(BiConsumer<Call, NodeValue> simulated) {
    router = Optional.of(simulated);
  }

  /** Records a reply, and returns it with the client as its first column. */
  public Fact add(Message message) {
    Fact reply = withClient(message.relation(), message.location(), message.row().values());
    replies.add(reply);
    replyId(reply).ifPresent(id -> answer(id, reply));
    return reply;
  }

  private Optional<RequestId> replyId(Fact reply) {
    return id(reply.relation(), reply.row().get(0), Row.of(columns(reply)));
  }

  private void answer(RequestId id, Fact reply) {
    Operation open = operations.get(current.get(id));
    if (open != null
        && program.request(open.request().relation()).replies().contains(reply.relation())) {

      answers.computeIfAbsent(id, _ -> new LinkedHashSet<>()).add(reply);
      if (open.reply().isEmpty()) {
        operations.put(
            open.request(),
            new Operation(id, open.request(), open.start(), ++moment, Optional.of(reply)));
      }
    }
  }

  /** Returns the request that a reply with this id answers. */
  public Optional<Fact> request(RequestId id) {
    return Optional.ofNullable(current.get(id));
  }

  /** Returns the distinct replies with this id, in order. */
  public List<Fact> replies(RequestId id) {
    return List.copyOf(answers.getOrDefault(id, Set.of()));
  }

  int replyCount() {
    return heard;
  }

  /** Returns a number that grows whenever the rules of a test would see another history. */
  public int version() {
    return requests.size() + replies.size();
  }

  public List<Operation> operations() {
    return List.copyOf(operations.values());
  }

  public List<Fact> requests() {
    return List.copyOf(requests);
  }

  /** Returns the rows of {@code client::sent} and {@code client::answered} for a shard's keys. */
  public List<Fact> moments(Shard shard) {
    List<Fact> facts = new ArrayList<>();
    for (Operation operation : operations.values()) {
      if (belongs(operation.request(), shard)) {
        facts.add(moment(ObservedRelations.SENT, operation.id(), operation.start()));
        if (operation.reply().isPresent()) {
          facts.add(moment(ObservedRelations.ANSWERED, operation.id(), operation.end()));
        }
      }
    }
    return facts;
  }

  private static Fact moment(String relation, RequestId id, long moment) {
    return new Fact(relation, Row.of(id.client(), id.id(), Value.of(moment)));
  }

  /** Returns the requests, replies and moments for a shard's keys. */
  public List<Fact> facts(Shard shard) {
    List<Fact> facts = moments(shard);
    requests.stream().filter(request -> belongs(request, shard)).forEach(facts::add);
    for (Fact reply : replies) {

      Optional<Operation> answered = replyId(reply).map(current::get).map(operations::get);
      if (answered.isEmpty() || belongs(answered.get().request(), shard)) {
        facts.add(reply);
      }
    }
    return facts;
  }

  private boolean belongs(Fact request, Shard shard) {
    OptionalInt column = program.sharding().requestKey(request.relation());
    return column.isEmpty() || shard.owns(request.row().get(column.getAsInt()));
  }

  /** Returns a hash of the requests and replies, with or without their order. */
  public long fingerprint(boolean withOrder) {
    List<Fact> facts = new ArrayList<>(withOrder ? moments(Shard.WHOLE) : List.of());
    facts.addAll(requests);
    facts.addAll(replies);
    long all = facts.stream().mapToLong(fact -> Fingerprint.of(fact.relation(), fact.row())).sum();
    long first =
        operations.values().stream()
            .flatMap(operation -> operation.reply().stream())
            .mapToLong(fact -> Fingerprint.of(fact.relation(), fact.row()))
            .sum();
    return Fingerprint.mix(all, first);
  }
}
