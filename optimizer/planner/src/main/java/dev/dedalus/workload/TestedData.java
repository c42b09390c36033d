package dev.dedalus.workload;

import dev.dedalus.plan.FieldValues;
import dev.dedalus.plan.Workload;
import dev.dedalus.plan.WorkloadData;
import dev.dedalus.semantics.CheckedProgram;
import dev.dedalus.semantics.Relation;
import dev.dedalus.semantics.Request;
import dev.dedalus.semantics.contract.ServiceContract;
import dev.dedalus.syntax.Declaration;
import dev.dedalus.syntax.ScriptEvent;
import dev.dedalus.syntax.Term;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Takes what a workload does not say about its data from the program's tests. */
public final class TestedData {
  private TestedData() {}

  /**
   * Adds the fields that a {@code clients} statement takes from replies. If the workload has no
   * setup, also adds the first request of a test, once for each value of a field that it shares
   * with the workload's other requests.
   */
  public static Workload complete(CheckedProgram program, Workload workload) {
    List<List<ScriptEvent>> scripts =
        program.source().declarations(Declaration.Test.class).stream()
            .map(Declaration.Test::script)
            .toList();
    WorkloadData data = workload.data();
    for (ScriptEvent.Template template :
        scripts.stream().flatMap(List::stream).flatMap(TestedData::templates).toList()) {
      data =
          workload.share(template.request()) > 0 ? withReplyFields(program, template, data) : data;
    }
    Workload described = workload.with(data);
    return !data.setup().isEmpty()
        ? described
        : workload.with(
            new WorkloadData(
                data.fields(),
                Stream.concat(
                        scripts.stream().map(TestedData::requests),
                        Stream.of(serviceRequests(program)))
                    .flatMap(names -> setup(program, names, described).stream())
                    .limit(1)
                    .toList()));
  }

  private static Stream<String> requests(List<ScriptEvent> script) {
    return script.stream()
        .flatMap(event ->
            event.action() instanceof ScriptEvent.Ask ask
                ? Stream.of(ask.request())
                : templates(event).map(ScriptEvent.Template::request));
  }

  /** A service has a generated test, which sends all its requests. */
  private static Stream<String> serviceRequests(CheckedProgram program) {
    return program.requests().stream()
        .map(Request::relation)
        .filter(_ -> ServiceContract.isService(program));
  }

  private static Stream<ScriptEvent.Template> templates(ScriptEvent event) {
    return event.action() instanceof ScriptEvent.Clients clients
        ? clients.templates().stream()
        : Stream.empty();
  }

  private static WorkloadData withReplyFields(
      CheckedProgram program, ScriptEvent.Template template, WorkloadData stated) {
    List<Relation.Column> fields = RequestShape.of(program, template.request(), 0).fields();
    WorkloadData data = stated;
    for (int i = 0; i < Math.min(fields.size(), template.columns().size()); i++) {
      String field = fields.get(i).name();
      if (template.columns().get(i) instanceof Term.Variable column
          && hasReplyColumn(program, new Relation.Column(column.name(), fields.get(i).type()))
          && data.of(template.request(), field).isEmpty()) {
        data =
            data.with(
                WorkloadData.key(template.request(), field),
                new FieldValues.FromReply(column.name()));
      }
    }
    return data;
  }

  /** Whether some request has a reply with a column of this name and type. */
  public static boolean hasReplyColumn(CheckedProgram program, Relation.Column column) {
    return program.requests().stream()
        .flatMap(request -> request.replies().stream())
        .anyMatch(reply -> program.global(reply).columns().contains(column));
  }

  private static Optional<WorkloadData.Setup> setup(
      CheckedProgram program, Stream<String> requests, Workload workload) {
    ServiceContract contract = ServiceContract.of(program);
    List<RequestShape> listed =
        workload.requests().stream()
            .map(load -> RequestShape.of(program, load.name(), load.payloadBytes()))
            .toList();
    return requests
        .filter(name -> !contract.isRead(name) && !isLookup(program, name))
        .findFirst()
        .filter(name -> !program.request(name).replies().isEmpty() && workload.share(name) < 1)
        .map(name -> RequestShape.of(program, name, workload.payloadBytes(name)))
        .map(shape ->
            new WorkloadData.Setup(
                shape.name(),
                RequestSource.enumerated(shape, listed, workload.data()),
                shape.payloadBytes()))
        .filter(setup -> setup.count() > 0);
  }

  /** A request with one field, whose reply has more than an id, probably only reads. */
  private static boolean isLookup(CheckedProgram program, String request) {
    return RequestShape.of(program, request, 0).fields().size() == 1
        && program.request(request).replies().stream()
            .limit(1)
            .anyMatch(reply -> program.global(reply).arity() > 1);
  }
}
