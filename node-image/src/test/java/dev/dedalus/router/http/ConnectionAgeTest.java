package dev.dedalus.router.http;

import static dev.dedalus.router.http.ConnectionAge.AGE_MIN;
import static dev.dedalus.router.http.ConnectionAge.REQUESTS_MIN;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.codec.http.DefaultFullHttpRequest;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.codec.http.LastHttpContent;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ConnectionAgeTest {
  private static final String CALL = "/v1/requests/put";

  private long nanos;

  private EmbeddedChannel connectionAfter(int requests) {
    EmbeddedChannel connection = new EmbeddedChannel(new ConnectionAge(() -> nanos));
    for (int i = 0; i < requests; i++) {
      assertFalse(ends(connection, CALL));
    }
    return connection;
  }

  private static void send(EmbeddedChannel connection, String uri) {
    connection.writeInbound(new DefaultFullHttpRequest(HttpVersion.HTTP_1_1, HttpMethod.POST, uri));
  }

  /** Sends and answers a request, and returns whether its response closes the connection. */
  private static boolean ends(EmbeddedChannel connection, String uri) {
    send(connection, uri);
    HttpRequest passed = connection.readInbound();
    connection.writeOutbound(LastHttpContent.EMPTY_LAST_CONTENT);
    return KeepAlive.of(passed) == KeepAlive.ENDS;
  }

  @Test
  void busyConnectionsEndAtDifferentAges() {
    List<EmbeddedChannel> open =
        Stream.generate(() -> connectionAfter(REQUESTS_MIN)).limit(60).toList();
    nanos = AGE_MIN.toNanos() - 1;
    assertTrue(open.stream().noneMatch(connection -> ends(connection, CALL)));

    nanos = AGE_MIN.toNanos() * 3 / 2;
    List<EmbeddedChannel> left = open.stream().filter(one -> !ends(one, CALL)).toList();
    assertTrue(!left.isEmpty() && left.size() < open.size(), "left: " + left.size());

    nanos = AGE_MIN.toNanos() * 2;
    assertTrue(left.stream().allMatch(connection -> ends(connection, CALL)));
  }

  @Test
  void anOldConnectionEndsOnlyAfterEnoughRequests() {
    EmbeddedChannel connection = connectionAfter(REQUESTS_MIN - 2);
    nanos = AGE_MIN.toNanos() * 2;

    assertEquals(List.of(false, true), List.of(ends(connection, CALL), ends(connection, CALL)));
    send(connection, CALL);
    assertNull(connection.readInbound(), "no later request is executed");
  }

  @Test
  void batchesAndPipelinesKeepTheirConnections() {
    EmbeddedChannel batches = connectionAfter(REQUESTS_MIN);
    EmbeddedChannel pipeline = connectionAfter(REQUESTS_MIN);
    send(pipeline, CALL);
    assertFalse(ends(pipeline, CALL));
    pipeline.releaseInbound();
    nanos = AGE_MIN.toNanos() * 2;

    assertFalse(ends(batches, "/v1/batch?integers=strings"));
    assertFalse(ends(pipeline, CALL));
  }
}
