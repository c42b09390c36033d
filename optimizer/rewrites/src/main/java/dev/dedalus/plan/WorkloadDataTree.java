package dev.dedalus.plan;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/** The keys {@code fields} and {@code setup} of a workload as JSON. */
final class WorkloadDataTree {
  private WorkloadDataTree() {}

  /** Adds the keys that are not empty to the JSON of a workload. */
  static void write(ObjectNode workload, WorkloadData data) {
    data.fields()
        .forEach((name, values) -> {
          ObjectNode field = workload.withObjectProperty("fields").putObject(name);
          switch (values) {
            case FieldValues.Recurring(int count, double zipf) ->
                field.put("values", count).put("zipf", zipf);
            case FieldValues.Unique() -> field.put("unique", true);
            case FieldValues.FromReply(String column) -> field.put("from", column);
          }
        });
    for (WorkloadData.Setup setup : data.setup()) {
      workload
          .withArrayProperty("setup")
          .addObject()
          .put("name", setup.request())
          .put("count", setup.count())
          .put("payloadBytes", setup.payloadBytes());
    }
  }

  static WorkloadData read(JsonCursor workload) throws PlanFormatException {
    SortedMap<String, FieldValues> fields = new TreeMap<>();
    if (workload.optional("fields").isPresent()) {
      for (Map.Entry<String, JsonCursor> field : workload.field("fields").fields().entrySet()) {
        fields.put(field.getKey(), values(field.getValue()));
      }
    }
    List<WorkloadData.Setup> setup = new ArrayList<>();
    if (workload.optional("setup").isPresent()) {
      for (JsonCursor element : workload.field("setup").elements()) {
        element.object(List.of("name", "count", "payloadBytes"));
        setup.add(
            new WorkloadData.Setup(
                element.field("name").text(),
                element.field("count").integer(0, WorkloadData.Setup.COUNT_MAX),
                element.field("payloadBytes").integer(0, GoalsTree.PAYLOAD_MAX)));
      }
    }
    return new WorkloadData(fields, setup);
  }

  private static FieldValues values(JsonCursor field) throws PlanFormatException {
    field.object(List.of("values", "zipf", "unique", "from"));
    if (field.optional("from").isPresent()) {
      return new FieldValues.FromReply(field.field("from").text());
    }
    return field.node().path("unique").booleanValue()
        ? new FieldValues.Unique()
        : new FieldValues.Recurring(
            field.field("values").integer(1, FieldValues.Recurring.COUNT_MAX),
            field.field("zipf").number());
  }
}
