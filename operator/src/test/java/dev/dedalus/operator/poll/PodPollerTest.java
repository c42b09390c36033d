package dev.dedalus.operator.poll;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.admin.health.ProgressStatus;
import dev.dedalus.admin.health.StorageStatus;
import dev.dedalus.admin.health.TlsStatus;
import dev.dedalus.operator.build.ObjectLabels;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class PodPollerTest {
  private static final ResourceID STORE = new ResourceID("store", "shop");
  private static final StorageStatus INTACT =
      new StorageStatus(StorageStatus.State.INTACT, Optional.empty(), "");

  private final Deque<Runnable> polls = new ArrayDeque<>();
  private final List<ResourceID> told = new ArrayList<>();
  private Instant now = Instant.EPOCH;
  private List<Pod> pods = List.of(pod(0, true));
  private StorageStatus disk = INTACT;
  private Optional<ProgressStatus> progress = Optional.empty();
  private int lists;
  private final PodPoller poller =
      new PodPoller(
          _ -> {
            lists++;
            return pods;
          },
          new ScriptedProbe(_ -> new TlsStatus.Silent(), _ -> Optional.of(disk), _ -> progress),
          polls::add,
          () -> now);

  @BeforeEach
  void listen() {
    poller.listen(told::add);
  }

  @Test
  void aCallerGetsTheLastAnswersAndIsToldOnlyOfChanges() {
    assertEquals(Map.of(), poller.answers(STORE, pods).byProcess());
    pass(Duration.ZERO);
    assertEquals(List.of(STORE), told);

    assertEquals(
        Optional.of(INTACT),
        poller.answers(STORE, pods).of(pod(0, true)).flatMap(PodAnswer::storage));
    pass(Duration.ZERO);
    assertEquals(1, told.size());
    assertEquals(0, lists);
  }

  @Test
  void aFullDiskIsFoundWithoutAReconcileAndItsSizeIsNoNews() {
    poller.answers(STORE, pods);
    pass(Duration.ZERO);
    told.clear();

    for (String usage : List.of("9 of 8", "10 of 8")) {
      disk = INTACT.withQuotaExceeded(Optional.of(usage));
      pass(PodPoller.IDLE);
      assertEquals(List.of(STORE), told);
    }
  }

  @Test
  void aStallAndItsEndAreFoundWithoutAReconcile() {
    progress = Optional.of(ProgressStatus.RUNNING);
    poller.answers(STORE, pods);
    pass(Duration.ZERO);
    told.clear();

    progress = Optional.of(ProgressStatus.RUNNING.withStalledChannels(List.of("tell")));
    pass(PodPoller.PERIOD);
    pass(PodPoller.PERIOD);
    assertEquals(List.of(STORE), told);
    progress = Optional.of(ProgressStatus.RUNNING);
    pass(PodPoller.PERIOD);
    assertEquals(List.of(STORE, STORE), told);
  }

  @Test
  void anAnswerAgesAndBelongsToOneProcess() {
    poller.answers(STORE, pods);
    pass(Duration.ZERO);
    now = now.plus(PodAnswers.FRESH);
    PodAnswers answers = poller.answers(STORE, pods);
    PodAnswer answer = answers.current(pod(0, true)).orElseThrow();

    assertTrue(answers.isFresh(answer));
    assertEquals(Optional.empty(), answers.of(pod(1, true)));
    assertEquals(Optional.empty(), answers.current(pod(0, false)));
    now = now.plusSeconds(1);
    assertFalse(poller.answers(STORE, pods).isFresh(answer));
  }

  @Test
  void firstAnswersAreAwaitedForALimitedTime() {
    assertFalse(poller.answers(STORE, List.of()).isAwaited());
    assertTrue(poller.answers(STORE, pods).isAwaited());
    now = now.plus(PodPoller.AWAITED_MAX);
    assertFalse(poller.answers(STORE, pods).isAwaited());
    pass(Duration.ZERO);

    assertFalse(poller.answers(STORE, List.of(pod(1, false))).isAwaited());
    assertTrue(poller.answers(STORE, List.of(pod(1, true))).isAwaited());
  }

  @Test
  void someSilentPodsAreAskedAgainWhileAnotherLacksAConnection() {
    List<Pod> many = IntStream.range(0, 50).mapToObj(restarts -> pod(restarts, true)).toList();
    Map<String, Long> unreachable = new HashMap<>();
    AtomicInteger questions = new AtomicInteger();
    ScriptedProbe probe =
        new ScriptedProbe(
            _ -> new TlsStatus.Silent(),
            _ -> Optional.empty(),
            pod -> {
              questions.incrementAndGet();
              return Optional.of(ProgressStatus.RUNNING.withUnreachable(unreachable))
                  .filter(_ -> pod.equals(many.getFirst()));
            });
    PodPoller partitioned = new PodPoller(_ -> many, probe, polls::add, () -> now);
    for (int expected : List.of(50, 50 + PodPoller.FORWARDS_MAX)) {
      partitioned.answers(STORE, many);
      partitioned.tick();
      polls.remove().run();
      assertEquals(expected, questions.getAndSet(0));
      unreachable.put("replica-1-0", 1L);
    }
  }

  @Test
  void aProtocolWithoutPodsIsForgotten() {
    poller.answers(STORE, pods);
    pass(Duration.ZERO);
    pods = List.of();

    pass(PodPoller.IDLE);
    pass(PodPoller.IDLE);

    assertEquals(1, lists);
  }

  @Test
  void readersShareAPollUntilTheyStopAsking() {
    Duration often = Duration.ofSeconds(2);
    Duration seldom = Duration.ofSeconds(15);
    poller.metrics(STORE, PodPoller.Reader.PAGE, often);
    poller.metrics(STORE, PodPoller.Reader.AUTOSCALER, seldom);

    pass(Duration.ZERO);
    pass(often);

    assertEquals(2, lists);
    assertEquals(List.of(STORE), told);
    assertEquals(now, poller.metrics(STORE, PodPoller.Reader.PAGE, often).orElseThrow().time());
    assertEquals(
        Instant.EPOCH,
        poller.metrics(STORE, PodPoller.Reader.AUTOSCALER, seldom).orElseThrow().time());
    pass(PodPoller.IDLE.plusSeconds(1));
    assertEquals(2, lists);
  }

  @Test
  void aTakenSampleIsReturnedOnceAndStillDelaysTheNextPoll() {
    Duration period = Duration.ofSeconds(15);
    Supplier<Optional<MetricsSample>> take =
        () -> poller.takeMetrics(STORE, PodPoller.Reader.AUTOSCALER, period);
    assertEquals(Optional.empty(), take.get());
    pass(Duration.ZERO);

    assertEquals(pods, take.get().orElseThrow().pods());
    pass(period.minusSeconds(1));
    assertEquals(Optional.empty(), take.get());
    pass(Duration.ofSeconds(1));
    assertEquals(now, take.get().orElseThrow().time());
  }

  @Test
  void theNumberOfProtocolsAndOfTheirPollsIsLimited() {
    for (int i = 0; i <= PodPoller.PROTOCOLS_MAX; i++) {
      poller.answers(new ResourceID("p" + i, "shop"), pods);
    }
    poller.tick();
    poller.tick();
    assertEquals(PodPoller.PROTOCOLS_MAX, polls.size());
  }

  private void pass(Duration time) {
    now = now.plus(time);
    poller.tick();
    while (!polls.isEmpty()) {
      polls.remove().run();
    }
  }

  private static Pod pod(int restarts, boolean isReady) {
    return new PodBuilder()
        .withNewMetadata()
        .withName("store-0")
        .withUid("uid")
        .addToLabels(ObjectLabels.PART, "replica")
        .endMetadata()
        .withNewStatus()
        .withPhase("Running")
        .addNewCondition()
        .withType("Ready")
        .withStatus(isReady ? "True" : "False")
        .endCondition()
        .addNewContainerStatus()
        .withRestartCount(restarts)
        .endContainerStatus()
        .endStatus()
        .build();
  }
}
