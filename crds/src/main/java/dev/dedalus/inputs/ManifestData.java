package dev.dedalus.inputs;

import dev.dedalus.crds.ProtocolSpec;
import dev.dedalus.crds.WorkloadField;
import dev.dedalus.crds.manifest.Manifest;
import dev.dedalus.crds.manifest.ManifestCode;
import dev.dedalus.crds.manifest.ManifestProblem;
import dev.dedalus.plan.FieldValues;
import dev.dedalus.plan.Workload;
import dev.dedalus.plan.WorkloadData;
import dev.dedalus.semantics.CheckedProgram;
import dev.dedalus.semantics.Relation;
import dev.dedalus.semantics.Request;
import dev.dedalus.syntax.Suggestion;
import dev.dedalus.value.Type;
import dev.dedalus.workload.RequestShape;
import dev.dedalus.workload.TestedData;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Reads {@code spec.workload.fields} and {@code spec.workload.setup}. */
final class ManifestData {
  private ManifestData() {}

  static List<ManifestProblem> check(Manifest manifest, CheckedProgram program) {
    ProtocolSpec.Workload workload = manifest.protocol().spec().workload();
    List<ManifestProblem> problems = new ArrayList<>();
    Map<String, List<Type>> types = fieldTypes(program);
    workload
        .fields()
        .forEach((name, field) -> {
          String path = "spec.workload.fields." + name;
          if (!types.containsKey(name)) {
            problems.add(
                manifest.problem(
                    ManifestCode.UNKNOWN_NAME,
                    path,
                    "no request has a field \"" + name + "\"",
                    Suggestion.listing(name, types.keySet())));
          } else if (!isOneKind(field)) {
            problems.add(
                manifest.problem(
                    ManifestCode.NOT_ALLOWED,
                    path,
                    path + " must have exactly one of values, unique and from",
                    "write, for example, {values: 1000, zipf: 0.99}, {unique: true} or {from: token}"));
          } else if (values(field) instanceof FieldValues.FromReply(String column)
              && !types.get(name).stream()
                  .allMatch(type ->
                      TestedData.hasReplyColumn(program, new Relation.Column(column, type)))) {
            problems.add(
                manifest.problem(
                    ManifestCode.UNKNOWN_NAME,
                    path + ".from",
                    "no reply has a column \"" + column + "\" with the type of " + name,
                    "name a column of a reply, and not the reply itself"));
          }
        });
    List<String> requests = program.requests().stream().map(Request::relation).toList();
    for (int i = 0; i < workload.setup().size(); i++) {
      String name = workload.setup().get(i).name();
      if (!requests.contains(name)) {
        problems.add(
            manifest.problem(
                ManifestCode.UNKNOWN_NAME,
                "spec.workload.setup[" + i + "].name",
                "the program has no request \"" + name + "\"",
                Suggestion.listing(name, requests)));
      }
    }
    return problems;
  }

  /** Returns the types of the fields that each allowed key names. */
  private static Map<String, List<Type>> fieldTypes(CheckedProgram program) {
    Map<String, List<Type>> types = new TreeMap<>();
    for (Request request : program.requests()) {
      for (Relation.Column field : RequestShape.of(program, request.relation(), 0).fields()) {
        types.computeIfAbsent(field.name(), _ -> new ArrayList<>()).add(field.type());
        types.put(WorkloadData.key(request.relation(), field.name()), List.of(field.type()));
      }
    }
    return types;
  }

  private static boolean isOneKind(WorkloadField field) {
    return Stream.of(
                    field.values() != null,
                    Boolean.TRUE.equals(field.unique()),
                    field.from() != null)
                .filter(isSet -> isSet)
                .count()
            == 1
        && (field.zipf() == null || field.values() != null);
  }

  /** Returns a workload with the data of a checked spec, completed from the program's tests. */
  static Workload addTo(Workload workload, ProtocolSpec.Workload spec, CheckedProgram program) {
    SortedMap<String, FieldValues> fields = new TreeMap<>();
    spec.fields().forEach((name, field) -> fields.put(name, values(field)));
    List<WorkloadData.Setup> setup =
        spec.setup().stream()
            .map(one ->
                new WorkloadData.Setup(one.name(), one.count(), workload.payloadBytes(one.name())))
            .toList();
    return TestedData.complete(program, workload.with(new WorkloadData(fields, setup)));
  }

  private static FieldValues values(WorkloadField field) {
    if (field.from() != null) {
      return new FieldValues.FromReply(field.from());
    }
    return field.values() == null
        ? new FieldValues.Unique()
        : new FieldValues.Recurring(field.values(), Objects.requireNonNullElse(field.zipf(), 0.0));
  }
}
