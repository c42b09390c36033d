package dev.dedalus.semantics.replicated;

import dev.dedalus.semantics.DeclaredTypes;
import dev.dedalus.semantics.RejectReply;
import dev.dedalus.semantics.Relation;
import dev.dedalus.semantics.ReplicatedService;
import dev.dedalus.semantics.ReplicatedService.ServiceRequest;
import dev.dedalus.semantics.ReplicatedService.ServiceRule;
import dev.dedalus.syntax.Declaration;
import dev.dedalus.syntax.Handling;
import dev.dedalus.syntax.Span;
import dev.dedalus.value.Type;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * A service as {@link Handler}s, from which its expansion is generated. The one-node model and the
 * certificate checker must not use it, or they would repeat its mistakes.
 */
final class LoweredService {

  /** A body has the client and the id before the fields of a request. */
  static final int FIRST_FIELD = 2;

  private final ReplicatedService written;
  private final DeclaredTypes types;
  private final Map<String, Handler.Message> replies = new LinkedHashMap<>();
  private final List<Handler> handlers = new ArrayList<>();

  /** Lowers a service without errors. */
  LoweredService(ReplicatedService written) {
    this.written = written;
    this.types = new DeclaredTypes(written.source().declarations());
    addReply(RejectReply.relation(), Outcomes.REJECTED, component().nameSpan());
    for (Declaration.Reply declared : written.source().declarations(Declaration.Reply.class)) {
      Relation reply = written.typed().global(declared.name());
      addReply(reply, Names.tag(reply, types.structured(declared.columns())), declared.span());
    }
    List<Declaration.Request> declared = written.source().declarations(Declaration.Request.class);
    for (int i = 0; i < declared.size(); i++) {
      handlers.add(handler(written.requests().get(i), declared.get(i)));
    }
  }

  private void addReply(Relation reply, long tag, Span span) {
    replies.put(
        reply.name(),
        new Handler.Message(reply.name(), tag, reply.columns().subList(1, reply.arity()), span));
  }

  private Handler handler(ServiceRequest request, Declaration.Request declared) {
    Relation relation = written.typed().global(request.name());
    List<Relation.Column> fields = relation.columns().subList(FIRST_FIELD, relation.arity());
    List<Handler.Message> expected =
        Stream.concat(Stream.of(RejectReply.NAME), request.replies().stream())
            .map(name -> Objects.requireNonNull(replies.get(name)))
            .toList();
    Handler.Message message =
        new Handler.Message(
            request.name(),
            Names.tag(relation, types.structured(declared.columns())),
            fields,
            declared.span());
    Handler.Trigger trigger =
        switch (request.handling().kind()) {
          case REQUEST, ALL_SHARDS ->
              new Handler.Request(
                  message,
                  expected,
                  request.otherwise().map(replies::get),
                  expected.stream()
                      .filter(reply -> request.handling().waits().contains(reply.name()))
                      .toList());
          case MESSAGE -> new Handler.Delivery(message);
          case TIMER ->
              new Handler.Firing(
                  message,
                  written.table(request.name().substring(Handling.FIRED.length())).orElseThrow());
        };
    return new Handler(
        trigger,
        request.shardKey().stream().map(column -> column - FIRST_FIELD).findFirst(),
        request.caused(),
        request.caused().stream().flatMap(LoweredService::effect).distinct().toList());
  }

  private static Stream<Handler.Effect> effect(ServiceRule rule) {
    return switch (rule.effect()) {
      case DERIVE -> Stream.empty();
      case WRITE -> Stream.of(new Handler.Write(rule.head()));
      case DELETE -> Stream.of(new Handler.Delete(rule.head()));
      case SEND -> Stream.of(new Handler.Send(Handling.shown(rule.head())));
      case REPLY -> Stream.of(new Handler.Reply(rule.head()));
    };
  }

  ReplicatedService written() {
    return written;
  }

  /** Returns the author's declaration of the component. */
  Declaration.Component component() {
    return ServiceRestrictions.replicated(written.source()).orElseThrow();
  }

  /** Returns the handlers in the order of the text. */
  List<Handler> handlers() {
    return List.copyOf(handlers);
  }

  /** Returns {@code reject}, and then the declared replies in the order of the text. */
  List<Handler.Message> replies() {
    return List.copyOf(replies.values());
  }

  boolean hasReads() {
    return handlers.stream().anyMatch(Handler::isRead);
  }

  boolean commandsHave(Handler.Effect effect) {
    return handlers.stream().anyMatch(one -> !one.isRead() && one.effects().contains(effect));
  }

  boolean readsHave(Handler.Effect effect) {
    return handlers.stream().anyMatch(one -> one.isRead() && one.effects().contains(effect));
  }

  /**
   * Whether rows of foreign keys would do harm, because they would be counted, fire or be
   * delivered.
   */
  boolean needsOwnership() {
    return written.typed().sharding().isDeclared()
        && written.requests().stream()
            .anyMatch(one -> one.handling().kind() != Handling.Kind.REQUEST);
  }

  /** Returns the type of the first key, or {@code int} if there is none. */
  Type keyType() {
    return handlers.stream()
        .flatMap(one ->
            one.key().stream().mapToObj(key -> one.trigger().message().fields().get(key).type()))
        .findFirst()
        .orElse(Type.Basic.INT);
  }
}
