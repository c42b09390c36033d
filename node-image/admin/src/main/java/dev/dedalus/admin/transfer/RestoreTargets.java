package dev.dedalus.admin.transfer;

import dev.dedalus.admin.failure.Causes;
import dev.dedalus.plan.Conversion;
import java.io.Closeable;
import java.io.IOException;
import java.io.OutputStream;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;

/**
 * The physical nodes of one logical node that are waiting for a restore. Each receives the files of
 * the source nodes whose shards overlap its own, and selects its own rows from them.
 *
 * <p>Targets fetch their files directly and concurrently where they can. The coordinator relays the
 * remaining files, and reads each of those once. A target whose direct connection has failed stays
 * with the relay.
 */
final class RestoreTargets implements Closeable {
  private final TransferRoute route;
  private final Connector connector;
  private final TransferContext context;
  private final SortedMap<String, Target> targets = new TreeMap<>();
  private final AtomicLong totalBytes = new AtomicLong();

  /** Opens the connection to a target node. */
  interface Connector {
    RestoreClient connect(String node) throws IOException;
  }

  /** One step of the transfer protocol: a command, a response, or both. */
  interface Exchange {
    /** Performs the step with a node. */
    void with(RestoreClient node) throws IOException;
  }

  private final class Target {
    private final String name;
    private final AtomicLong copiedBytes = new AtomicLong();

    /** The sources whose files of this round the node lacks, in the order of sending. */
    private final Deque<String> missing = new ArrayDeque<>();

    /** The link to each source, or none if the files are relayed. */
    private final Map<String, DataLink> links = new TreeMap<>();

    private volatile Optional<RestoreClient> client = Optional.empty();

    Target(String name) {
      this.name = name;
    }

    RestoreClient client() {
      return client.orElseThrow(() -> new IllegalStateException(name + " is not connected"));
    }

    void connect() throws IOException {
      client = Optional.of(connector.connect(name));
    }

    void disconnect() {
      try {
        if (client.isPresent()) {
          client.get().close();
        }
      } catch (IOException gone) {
        // The connection is already broken, so the node needs no goodbye.
      }
    }

    void link(SnapshotSource copies) {
      Optional<String> fingerprint = client().fingerprint();
      for (String source : fingerprint.isPresent() ? List.copyOf(missing) : List.<String>of()) {
        try {
          links.put(source, copies.link(source, fingerprint.get()));
        } catch (IOException impossible) {
          fallBack(source, Causes.describe(impossible));
          return;
        }
      }
    }

    void fetch(SnapshotSource copies) throws IOException {
      while (!links.isEmpty() && !missing.isEmpty()) {
        String source = missing.getFirst();
        long before = copiedBytes.get();
        DataLink link = Objects.requireNonNull(links.get(source), source);
        Optional<String> failure =
            client().fetch(copies.size(source), link, bytes -> copiedBytes.set(before + bytes));
        if (failure.isPresent()) {
          copiedBytes.set(before);
          fallBack(source, failure.get());
        } else {
          missing.removeFirst();
        }
      }
    }

    void fallBack(String source, String reason) {
      links.clear();
      context.warnOfRelay("source " + source, "target " + name, reason);
    }
  }

  RestoreTargets(TransferRoute route, Connector connector, TransferContext context) {
    this.route = route;
    this.connector = connector;
    this.context = context;
    route.targets().keySet().forEach(name -> targets.put(name, new Target(name)));
  }

  /**
   * Sends the full snapshots. A node closes a connection that is silent for 30 seconds, so it is
   * connected just before its first file, and gets its next command right after its last file.
   *
   * @param afterLastFile that next command
   */
  void begin(SnapshotSource copies, Conversion conversion, Exchange afterLastFile)
      throws IOException {
    beginRound(copies);
    List<Target> direct =
        targets.values().stream()
            .filter(target -> target.missing.stream().allMatch(copies::offersLinks))
            .toList();
    context.scheduler().forEach(direct, Target::connect);
    direct.forEach(target -> target.link(copies));
    context
        .scheduler()
        .forEach(direct, target -> beginDirectly(target, copies, conversion, afterLastFile));
    relay(copies, conversion, afterLastFile);
  }

  private void beginDirectly(
      Target target, SnapshotSource copies, Conversion conversion, Exchange afterLastFile)
      throws IOException {
    if (target.links.size() == target.missing.size()) {
      target.client().begin(target.missing.size(), conversion);
      target.fetch(copies);
    }
    if (target.missing.isEmpty()) {
      afterLastFile.with(target.client());
    } else {
      // The node would time out while others fetch, so it starts again on a new connection.
      target.disconnect();
      target.client = Optional.empty();
      target.copiedBytes.set(0);
      target.missing.clear();
      target.missing.addAll(route.sourcesOf(target.name));
    }
  }

  /** Sends the deltas. */
  void follow(SnapshotSource changes) throws IOException {
    beginRound(changes);
    each(RestoreClient::follow);
    context
        .scheduler()
        .forEach(
            targets.values().stream().filter(target -> !target.links.isEmpty()).toList(),
            target -> target.fetch(changes));
    relay(changes, Conversion.NONE, _ -> {});
  }

  private void beginRound(SnapshotSource copies) throws IOException {
    for (Target target : targets.values()) {
      for (String source : route.sourcesOf(target.name)) {
        target.missing.add(source);
        totalBytes.addAndGet(copies.size(source));
      }
    }
  }

  /** Sends the missing files through the coordinator, and connects the targets that need it. */
  private void relay(SnapshotSource copies, Conversion conversion, Exchange afterLastFile)
      throws IOException {
    for (String source : route.sources().keySet()) {
      List<Target> receivers =
          targets.values().stream().filter(target -> target.missing.contains(source)).toList();
      context
          .scheduler()
          .forEach(
              receivers.stream().filter(target -> target.client.isEmpty()).toList(),
              target -> {
                target.connect();
                target.client().begin(target.missing.size(), conversion);
              });
      for (Target target : receivers) {
        target.client().next(copies.size(source));
      }
      if (!receivers.isEmpty()) {
        copies.write(source, new ToAll(receivers));
      }
      for (Target target : receivers) {
        target.missing.remove(source);
        if (target.missing.isEmpty()) {
          afterLastFile.with(target.client());
        }
      }
    }
  }

  /** Performs a step with each target node in turn. */
  void each(Exchange exchange) throws IOException {
    for (Target target : targets.values()) {
      exchange.with(target.client());
    }
  }

  /** Returns the bytes that the targets have received. Any thread may call this method. */
  long copiedBytes() {
    return targets.values().stream().mapToLong(target -> target.copiedBytes.get()).sum();
  }

  /** Returns the bytes of all rounds that have begun. Any thread may call this method. */
  long totalBytes() {
    return totalBytes.get();
  }

  @Override
  public void close() {
    targets.values().forEach(Target::disconnect);
  }

  private static final class ToAll extends OutputStream {
    private final List<Target> targets;

    ToAll(List<Target> targets) {
      this.targets = targets;
    }

    @Override
    public void write(int one) throws IOException {
      write(new byte[] {(byte) one}, 0, 1);
    }

    @Override
    public void write(byte[] bytes, int from, int length) throws IOException {
      for (Target target : targets) {
        target.client().write(bytes, from, length);
        target.copiedBytes.addAndGet(length);
      }
    }
  }
}
