package dev.dedalus.faults;

import static dev.dedalus.faults.RetryingClient.text;
import static java.util.Objects.requireNonNull;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.dedalus.evaluate.Message;
import dev.dedalus.faults.RandomFaults.Limit;
import dev.dedalus.simulation.network.SimulationSettings;
import dev.dedalus.simulation.network.StepFunctionCache;
import dev.dedalus.value.Value;
import dev.dedalus.value.Value.ClientValue;
import dev.dedalus.value.Value.NodeValue;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.BiConsumer;

/**
 * Requests that a test chooses, many of them in flight at once, on a cluster with short random
 * faults. The workload records each request and its first reply, with logical times.
 */
public final class ScriptedWorkload {
  private static final int EVENTS_MAX = 1_000_000;
  private static final int ROUNDS_MAX = 20;
  private static final int DUPLICATE_ONE_IN = 8;

  private final FaultyCluster cluster;
  private final RandomFaults faults;
  private final SplittableRandom random;
  private final Set<String> idempotent;
  private final Map<String, Request> requests = new TreeMap<>();
  private final Map<String, Reply> replies = new TreeMap<>();
  private int heard;
  private long clock;

  /** A request, and the time at which it was first sent. */
  public record Request(ClientValue client, String name, List<Value> columns, long start) {}

  /** The first reply to a request, and the time at which it came. */
  public record Reply(String text, long end) {}

  /**
   * Starts a cluster.
   *
   * @param idempotent the requests that are duplicated, and must always get the same reply
   */
  public ScriptedWorkload(StepFunctionCache functions, long seed, String... idempotent) {
    this.idempotent = Set.of(idempotent);
    this.random = new SplittableRandom(seed);
    SimulationSettings settings =
        SimulationSettings.of(random.nextLong()).withMaxEvents(EVENTS_MAX).withTimerFirings(1);
    this.cluster = new FaultyCluster(functions, 1, settings, ROUNDS_MAX);
    this.faults = new RandomFaults(cluster, Limit.NONE, random).withLoopbackLosses();
  }

  public FaultyCluster cluster() {
    return cluster;
  }

  /** Sends a request. The columns are all that it declares, beginning with the id. */
  public void submit(int client, String name, Object... columns) {
    Request request =
        new Request(new ClientValue(0, client), name, RetryingClient.values(columns), ++clock);
    requests.put(key(request.client, request.columns.getFirst()), request);
    send(request);
  }

  /** Runs a random number of events: none, few or many. */
  public void advance() {
    var _ = cluster.run(random.nextInt(1 << random.nextInt(7)), this::listen);
    listen();
  }

  /** Crashes a node or lets a link lose messages for a short time, amid duplicate requests. */
  public void shortFault() {
    duplicate();
    faults.inject();
    advance();
    duplicate();
    faults.repairAll();
    duplicate();
  }

  /** Restarts a node of a ready cluster with an empty disk, amid duplicate requests. */
  public NodeValue replaceDisk() {
    duplicate();
    NodeValue node = faults.loseDisk(_ -> true).orElseThrow();
    advance();
    faults.repairAll();
    cluster.network().armAll();
    duplicate();
    return node;
  }

  public void round() {
    cluster.rounds(1, this::listen);
    listen();
  }

  /** Retries the unanswered requests until all are answered and a round changes no state. */
  public void settle() {
    for (int round = 0; round < ROUNDS_MAX; round++) {
      List<?> before = states();
      requests.forEach((key, request) -> {
        if (!replies.containsKey(key)) {
          send(request);
        }
      });
      round();
      if (requests.keySet().equals(replies.keySet()) && before.equals(states())) {
        return;
      }
    }
    throw new AssertionError("not settled; answered: " + replies);
  }

  public Optional<Reply> reply(int client, int id) {
    return Optional.ofNullable(replies.get(key(new ClientValue(0, client), Value.of(id))));
  }

  /** Visits all requests, which must be answered. */
  public void forEach(BiConsumer<Request, Reply> action) {
    requests.forEach(
        (key, request) -> action.accept(request, requireNonNull(replies.get(key), key)));
  }

  private static String key(Value client, Value id) {
    return client + " " + id;
  }

  private void send(Request request) {
    cluster.submit(request.client, request.name, request.columns);
  }

  private void duplicate() {
    for (Request request : requests.values()) {
      if (idempotent.contains(request.name) && random.nextInt(DUPLICATE_ONE_IN) == 0) {
        send(request);
      }
    }
    advance();
  }

  private void listen() {
    clock++;
    for (List<Message> all = cluster.replies(); heard < all.size(); heard++) {
      Message reply = all.get(heard);
      String key = key(reply.location(), reply.row().get(0));
      Reply first = replies.computeIfAbsent(key, _ -> new Reply(text(reply), clock));
      if (idempotent.contains(requireNonNull(requests.get(key), text(reply)).name)) {
        assertEquals(first.text, text(reply), key);
      }
    }
  }

  private List<?> states() {
    return cluster.placement().nodes().stream()
        .map(node -> cluster.network().state(node).carried())
        .toList();
  }
}
