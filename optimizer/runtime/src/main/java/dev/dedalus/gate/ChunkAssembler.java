package dev.dedalus.gate;

import dev.dedalus.value.Row;
import dev.dedalus.value.Value;
import dev.dedalus.value.Value.BytesValue;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Collects the chunks of one connection, which follow each other. */
final class ChunkAssembler {
  private List<BytesValue> chunks = new ArrayList<>();

  /** Adds the chunk of a message, and returns all chunks if it is the last. */
  Optional<List<BytesValue>> add(Row message) {
    chunks.add((BytesValue) message.get(3));
    if (message.get(2).equals(Value.of(true))) {
      return Optional.empty();
    }
    List<BytesValue> complete = chunks;
    chunks = new ArrayList<>();
    return Optional.of(complete);
  }

  @Override
  public String toString() {
    return chunks.toString();
  }
}
