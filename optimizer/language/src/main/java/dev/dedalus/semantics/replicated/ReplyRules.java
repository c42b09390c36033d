package dev.dedalus.semantics.replicated;

import static dev.dedalus.semantics.replicated.Trees.ANY;
import static dev.dedalus.semantics.replicated.Trees.BYTES;
import static dev.dedalus.semantics.replicated.Trees.CLIENT;
import static dev.dedalus.semantics.replicated.Trees.ID;
import static dev.dedalus.semantics.replicated.Trees.READ;
import static dev.dedalus.semantics.replicated.Trees.atom;
import static dev.dedalus.semantics.replicated.Trees.raft;
import static dev.dedalus.semantics.replicated.Trees.tuple;
import static dev.dedalus.semantics.replicated.Trees.variable;
import static dev.dedalus.semantics.replicated.Trees.variables;

import dev.dedalus.semantics.RejectReply;
import dev.dedalus.semantics.ReplicatedService;
import dev.dedalus.syntax.BodyItem;
import dev.dedalus.syntax.Term;
import java.util.List;
import java.util.Optional;

/**
 * Generates the rules that propose a reply as one of the {@link Outcomes}, and send it if it is
 * chosen. The reply of a command is stored as its tag and bytes, and is sent from there.
 */
final class ReplyRules {

  private static final Term TAG = variable("tag");

  private final GeneratedRules out;
  private final String name;
  private final long code;
  private final int rank;
  private final List<Term> fields;
  private final List<Term> chosen;
  private final Packing packing;

  private ReplyRules(Handler.Message reply, int rank, GeneratedRules all) {
    this.out = all.at(reply.span());
    this.name = reply.name();
    this.code = reply.tag();
    this.rank = rank;
    this.fields = variables(reply.fields());
    this.chosen = fields.stream().map(Trees::choose).toList();
    this.packing = new Packing(Names.of("reply", name), reply.fields(), out);
  }

  static void generate(LoweredService service, GeneratedRules out) {
    List<Handler.Message> replies = service.replies();
    for (int i = 0; i < replies.size(); i++) {
      int rank = i == 0 ? Outcomes.REJECT_RANK : Outcomes.OVERSIZED_RANK + i;
      new ReplyRules(replies.get(i), rank, out).generate(service);
    }
  }

  private void generate(LoweredService service) {
    boolean isExclusive = !name.equals(RejectReply.NAME);
    if (service.commandsHave(new Handler.Reply(name))) {
      ofCommands(isExclusive);
    }
    if (service.readsHave(new Handler.Reply(name))) {
      ofReads(isExclusive);
    }
    if (service.written().requests().stream()
        .anyMatch(request -> request.isRead() && request.otherwise().equals(Optional.of(name)))) {
      send(raft("default_answer", CLIENT, ID, code));
    }
    // An earlier version of the program may have stored a reply that no command gives now.
    send(raft("result", CLIENT, ID, code, BYTES), packing.unpack(fields, BYTES));
  }

  private void send(Object... body) {
    out.send(CLIENT, atom(name, ID, fields), body);
  }

  private void ofCommands(boolean isExclusive) {
    BodyItem.Literal least = atom(Names.of("least", name), fields);
    List<BodyItem> given =
        List.of(
            atom(Names.of("reply", name), CLIENT, ID, fields),
            raft("executes", ANY, CLIENT, ID, tuple(TAG, ANY, ANY)),
            raft("expects", TAG, code));
    out.derive(atom(least.relation(), chosen), given);
    if (isExclusive) {
      out.derive(raft("gives", code), least);
    }
    if (isExclusive && !fields.isEmpty()) {
      out.derive(raft("ambiguous"), given, Trees.not(least));
    }
    out.derive(
        Outcomes.said(rank, code, packing.pack(fields)),
        least,
        packing.fits(fields, ReplicatedService.ROW_BYTES_MAX));
    Outcomes.limitSize(least, packing, rank, out);
  }

  private void ofReads(boolean isExclusive) {
    BodyItem.Literal best = atom(Names.of("best", name), READ, CLIENT, ID, fields);
    List<BodyItem> given =
        List.of(
            atom(Names.of("answer", name), READ, CLIENT, ID, fields),
            raft("reader", READ, CLIENT, ID, TAG),
            raft("expects", TAG, code));
    out.derive(atom(best.relation(), READ, CLIENT, ID, chosen), given);
    if (isExclusive) {
      out.derive(raft("offers", READ, code), best);
    }
    if (isExclusive && !fields.isEmpty()) {
      out.derive(raft("ambiguous_read", READ), given, Trees.not(best));
    }
    out.derive(raft("told", READ, rank), best);
    send(best, raft("first", READ, rank));
  }
}
