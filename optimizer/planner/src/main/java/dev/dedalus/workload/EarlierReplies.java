package dev.dedalus.workload;

import dev.dedalus.plan.FieldValues;
import dev.dedalus.plan.WorkloadData;
import dev.dedalus.semantics.Relation;
import dev.dedalus.value.Value;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The replies from which one kind of request takes fields. Each reply is used once, and the latest
 * ones again while there is no new one.
 */
final class EarlierReplies {
  /** The limit on the unused replies, and on the used ones. The oldest are dropped. */
  static final int REPLIES_MAX = 4_096;

  private final RequestShape shape;

  /** For each field, the column of a reply that it takes. */
  private final List<Optional<Relation.Column>> sources;

  private final List<Boolean> isUnique;
  private final Deque<Map<Integer, Value>> unused = new ArrayDeque<>();
  private final Deque<Map<Integer, Value>> used = new ArrayDeque<>();

  EarlierReplies(RequestShape shape, WorkloadData data) {
    this.shape = shape;
    this.sources =
        shape.fields().stream()
            .map(field ->
                shape.values(field, data) instanceof FieldValues.FromReply(String column)
                    ? Optional.of(new Relation.Column(column, field.type()))
                    : Optional.<Relation.Column>empty())
            .toList();
    this.isUnique =
        shape.fields().stream()
            .map(field -> shape.values(field, data) instanceof FieldValues.Unique)
            .toList();
  }

  boolean isNeeded() {
    return sources.stream().anyMatch(Optional::isPresent);
  }

  /** Retains a reply with a column that the request takes, unless it only echoes such a request. */
  void add(String name, Map<Relation.Column, Value> request, Map<Relation.Column, Value> reply) {
    if (sources.stream().flatMap(Optional::stream).noneMatch(reply::containsKey)) {
      return;
    }
    Map<Integer, Value> fields = new HashMap<>();
    for (int i = 0; i < sources.size(); i++) {
      Relation.Column field = shape.fields().get(i);
      Value value = sources.get(i).map(reply::get).orElse(request.get(field));
      if (value != null && !isUnique.get(i)) {
        fields.put(i, value);
      }
    }
    if (!name.equals(shape.name())
        || fields.entrySet().stream()
            .anyMatch(field ->
                !field.getValue().equals(request.get(shape.fields().get(field.getKey()))))) {
      append(unused, fields);
    }
  }

  /** Returns the fields that the next request repeats, by position. */
  Map<Integer, Value> take() {
    Map<Integer, Value> next = unused.isEmpty() ? used.pollFirst() : unused.pollFirst();
    if (next == null) {
      return Map.of();
    }
    append(used, next);
    return next;
  }

  private static void append(Deque<Map<Integer, Value>> replies, Map<Integer, Value> fields) {
    replies.addLast(fields);
    if (replies.size() > REPLIES_MAX) {
      replies.removeFirst();
    }
  }
}
