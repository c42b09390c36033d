package dev.dedalus.semantics.compat;

import static dev.dedalus.semantics.compat.GeneratedText.atom;

import dev.dedalus.semantics.RejectReply;
import dev.dedalus.semantics.Relation;
import dev.dedalus.semantics.ReplicatedService;
import dev.dedalus.semantics.ReplicatedService.Effect;
import dev.dedalus.semantics.ReplicatedService.ServiceRequest;
import dev.dedalus.semantics.replicated.Names;
import dev.dedalus.syntax.Declaration;
import java.util.List;

/**
 * Generates the rules that choose one reply for each request. Each possible outcome has a rank, and
 * the lowest rank wins. The reply of a command is stored as a code and bytes, and its writes take
 * effect if that code is the tag of a declared reply.
 */
final class Revision4Replies {

  /** The rank of a command that writes too large a row. */
  private static final int OVERSIZED_RANK = 1;

  /** The stored code of a command that writes or sends too large a row. */
  private static final int OVERSIZED = 3;

  private static final int REJECT_RANK = 0;
  private static final int REJECTED = 1;
  private static final int UNANSWERED = 2;

  private static final String NO_REPLY = "no rule answers this request; it had no effect";

  private final GeneratedText out;
  private final String name;
  private final long code;
  private final int rank;
  private final List<String> fields;
  private final List<String> chosen;
  private final GeneratedText.Packing packing;

  private Revision4Replies(Relation reply, long code, int rank, GeneratedText out) {
    List<Relation.Column> columns = reply.columns().subList(1, reply.arity());
    this.out = out;
    this.name = reply.name();
    this.code = code;
    this.rank = rank;
    this.fields = GeneratedText.variables(columns);
    this.chosen = fields.stream().map(field -> "choose(" + field + ")").toList();
    this.packing = out.packing(Names.of("reply", name), columns);
  }

  static void generate(ReplicatedService service, GeneratedText out) {
    new Revision4Replies(RejectReply.relation(), REJECTED, REJECT_RANK, out).generate(service);
    int rank = OVERSIZED_RANK;
    for (Declaration.Reply declared : service.source().declarations(Declaration.Reply.class)) {
      Relation reply = service.typed().global(declared.name());
      new Revision4Replies(reply, Names.tag(reply), ++rank, out).generate(service);
    }
    for (ServiceRequest request : service.requests()) {
      long tag = Names.tag(service.typed().global(request.name()));
      out.add("fact " + atom("$expects", tag, REJECTED) + ".");
      request.replies().stream()
          .map(reply -> Names.tag(service.typed().global(reply)))
          .forEach(code -> out.add("fact " + atom("$expects", tag, code) + "."));
    }
    commandOutcomes(out);
    if (service.requests().stream().anyMatch(ServiceRequest::isRead)) {
      readOutcomes(out);
    }
  }

  private void generate(ReplicatedService service) {
    if (isSent(service, false)) {
      ofCommands();
    }
    if (isSent(service, true)) {
      ofReads();
    }
    out.rule(send(), ":~", atom("$result", "c, id", code, "b"), packing.unpack(fields, "b"));
  }

  private boolean isSent(ReplicatedService service, boolean byRead) {
    return service.requests().stream()
        .filter(request -> request.isRead() == byRead)
        .flatMap(request -> request.caused().stream())
        .anyMatch(rule -> rule.effect() == Effect.REPLY && rule.head().equals(name));
  }

  private String send() {
    return atom(name + "@c", "id", fields);
  }

  private void ofCommands() {
    String least = atom(Names.of("least", name), fields);
    out.rule(
        atom(Names.of("least", name), chosen),
        ":-",
        atom(Names.of("reply", name), "c, id", fields),
        "$executes(_, c, id, (tag, _, _))",
        atom("$expects", "tag", code));
    String said = "$said((%d, %d, %s))".formatted(rank, code, packing.pack(fields));
    if (packing.isUnbounded()) {
      out.rule(said, ":-", least, packing.size(fields) + " <= " + ReplicatedService.ROW_BYTES_MAX);
      oversized(out, rank, least, packing.size(fields));
    } else {
      out.rule(said, ":-", least);
    }
  }

  /** Fails a command if the size of a row exceeds what a snapshot can transfer. */
  private static void oversized(GeneratedText out, int rank, String row, String size) {
    out.rule(
        "$said((%d, %d, 0x))".formatted(rank, OVERSIZED),
        ":-",
        row,
        size + " > " + ReplicatedService.ROW_BYTES_MAX);
  }

  private void ofReads() {
    String best = atom(Names.of("best", name), "q, c, id", fields);
    out.rule(
        atom(Names.of("best", name), "q, c, id", chosen),
        ":-",
        atom(Names.of("answer", name), "q, c, id", fields),
        "$reader(q, c, id, tag)",
        atom("$expects", "tag", code));
    out.rule(atom("$told", "q", rank), ":-", best);
    out.rule(send(), ":~", best, atom("$first", "q", rank));
  }

  private static void commandOutcomes(GeneratedText out) {
    out.atLeast("$said((0, 0, 0x))");
    out.add("$chosen(min(a)) :- $said(a).");
    out.add("$outcome(code, b) :- $chosen((_, code, b)).");
    out.rule(atom("$outcome", UNANSWERED, "0x"), ":-", "$executes(_, _, _, _)", "!$said(_)");
    out.rule(
        "$commits(s)",
        ":-",
        "$chosen((_, code, _))",
        "code >= " + Names.FIRST_TAG,
        "$executes(s, _, _, _)");
    fail(out, NO_REPLY, atom("$result", "c, id", UNANSWERED, "_"));
    fail(
        out,
        "a row or the reply of this request exceeds 2 MiB; it had no effect",
        atom("$result", "c, id", OVERSIZED, "_"));
    fail(
        out,
        "an earlier version of the program executed this request, and its reply no longer exists",
        "$result(c, id, code, _), code >= " + Names.FIRST_TAG + ", !$expects(_, code)");
  }

  private static void readOutcomes(GeneratedText out) {
    out.atLeast("$told(0, 0)");
    out.add("$first(q, min(n)) :- $told(q, n).");
    fail(out, NO_REPLY, "$reader(q, c, id, _), !$told(q, _)");
    fail(
        out,
        "a function failed on this request. The log of the leading server gives the cause",
        "$reader(q, c, id, _), " + atom("$first", "q", GuardedCalls.THROWN_RANK));
  }

  private static void fail(GeneratedText out, String detail, String body) {
    out.rule("client::reject@c(id, \"failed\", \"" + detail + "\")", ":~", body);
  }
}
