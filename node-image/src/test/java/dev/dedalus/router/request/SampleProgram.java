package dev.dedalus.router.request;

import dev.dedalus.client.Catalogue;
import dev.dedalus.frame.WireInput;
import dev.dedalus.placement.Placement;
import dev.dedalus.quota.CreditLedger;
import dev.dedalus.semantics.CheckedProgram;
import dev.dedalus.semantics.CheckedRule;
import dev.dedalus.semantics.Component;
import dev.dedalus.semantics.IntRange;
import dev.dedalus.semantics.Relation;
import dev.dedalus.semantics.Relation.Column;
import dev.dedalus.semantics.Relation.Kind;
import dev.dedalus.semantics.Request;
import dev.dedalus.semantics.Request.Target;
import dev.dedalus.syntax.BodyItem;
import dev.dedalus.syntax.ParsedProgram;
import dev.dedalus.syntax.Rule;
import dev.dedalus.syntax.Span;
import dev.dedalus.value.Row;
import dev.dedalus.value.Type;
import dev.dedalus.value.Value;
import dev.dedalus.value.Value.ClientValue;
import dev.dedalus.value.Value.IntValue;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** A program with one request for each kind of target, built without the checker. */
public final class SampleProgram {
  private SampleProgram() {}

  /**
   * {@code request command(id, payload) -> committed, failed} to the only leader; {@code request
   * put(id, low, k) to any store -> stored}; {@code request note(text)} to all stores, not
   * answered.
   */
  static CheckedProgram program() {
    return program(3);
  }

  private static CheckedProgram program(int stores) {
    Column client = new Column("client", Type.Basic.CLIENT);
    Column id = new Column("id", Type.Basic.INT);
    TreeMap<String, Relation> globals = new TreeMap<>();
    relation(globals, "command", Kind.REQUEST, client, id, new Column("payload", Type.Basic.BYTES));
    relation(
        globals,
        "put",
        Kind.REQUEST,
        client,
        id,
        new Column("low", Type.Basic.INT),
        new Column("k", Type.Basic.INT));
    relation(globals, "note", Kind.REQUEST, client, new Column("text", Type.Basic.STRING));
    relation(globals, "committed", Kind.REPLY, id, new Column("payload", Type.Basic.BYTES));
    relation(globals, "failed", Kind.REPLY, id);
    relation(globals, "stored", Kind.REPLY, id);
    relation(globals, "news", Kind.REPLY, new Column("text", Type.Basic.STRING));
    return new CheckedProgram(
        new ParsedProgram("sample.ded", "", "sample", List.of(), List.of()),
        new TreeMap<>(),
        globals,
        List.of(
            new Request("command", "leader", Target.ONLY, List.of("committed", "failed")),
            new Request(
                "put",
                "store",
                Target.ANY,
                List.of("stored"),
                false,
                new TreeMap<>(Map.of("k", new IntRange(-100, 1_000_000))),
                Map.of()),
            new Request("note", "store", Target.ALL, List.of())),
        new TreeMap<>(),
        List.of(component("leader", 1, "command"), component("store", stores, "put", "note")));
  }

  public static Placement placement() {
    return Placement.asWritten(program());
  }

  public static Placement withOneStore() {
    return Placement.asWritten(program(1));
  }

  public static Catalogue catalogue() {
    return ProgramCatalogue.of(program());
  }

  public static RequestType entry(String request) {
    return entries().get(catalogue().requestNumber(request));
  }

  public static List<RequestType> entries() {
    return RequestType.of(placement(), catalogue());
  }

  public static List<ReplyType> replies() {
    return ReplyType.of(program(), catalogue());
  }

  /** A request's fields as they travel. */
  static WireInput fields(String request, Value... values) {
    return entry(request).rows().fields().bytes(Row.of(values));
  }

  /** A node replies. */
  public static void reply(
      RequestTracker tracker, String relation, ClientValue client, Value... values) {
    ReplyType reply = replies().get(catalogue().replyNumber(relation));
    long id = reply.hasId() ? ((IntValue) values[reply.idColumn()]).value() : 0;
    WireInput row = reply.codec().bytes(Row.of(values));
    tracker.replied("", 0, client, id, new Answer.Replied(reply, row));
  }

  static Component component(String name, int instances, String... reads) {
    List<CheckedRule> rules =
        java.util.Arrays.stream(reads).map(read -> reading(name, read)).toList();
    return new Component(
        name, instances, 0, Optional.empty(), new TreeMap<>(), rules, new TreeMap<>());
  }

  private static CheckedRule reading(String component, String relation) {
    Rule.Head head =
        new Rule.Head(component + "_seen", Optional.empty(), List.of(), List.of(), Span.NONE);
    BodyItem body = new BodyItem.Literal(false, false, relation, List.of(), List.of(), Span.NONE);
    return new CheckedRule("r1", new Rule(Rule.Kind.NOW, head, List.of(body), Span.NONE), false);
  }

  static void relation(Map<String, Relation> globals, String name, Kind kind, Column... columns) {
    globals.put(name, new Relation(name, kind, List.of(columns), Optional.empty()));
  }

  /** Returns the credit of a router whose nodes hold no state. */
  public static CreditLedger unlimitedCredit() {
    return CreditLedger.unlimited(1);
  }
}
