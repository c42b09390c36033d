package dev.dedalus.operator.poll;

import dev.dedalus.admin.health.ProgressStatus;
import dev.dedalus.admin.health.StorageStatus;
import dev.dedalus.admin.health.TlsStatus;
import dev.dedalus.operator.build.ObjectLabels;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.readiness.Readiness;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jboss.logging.Logger;
import org.jspecify.annotations.Nullable;

/**
 * Polls the pods of the {@value #PROTOCOLS_MAX} most recently used protocols. A caller gets the
 * latest results at once, and its call schedules the next poll.
 *
 * <p>Pods are asked about TLS, their disks and their progress after every reconcile, and at least
 * every ten seconds, because no informer reports a reload, a full disk or a network partition. The
 * listener is told if an answer has changed. Metrics are read only while a {@link Reader} keeps
 * asking for them.
 */
public final class PodPoller {
  /** The pause between two calls of {@link #tick}, which limits the rate of polls. */
  public static final Duration TICK = Duration.ofMillis(250);

  static final int PROTOCOLS_MAX = 10_000;

  /** The pods that one poll asks through the API server. */
  static final int FORWARDS_MAX = 32;

  /** The longest pause between two polls. */
  static final Duration PERIOD = Duration.ofSeconds(10);

  /** The pause while ready pods reconnect, and the age of answers that an edit accepts. */
  static final Duration RECENT = Duration.ofSeconds(2);

  /** How long a reader may go without asking. */
  static final Duration IDLE = Duration.ofMinutes(1);

  /** How long answers count as awaited, so that a backlog of polls cannot stop reconciles. */
  static final Duration AWAITED_MAX = Duration.ofSeconds(3);

  private static final Logger LOG = Logger.getLogger(PodPoller.class);

  private final Function<ResourceID, List<Pod>> pods;
  private final PodProbe probe;
  private final Executor threads;
  private final InstantSource clock;
  private final Map<ResourceID, Statuses> statuses = new LinkedHashMap<>(16, 0.75f, true);
  private final Map<ResourceID, Samples> samples = new LinkedHashMap<>(16, 0.75f, true);
  private volatile Consumer<ResourceID> listener = protocol -> {};

  /** A consumer of metrics. Readers that are due at the same time share one poll. */
  public enum Reader {
    /** Each of its samples causes a reconcile. */
    AUTOSCALER,
    PAGE
  }

  private static final class Statuses {
    private Map<String, PodAnswer> answers = Map.of();
    private @Nullable List<Pod> requested;
    private @Nullable Instant awaitedSince;
    private Instant polled = Instant.MIN;
    private boolean isPolling;

    Duration pause() {
      boolean isConnecting =
          answers.values().stream().allMatch(PodAnswer::wasReady)
              && answers.values().stream()
                  .anyMatch(answer -> !answer.unreachable().equals(answer.longUnreachable()));
      return isConnecting ? RECENT : PERIOD;
    }
  }

  private static final class Samples {
    private final Map<Reader, Subscription> readers = new EnumMap<>(Reader.class);
    private boolean isPolling;
  }

  private record Subscription(Duration period, Instant asked, Optional<MetricsSample> last) {
    boolean isDue(Instant now) {
      return last.filter(sample -> now.isBefore(sample.time().plus(period))).isEmpty();
    }
  }

  /**
   * Creates a poller that knows no protocol yet.
   *
   * @param pods lists the pods of a protocol
   * @param threads may reject a poll, which the next tick then starts again
   */
  public PodPoller(
      Function<ResourceID, List<Pod>> pods, PodProbe probe, Executor threads, InstantSource clock) {
    this.pods = pods;
    this.probe = probe;
    this.threads = threads;
    this.clock = clock;
  }

  /** Sets the listener that is told which protocol needs a reconcile. */
  public void listen(Consumer<ResourceID> told) {
    listener = told;
  }

  /** Returns the latest answers, and asks these pods again at the next tick. */
  public PodAnswers answers(ResourceID protocol, List<Pod> current) {
    return answers(protocol, current, false);
  }

  /**
   * Returns the latest answers, and asks these pods again at the next tick.
   *
   * @param isEdited whether the spec has just changed, so that pods may be about to restart
   */
  public synchronized PodAnswers answers(ResourceID protocol, List<Pod> current, boolean isEdited) {
    Instant now = clock.instant();
    Statuses known = remember(statuses, protocol, Statuses::new);
    known.requested = current;
    PodAnswers answers = new PodAnswers(known.answers, now, false);
    // After a restart of the operator, and before a protocol turns ready, the status needs them.
    boolean isMissing =
        (known.answers.isEmpty() || current.stream().allMatch(Readiness::isPodReady))
            && current.stream()
                .anyMatch(pod -> PodAnswers.isRunning(pod) && answers.current(pod).isEmpty());
    isMissing |= isEdited && !known.answers.isEmpty() && now.isAfter(known.polled.plus(RECENT));
    Instant since = Objects.requireNonNullElse(known.awaitedSince, now);
    known.awaitedSince = isMissing ? since : null;
    return new PodAnswers(known.answers, now, isMissing && now.isBefore(since.plus(AWAITED_MAX)));
  }

  /** Returns a reader's latest sample, and takes a new one whenever the period has passed. */
  public synchronized Optional<MetricsSample> metrics(
      ResourceID protocol, Reader reader, Duration period) {
    Map<Reader, Subscription> readers = remember(samples, protocol, Samples::new).readers;
    Optional<MetricsSample> last =
        Optional.ofNullable(readers.get(reader)).flatMap(Subscription::last);
    readers.put(reader, new Subscription(period, clock.instant(), last));
    return last;
  }

  /**
   * Like {@link #metrics}, but returns each sample only once and then forgets its contents, which
   * would be too large to retain for every protocol.
   */
  public synchronized Optional<MetricsSample> takeMetrics(
      ResourceID protocol, Reader reader, Duration period) {
    Optional<MetricsSample> last = metrics(protocol, reader, period);
    Optional<MetricsSample> emptied =
        last.map(sample -> new MetricsSample(sample.time(), List.of(), Map.of()));
    remember(samples, protocol, Samples::new)
        .readers
        .put(reader, new Subscription(period, clock.instant(), emptied));
    return last.filter(sample -> !sample.pods().isEmpty());
  }

  static <T> T remember(Map<ResourceID, T> protocols, ResourceID protocol, Supplier<T> first) {
    T known = protocols.computeIfAbsent(protocol, _ -> first.get());
    if (protocols.size() > PROTOCOLS_MAX) {
      protocols.remove(protocols.keySet().iterator().next());
    }
    return known;
  }

  /** Starts the polls that are due. */
  public synchronized void tick() {
    Instant now = clock.instant();
    statuses.forEach((protocol, known) -> {
      List<Pod> requested = known.requested;
      boolean isDue = requested != null || !now.isBefore(known.polled.plus(known.pause()));
      if (isDue && !known.isPolling && start(() -> pollStatuses(protocol, known, requested))) {
        known.isPolling = true;
        known.requested = null;
      }
    });
    samples.forEach((protocol, known) -> {
      known.readers.values().removeIf(reader -> now.isAfter(reader.asked().plus(IDLE)));
      if (!known.isPolling
          && known.readers.values().stream().anyMatch(reader -> reader.isDue(now))) {
        known.isPolling = start(() -> pollMetrics(protocol, known));
      }
    });
    samples.values().removeIf(known -> known.readers.isEmpty());
  }

  private boolean start(Runnable poll) {
    try {
      threads.execute(poll);
      return true;
    } catch (RejectedExecutionException full) {
      return false;
    }
  }

  private void pollStatuses(ResourceID protocol, Statuses known, @Nullable List<Pod> requested) {
    Optional<Map<String, PodAnswer>> answers =
        attempt(protocol, () -> ask(requested == null ? pods.apply(protocol) : requested));
    boolean hasChanged;
    synchronized (this) {
      Map<String, PodAnswer> before = known.answers;
      known.answers = answers.orElse(before);
      known.polled = clock.instant();
      known.isPolling = false;
      boolean isAwaited =
          known.awaitedSince != null && known.polled.isBefore(known.awaitedSince.plus(AWAITED_MAX));
      hasChanged = isAwaited || !summary(before).equals(summary(known.answers));
      if (answers.isPresent() && known.answers.isEmpty() && known.requested == null) {
        statuses.remove(protocol, known);
      }
    }
    if (hasChanged) {
      listener.accept(protocol);
    }
  }

  private Map<String, PodAnswer> ask(List<Pod> asked) {
    Instant now = clock.instant();
    Map<String, Supplier<PodAnswer>> pending = new TreeMap<>();
    try (ExecutorService requests = Executors.newVirtualThreadPerTaskExecutor()) {
      for (Pod pod : asked) {
        boolean isNode = pod.getMetadata().getLabels().containsKey(ObjectLabels.PART);
        Future<TlsStatus.Answer> tls = requests.submit(() -> probe.tls(pod));
        Future<Optional<StorageStatus>> storage =
            requests.submit(() -> isNode ? probe.storage(pod) : Optional.empty());
        Future<Optional<ProgressStatus>> progress = requests.submit(() -> probe.progress(pod));
        pending.put(
            PodAnswers.process(pod),
            () ->
                new PodAnswer(
                    now,
                    Readiness.isPodReady(pod),
                    tls.resultNow(),
                    storage.resultNow(),
                    progress.resultNow()));
      }
    }
    Map<String, PodAnswer> answers = new TreeMap<>();
    pending.forEach((process, answer) -> answers.put(process, answer.get()));
    if (answers.values().stream().anyMatch(answer -> !answer.unreachable().isEmpty())) {
      askSilentPods(asked, answers);
    }
    return answers;
  }

  /** In a network partition, the operator's own side cannot say whether the rest has a quorum. */
  private void askSilentPods(List<Pod> asked, Map<String, PodAnswer> answers) {
    Map<String, Future<Optional<ProgressStatus>>> pending = new TreeMap<>();
    try (ExecutorService requests = Executors.newVirtualThreadPerTaskExecutor()) {
      asked.stream()
          .filter(pod -> PodAnswers.isRunning(pod) && Readiness.isPodReady(pod))
          .filter(pod ->
              Objects.requireNonNull(answers.get(PodAnswers.process(pod))).progress().isEmpty())
          .limit(FORWARDS_MAX)
          .forEach(pod ->
              pending.put(
                  PodAnswers.process(pod), requests.submit(() -> probe.forwardedProgress(pod))));
    }
    pending.forEach((process, progress) ->
        answers.computeIfPresent(
            process, (_, answer) -> answer.withProgress(progress.resultNow())));
  }

  private static Map<String, List<Object>> summary(Map<String, PodAnswer> answers) {
    return answers.entrySet().stream()
        .filter(entry -> !entry.getValue().isBlank())
        .collect(Collectors.toMap(Map.Entry::getKey, entry -> entry.getValue().summary()));
  }

  private void pollMetrics(ResourceID protocol, Samples known) {
    Instant now = clock.instant();
    List<Pod> listed = attempt(protocol, () -> pods.apply(protocol)).orElse(List.of());
    MetricsSample sample =
        new MetricsSample(
            now, listed, attempt(protocol, () -> probe.metrics(listed)).orElseGet(TreeMap::new));
    boolean scales;
    synchronized (this) {
      known.isPolling = false;
      Subscription autoscaler = known.readers.get(Reader.AUTOSCALER);
      scales = autoscaler != null && autoscaler.isDue(now);
      known.readers.replaceAll((_, reader) ->
          reader.isDue(now)
              ? new Subscription(reader.period(), reader.asked(), Optional.of(sample))
              : reader);
    }
    if (scales) {
      listener.accept(protocol);
    }
  }

  private static <T> Optional<T> attempt(ResourceID protocol, Supplier<T> poll) {
    try {
      return Optional.of(poll.get());
    } catch (RuntimeException failure) {
      LOG.debugf("%s: cannot poll the pods: %s", protocol, failure);
      return Optional.empty();
    }
  }
}
