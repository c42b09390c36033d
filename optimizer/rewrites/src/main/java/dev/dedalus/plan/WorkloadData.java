package dev.dedalus.plan;

import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The data of a workload.
 *
 * @param fields by the name of a field in all requests, or by {@code request.field}
 * @param setup the requests that precede the workload, in order
 */
public record WorkloadData(SortedMap<String, FieldValues> fields, List<Setup> setup) {
  /** Default values in all fields, and empty tables. */
  public static final WorkloadData NONE = new WorkloadData(new TreeMap<>(), List.of());

  /** Requests of one kind that fill tables, or subscribe to something. */
  public record Setup(String request, int count, int payloadBytes) {
    public static final int COUNT_MAX = 10_000_000;
  }

  public WorkloadData {
    fields = Collections.unmodifiableSortedMap(new TreeMap<>(fields));
    setup = List.copyOf(setup);
  }

  /** Returns the key of a field of one request in {@link #fields}. */
  public static String key(String request, String field) {
    return request + "." + field;
  }

  /** Returns the values of a request's field, if they are described. */
  public Optional<FieldValues> of(String request, String field) {
    return Optional.ofNullable(fields.getOrDefault(key(request, field), fields.get(field)));
  }

  /** Returns a copy that describes one more field, or describes it differently. */
  public WorkloadData with(String key, FieldValues values) {
    SortedMap<String, FieldValues> more = new TreeMap<>(fields);
    more.put(key, values);
    return new WorkloadData(more, setup);
  }
}
