package dev.dedalus.cli.overload;

import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.history.RandomService;
import dev.dedalus.load.Load;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * A client that writes its own keys beside the generated requests, and checks that the service
 * still has each acknowledged write. Only this class knows what the requests of a service mean.
 */
final class Witness {
  private static final int LEASE_SECONDS = 1_000_000;
  private static final int READERS = 8;

  /** A read that must show an acknowledged write. */
  private record Check(Request read, Predicate<Response> holds) {}

  /** A write, and the check that follows from its reply. */
  private record Write(Request request, Function<Response, Check> check) {}

  private final Deployment service;
  private final String program;
  private final List<Check> checks = new ArrayList<>();
  private int attempts;
  private int verified;

  Witness(Deployment service, String program) {
    this.service = service;
    this.program = program;
    Write first = nextWrite();
    checks.add(first.check().apply(service.askUntilServed(first.request().withNewKey())));
  }

  /** Adds a table with {@code put} and {@code get} to the text of a {@link RandomService}. */
  static String addTo(String text) {
    String sharding = text.contains("sharded by") ? " sharded by key" : "";
    return text.substring(0, text.lastIndexOf('}'))
        + """
          table kept(key: string, value: string) key (key)%1$s;
          kept(k, v)     :+ put(_, _, k, v).
          nothing@c(id)  :~ put(c, id, _, _).
          found@c(id, v) :~ get(c, id, k), kept(k, v).
          nothing@c(id)  :~ get(c, id, k), !kept(k, _).
        }
        request put(id: int, key: string, value: string)%1$s -> nothing;
        request get(id: int, key: string)%1$s -> found, nothing;
        reply found(id: int, value: string);
        """
            .formatted(sharding);
  }

  private Write nextWrite() {
    String key = "witness-" + attempts;
    // A multiple of four characters is also valid base64.
    String value = RequestGenerator.text(attempts, attempts % 16 == 15 ? 100_000 : 16);
    attempts++;
    return switch (program) {
      case "store" ->
          new Write(
              Request.of("put", "bucket", key, "key", key, "value", value, "ttl", 0),
              _ -> new Check(Request.of("get", "bucket", key, "key", key), has("value", value)));
      case "queue" ->
          new Write(
              Request.of("push", "queue", key, "body", value, "delay", 0, "attempts", 1),
              _ -> new Check(Request.of("depth", "queue", key), has("jobs", "1")));
      case "quorum-write" ->
          new Write(
              Request.of("put", "item", key, "version", 1, "content", value),
              _ -> new Check(Request.of("get", "item", key), has("content", value)));
      case "twopc" ->
          new Write(
              Request.of("deposit", "account", key, "amount", 7),
              reply ->
                  new Check(
                      Request.of("balance", "account", key),
                      has("amount", reply.outcome().equals("done") ? "7" : "0")));
      case "lock", "sharded-lock" ->
          new Write(
              Request.of("acquire", "lock", key, "seconds", LEASE_SECONDS),
              reply ->
                  new Check(
                      Request.of(
                          "renew",
                          "lock",
                          key,
                          "token",
                          reply.field("token"),
                          "seconds",
                          LEASE_SECONDS),
                      read -> read.outcome().equals("renewed")));
      // The generated requests may trim the log.
      case "log" ->
          new Write(
              Request.of("append", "entry", value),
              reply ->
                  new Check(
                      Request.of("read", "offset", reply.field("offset")),
                      has("entry", value)
                          .or(read ->
                              read.field("start").asLong() > reply.field("offset").asLong())));
      default ->
          new Write(
              Request.of("put", "key", key, "value", value),
              _ -> new Check(Request.of("get", "key", key), has("value", value)));
    };
  }

  private static Predicate<Response> has(String field, String value) {
    return read -> read.field(field).asText().equals(value);
  }

  /** Tries to write a new key. */
  Response write(Duration timeout) {
    Write write = nextWrite();
    Response response = service.ask(write.request().withTimeout(timeout));
    assertNotEquals(500, response.status(), () -> "an ordinary write failed: " + response);
    if (response.status() == 200) {
      checks.add(write.check().apply(response));
    }
    return response;
  }

  /**
   * Waits until the service has answered a write and a read. A full service may refuse the write.
   */
  void awaitService(Duration limit) {
    service.await("a write", limit, () -> Set.of(200, 507).contains(write(limit).status()));
    service.askUntilServed(checks.getFirst().read());
  }

  /** Checks the writes since the last check. */
  void verifyNew() {
    List<Check> due = List.copyOf(checks.subList(verified, checks.size()));
    verified = checks.size();
    Load.complete(
        READERS,
        due.size(),
        (_, index) -> {
          Check check = due.get(index);
          Response read = service.askUntilServed(check.read());
          assertTrue(
              check.holds().test(read),
              () -> "an acknowledged write is lost: " + check.read() + " got " + read);
        });
  }

  /** Checks all writes, and returns their number. */
  int verifyAll() {
    verified = 0;
    verifyNew();
    return verified;
  }
}
