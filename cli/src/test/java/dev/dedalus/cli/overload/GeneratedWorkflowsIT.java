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
          awaitProgress(service);
          service.restart(List.of(RequestGenerator.oneOf(random, service.pods())));
          acknowledged += start(service, workflow, FIRST_STARTER + STARTS);
          awaitProgress(service);
          service.migrate(workflow.manifest().withShards(4));
          long dropped = repairUntilQuiet(service, workflow, random);
          requireAllMessages(service, acknowledged, dropped);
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

  private static void awaitProgress(Deployment service) {
    long delivered = service.gauge("dedalus_messages_delivered_total");
    service.await(
        "deliveries",
        PATIENCE,
        () ->
            service.gauge("dedalus_messages_delivered_total") > delivered + 2_000
                || hasStopped(service));
  }

  private static JsonNode totals(Deployment service) {
    return service.askUntilServed(Request.of("totals")).json().required("fields");
  }

  private static boolean hasStopped(Deployment service) {
    return service.gauge("dedalus_messages_stalled") > 0 || isQuiet(service, 0);
  }

  /** Whether no timer is left, and each message has been received, has failed or was dropped. */
  private static boolean isQuiet(Deployment service, long dropped) {
    if (service.gauge("dedalus_messages_pending") > 0) {
      return false;
    }
    JsonNode totals = totals(service);
    return totals.required("timers").asLong() == 0
        && totals.required("sent").asLong()
            == totals.required("received").asLong()
                + service.gauge("dedalus_dead_letters")
                + dropped;
  }

  /** Returns the number of messages that the repairs have dropped. */
  private static long repairUntilQuiet(
      Deployment service, RandomWorkflow workflow, SplittableRandom random) throws Exception {
    boolean hasLoop = !workflow.corrected().equals(workflow);
    int dropsBeforeCorrection = random.nextBoolean() ? 0 : DROPS_BEFORE_CORRECTION;
    long dropped = 0;
    for (int repairs = 0; repairs < REPAIRS_MAX; repairs++) {
      long known = dropped;
      try {
        service.await(
            "an end or a stall",
            PATIENCE,
            () -> !stalled(service).isEmpty() || isQuiet(service, known));
      } catch (AssertionError late) {
        throw new AssertionError(late.getMessage() + "; " + balance(service, known), late);
      }
      List<String> stalled = stalled(service);
      if (stalled.isEmpty()) {
        return dropped;
      }
      System.out.printf(
          "%s stalled with %d messages%n", stalled, service.gauge("dedalus_messages_pending"));
      if (hasLoop && repairs == dropsBeforeCorrection) {
        service.migrate(workflow.corrected().manifest().withShards(4));
      } else {
        dropped +=
            service
                .post("/v1/parked-messages/" + stalled.getFirst() + "/drop")
                .json()
                .required("dropped")
                .asLong();
        service.await(
            "the end of the stall", PATIENCE, () -> !stalled(service).contains(stalled.getFirst()));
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

  private static String balance(Deployment service, long dropped) {
    return "%s, %d dead, %d dropped"
        .formatted(totals(service), service.gauge("dedalus_dead_letters"), dropped);
  }

  private static void requireAllMessages(Deployment service, int acknowledged, long dropped) {
    JsonNode totals = totals(service);
    System.out.println(balance(service, dropped));
    assertEquals(0, totals.required("disordered").asLong());
    assertTrue(totals.required("started").asLong() >= acknowledged, totals::toString);
    assertEquals(0, service.failedSteps());
  }
}
