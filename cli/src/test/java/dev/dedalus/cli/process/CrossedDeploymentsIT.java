package dev.dedalus.cli.process;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import dev.dedalus.cli.Outcome;
import dev.dedalus.transport.address.AddressFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Two deployments of one manifest get each other's addresses and volumes. */
@Tag("slow-storage")
@Timeout(600)
class CrossedDeploymentsIT {
  private static final String STORE = "crds/samples/store.yaml";
  private static final String SERVER = "server-2-0";

  @TempDir private Path first = Path.of("");
  @TempDir private Path second = Path.of("");
  @TempDir private Path work = Path.of("");

  @Test
  void neitherLosesItsData() throws Exception {
    Path data = work.resolve("a");
    try (Running a = Running.start(first, "--base", "--data", data.toString(), STORE);
        Running b =
            Running.start(second, "--base", "--data", work.resolve("b").toString(), STORE)) {
      shareSecret(a, b);
      call(a, "put", "value=tea", "ttl=0");
      call(b, "put", "value=jam", "ttl=0");

      cross(a, b);
      a.signal("KILL", List.of(SERVER));

      for (String name : List.of("server-0-0", "server-1-0")) {
        a.command().await(() -> mismatches(a, name) > 0, "the refusal of " + name);
      }
      assertTrue(mismatches(b, SERVER) > 0);
      assertTrue(call(a, "get").contains("tea"));
      assertTrue(call(b, "get").contains("jam"));
      assertFalse(a.command().errors().contains("lost its"), a.command().errors());
      assertFalse(b.command().errors().contains(SERVER), b.command().errors());
    }
    assertForeignVolumeIsRefused(data, work.resolve("b"));
  }

  private void assertForeignVolumeIsRefused(Path own, Path other) throws Exception {
    Path volume = own.resolve("nodes").resolve(SERVER);
    Files.move(volume, work.resolve("removed"));
    Files.move(other.resolve("nodes").resolve(SERVER), volume);
    Map<Path, Integer> before = contents(volume);

    CliProcess refused = CliProcess.run(first, "run", "--base", "--data", own.toString(), STORE);

    assertEquals(3, refused.status(), refused.toString());
    for (String expected : List.of("status 1", identity(own), identity(other))) {
      assertTrue(refused.errors().contains(expected), refused.errors());
    }
    assertEquals(before, contents(volume));
  }

  /** Pods have no secret, so only their identity keeps two deployments apart. */
  private static void shareSecret(Running own, Running other) throws Exception {
    Files.copy(other.secretFile(), own.secretFile(), StandardCopyOption.REPLACE_EXISTING);
    List<String> names = own.description().path("processes").findValuesAsText("name");
    for (String name : names) {
      own.kill(name);
    }
    for (String name : names) {
      assertTrue(own.awaitAgain(name, 1, "will not be restarted").isPresent(), name);
    }
  }

  private static void cross(Running own, Running other) throws IOException {
    Map<String, String> addresses = new TreeMap<>();
    for (JsonNode member : own.description().path("processes")) {
      addresses.put(member.path("name").asText(), "127.0.0.1:" + member.path("port").asInt());
    }
    addresses.put(SERVER, "127.0.0.1:" + other.member(SERVER).path("port").asInt());
    try (Stream<Path> files = Files.walk(own.temporary())) {
      new AddressFile(files.filter(file -> file.endsWith("addresses.json")).findAny().orElseThrow())
          .write(addresses);
    }
  }

  /** Repeats a request until it is answered, because an election can outlast its timeout. */
  private static String call(Running running, String request, String... fields) {
    String[] arguments =
        Stream.concat(Stream.of("store", request, "bucket=b", "key=k"), Stream.of(fields))
            .toArray(String[]::new);
    StringBuilder replies = new StringBuilder();
    running
        .command()
        .await(
            () -> {
              Outcome outcome = running.call(arguments);
              replies.append(outcome.out());
              return outcome.status() == 0;
            },
            "a reply to " + request);
    return replies.toString();
  }

  private static double mismatches(Running running, String name) {
    return assertDoesNotThrow(() -> running.metric(name, "dedalus_deployment_mismatches_total"));
  }

  private static String identity(Path data) throws IOException {
    return Files.readString(data.resolve("deployment")).strip();
  }

  private static Map<Path, Integer> contents(Path directory) throws IOException {
    Map<Path, Integer> hashes = new TreeMap<>();
    try (Stream<Path> files = Files.list(directory)) {
      for (Path file : files.toList()) {
        hashes.put(file, Arrays.hashCode(Files.readAllBytes(file)));
      }
    }
    return hashes;
  }
}
