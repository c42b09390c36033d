package dev.dedalus.courier;

import dev.dedalus.evaluate.Message;
import dev.dedalus.faults.FaultyCluster;
import dev.dedalus.history.WrongAnswerException;
import dev.dedalus.semantics.contract.RouterProtocol;
import dev.dedalus.semantics.contract.ServiceContract;
import dev.dedalus.simulation.network.ShardedNetwork;
import dev.dedalus.simulation.network.SimulatedNetwork;
import dev.dedalus.simulation.network.SimulationSettings;
import dev.dedalus.simulation.network.StepFunctionCache;
import dev.dedalus.value.Row;
import dev.dedalus.value.Value;
import dev.dedalus.value.Value.ClientValue;
import dev.dedalus.value.Value.NodeValue;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.BiFunction;
import java.util.function.LongPredicate;
import java.util.function.ToLongFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The servers of a service with its couriers, in simulated time. Up to four shards share two nodes,
 * whose reports are stale and count only the letters.
 */
final class CourierCluster {
  /** The numbers of letters for each log index. */
  static final long NUMBERS = 1 << 22;

  private static final int EXCHANGES_PER_TICK = 6;
  private static final int AWAITED_TICKS_MAX = 200;

  /** Changes or drops a message of a courier. */
  interface Tampering {
    Optional<List<Value>> apply(int shard, String channel, List<Value> columns);
  }

  /** The space of each node for letters. */
  long spaceBytes = 1L << 30;

  Tampering outgoing = (_, _, columns) -> Optional.of(columns);
  BiFunction<String, Row, Row> incoming = (_, row) -> row;

  /** The replies to the sessions of a test that acts as a router. */
  final List<Message> notices = new ArrayList<>();

  private final FaultyCluster servers;
  private final List<NodeValue> nodes;
  private final int routers;
  private final SplittableRandom random;
  private final List<Call> calls = new ArrayList<>();
  private List<Courier> couriers = List.of();
  private List<StaleSpace> spaces = List.of();
  private long nowMillis;
  private long ticks;
  private int lastClient;

  /** A request that is sent again until it has a reply. */
  final class Call {
    private final ClientValue client = new ClientValue(0, ++lastClient);
    private final String request;
    private final List<Value> columns;
    private Optional<Message> reply = Optional.empty();

    private Call(String request, Object... fields) {
      this.request = request;
      this.columns =
          Stream.concat(Stream.of(1, 1), Arrays.stream(fields))
              .<Value>map(one ->
                  one instanceof Number number
                      ? Value.of(number.longValue())
                      : Value.of((String) one))
              .toList();
    }

    private void send() {
      nodes.forEach(node -> servers.submit(client, request, columns, node));
    }

    boolean isAnswered() {
      if (reply.isEmpty()) {
        reply =
            servers.replies().reversed().stream()
                .filter(one -> one.location().equals(client))
                .findFirst();
      }
      return reply.isPresent();
    }
  }

  /** What one router knows of the nodes. */
  private final class StaleSpace implements NodeSpace {
    private final long[] freeBytes = new long[shards()];
    private long number;
    private boolean isWanted;

    StaleSpace() {
      update();
    }

    void update() {
      Arrays.setAll(freeBytes, shard -> spaceBytes - usedBytes(shard));
      number++;
      isWanted = false;
    }

    @Override
    public Report report(int shard) {
      return new Report(firstOfNode(shard), shardsOfNode(), freeBytes[shard], number, number + 1);
    }

    @Override
    public void refresh(int shard) {
      isWanted = true;
    }
  }

  CourierCluster(StepFunctionCache functions, int routers, long seed) {
    this.servers = new FaultyCluster(functions, SimulationSettings.of(seed).withManualTimers());
    this.nodes = functions.placement().program().components().getFirst().nodes();
    this.routers = routers;
    this.random = new SplittableRandom(seed);
    servers.awaitFirstStart();
  }

  int shards() {
    return servers.networks().size();
  }

  long nowMillis() {
    return nowMillis;
  }

  long wallMillis() {
    return servers.clocks().wallMillis();
  }

  /** Returns the couriers, which start with the first tick and again after each split. */
  List<Courier> courierList() {
    if (couriers.isEmpty()) {
      spaces = Stream.generate(StaleSpace::new).limit(routers).toList();
      couriers = IntStream.range(0, routers).mapToObj(this::courier).toList();
    }
    return couriers;
  }

  private Courier courier(int router) {
    return new Courier(
        ServiceContract.of(servers.placement().program()),
        shards(),
        new Courier.Rank(router, routers),
        (shard, server, channel, columns) ->
            outgoing
                .apply(shard, channel, columns)
                .ifPresent(sent -> send(router, shard, server, channel, sent)),
        spaces.get(router),
        this::nowMillis);
  }

  /** Sends a message of the {@link RouterProtocol} in a router's session. */
  void send(int session, int shard, int server, String channel, List<Value> columns) {
    ClientValue client = new ClientValue(ShardedNetwork.ROUTER, session);
    for (NodeValue node : server == ServerLinks.ALL ? nodes : List.of(nodes.get(server))) {
      servers.networks().get(shard).submit(client, channel, columns, node);
    }
  }

  Call call(String request, Object... fields) {
    Call call = new Call(request, fields);
    calls.add(call);
    call.send();
    return call;
  }

  /** Returns the reply, without running the couriers. */
  Message await(Call call) {
    for (int tick = 0; !call.isAnswered(); tick++) {
      if (tick == AWAITED_TICKS_MAX) {
        throw new WrongAnswerException("no reply to " + call.request);
      }
      servers.networks().forEach(network -> network.armTimers(1));
      call.send();
      servers.deliver();
    }
    return call.reply.orElseThrow();
  }

  /** Lets time pass. In each exchange, the couriers act, and most shards run. */
  void tick(long millis, Runnable afterExchange) {
    nowMillis += millis;
    servers.clocks().advance(millis);
    calls.removeIf(Call::isAnswered);
    if (++ticks % 2 == 0) {
      servers.networks().forEach(network -> network.armTimers(1));
      calls.forEach(Call::send);
    }
    courierList().forEach(Courier::advance);
    for (int exchange = 0; exchange < EXCHANGES_PER_TICK; exchange++) {
      for (SimulatedNetwork network : servers.networks()) {
        var _ = network.run(random.nextInt(4) == 0 ? random.nextInt(6) : 10_000, () -> {});
      }
      spaces.stream()
          .filter(space -> space.isWanted || random.nextInt(20) == 0)
          .forEach(StaleSpace::update);
      servers.shards().takeNotices().stream()
          .filter(notice -> servers.shards().isForRouter(notice.reply()))
          .forEach(this::receive);
      afterExchange.run();
    }
  }

  private void receive(ShardedNetwork.Notice notice) {
    Message reply = notice.reply();
    int session = (int) ((ClientValue) reply.location()).low();
    if (session < routers) {
      Courier courier = couriers.get(session);
      Row row = incoming.apply(reply.relation(), reply.row());
      courier.received(
          notice.shard().index(), RouterProtocol.read(courier.contract(), reply.relation(), row));
    } else {
      notices.add(reply);
    }
  }

  /** The replicas split where they are, and new routers take over. */
  void split() {
    servers.shards().split(2 * shards());
    couriers = List.of();
  }

  void restartLeader(int shard) {
    SimulatedNetwork network = servers.networks().get(shard);
    NodeValue node = foremost(network);
    network.crash(node);
    network.start(node);
  }

  /** Replaces the disk of a server that is not the foremost, so that it needs a snapshot. */
  void replaceFollower() {
    NodeValue leader = foremost(servers.network());
    servers.replaceDisk(nodes.get((leader.ordinal() + 1) % nodes.size()));
  }

  private NodeValue foremost(SimulatedNetwork network) {
    return nodes.stream()
        .reduce((a, b) -> applied(network, a) >= applied(network, b) ? a : b)
        .orElseThrow();
  }

  private static List<Row> rows(SimulatedNetwork network, NodeValue node, String relation) {
    return network.state(FaultyCluster.process(node)).rows(relation);
  }

  private static long applied(SimulatedNetwork network, NodeValue node) {
    return rows(network, node, "raft::last_applied").stream()
        .mapToLong(row -> number(row, 0))
        .max()
        .orElse(0);
  }

  private static long number(Row row, int column) {
    return new Columns(row.values()).number(column);
  }

  long applied(int shard) {
    SimulatedNetwork network = servers.networks().get(shard);
    return applied(network, foremost(network));
  }

  /** Returns the rows of a relation on the server of a shard that has applied the most. */
  List<Row> rows(int shard, String relation) {
    SimulatedNetwork network = servers.networks().get(shard);
    return rows(network, foremost(network), relation);
  }

  long letterBytes(int shard) {
    return outboxBytes(shard)
        + bytes(
            shard, target -> target == RouterProtocol.PARKED_TARGET, LetterMemory.PARKED_OVERHEAD);
  }

  long outboxBytes(int shard) {
    return bytes(shard, target -> target >= 0, LetterMemory.PENDING_OVERHEAD);
  }

  private long bytes(int shard, LongPredicate hasTarget, long overhead) {
    ToLongFunction<String> sum =
        view ->
            rows(shard, view).stream()
                .filter(row -> hasTarget.test(number(row, 0)))
                .mapToLong(row -> number(row, 1))
                .sum();
    return sum.applyAsLong("raft::letter_bytes")
        + sum.applyAsLong("raft::letter_count") * (overhead - LetterMemory.REPORTED_OVERHEAD);
  }

  long totalLetterBytes() {
    return IntStream.range(0, shards()).mapToLong(this::letterBytes).sum();
  }

  private int shardsOfNode() {
    return Math.max(1, shards() / 2);
  }

  private int firstOfNode(int shard) {
    return shard - shard % shardsOfNode();
  }

  /** Returns the size of the letters on the node of a shard. */
  long usedBytes(int shard) {
    return IntStream.range(firstOfNode(shard), firstOfNode(shard) + shardsOfNode())
        .mapToLong(this::letterBytes)
        .sum();
  }

  /** Whether every server is ready, and has applied the whole log of its shard. */
  boolean isSettled() {
    for (int shard = 0; shard < shards(); shard++) {
      SimulatedNetwork network = servers.networks().get(shard);
      long tail = rows(shard, "raft::tail").stream().mapToLong(row -> number(row, 0)).sum();
      if (!network.isReady() || nodes.stream().anyMatch(node -> applied(network, node) != tail)) {
        return false;
      }
    }
    return true;
  }

  /** Returns the rows of a table in all shards, whose servers must be settled and agree on them. */
  List<Row> agreedRows(String table) {
    List<Row> all = new ArrayList<>();
    for (SimulatedNetwork network : servers.networks()) {
      List<List<Row>> copies =
          nodes.stream()
              .map(node -> rows(network, node, table).stream().sorted().toList())
              .distinct()
              .toList();
      if (copies.size() > 1) {
        throw new WrongAnswerException("replicas diverge");
      }
      all.addAll(copies.getFirst());
    }
    return all;
  }
}
