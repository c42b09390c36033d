package dev.dedalus.operator.migrate;

import dev.dedalus.admin.cutover.CutoverAttempt;
import dev.dedalus.admin.transfer.PreCopyTransfer;
import dev.dedalus.operator.build.Blueprint;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** The bulk copy of each protocol, with its open connections. Thread-safe. */
final class OpenCopies {
  /** How long the new nodes wait for the next command. */
  private static final Duration LIFETIME = Duration.ofMinutes(10);

  private final Map<ResourceID, Copy> copies = new ConcurrentHashMap<>();

  /** A bulk copy, with the open connections over which later changes and commands are sent. */
  static final class Copy {
    private final String move;
    final String processes;
    final PreCopyTransfer transfer;
    final AtomicReference<@Nullable CutoverAttempt> cutover = new AtomicReference<>();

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
  interface Step {
    void run(Copy copy) throws IOException;
  }

  /** Registers a copy that is about to begin, in place of the protocol's earlier one. */
  Copy add(Blueprint to, String processes, PreCopyTransfer transfer) {
    Copy copy = new Copy(move(to), processes, transfer);
    Optional.ofNullable(copies.put(protocol(to), copy))
        .filter(Copy::isLoaded)
        .ifPresent(Copy::close);
    return copy;
  }

  /** Records the end of the bulk copy. */
  void markLoaded(Copy copy, Instant now) throws IOException {
    copy.expiry = now.plus(LIFETIME);
    if (!copies.containsValue(copy)) {
      throw new IOException("another migration has begun");
    }
  }

  /** A bulk copy that is still running ends by itself, when its nodes are deleted. */
  void abandon(ResourceID protocol) {
    Optional.ofNullable(copies.get(protocol))
        .filter(Copy::isLoaded)
        .ifPresent(copy -> forget(copy::equals));
  }

  /** Runs a step. After a failure, the copy must be repeated. */
  void run(Copy copy, Step step) throws IOException {
    try {
      step.run(copy);
    } catch (IOException | RuntimeException failed) {
      copies.values().remove(copy);
      copy.close();
      throw failed;
    }
  }

  void forget(Predicate<Copy> which) {
    copies.forEach((protocol, copy) -> {
      if (which.test(copy) && copies.remove(protocol, copy)) {
        copy.close();
      }
    });
  }

  Copy loaded(Blueprint to) throws IOException {
    return find(to)
        .filter(Copy::isLoaded)
        .orElseThrow(
            () -> new IOException("the bulk copy to plan " + to.planName() + " must be repeated"));
  }

  /** The copy for this migration, ignoring one for another migration of the same protocol. */
  Optional<Copy> find(Blueprint to) {
    return Optional.ofNullable(copies.get(protocol(to))).filter(copy -> copy.move.equals(move(to)));
  }

  static String move(Blueprint blueprint) {
    return String.valueOf(blueprint.move());
  }

  static ResourceID protocol(Blueprint blueprint) {
    return new ResourceID(blueprint.protocol(), blueprint.namespace());
  }
}
