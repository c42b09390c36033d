package dev.dedalus.router;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.dedalus.client.FlushPass;
import dev.dedalus.client.RefusalReason;
import dev.dedalus.router.http.BodyAggregator;
import dev.dedalus.router.http.CorsPolicy;
import dev.dedalus.router.http.HttpConnection;
import dev.dedalus.router.http.PipelinedInput;
import dev.dedalus.router.memory.MemoryPools;
import dev.dedalus.router.request.Answer;
import dev.dedalus.router.request.ClientCounters;
import dev.dedalus.router.request.FakeNodeLinks;
import dev.dedalus.router.request.FakeRouterLinks;
import dev.dedalus.router.request.RouterLimits;
import dev.dedalus.router.request.SampleProgram;
import dev.dedalus.router.request.SessionNumbers;
import dev.dedalus.value.Row;
import dev.dedalus.value.Value.ClientValue;
import dev.dedalus.value.Value.IntValue;
import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.codec.http.HttpServerCodec;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Two clients share a proxy's connection, and the requests of one fail at a high cost. */
class ProxiedClientsTest {
  private static final int COST_MILLIS = 500;

  private final Deque<Row> sent = new ArrayDeque<>();
  private final EmbeddedChannel connection = new EmbeddedChannel();
  private final FlushPass pass = new FlushPass(connection.eventLoop());
  private long nowMillis;
  private final RouterCore router =
      new RouterCore(
          SampleProgram.placement(),
          Optional.empty(),
          RouterLimits.standard(),
          new SessionNumbers(0, 1, new SplittableRandom(7)),
          new RouterCore.Peers(
              new FakeNodeLinks(
                  (_, _, row) -> sent.add(row),
                  _ -> true,
                  () -> TimeUnit.MILLISECONDS.toNanos(nowMillis)),
              new FakeRouterLinks(),
              SampleProgram.unlimitedCredit()),
          pass);

  @BeforeEach
  void connect() {
    MemoryPools memory = router.tracker().memory();
    ClientCounters counters = new ClientCounters();
    PipelinedInput input = new PipelinedInput(connection, memory.fragments());
    connection
        .pipeline()
        .addLast(
            input,
            new HttpServerCodec(),
            new BodyAggregator(RouterLimits.standard().payloadBytes(), input, memory.bodies()),
            new HttpConnection(
                connection,
                input,
                memory,
                router.httpApi(counters),
                CorsPolicy.NONE,
                Optional.empty(),
                pass,
                counters));
  }

  @AfterEach
  void close() {
    connection.finishAndReleaseAll();
  }

  @ParameterizedTest
  @CsvSource({
    "'X-Forwarded-For: 192.0.2.', true",
    "'Forwarded: for=192.0.2.', true",
    "'Via: 1.1 192.0.2.', false"
  })
  void theOtherClientPassesOnlyIfTheProxyNamesItsClients(String header, boolean passes) {
    for (int failures = 0; failures < 2; failures++) {
      post(header + 1, "heavy");
      fail(sent.remove());
    }

    post(header + 1, "heavy");
    assertEquals(0, sent.size(), "the repeated failure must wait");

    post(header + 2, "light");
    assertEquals(passes ? 1 : 0, sent.size());
  }

  private void post(String header, String payload) {
    String call =
        "POST /v1/requests/command HTTP/1.1\r\n%s\r\nContent-Type: text/plain\r\nContent-Length: %d\r\n\r\n%s"
            .formatted(header, payload.length(), payload);
    connection.writeInbound(Unpooled.copiedBuffer(call, StandardCharsets.US_ASCII));
  }

  private void fail(Row request) {
    nowMillis += COST_MILLIS;
    router.advance(nowMillis, true);
    router
        .tracker()
        .rejected(
            0,
            (ClientValue) request.get(0),
            ((IntValue) request.get(1)).value(),
            new Answer.Refused(RefusalReason.FAILED, "too much work"));
  }
}
