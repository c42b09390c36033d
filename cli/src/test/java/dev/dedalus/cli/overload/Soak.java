package dev.dedalus.cli.overload;

import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import dev.dedalus.load.Load;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.locks.LockSupport;

/**
 * Sends generated bursts to one deployment, in rounds. A round draws the shapes of the fields,
 * fills the store to some level, sends a burst of each request type and one of all types, and
 * restarts all processes.
 */
final class Soak {
  private static final Duration RECOVERY_MAX = Duration.ofSeconds(5);

  private static final Duration WITNESS_PAUSE = Duration.ofMillis(50);

  /** More than a pod's memory, and little enough for the test's own heap. */
  private static final int BURST_BYTES_MAX = 600 << 20;

  private final Deployment service;
  private final String name;
  private final Deadline end;
  private final Witness witness;
  private final List<String> faults = new ArrayList<>();

  Soak(Deployment service, String name, Deadline end) {
    this.service = service;
    this.name = name;
    this.end = end;
    witness = new Witness(service, name);
  }

  /**
   * Runs rounds until the time is over, or until the store has little space for other data.
   *
   * @param startsLarge whether the first round fills the store with large values
   */
  void run(boolean startsLarge, SplittableRandom random) throws IOException {
    JsonNode openApi = HttpConnection.get(service.address(), "/openapi.json").json();
    try {
      boolean large = startsLarge;
      do {
        double level =
            RequestGenerator.oneOf(random, large ? List.of(0.8, 1.0) : List.of(0.0, 0.0, 0.3, 1.0));
        round(new RequestGenerator(openApi, large, random), level, random.split());
        large = false;
      } while (!end.hasPassed() && service.fullness() < 0.6);
    } catch (AssertionError fatal) {
      faults.add(String.valueOf(fatal.getMessage()));
      throw new AssertionError(String.join("\n", faults), fatal);
    }
    assertTrue(faults.isEmpty(), String.join("\n", faults));
  }

  /** Records the exits, and continues if a restart repairs the service. */
  private void recover(String burst) throws IOException {
    faults.add(service.exits() + " after " + burst);
    say(service.exits().toString());
    try {
      service.pods().forEach(Pod::kill);
      restart(service.pods());
    } catch (AssertionError again) {
      throw new AssertionError(
          "the service fails again after a restart: " + again.getMessage(), again);
    }
  }

  private void round(RequestGenerator generator, double level, SplittableRandom random)
      throws IOException {
    say("fields: " + generator);
    fill(generator, level);
    List<List<String>> mixes = new ArrayList<>(List.of(generator.names()));
    generator.names().forEach(request -> mixes.add(List.of(request)));
    Collections.shuffle(mixes, random);
    for (List<String> mix : mixes) {
      burst(generator, mix, random);
      if (end.hasPassed()) {
        break;
      }
      if (random.nextInt(8) == 0) {
        restart(List.of(RequestGenerator.oneOf(random, service.pods())));
      }
    }
    restart(service.pods());
  }

  /** Repeats each of the larger requests for as long as it makes the store grow. */
  private void fill(RequestGenerator generator, double level) throws IOException {
    Deadline limit = Deadline.after(end.remaining().dividedBy(2));
    for (String request :
        generator.names().stream()
            .sorted(Comparator.comparingInt(generator::bytes).reversed())
            .toList()) {
      int clients = generator.bytes(request) > 10_000 ? 8 : 256;
      int sent = 0;
      double before = -1;
      for (double now = service.fullness(); now > before + 0.002; now = service.fullness()) {
        if (now >= level - 0.02 || limit.hasPassed()) {
          return;
        }
        before = now;
        sent +=
            send(
                "fill by " + request,
                generator.bytes(request),
                Burst.Style.HTTP,
                clients,
                Duration.ofSeconds(2),
                generator.source(List.of(request), sent));
      }
    }
  }

  private void burst(RequestGenerator generator, List<String> mix, SplittableRandom random)
      throws IOException {
    Burst.Style style = RequestGenerator.oneOf(random, List.of(Burst.Style.values()));
    int bytes = mix.stream().mapToInt(generator::bytes).sum() / mix.size();
    int weight = mix.stream().mapToInt(generator::weight).sum() / mix.size();
    int bytesEach =
        (1 + weight)
            * (style == Burst.Style.SLOW_READERS || style == Burst.Style.UNREAD_BATCHES
                ? Burst.PIPELINED
                : 1);
    int clients =
        Math.min(
            RequestGenerator.oneOf(random, List.of(1, 16, 128, 500, 2000, 2000)),
            BURST_BYTES_MAX / bytesEach);
    Duration duration = Duration.ofSeconds(RequestGenerator.oneOf(random, List.of(0, 0, 2)));
    send(
        mix.size() == 1 ? mix.getFirst() : "all types",
        bytes,
        style,
        clients,
        duration,
        generator.source(mix, 0));
  }

  /** Sends a burst, checks the service, and returns the number of requests. */
  private int send(
      String title,
      int bytes,
      Burst.Style style,
      int clients,
      Duration duration,
      Burst.Source source)
      throws IOException {
    StringBuilder line =
        new StringBuilder("%s, %d B, %d clients, %s:".formatted(title, bytes, clients, style));
    long start = System.nanoTime();
    try (Load writes =
        new Load(
            1,
            0,
            (_, _) -> {
              witness.write(Duration.ofSeconds(1));
              LockSupport.parkNanos(WITNESS_PAUSE.toNanos());
            })) {
      Map<String, Integer> outcomes = Burst.send(service, style, clients, duration, source);
      long ended = System.nanoTime();
      line.append(" %s in %d ms".formatted(outcomes, millisSince(start)));
      writes.stop();
      // Waiting longer than is allowed tells a slow service from a stopped one.
      witness.awaitService(RECOVERY_MAX.multipliedBy(8));
      long recovery = millisSince(ended);
      line.append("; served after %d ms; %s".formatted(recovery, state()));
      service.requireNoExit();
      if (recovery > RECOVERY_MAX.toMillis()) {
        faults.add("served too late after " + line);
      }
      witness.verifyNew();
      return outcomes.values().stream().mapToInt(Integer::intValue).sum();
    } catch (AssertionError failure) {
      if (service.exits().isEmpty()) {
        throw failure;
      }
    } finally {
      say(line.toString());
    }
    recover(title);
    return 0;
  }

  private void restart(List<Pod> pods) throws IOException {
    long start = System.nanoTime();
    service.restart(pods);
    witness.awaitService(Duration.ofSeconds(30));
    say(
        "restart of %s: served after %d ms; %d writes intact; %s"
            .formatted(
                pods.size() == 1 ? pods.getFirst().name() : "all",
                millisSince(start),
                witness.verifyAll(),
                state()));
    service.requireNoExit();
  }

  private String state() {
    return "%.0f %% full, %d failed steps, peak MiB %s"
        .formatted(
            100 * service.fullness(),
            service.failedSteps(),
            service.pods().stream().map(Pod::peakMebibytes).toList());
  }

  private static long millisSince(long nanos) {
    return Duration.ofNanos(System.nanoTime() - nanos).toMillis();
  }

  private void say(String line) {
    System.out.println(name + ": " + line);
  }
}
