package dev.dedalus.cli.process;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.dedalus.client.ClientOptions;
import dev.dedalus.client.DedalusClient;
import dev.dedalus.client.Reply;
import dev.dedalus.value.Value;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Nodes are killed while so many writes are in flight that their steps overlap their fsyncs. */
@Tag("slow-kills")
@Timeout(600)
class BacklogKillsIT {
  private static final int ROUNDS = 3;
  private static final int BACKLOG = 1_000;
  private static final List<String> DURABLE =
      List.of(
          "replica-0-0",
          "replica-1-0",
          "replica-2-0",
          "acceptor-0-0",
          "acceptor-1-0",
          "acceptor-2-0");

  @Test
  void noAcknowledgedWriteIsLost(@TempDir Path temporary, @TempDir Path data) throws Exception {
    ClientOptions patient = ClientOptions.newSession().withTimeout(Duration.ofMinutes(2));
    try (Running running =
            Running.start(temporary, "--base", "--data", data.toString(), "crds/samples/kv.yaml");
        DedalusClient client = DedalusClient.connect(running.router(), patient)) {
      long[] processes =
          DURABLE.stream()
              .mapToLong(node -> running.member(node).path("process").asLong())
              .toArray();
      for (int round = 0; round < ROUNDS; round++) {
        Value value = Value.of("round " + round);
        List<CompletableFuture<Reply>> writes = sendAll(client, "put", value);
        var _ = writes.get(0).get();
        for (long process : processes) {
          var _ = ProcessHandle.of(process).orElseThrow().destroyForcibly();
        }
        for (CompletableFuture<Reply> write : writes) {
          assertEquals("stored", write.get().relation());
        }
        for (int i = 0; i < processes.length; i++) {
          processes[i] =
              running.awaitAgain(DURABLE.get(i), round + 1, "internal error").orElseThrow();
        }
        for (CompletableFuture<Reply> read : sendAll(client, "get")) {
          assertEquals(value, read.get().value("value"));
        }
      }
    }
  }

  /** Sends a request for each key. */
  private static List<CompletableFuture<Reply>> sendAll(
      DedalusClient client, String request, Value... more) {
    List<CompletableFuture<Reply>> replies = new ArrayList<>();
    for (int key = 0; key < BACKLOG; key++) {
      List<Value> fields = new ArrayList<>(List.of(Value.of("key" + key)));
      fields.addAll(List.of(more));
      replies.add(client.send(request, fields.toArray(Value[]::new)));
    }
    return replies;
  }
}
