package dev.dedalus.gate;

import dev.dedalus.encoding.CanonicalBytes;
import dev.dedalus.encoding.CanonicalValues;
import dev.dedalus.evaluate.StepBatch;
import dev.dedalus.evaluate.StepBatch.Entry;
import dev.dedalus.evaluate.StepBatch.Kind;
import dev.dedalus.placement.Gate;
import dev.dedalus.placement.Placement;
import dev.dedalus.semantics.Relation;
import dev.dedalus.value.Row;
import dev.dedalus.value.Type;
import dev.dedalus.value.Value;
import dev.dedalus.value.Value.BytesValue;
import java.io.ByteArrayOutputStream;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * Encodes the entries of a batch, for the network and for the outbox
 * (docs/internals/peer-protocol.md#gate-messages). The bytes are cut into chunks, so a crossing row
 * may be larger than a message.
 */
final class BatchCodec {
  static final int CHUNK_BYTES = 64 * 1024;

  /** The channel, the tick, the change and the length of the row. */
  private static final int HEAD_BYTES = Short.BYTES + Integer.BYTES + 1 + Integer.BYTES;

  /** The changes -1, 0 and 1. */
  private static final List<Kind> CHANGES = List.of(Kind.GOES, Kind.PASSES, Kind.COMES);

  private final List<String> channels;
  private final List<List<Type>> types;

  BatchCodec(Placement placement, Gate gate) {
    this.channels = Stream.concat(gate.channels().stream(), gate.links().up().stream()).toList();
    this.types =
        channels.stream()
            .map(channel -> Objects.requireNonNull(placement.generated().get(channel)))
            .map(channel -> channel.columns().stream().map(Relation.Column::type).toList())
            .toList();
  }

  /** Returns at least one chunk. */
  @SuppressWarnings("MixedMutabilityReturnType") // a wrapper would slow down every step
  List<BytesValue> encode(List<Entry> entries) {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    ByteBuffer head = ByteBuffer.allocate(HEAD_BYTES);
    for (Entry entry : entries) {
      byte[] row = CanonicalBytes.ofKey(entry.row().values());
      head.clear()
          .putShort((short) channels.indexOf(entry.relation()))
          .putInt(entry.tick())
          .put((byte) (CHANGES.indexOf(entry.kind()) - 1))
          .putInt(row.length);
      out.writeBytes(head.array());
      out.writeBytes(row);
    }
    byte[] all = out.toByteArray();
    if (all.length <= CHUNK_BYTES) {
      return List.of(BytesValue.wrap(all));
    }
    List<BytesValue> chunks = new ArrayList<>();
    for (int from = 0; from < all.length; from += CHUNK_BYTES) {
      chunks.add(
          BytesValue.wrap(Arrays.copyOfRange(all, from, Math.min(all.length, from + CHUNK_BYTES))));
    }
    return chunks;
  }

  /**
   * Decodes the chunks of a batch.
   *
   * @throws IllegalStateException if they are not a batch of this gate
   */
  StepBatch decode(List<BytesValue> chunks) {
    ByteBuffer in = ByteBuffer.allocate(Math.toIntExact(size(chunks)));
    chunks.forEach(chunk -> in.put(chunk.array()));
    in.flip();
    List<Entry> entries = new ArrayList<>();
    try {
      while (in.hasRemaining()) {
        int channel = Short.toUnsignedInt(in.getShort());
        int tick = in.getInt();
        Kind kind = CHANGES.get(in.get() + 1);
        byte[] row = new byte[in.getInt()];
        in.get(row);
        List<Value> columns = CanonicalValues.decodeKey(row, types.get(channel)).orElseThrow();
        entries.add(new Entry(tick, kind, channels.get(channel), Row.of(columns)));
      }
    } catch (BufferUnderflowException
        | IndexOutOfBoundsException
        | NegativeArraySizeException
        | NoSuchElementException malformed) {
      throw new IllegalStateException("gate: a batch is malformed", malformed);
    }
    return new StepBatch(entries);
  }

  static long size(List<BytesValue> chunks) {
    long bytes = 0;
    for (BytesValue chunk : chunks) {
      bytes += chunk.array().length;
    }
    return bytes;
  }
}
