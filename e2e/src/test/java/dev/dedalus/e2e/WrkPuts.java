package dev.dedalus.e2e;

import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.testcluster.TestCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Puts to a {@code store} with single HTTP calls, by wrk on a node of the cluster. */
record WrkPuts(Process process, Path script) implements AutoCloseable {
  /**
   * The shape of a load.
   *
   * @param buckets the number of values of the shard key
   * @param pauseMillis between two requests of a connection
   * @param newBytes if positive, each request adds a value of this size instead of replacing one
   */
  record Shape(int connections, int buckets, int pauseMillis, int newBytes) {}

  static WrkPuts start(TestCluster cluster, String address, Shape shape) throws IOException {
    String lua =
        """
        local buckets, pause, bytes, n = %d, %d, %d, 0
        function request()
          n = n + 1
          local body = string.format('{"bucket":"b%%d","key":"k%%d","value":"%%s","ttl":0}',
            n %% buckets, bytes > 0 and n or 0, string.format("%%08d", n) .. string.rep("x", bytes))
          return wrk.format("POST", "/v1/requests/put", {["Content-Type"] = "application/json"}, body)
        end
        function response(status) if status == 507 or status == 400 then os.exit(status - 400) end end
        if pause > 0 then function delay() return pause end end
        """
            .formatted(shape.buckets(), shape.pauseMillis(), shape.newBytes());
    Path script = Files.writeString(Files.createTempFile("puts", ".lua"), lua);
    List<String> words = new ArrayList<>(cluster.insideNode(1));
    words.addAll(List.of("wrk", "-t1", "-c" + shape.connections(), "-d2h", "--timeout=1m"));
    words.addAll(List.of("-s" + script, "http://" + address + ":8080"));
    return new WrkPuts(
        new ProcessBuilder(words)
            .redirectOutput(ProcessBuilder.Redirect.DISCARD)
            .redirectError(ProcessBuilder.Redirect.INHERIT)
            .start(),
        script);
  }

  /** Fails if a request has got 507 or was invalid, which ends wrk. */
  void requireRunning() {
    assertTrue(process.isAlive(), () -> "wrk has seen the status " + (400 + process.exitValue()));
  }

  @Override
  public void close() throws IOException {
    process.descendants().forEach(ProcessHandle::destroy);
    process.destroy();
    Files.delete(script);
  }
}
