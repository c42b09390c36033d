package dev.dedalus.courier;

import dev.dedalus.encoding.CanonicalBytes;
import dev.dedalus.library.RaftSchema;
import dev.dedalus.semantics.CheckedProgram;
import dev.dedalus.semantics.RouterProtocol;
import dev.dedalus.value.Fact;
import dev.dedalus.value.Row;
import dev.dedalus.value.Value;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The requests of a program that can wait, and the topics by which its leaders report what concerns
 * them.
 */
public final class Topics {
  private final Map<String, List<Columns>> byRequest = new HashMap<>();
  private final CheckedProgram program;

  public Topics(CheckedProgram program) {
    this.program = program;
    for (Row row : RouterProtocol.facts(program, RouterProtocol.TOPIC)) {
      Columns topic = new Columns(row.values());
      byRequest.computeIfAbsent(topic.text(0), _ -> new ArrayList<>()).add(topic);
    }
    byRequest
        .values()
        .forEach(topics -> topics.sort(Comparator.comparingLong(topic -> topic.number(1))));
  }

  /** Whether a request has a reply that is marked {@code waits}. */
  public boolean canWait(String request) {
    return byRequest.containsKey(request);
  }

  /** Whether a request of a service changes nothing. */
  public boolean isRead(String request) {
    return program
        .components()
        .getFirst()
        .relations()
        .containsKey(RaftSchema.Role.READ.of(request));
  }

  /** Returns the topic of the whole request, and then those of the rows that it reads. */
  List<Long> of(Fact request) {
    List<Long> hashes = new ArrayList<>();
    for (Columns topic : byRequest.getOrDefault(request.relation(), List.of())) {
      List<Value> values = new ArrayList<>(List.of(topic.values().get(1)));
      for (byte field : topic.bytes(2)) {
        values.add(request.row().get(field));
      }
      hashes.add(
          CanonicalBytes.hash(
              values.size() == 1 ? values.getFirst() : new Value.TupleValue(values)));
    }
    return hashes.stream().distinct().toList();
  }
}
