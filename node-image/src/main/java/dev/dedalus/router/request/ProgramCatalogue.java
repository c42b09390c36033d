package dev.dedalus.router.request;

import dev.dedalus.client.Catalogue;
import dev.dedalus.client.Field;
import dev.dedalus.client.FieldDetails;
import dev.dedalus.client.Opened;
import dev.dedalus.client.ReplyForm;
import dev.dedalus.client.RequestForm;
import dev.dedalus.semantics.CheckedProgram;
import dev.dedalus.semantics.DeclaredTypes;
import dev.dedalus.semantics.RejectReply;
import dev.dedalus.semantics.Relation;
import dev.dedalus.semantics.ReplyRows;
import dev.dedalus.semantics.Request;
import dev.dedalus.semantics.contract.RouterProtocol;
import dev.dedalus.semantics.contract.ServiceContract;
import dev.dedalus.syntax.Declaration;
import dev.dedalus.transport.deployment.DeploymentId;
import dev.dedalus.value.DeclaredType;
import dev.dedalus.value.Type;
import dev.dedalus.value.Value;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Derives the catalogue that clients see from a program. */
public final class ProgramCatalogue {
  private ProgramCatalogue() {}

  /**
   * Returns the requests and replies that a program declares. The built-in {@link RejectReply} is
   * not among them, because clients receive it as an error.
   */
  public static Catalogue of(CheckedProgram program) {
    List<RequestForm> requests = new ArrayList<>();
    for (Request request : program.requests()) {
      Relation relation =
          Optional.ofNullable(program.globals().get(request.relation())).orElseThrow();
      List<Field> fields = new ArrayList<>();
      for (Relation.Column column : relation.columns().subList(1, relation.arity())) {
        if (!filledByRouter(column)) {
          fields.add(new Field(column.name(), column.type()));
        }
      }
      List<String> replies =
          request.replies().stream().filter(reply -> !RejectReply.is(program, reply)).toList();
      requests.add(new RequestForm(request.relation(), fields, replies));
    }
    List<ReplyForm> replies = new ArrayList<>();
    for (Relation relation : program.globals().values()) {
      if (relation.kind() == Relation.Kind.REPLY
          && !RejectReply.is(program, relation.name())
          && !(RouterProtocol.isReply(relation.name()) && ServiceContract.isService(program))) {
        replies.add(
            new ReplyForm(
                relation.name(),
                relation.columns().stream().map(c -> new Field(c.name(), c.type())).toList()));
      }
    }
    Map<String, Integer> instances = new LinkedHashMap<>();
    program
        .components()
        .forEach(component -> instances.put(component.name(), component.instances()));
    return new Catalogue(requests, replies, instances);
  }

  /** Returns what a router tells each new session. */
  public static Opened greeting(
      CheckedProgram program, RouterLimits limits, Optional<DeploymentId> deployment) {
    return new Opened(
        Value.ClientValue.NOBODY,
        limits.payloadBytes(),
        of(program),
        List.of(),
        false,
        false,
        details(program),
        deployment.map(DeploymentId::text));
  }

  /** Returns the details of the requests and replies that have any, by name. */
  public static Map<String, FieldDetails> details(CheckedProgram program) {
    boolean isService = ServiceContract.isService(program);
    ServiceContract contract = ServiceContract.of(program);
    DeclaredTypes types = new DeclaredTypes(program.source().declarations());
    Map<String, FieldDetails> details = new HashMap<>();
    for (Declaration.Request request : program.source().declarations(Declaration.Request.class)) {
      details.put(
          request.name(),
          new FieldDetails(
              types.structured(request.columns()),
              program.request(request.name()).defaults(),
              contract.canWait(request.name()),
              request.shardedBy().map(Declaration.ColumnName::name),
              isService,
              FieldDetails.OK));
    }
    for (Declaration.Reply reply : program.source().declarations(Declaration.Reply.class)) {
      Map<String, DeclaredType> declared = types.structured(reply.writtenColumns());
      if (!reply.rows().isEmpty()) {
        DeclaredType row =
            DeclaredType.record(
                ReplyRows.names(program.source(), reply.name()), types.of(reply.rows()));
        declared.put(Declaration.Reply.ROWS, DeclaredType.collection(DeclaredType.Kind.SET, row));
      }
      details.put(
          reply.name(),
          new FieldDetails(declared, Map.of(), false, Optional.empty(), false, reply.status()));
    }
    details.values().removeIf(FieldDetails.NONE::equals);
    return details;
  }

  /** Returns whether a column is {@code id} or {@code low}, which are not client fields. */
  public static boolean filledByRouter(Relation.Column column) {
    return column.type() == Type.Basic.INT
        && (column.name().equals("id") || column.name().equals("low"));
  }
}
