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
import dev.dedalus.semantics.Relation;
import dev.dedalus.semantics.ReplicatedService;
import dev.dedalus.syntax.BodyItem;
import dev.dedalus.syntax.Term;
import java.util.List;

/**
 * Generates the rules that turn a request into an operation, and an operation back into the event
 * that its handler reads.
 */
final class RequestRules {

  private static final Term LOW = variable("low");

  /** Holds while a request runs, and lets the engine abandon everything that follows from it. */
  static final BodyItem BUDGET = atom(Relation.BUDGET, ANY, ANY);

  private final GeneratedRules out;
  private final Handler handler;
  private final String name;
  private final long tag;
  private final List<Term> fields;
  private final Packing packing;

  private RequestRules(Handler handler, GeneratedRules all) {
    Handler.Message message = handler.trigger().message();
    this.out = all.at(message.span());
    this.handler = handler;
    this.name = message.name();
    this.tag = message.tag();
    this.fields = variables(message.fields());
    this.packing = new Packing(Names.of("request", name), message.fields(), out);
  }

  static void generate(LoweredService service, GeneratedRules out) {
    for (Handler handler : service.handlers()) {
      if (!(handler.trigger() instanceof Handler.Request request)) {
        continue;
      }
      RequestRules rules = new RequestRules(handler, out);
      rules.submit(request);
      if (handler.isRead()) {
        rules.read();
      } else {
        rules.command(service);
      }
    }
  }

  private void submit(Handler.Request request) {
    BodyItem arrives = atom(name, CLIENT, ID, LOW, fields);
    out.derive(
        raft("waiting", tuple(CLIENT, ID, LOW, tuple(tag, 0, packing.pack(fields)))),
        arrives,
        packing.fits(fields, ReplicatedService.REQUEST_BYTES_MAX));
    Term detail = Trees.text("the fields of a request must not exceed 1 MiB together");
    BodyItem.Literal invalid = atom(RejectReply.NAME, ID, Trees.text("invalid"), detail);
    packing
        .exceeds(fields, ReplicatedService.REQUEST_BYTES_MAX)
        .ifPresent(tooLarge -> out.send(CLIENT, invalid, arrives, tooLarge));
    request.replies().forEach(reply -> out.fact(raft("expects", tag, reply.tag())));
  }

  /** Returns the pattern of a {@code command} of the library that has this request. */
  private Term submitted() {
    return tuple(CLIENT, ID, ANY, tuple(tag, ANY, BYTES));
  }

  private void read() {
    out.fact(raft("read_tag", tag));
    out.derive(
        atom(Names.of("read", name), READ, CLIENT, ID, fields),
        raft("queries", submitted(), READ),
        BUDGET,
        packing.unpack(fields, BYTES));
    if (handler.readsTime()) {
      out.derive(raft("needs_now"), raft("read_only", tuple(ANY, ANY, ANY, tuple(tag, ANY, ANY))));
    }
  }

  /** A duplicate is decoded too, because its stored reply is found by its key. */
  private void command(LoweredService service) {
    BodyItem.Literal decoded = atom(Names.of("decoded", name), CLIENT, ID, fields);
    out.derive(decoded, raft("applies", ANY, submitted()), packing.unpack(fields, BYTES));
    List<BodyItem> owned = List.of();
    if (handler.key().isPresent()) {
      Term key = fields.get(handler.key().getAsInt());
      Relation.Column column = handler.trigger().message().fields().get(handler.key().getAsInt());
      // The replies for keys of another type are stored without their key.
      if (column.type().equals(service.keyType())) {
        out.derive(raft("key", key), decoded);
      }
      if (service.needsOwnership()) {
        Term slot = variable("w");
        out.derive(raft("home", Ownership.slot(name, column, key, out)), decoded);
        owned = Trees.flatten(BodyItem.class, raft("home", slot), Ownership.owns(slot, true));
      }
    }
    out.derive(atom(Names.of("command", name), CLIENT, ID, fields), decoded, BUDGET, owned);
  }
}
