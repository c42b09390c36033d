package dev.dedalus.operator.migrate;

import dev.dedalus.admin.cutover.CutoverAttempt;
import dev.dedalus.admin.cutover.Timeline;
import dev.dedalus.admin.transfer.PreCopyTransfer;
import dev.dedalus.admin.transfer.Spool;
import dev.dedalus.operator.build.Blueprint;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Coordinates state transfers and cutovers through port forwards of the API server: a bulk copy
 * while the old nodes still serve, and then the changes made since.
 */
public final class PortForwardStateTransfer implements StateTransfer, Fencing {
  /** How long the new nodes wait for the next command. */
  private static final Duration COPY_LIFETIME = Duration.ofMinutes(10);

  /** A migration beyond this number is examined again by its next bulk copy. */
  private static final int UNFENCED_MAX = 256;

  private final InstantSource clock;
  private final Spool spool = new Spool(Spool.POD_BYTES_MAX);
  private final Map<ResourceID, Copy> copies = new ConcurrentHashMap<>();

  /** The latest migrations in which a node image had no control port. */
  private final Set<String> unfenced = Collections.synchronizedSet(new LinkedHashSet<>());

  /** A bulk copy, with the open connections over which later changes and commands are sent. */
  private static final class Copy {
    private final String move;
    private final String processes;
    private final PreCopyTransfer transfer;
    private final AtomicReference<@Nullable CutoverAttempt> cutover = new AtomicReference<>();

    /** When the new nodes stop waiting for a command; null during the bulk copy. */
    private volatile @Nullable Instant expiry;

    Copy(String move, String processes, PreCopyTransfer transfer) {
      this.move = move;
      this.processes = processes;
      this.transfer = transfer;
    }

    boolean isLoaded() {
      return expiry != null;
    }

    boolean hasExpired(Instant now) {
      Instant end = expiry;
      return end != null && now.isAfter(end);
    }

    void replaceCutover(@Nullable CutoverAttempt next) {
      Optional.ofNullable(cutover.getAndSet(next)).ifPresent(CutoverAttempt::close);
    }

    /** Closes the connections. New nodes that have not been released start over. */
    void close() {
      replaceCutover(null);
      try (transfer) {
        // Only closes the resources. The nodes notice that their connections have closed.
      } catch (IOException gone) {
        // The other end is already disconnected.
      }
    }
  }

  /** A step that uses the connections of a copy. */
  private interface Step {
    void run(Copy copy) throws IOException;
  }

  /** Creates a transfer with no open connections. */
  public PortForwardStateTransfer(InstantSource clock) {
    this.clock = clock;
  }

  @Override
  public void prepare(KubernetesClient client, Blueprint from, Blueprint to, String processes)
      throws IOException {
    forget(copy -> copy.hasExpired(clock.instant()));
    abandon(protocol(to));
    PodTransfers pods = new PodTransfers(client);
    Copy copy = new Copy(move(to), processes, pods.create(from, to, spool));
    Optional.ofNullable(copies.put(protocol(to), copy))
        .filter(Copy::isLoaded)
        .ifPresent(Copy::close);
    run(
        copy,
        _ -> {
          pods.begin(copy.transfer, from);
          PodControls controls = new PodControls(client);
          recordSupport(to, controls.exist(from) && controls.exist(to));
          copy.transfer.catchUp();
          copy.expiry = clock.instant().plus(COPY_LIFETIME);
          if (!copies.containsValue(copy)) {
            throw new IOException("another migration has begun");
          }
        });
  }

  private void recordSupport(Blueprint to, boolean isSupported) {
    synchronized (unfenced) {
      var _ = isSupported ? unfenced.remove(move(to)) : unfenced.add(move(to));
      if (unfenced.size() > UNFENCED_MAX) {
        unfenced.remove(unfenced.iterator().next());
      }
    }
  }

  @Override
  public boolean isPrepared(Blueprint to, String processes) {
    return copy(to)
        .filter(copy -> copy.isLoaded() && copy.processes.equals(processes))
        .filter(copy -> !copy.hasExpired(clock.instant()))
        .isPresent();
  }

  @Override
  public Optional<PreCopyTransfer.Progress> progress(Blueprint to) {
    return copy(to).map(copy -> copy.transfer.progress());
  }

  @Override
  public void transferDelta(Blueprint to) throws IOException {
    run(loaded(to), copy -> copy.transfer.follow());
  }

  @Override
  public void release(KubernetesClient client, Blueprint to) throws IOException {
    Optional<Copy> open = copy(to).filter(Copy::isLoaded);
    try {
      if (open.isPresent() && !isSupported(to)) {
        open.get().transfer.release();
        return;
      }
    } catch (IOException gone) {
      // Fall back to new connections below, which reach nodes that have restarted.
    } finally {
      open.ifPresent(copy -> forget(copy::equals));
    }
    new PodTransfers(client).release(to);
  }

  @Override
  public void abandon(ResourceID protocol) {
    // A bulk copy that is still running ends by itself, when its nodes are deleted.
    Optional.ofNullable(copies.get(protocol))
        .filter(Copy::isLoaded)
        .ifPresent(copy -> forget(copy::equals));
  }

  @Override
  public Optional<Fencing> fencing() {
    return Optional.of(this);
  }

  @Override
  public boolean isSupported(Blueprint to) {
    return !unfenced.contains(move(to));
  }

  @Override
  public void connect(KubernetesClient client, Blueprint from, Blueprint to) throws IOException {
    run(
        loaded(to),
        copy -> {
          copy.replaceCutover(null);
          new PodControls(client).warmUp(to);
          copy.transfer.catchUp();
          copy.replaceCutover(new PodControls(client).connect(from, to));
          copy.transfer.catchUp();
        });
  }

  @Override
  public void cutOver(
      Blueprint to, long lastAttempt, CutoverAttempt.Journal journal, Timeline timeline)
      throws IOException {
    run(
        loaded(to),
        copy -> {
          try (CutoverAttempt cutover = copy.cutover.getAndSet(null)) {
            if (cutover == null) {
              throw new IOException("the connections to the old pods have been closed");
            }
            cutover.run(cutover.attemptAfter(lastAttempt), copy.transfer, journal, timeline);
          }
        });
  }

  @Override
  public void lift(KubernetesClient client, Blueprint from, long attempt) throws IOException {
    new PodControls(client).lift(from, attempt);
  }

  @Override
  public void forward(KubernetesClient client, Blueprint to) throws IOException {
    new PodControls(client).forward(to);
  }

  /** Runs a step. After a failure, the copy must be repeated. */
  private void run(Copy copy, Step step) throws IOException {
    try {
      step.run(copy);
    } catch (IOException | RuntimeException failed) {
      copies.values().remove(copy);
      copy.close();
      throw failed;
    }
  }

  private void forget(Predicate<Copy> which) {
    copies.forEach((protocol, copy) -> {
      if (which.test(copy) && copies.remove(protocol, copy)) {
        copy.close();
      }
    });
  }

  private Copy loaded(Blueprint to) throws IOException {
    return copy(to)
        .filter(Copy::isLoaded)
        .orElseThrow(
            () -> new IOException("the bulk copy to plan " + to.planName() + " must be repeated"));
  }

  /** The copy for this migration, ignoring one for another migration of the same protocol. */
  private Optional<Copy> copy(Blueprint to) {
    return Optional.ofNullable(copies.get(protocol(to))).filter(copy -> copy.move.equals(move(to)));
  }

  private static String move(Blueprint blueprint) {
    return String.valueOf(blueprint.move());
  }

  private static ResourceID protocol(Blueprint blueprint) {
    return new ResourceID(blueprint.protocol(), blueprint.namespace());
  }
}
