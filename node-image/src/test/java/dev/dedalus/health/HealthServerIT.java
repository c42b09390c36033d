package dev.dedalus.health;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.admin.health.MetricsText;
import dev.dedalus.admin.health.ProcessHealth;
import dev.dedalus.admin.health.ProgressStatus;
import dev.dedalus.admin.health.Readiness;
import dev.dedalus.admin.health.TlsStatus;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.Optional;
import java.util.SortedMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class HealthServerIT {
  private final MultiThreadIoEventLoopGroup group =
      new MultiThreadIoEventLoopGroup(1, NioIoHandler.newFactory());
  private final PrometheusMeterRegistry registry =
      new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
  private final AtomicBoolean alive = new AtomicBoolean(true);
  private final AtomicReference<Optional<String>> waitsFor =
      new AtomicReference<>(Optional.of("waits for tea"));
  private final HttpClient client = HttpClient.newHttpClient();
  private HealthServer server;

  @BeforeEach
  void start() throws IOException {
    server =
        HealthServer.start(
            group,
            0,
            alive::get,
            waitsFor::get,
            Optional::empty,
            () -> TlsStatus.OFF,
            () -> ProgressStatus.RUNNING,
            registry::scrape);
  }

  @AfterEach
  void stop() {
    server.close();
    client.close();
    group.shutdownGracefully(0, 1, TimeUnit.SECONDS).awaitUninterruptibly();
  }

  @Test
  void readyFollowsTheProcess() throws Exception {
    assertEquals(503, get("/readyz").statusCode());
    assertEquals("not ready: waits for tea\n", get("/readyz").body());
    waitsFor.set(Optional.empty());
    assertEquals(200, get("/readyz").statusCode());
    assertEquals(200, get("/healthz").statusCode());
    alive.set(false);
    assertEquals(503, get("/healthz").statusCode());
    assertEquals(200, get("/readyz").statusCode());
    assertEquals(404, get("/").statusCode());
  }

  @Test
  void metricsAreInPrometheusFormat() throws Exception {
    SingleWriterCounter steps = new SingleWriterCounter();
    Metric.STEPS.count(registry, steps);
    ProcessMetrics.register(registry);
    steps.add(3);
    String metrics = get("/metrics").body();
    assertTrue(metrics.contains("\ndedalus_steps_total 3.0\n"), metrics);
    assertTrue(metrics.contains("\nprocess_start_time_seconds "), metrics);
    assertTrue(metrics.contains("\nprocess_cpu_seconds_total "), metrics);
    assertTrue(metrics.contains("\nprocess_compile_seconds_total "), metrics);
    assertTrue(MetricsText.read(metrics).sum("process_allocated_bytes_total") > 0, metrics);
    assertTrue(metrics.contains("\nprocess_collections_total "), metrics);
    assertTrue(metrics.contains("\nprocess_resident_memory_bytes "), metrics);
  }

  @Test
  void timesAreAHistogram() throws Exception {
    SingleWriterHistogram times = new SingleWriterHistogram();
    Metric.ROUTER_REQUEST_SECONDS.times(registry, times);
    times.add(TimeUnit.MILLISECONDS.toNanos(1));
    times.add(TimeUnit.MILLISECONDS.toNanos(3));
    MetricsText read =
        MetricsText.ask(
            new InetSocketAddress(InetAddress.getLoopbackAddress(), server.port()), 10_000);
    assertEquals(2, read.sum("dedalus_router_request_seconds_count"));
    assertEquals(0.004, read.sum("dedalus_router_request_seconds_sum"), 1e-9);
    SortedMap<String, Double> within = read.sums("dedalus_router_request_seconds_bucket", "le");
    assertEquals(1, within.get("0.001024"));
    assertEquals(2, within.get("+Inf"));
  }

  @Test
  void oneConnectionIsEnoughForAll() {
    SingleWriterCounter steps = new SingleWriterCounter();
    Metric.STEPS.count(registry, steps);
    InetSocketAddress address =
        new InetSocketAddress(InetAddress.getLoopbackAddress(), server.port());
    ProcessHealth health = ProcessHealth.ask(address, 10_000);
    assertEquals(new Readiness(false, Optional.of("waits for tea")), health.readiness());
    assertFalse(health.metrics().isEmpty());
    server.close();
    assertEquals(ProcessHealth.SILENT, ProcessHealth.ask(address, 10_000));
  }

  @Test
  void onlyGetIsAllowed() throws Exception {
    HttpRequest post =
        HttpRequest.newBuilder(uri("/metrics"))
            .POST(HttpRequest.BodyPublishers.ofString("x"))
            .build();
    assertEquals(405, client.send(post, HttpResponse.BodyHandlers.ofString()).statusCode());
  }

  @Test
  void aPortInUseIsASentence() {
    IOException used =
        assertThrows(
            IOException.class,
            () ->
                HealthServer.start(
                    group,
                    server.port(),
                    alive::get,
                    waitsFor::get,
                    Optional::empty,
                    () -> TlsStatus.OFF,
                    () -> ProgressStatus.RUNNING,
                    registry::scrape));
    String sentence = String.valueOf(used.getMessage());
    assertTrue(sentence.startsWith("cannot listen on port " + server.port() + ": "), sentence);
  }

  private HttpResponse<String> get(String path) throws Exception {
    return client.send(
        HttpRequest.newBuilder(uri(path)).build(), HttpResponse.BodyHandlers.ofString());
  }

  private URI uri(String path) {
    return URI.create("http://127.0.0.1:" + server.port() + path);
  }
}
