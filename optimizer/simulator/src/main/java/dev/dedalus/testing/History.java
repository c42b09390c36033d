package dev.dedalus.testing;

import dev.dedalus.evaluate.Message;
import dev.dedalus.linearizability.LinearizationSearch;
import dev.dedalus.placement.Shard;
import dev.dedalus.semantics.ObservedRelations;
import dev.dedalus.semantics.RejectReply;
import dev.dedalus.semantics.Request;
import dev.dedalus.simulation.network.ShardedNetwork;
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
import java.util.function.BiPredicate;
import java.util.stream.IntStream;

/** The requests and replies of one run, in order. Moments count these events from 1. */
final class History {
  private final TestSetup setup;
  private final SimulatedCluster cluster;
  private final ActiveFaults faults;
  private final SequencedMap<Fact, Operation> operations = new LinkedHashMap<>();

  /** The request that a reply with this id answers. */
  private final Map<RequestId, Fact> current = new HashMap<>();

  private final Map<RequestId, Integer> replyCounts = new HashMap<>();
  private final Map<RequestId, Set<Fact>> answers = new HashMap<>();
  private final Set<Fact> requests = new LinkedHashSet<>();
  private final Set<Fact> replies = new LinkedHashSet<>();
  private BiPredicate<Fact, NodeValue> router = (_, _) -> false;
  private int heard;
  private long moment;

  /** A session and an id, which a request shares with its retries and replies. */
  record RequestId(Value client, Value id) {}

  /**
   * A request and its first reply.
   *
   * @param request with the client as its first column, like the reply
   */
  record Operation(RequestId id, Fact request, long start, long end, Optional<Fact> reply)
      implements LinearizationSearch.Interval {}

  History(TestSetup setup, SimulatedCluster cluster, ActiveFaults faults) {
    this.setup = setup;
    this.cluster = cluster;
    this.faults = faults;
  }

  /** Returns a row with the client as its first column. */
  static Fact withClient(String relation, Value client, List<Value> columns) {
    List<Value> row = new ArrayList<>(List.of(client));
    row.addAll(columns);
    return new Fact(relation, Row.of(row));
  }

  /** Returns the id of a request, or empty if it has no column {@code id}. */
  Optional<RequestId> id(Fact request) {
    return id(request.relation(), request.row().get(0), request.row());
  }

  private Optional<RequestId> id(String relation, Value client, Row row) {
    OptionalInt column = ShardedNetwork.idColumn(setup.program.global(relation));
    return column.isPresent()
        ? Optional.of(new RequestId(client, row.get(column.getAsInt())))
        : Optional.empty();
  }

  /**
   * Sends a request, for the first time or again.
   *
   * @param to the receiver, if the script names one
   * @param target else the instance of a {@code to any} request, or the next one that is not down
   */
  void send(Fact request, Optional<NodeValue> to, int target) {
    requests.add(request);
    id(request).ifPresent(id -> begin(id, request));
    ClientValue client = (ClientValue) request.row().get(0);
    List<Value> columns = request.row().slice(1, request.row().arity()).values();
    Optional<NodeValue> receiver = to.or(() -> receiver(request.relation(), target));
    if (receiver.isPresent() && router.test(request, receiver.get())) {
      return;
    }
    if (receiver.isPresent()) {
      cluster.network().submit(client, request.relation(), columns, receiver.get());
    } else {
      cluster.network().submit(client, request.relation(), columns);
    }
  }

  /** A different request with a used id is an operation only if the model may have to reject it. */
  private void begin(RequestId id, Fact request) {
    if (!current.containsKey(id) || setup.comparesRejections()) {
      current.put(id, request);
      operations.computeIfAbsent(
          request,
          first ->
              new Operation(id, first, ++moment, LinearizationSearch.PENDING, Optional.empty()));
    }
  }

  /** Returns the instance that gets a {@code to any} request; empty for other requests. */
  Optional<NodeValue> receiver(String request, int target) {
    Request declared = setup.request(request);
    if (declared.target() != Request.Target.ANY) {
      return Optional.empty();
    }
    List<NodeValue> nodes = setup.program.component(declared.component()).nodes();
    return IntStream.range(0, nodes.size())
        .mapToObj(offset -> nodes.get((target % nodes.size() + offset) % nodes.size()))
        .filter(node -> !faults.down().contains(node))
        .findFirst()
        .or(() -> Optional.of(nodes.getFirst()));
  }

  /** Records the replies that nodes have sent since the last call. */
  void collectReplies() {
    List<Message> sent = cluster.network().replies();
    for (; heard < sent.size(); heard++) {
      add(sent.get(heard));
    }
  }

  /** Offers each request to a router first, which returns whether it has taken it. */
  void routeThrough(BiPredicate<Fact, NodeValue> simulated) {
    router = simulated;
  }

  /** Records a reply. */
  void add(Message message) {
    Fact reply = withClient(message.relation(), message.location(), message.row().values());
    replies.add(reply);
    id(message.relation(), message.location(), message.row()).ifPresent(id -> answer(id, reply));
  }

  private void answer(RequestId id, Fact reply) {
    Operation open = operations.get(current.get(id));
    if (open != null
        && setup.request(open.request().relation()).replies().contains(reply.relation())) {
      replyCounts.merge(id, 1, Integer::sum);
      answers.computeIfAbsent(id, _ -> new LinkedHashSet<>()).add(reply);
      if (open.reply().isEmpty()) {
        operations.put(
            open.request(),
            new Operation(id, open.request(), open.start(), ++moment, Optional.of(reply)));
      }
    }
  }

  /** Returns the request that a reply with this id answers. */
  Optional<Fact> request(RequestId id) {
    return Optional.ofNullable(current.get(id));
  }

  /** Returns the distinct replies with this id, in order. */
  List<Fact> replies(RequestId id) {
    return List.copyOf(answers.getOrDefault(id, Set.of()));
  }

  /** Returns how many replies a request has received, including duplicates. */
  int replyCount(Fact request) {
    return id(request).map(id -> replyCounts.getOrDefault(id, 0)).orElse(0);
  }

  int replyCount() {
    return heard;
  }

  /** Returns a number that grows whenever the rules of a test would see another history. */
  int version() {
    return requests.size() + replies.size();
  }

  List<Operation> operations() {
    return List.copyOf(operations.values());
  }

  List<Fact> requests() {
    return List.copyOf(requests);
  }

  /** Returns the rows of {@code client::sent} and {@code client::answered} for a shard's keys. */
  List<Fact> moments(Shard shard) {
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
  List<Fact> facts(Shard shard) {
    List<Fact> facts = moments(shard);
    requests.stream().filter(request -> belongs(request, shard)).forEach(facts::add);
    for (Fact reply : replies) {
      Row columns = reply.row().slice(1, reply.row().arity());
      Optional<Operation> answered =
          id(reply.relation(), reply.row().get(0), columns).map(current::get).map(operations::get);
      if (answered.isEmpty() || belongs(answered.get().request(), shard)) {
        facts.add(reply);
      }
    }
    return facts;
  }

  private boolean belongs(Fact request, Shard shard) {
    OptionalInt column = setup.program.sharding().requestKey(request.relation());
    return column.isEmpty() || shard.owns(request.row().get(column.getAsInt()));
  }

  /** Returns a row as text, with the names of clients. */
  String show(Fact fact) {
    Row row = fact.row();
    return RejectReply.shown(setup.program, fact.relation())
        + setup.clients.show(row.slice(1, row.arity()));
  }

  /** Returns a request and its reply as text, with their moments. */
  String show(Operation operation) {
    return "%s at moment %d, %s"
        .formatted(
            showRequest(operation.request()),
            operation.start(),
            operation
                .reply()
                .map(reply -> show(reply) + " at moment " + operation.end())
                .orElse("no reply"));
  }

  /** Returns a request as a script would state it. */
  String showRequest(Fact request) {
    return setup.clients.show(request.row().get(0)) + ": " + show(request);
  }

  long fingerprint() {
    List<Fact> facts = new ArrayList<>(setup.readsOrder() ? moments(Shard.WHOLE) : List.of());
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
