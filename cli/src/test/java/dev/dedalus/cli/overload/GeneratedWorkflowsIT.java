package dev.dedalus.cli.overload;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.time.Duration;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;

/**
 * Fills a {@link RandomWorkflow} to some level, starts its messages, and restarts and splits it
 * while they run. No process may exit, each message must be executed once and in order or be
 * counted, and each stall must end by a documented repair.
 */
@Tag("slow-overload-messages")
class GeneratedWorkflowsIT {
  private static final int SERVICES = Integer.getInteger("overload.workflows", 4);
  private static final int STARTS = 40;
  private static final int FIRST_STARTER = 1_000_000;
  private static final int REPAIRS_MAX = 8;
  private static final Duration PATIENCE = Duration.ofMinutes(10);

  /** A wide loop of small messages in a nearly full service exhausts the heap of version 0.5.0. */
  private static final long LOOP_SEED = 83_315;

  /** A loop through three channels, which resumes after each drop of one of them. */
  private static final long LONG_LOOP_SEED = 83_290;

  /** Whether a drop ends a loop depends on where its messages are, so a correction follows. */
  private static final int DROPS_BEFORE_CORRECTION = 2;

  /** A drop counts a batch before it is applied, and may omit one whose receipt is lost. */
  private static final int DROP_ERROR_MAX = 4_096;

  @TestFactory
  Stream<DynamicTest> workflowsEndOrStallUntilTheirRepair() {
    long first =
        Long.getLong("overload.seed", SERVICES * LocalDate.now(ZoneOffset.UTC).toEpochDay());
    LongStream pinned =
        Long.getLong("overload.seed") == null
            ? LongStream.of(LOOP_SEED, LONG_LOOP_SEED)
            : LongStream.empty();
    return LongStream.concat(pinned, LongStream.range(first, first + SERVICES))
        .distinct()
        .mapToObj(seed -> DynamicTest.dynamicTest("seed " + seed, () -> run(seed)));
  }

  private static void run(long seed) throws IOException {
    SplittableRandom random = new SplittableRandom(seed);
    RandomWorkflow workflow = RandomWorkflow.of(random);
    double fullness = RequestGenerator.oneOf(random, List.of(0.0, 0.5, 0.9));
    System.out.printf(
        "repeat with -Doverload.workflows=1 -Doverload.seed=%d: %s, filled to %.1f%n",
        seed, workflow, fullness);
    Deployment.test(
        workflow.manifest(),
        service -> {
          for (int key = 0; service.fullness() < fullness; key++) {
            service.askUntilServed(
                Request.of("store", "key", key, "text", RequestGenerator.text(key, 900_000)));
          }
          int acknowledged = start(service, workflow, FIRST_STARTER);
          awaitProgress(service, workflow);
          service.restart(List.of(RequestGenerator.oneOf(random, service.pods())));
          acknowledged += start(service, workflow, FIRST_STARTER + STARTS);
          awaitProgress(service, workflow);
          service.migrate(workflow.manifest().withShards(4));
          repairUntilQuiet(service, workflow, random);
          requireAllMessages(service, acknowledged);
        });
  }

  /** Returns the number of acknowledged requests, half of which start their messages by a timer. */
  private static int start(Deployment service, RandomWorkflow workflow, int firstKey) {
    Map<String, Integer> outcomes =
        Burst.once(
            service,
            STARTS,
            i ->
                Request.of(
                        i % 2 == 0 ? "start" : "schedule",
                        "key",
                        firstKey + i,
                        "body",
                        RequestGenerator.text(i, workflow.bodyBytes()))
                    .withNewKey());
    assertTrue(
        List.of("200", "429", "504", "507").containsAll(outcomes.keySet()), outcomes::toString);
    return outcomes.getOrDefault("200", 0);
  }

  private static void awaitProgress(Deployment service, RandomWorkflow workflow) {
    long delivered = service.gauge("dedalus_messages_delivered_total");
    service.await(
        "deliveries",
        PATIENCE,
        () ->
            service.gauge("dedalus_messages_delivered_total") > delivered + 2_000
                || hasStopped(service, workflow));
  }

  private static JsonNode totals(Deployment service, int channel) {
    return service.askUntilServed(Request.of("totals", "on", channel)).json().required("fields");
  }

  private static boolean hasStopped(Deployment service, RandomWorkflow workflow) {
    return service.gauge("dedalus_messages_stalled") > 0 || isQuiet(service, workflow, Map.of());
  }

  /** Whether no timer is left, and each message has been received, has failed or was dropped. */
  private static boolean isQuiet(
      Deployment service, RandomWorkflow workflow, Map<String, Long> dropped) {
    return service.gauge("dedalus_messages_pending") == 0
        && totals(service, 0).required("timers").asLong() == 0
        && missing(service, workflow).entrySet().stream()
            .allMatch(one -> {
              Long reported = dropped.get(one.getKey());
              return reported == null
                  ? one.getValue() == 0
                  : one.getValue() >= 0 && Math.abs(one.getValue() - reported) <= DROP_ERROR_MAX;
            });
  }

  /** Returns the number of each channel's messages that are neither received nor dead. */
  private static Map<String, Long> missing(Deployment service, RandomWorkflow workflow) {
    Map<String, Long> missing = new TreeMap<>();
    for (int channel = 0; channel < workflow.channels().size(); channel++) {
      JsonNode totals = totals(service, channel);
      missing.put(
          "c" + channel, totals.required("sent").asLong() - totals.required("received").asLong());
    }
    for (String after = ""; ; ) {
      JsonNode page = HttpConnection.get(service.address(), "/v1/dead-letters" + after).json();
      JsonNode letters = page.path("letters");
      letters.forEach(one -> missing.merge(one.required("channel").asText(), -1L, Long::sum));
      JsonNode last =
          letters.isEmpty() ? page.path("after") : letters.get(letters.size() - 1).path("id");
      if (last.isMissingNode()) {
        return missing;
      }
      after = "?after=" + last.asText();
    }
  }

  private static void repairUntilQuiet(
      Deployment service, RandomWorkflow workflow, SplittableRandom random) throws Exception {
    boolean hasLoop = !workflow.corrected().equals(workflow);
    int dropsBeforeCorrection = random.nextBoolean() ? 0 : DROPS_BEFORE_CORRECTION;
    Map<String, Long> dropped = new TreeMap<>();
    for (int repairs = 0; repairs < REPAIRS_MAX; repairs++) {
      try {
        service.await(
            "an end or a stall",
            PATIENCE,
            () -> !stalled(service).isEmpty() || isQuiet(service, workflow, dropped));
      } finally {
        System.out.printf("missing %s, dropped %s%n", missing(service, workflow), dropped);
      }
      List<String> stalled = stalled(service);
      if (stalled.isEmpty()) {
        return;
      }
      System.out.printf(
          "%s stalled with %d messages%n", stalled, service.gauge("dedalus_messages_pending"));
      if (hasLoop && repairs == dropsBeforeCorrection) {
        service.migrate(workflow.corrected().manifest().withShards(4));
      } else {
        String channel = stalled.getFirst();
        JsonNode result = service.post("/v1/parked-messages/" + channel + "/drop").json();
        dropped.merge(channel, result.required("dropped").asLong(), Long::sum);
        service.await("the end of the stall", PATIENCE, () -> !stalled(service).contains(channel));
      }
    }
    throw new AssertionError("the service still stalls after " + REPAIRS_MAX + " repairs");
  }

  private static List<String> stalled(Deployment service) {
    return service
        .router()
        .metrics()
        .sums("dedalus_messages_stalled", "channel")
        .entrySet()
        .stream()
        .filter(one -> one.getValue() > 0)
        .map(Map.Entry::getKey)
        .toList();
  }

  private static void requireAllMessages(Deployment service, int acknowledged) {
    JsonNode totals = totals(service, 0);
    assertEquals(0, totals.required("disordered").asLong());
    assertTrue(totals.required("started").asLong() >= acknowledged, totals::toString);
    assertEquals(0, service.failedSteps());
  }
}
