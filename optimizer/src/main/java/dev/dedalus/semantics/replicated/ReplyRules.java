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

import dev.dedalus.semantics.ReplicatedService;
import dev.dedalus.syntax.BodyItem;
import dev.dedalus.syntax.Term;
import java.util.List;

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
    if (service.commandsHave(new Handler.Reply(name))) {
      ofCommands();
    }
    if (service.readsHave(new Handler.Reply(name))) {
      ofReads();
    }
    // An earlier version of the program may have stored a reply that no command gives now.
    send(raft("result", CLIENT, ID, code, BYTES), packing.unpack(fields, BYTES));
  }

  private void send(Object... body) {
    out.send(CLIENT, atom(name, ID, fields), body);
  }

  private void ofCommands() {
    BodyItem.Literal least = atom(Names.of("least", name), fields);
    out.derive(
        atom(least.relation(), chosen),
        atom(Names.of("reply", name), CLIENT, ID, fields),
        raft("executes", ANY, CLIENT, ID, tuple(TAG, ANY, ANY)),
        raft("expects", TAG, code));
    out.derive(
        Outcomes.said(rank, code, packing.pack(fields)),
        least,
        packing.fits(fields, ReplicatedService.ROW_BYTES_MAX));
    Outcomes.limitSize(least, packing, rank, out);
  }

  private void ofReads() {
    BodyItem.Literal best = atom(Names.of("best", name), READ, CLIENT, ID, fields);
    out.derive(
        atom(best.relation(), READ, CLIENT, ID, chosen),
        atom(Names.of("answer", name), READ, CLIENT, ID, fields),
        raft("reader", READ, CLIENT, ID, TAG),
        raft("expects", TAG, code));
    out.derive(raft("told", READ, rank), best);
    send(best, raft("first", READ, rank));
  }
}
