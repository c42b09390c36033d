package dev.dedalus.node;

import dev.dedalus.frame.MalformedFrameException;
import dev.dedalus.frame.WireInput;
import dev.dedalus.transfer.DeltaReceiver;
import dev.dedalus.wal.ChangeBuffer;
import dev.dedalus.wal.DurableRowSink;
import dev.dedalus.wal.WriteAheadLog;
import java.io.IOException;
import java.io.UncheckedIOException;

/** Writes the deltas of a live migration to the WAL and applies them, before the node starts. */
final class DeltaApplier implements DeltaReceiver.Sink {
  private static final int BYTES_AT_ONCE = 1024 * 1024;

  private final WriteAheadLog log;
  private final DurableRowSink to;
  private final ChangeBuffer changes = new ChangeBuffer();

  DeltaApplier(WriteAheadLog log, DurableRowSink to) {
    this.log = log;
    this.to = to;
  }

  /** Applies deltas until the coordinator tells the node to start. */
  void await(DeltaReceiver rows) throws IOException {
    try (rows) {
      to.endBatch();
      rows.await(log.lifeMillis(), this);
    }
  }

  @Override
  public void row(int relation, boolean comes, WireInput row) throws MalformedFrameException {
    changes.add(relation, comes, row);
    to.row(relation, comes, row);
    if (changes.size() >= BYTES_AT_ONCE) {
      try {
        write();
      } catch (IOException failed) {
        throw new UncheckedIOException(failed);
      }
    }
  }

  @Override
  public void keep() throws IOException {
    write();
    to.endBatch();
  }

  private void write() throws IOException {
    log.write(changes, log.lifeMillis());
  }
}
