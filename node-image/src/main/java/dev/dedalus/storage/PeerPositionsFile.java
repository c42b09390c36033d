package dev.dedalus.storage;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.dedalus.admin.failure.Causes;
import dev.dedalus.encoding.Json;
import dev.dedalus.transport.PeerPositions;
import dev.dedalus.transport.WalPosition;
import dev.dedalus.wal.Disk;
import dev.dedalus.wal.MetadataFile;
import dev.dedalus.wal.UnreadableWalException;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Stores the positions that peers have reported in the file {@code peers}. The file may lag behind
 * the reports or be lost: that hides a rollback, but never causes a false alarm.
 */
public final class PeerPositionsFile {
  /** The name of the file in a node's directory. */
  public static final String NAME = "peers";

  /** How far the file may lag behind the reports. */
  private static final int SAVE_SECONDS = 2;

  private final Disk disk;
  private final Consumer<String> log;
  private final PeerPositions positions;
  private Map<String, WalPosition> stored = new TreeMap<>();
  private boolean failing;
  private boolean closed;
  private final ScheduledExecutorService saver =
      Executors.newSingleThreadScheduledExecutor(
          Thread.ofPlatform().daemon().name("peer-positions").factory());

  PeerPositionsFile(Disk disk, Consumer<String> log) throws IOException {
    this.disk = disk;
    this.log = log;
    try {
      Optional<byte[]> content = MetadataFile.read(disk, NAME);
      if (content.isPresent()) {
        Json.MAPPER
            .readTree(content.get())
            .properties()
            .forEach(peer -> stored.put(peer.getKey(), position(peer.getValue())));
      }
    } catch (UnreadableWalException corrupt) {
      log.accept("ignoring the stored WAL positions of the peers: " + corrupt.getMessage());
    }
    this.positions = new PeerPositions(stored);
  }

  private static WalPosition position(JsonNode json) {
    return new WalPosition(
        json.path(0).longValue(),
        json.path(1).longValue(),
        json.path(2).longValue(),
        json.path(3).longValue());
  }

  PeerPositions positions() {
    return positions;
  }

  /** Keeps the file up to date in the background, and runs other writes, until {@link #close}. */
  void savePeriodically(Runnable otherWrites) {
    var _ =
        saver.scheduleWithFixedDelay(
            () -> saveWith(otherWrites), SAVE_SECONDS, SAVE_SECONDS, TimeUnit.SECONDS);
  }

  private synchronized void saveWith(Runnable otherWrites) {
    if (!closed) {
      otherWrites.run();
      save();
    }
  }

  /** Writes the file if a position has changed. A failure is logged, and the next call retries. */
  synchronized void save() {
    Map<String, WalPosition> current = positions.all();
    if (closed || current.equals(stored)) {
      return;
    }
    ObjectNode json = Json.MAPPER.createObjectNode();
    current.forEach((peer, at) ->
        json.putArray(peer).add(at.lineage()).add(at.run()).add(at.offset()).add(at.replaced()));
    try {
      MetadataFile.write(disk, NAME, Json.MAPPER.writeValueAsBytes(json));
      stored = current;
      failing = false;
    } catch (IOException failed) {
      if (!failing) {
        log.accept("cannot store the WAL positions of the peers: " + Causes.describe(failed));
      }
      failing = true;
    }
  }

  /** Writes the file for the last time, before the directory is unlocked. */
  synchronized void close() {
    save();
    closed = true;
    saver.shutdown();
  }
}
