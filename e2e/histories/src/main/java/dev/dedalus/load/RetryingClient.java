package dev.dedalus.load;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.dedalus.load.Transport.Attempt;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Predicate;

/**
 * Sends HTTP requests to routers until they are answered, and records every attempt that failed. A
 * 4xx status other than 429 fails the test. Many threads may share one client.
 */
public final class RetryingClient implements AutoCloseable {
  private static final Duration WAIT_MAX = Duration.ofMinutes(5);

  private final ObjectMapper json = new ObjectMapper();
  private final String keyPrefix = UUID.randomUUID() + " ";
  private final AtomicLong requests = new AtomicLong();
  private final Queue<Attempt> failures = new ConcurrentLinkedQueue<>();
  private final Transport transport;
  private final List<String> routers;
  private final Policy policy;
  private volatile long lastFaultNanos = System.nanoTime();

  /**
   * The retry policy.
   *
   * @param timeoutSeconds how long a router waits for the reply to one attempt
   * @param pauseMillis the time between two attempts
   * @param idempotencyKeys whether a retry is the same request to the program, or a new one
   * @param failover whether the client uses one router until an attempt fails. Otherwise requests
   *     go to the routers in turn, and a retry goes to the same router.
   */
  public record Policy(
      int timeoutSeconds, int pauseMillis, boolean idempotencyKeys, boolean failover) {}

  /** Creates a client that owns the transport. The routers are URLs without a path. */
  public RetryingClient(Transport transport, List<String> routers, Policy policy) {
    this.transport = transport;
    this.routers = List.copyOf(routers);
    this.policy = policy;
  }

  /**
   * Returns a client with idempotency keys for routers on this host. Its timeout is short, so it
   * soon retries a request that a killed node has lost.
   */
  public static RetryingClient local(List<Integer> ports) {
    List<String> routers = ports.stream().map(port -> "http://127.0.0.1:" + port).toList();
    return new RetryingClient(new JdkTransport(), routers, new Policy(2, 50, true, false));
  }

  /** Returns the JSON of the reply. */
  public JsonNode ask(String request, Map<String, ?> fields) throws Exception {
    return ask(request, fields, _ -> true);
  }

  /** Returns the JSON of the first reply that is final, and retries after any other reply. */
  public JsonNode ask(String request, Map<String, ?> fields, Predicate<JsonNode> isFinal)
      throws Exception {
    long number = requests.incrementAndGet();
    String path = "/v1/requests/" + request + "?timeout=" + policy.timeoutSeconds() + "s";
    Map<String, String> headers = new TreeMap<>(Map.of("Content-Type", "application/json"));
    if (policy.idempotencyKeys()) {
      headers.put("Idempotency-Key", keyPrefix + number);
    }
    String body = json.writeValueAsString(fields);
    long start = System.nanoTime();
    while (true) {
      int router = (int) ((policy.failover() ? failures.size() : number) % routers.size());
      Attempt attempt = transport.post(routers.get(router) + path, headers, body);
      if (attempt.status() == 200 || attempt.status() == 201) {
        JsonNode reply = json.readTree(attempt.body());
        if (isFinal.test(reply)) {
          return reply;
        }
      }
      failures.add(attempt);
      boolean isLate = System.nanoTime() - Math.max(start, lastFaultNanos) > WAIT_MAX.toNanos();
      if (isLate || (attempt.status() / 100 == 4 && attempt.status() != 429)) {
        throw new AssertionError(request + body + " was not answered: " + attempt);
      }
      LockSupport.parkNanos(Duration.ofMillis(policy.pauseMillis()).toNanos());
    }
  }

  /** Gives every unanswered request its full time again, because the test has injected a fault. */
  public void restartDeadlines() {
    lastFaultNanos = System.nanoTime();
  }

  /** Returns all attempts that brought no final reply. */
  public List<Attempt> failures() {
    return List.copyOf(failures);
  }

  /** Returns the numbers of requests and retries, for a test's output. */
  public String summary() {
    return requests + " requests, " + failures.size() + " retries";
  }

  @Override
  public void close() {
    transport.close();
  }
}
