package dev.dedalus.cli.process;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.net.ServerSocket;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * The clients of all languages raise counters while routers die, all processes restart in turn, and
 * the service splits. Each client also does so behind nginx, which proxies HTTP for Go and Python,
 * and TCP for Java. No call may fail or count twice.
 */
@Tag("slow-clients")
@Timeout(900)
class ClientFaultsIT {
  private static final int CALLERS = 8;
  private static final int TIMEOUT_SECONDS = 220;

  /** Debian packages the TCP proxy separately. Other builds of nginx include it. */
  private static final Path STREAM_MODULE = Path.of("/usr/lib/nginx/modules/ngx_stream_module.so");

  @TempDir private Path temporary = Path.of("");
  @TempDir private Path work = Path.of("");

  private final List<TestClient> clients = new ArrayList<>();
  private final List<Caller> callers = new ArrayList<>();
  private volatile boolean isOver;

  /** Raises a counter of its own, so it knows each reply in advance. */
  private final class Caller {
    final String name = "counter " + callers.size();
    final AtomicInteger added = new AtomicInteger();
    final FutureTask<String> total;

    Caller(TestClient client) {
      total =
          new FutureTask<>(() -> {
            while (!isOver) {
              String reply = client.call("add", name);
              assertEquals("total " + added.incrementAndGet(), reply, name);
            }
            return client.call("read", name);
          });
      Thread.ofPlatform().daemon().start(total);
    }
  }

  @Test
  void countersEndExact() throws Exception {
    CliProcess.assumeInstalled("nginx");
    int httpPort;
    int tcpPort;
    try (Running service = Running.start(temporary, "--data", work + "/data", manifest(4))) {
      try (ServerSocket first = new ServerSocket(0);
          ServerSocket second = new ServerSocket(0)) {
        httpPort = first.getLocalPort();
        tcpPort = second.getLocalPort();
      }
      Path configuration =
          Files.writeString(
              work.resolve("nginx.conf"),
              nginxConfiguration(httpPort, tcpPort, URI.create(service.url())));
      Process nginx =
          new ProcessBuilder("nginx", "-p", work.toString(), "-c", configuration.toString())
              .redirectError(ProcessBuilder.Redirect.INHERIT)
              .start();
      try {
        // nginx writes this file after it has bound its ports.
        service.command().await(() -> Files.exists(work.resolve("nginx.pid")), "nginx");
        for (String language : List.of("java", "go", "python")) {
          connect(language, service.url());
          connect(language, "http://127.0.0.1:" + (language.equals("java") ? tcpPort : httpPort));
        }
        breakRouters(service);
        updateAndSplit(service);
        isOver = true;
        for (Caller caller : callers) {
          String total = caller.total.get();
          assertEquals("total " + caller.added, total);
        }
        System.out.println(callers.stream().mapToInt(one -> one.added.get()).sum() + " calls");
      } finally {
        isOver = true;
        nginx.destroy();
        clients.forEach(TestClient::close);
      }
    }
  }

  private void connect(String language, String url) throws IOException {
    clients.add(TestClient.start(language, url, TIMEOUT_SECONDS));
    for (int i = 0; i < CALLERS; i++) {
      callers.add(new Caller(clients.getLast()));
    }
  }

  private void breakRouters(Running service) throws Exception {
    List<CompletableFuture<String>> waits =
        clients.stream()
            .map(client -> client.send("read", Map.of("name", "awaited"), 300))
            .toList();
    for (int kills = 1; kills <= 2; kills++) {
      restart(service, "router-0", "KILL", kills);
    }
    // The clients give up on a silent connection after about 15 seconds.
    service.signal("STOP", List.of("router-0"));
    assertThrows(TimeoutException.class, () -> waits.getFirst().get(18, TimeUnit.SECONDS));
    service.signal("CONT", List.of("router-0"));
    assertEquals("total 1", clients.getFirst().call("add", "awaited"));
    waits.forEach(wait -> assertEquals("total 1", wait.join()));
  }

  private void updateAndSplit(Running service) throws Exception {
    for (String node : List.of("counting-0-0", "counting-1-0", "counting-2-0")) {
      restart(service, node, "TERM", 1);
    }
    restart(service, "router-0", "TERM", 3);
    CliProcess applied = CliProcess.run(temporary, "apply", manifest(8));
    assertEquals(0, applied.status(), applied::toString);
    service.signal("0", List.of("counting-0-1"));
    awaitProgress(service);
  }

  private void restart(Running service, String process, String signal, int times) throws Exception {
    awaitProgress(service);
    service.signal(signal, List.of(process));
    assertTrue(
        service.awaitAgain(process, times, "dedalus: ").isPresent(), service.command()::errors);
    awaitProgress(service);
  }

  private void awaitProgress(Running service) throws Exception {
    List<Integer> before = callers.stream().map(one -> one.added.get()).toList();
    for (Caller caller : callers) {
      int wanted = before.get(callers.indexOf(caller)) + 5;
      service
          .command()
          .await(() -> caller.added.get() > wanted || caller.total.isDone(), caller.name);
      if (caller.total.isDone()) {
        throw new AssertionError(caller.total.get());
      }
    }
  }

  private String manifest(int pods) throws IOException {
    String text =
        """
        apiVersion: dedalus.dev/v1alpha1
        kind: DedalusProtocol
        metadata: {name: counters}
        spec:
          workload: {transport: Binary}
          goals: {maxPods: %d}
          program:
            inline: |
        %s
        """
            .formatted(pods, TestClient.COUNTERS.formatted(1).indent(6));
    return Files.writeString(work.resolve("counters.yaml"), text).toString();
  }

  private static String nginxConfiguration(int httpPort, int tcpPort, URI router) {
    return """
    %s
    daemon off; master_process off; pid nginx.pid; error_log stderr crit;
    events {}
    http {
      access_log off;
      client_body_temp_path .; proxy_temp_path .; fastcgi_temp_path .; uwsgi_temp_path .; scgi_temp_path .;
      proxy_set_header X-Forwarded-For $remote_addr;
      server { listen 127.0.0.1:%d; location / { proxy_pass %s; proxy_read_timeout 8s; } }
    }
    stream { server { listen 127.0.0.1:%d; proxy_pass %s; proxy_timeout 8s; } }
    """
        .formatted(
            Files.exists(STREAM_MODULE) ? "load_module " + STREAM_MODULE + ";" : "",
            httpPort,
            router,
            tcpPort,
            router.getAuthority());
  }
}
