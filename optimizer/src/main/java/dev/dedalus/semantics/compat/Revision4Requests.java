package dev.dedalus.semantics.compat;

import static dev.dedalus.semantics.compat.GeneratedText.atom;

import dev.dedalus.semantics.Relation;
import dev.dedalus.semantics.ReplicatedService;
import dev.dedalus.semantics.ReplicatedService.ServiceRequest;
import dev.dedalus.semantics.replicated.Names;
import java.util.List;

/**
 * Generates the rules that turn a request into an operation, and an operation back into the
 * request. An operation is (tag, time, fields), so a new request changes no stored type.
 */
final class Revision4Requests {

  /** A body has the client and the id before the fields of a request. */
  private static final int FIRST_FIELD = 2;

  private final GeneratedText out;
  private final ServiceRequest request;
  private final long tag;
  private final List<String> fields;
  private final GeneratedText.Packing packing;

  private Revision4Requests(ReplicatedService service, ServiceRequest request, GeneratedText out) {
    Relation relation = service.typed().global(request.name());
    List<Relation.Column> columns = relation.columns().subList(FIRST_FIELD, relation.arity());
    this.out = out;
    this.request = request;
    this.tag = Names.tag(relation);
    this.fields = GeneratedText.variables(columns);
    this.packing = out.packing(Names.of("request", request.name()), columns);
  }

  static void generate(ReplicatedService service, GeneratedText out) {
    out.global("function self::$operation::hash(v: (int, bytes)) -> (h: int) pure;");
    for (ServiceRequest request : service.requests()) {
      Revision4Requests rules = new Revision4Requests(service, request, out);
      rules.submit();
      if (request.isRead()) {
        rules.read();
      } else {
        rules.command();
      }
    }
    if (service.requests().stream().anyMatch(ServiceRequest::isRead)) {
      out.add("$read_only(x) :- $waiting(x), (_, _, _, (tag, _, _)) = x, $read_tag(tag).");
      out.add("$queries(x, index()) :- $query(x).");
      out.add("$reader(q, c, id, tag) :- $queries((c, id, _, (tag, _, _)), q).");
    }
    out.atLeast("$read_only(x)", "$waiting(x)");
    out.add(
        "$fingerprint(self::$operation::hash((tag, b))) :- $applies(_, (_, _, _, (tag, _, b))).");
    out.atLeast("$key(k)", "$replies(k, _, _, _, _, _, _)");
    if (service.isTimed()) {
      out.atLeast("$needs_now()");
    } else {
      out.add("$admitted(x) :- $proposed(x).");
    }
  }

  private void submit() {
    String arrives = atom(request.name(), "c, id, low", fields);
    String waits = "$waiting((c, id, low, (%d, 0, %s)))".formatted(tag, packing.pack(fields));
    if (!packing.isUnbounded()) {
      out.rule(waits, ":-", arrives);
      return;
    }
    out.rule(
        waits, ":-", arrives, packing.size(fields) + " <= " + ReplicatedService.REQUEST_BYTES_MAX);
    out.rule(
        "client::reject@c(id, \"invalid\", \"the fields of a request must not exceed 1 MiB together\")",
        ":~",
        arrives,
        packing.size(fields) + " > " + ReplicatedService.REQUEST_BYTES_MAX);
  }

  private void read() {
    out.add("fact $read_tag(" + tag + ").");
    out.rule(
        atom(Names.of("read", request.name()), "q, c, id", fields),
        ":-",
        "$queries((c, id, _, (" + tag + ", _, b)), q)",
        packing.unpack(fields, "b"));
    if (request.reads(ReplicatedService.NOW)) {
      out.rule("$needs_now()", ":-", "$read_only((_, _, _, (" + tag + ", _, _)))");
    }
  }

  /** A duplicate is decoded too, because its stored reply is found by its key. */
  private void command() {
    String decoded = atom(Names.of("decoded", request.name()), "c, id", fields);
    out.rule(
        decoded, ":-", "$applies(_, (c, id, _, (" + tag + ", _, b)))", packing.unpack(fields, "b"));
    request
        .shardKey()
        .ifPresent(key -> out.rule(atom("$key", fields.get(key - FIRST_FIELD)), ":-", decoded));
    out.rule(
        atom(Names.of("command", request.name()), "c, id", fields),
        ":-",
        decoded,
        "$executes(_, _, _, _)");
  }
}
