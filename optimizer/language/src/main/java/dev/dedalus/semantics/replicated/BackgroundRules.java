package dev.dedalus.semantics.replicated;

import static dev.dedalus.semantics.replicated.Trees.ANY;
import static dev.dedalus.semantics.replicated.Trees.BYTES;
import static dev.dedalus.semantics.replicated.Trees.CLIENT;
import static dev.dedalus.semantics.replicated.Trees.ID;
import static dev.dedalus.semantics.replicated.Trees.INDEX;
import static dev.dedalus.semantics.replicated.Trees.atom;
import static dev.dedalus.semantics.replicated.Trees.compare;
import static dev.dedalus.semantics.replicated.Trees.constant;
import static dev.dedalus.semantics.replicated.Trees.libraryConstant;
import static dev.dedalus.semantics.replicated.Trees.onlyIf;
import static dev.dedalus.semantics.replicated.Trees.raft;
import static dev.dedalus.semantics.replicated.Trees.tuple;
import static dev.dedalus.semantics.replicated.Trees.variable;
import static dev.dedalus.semantics.replicated.Trees.variables;
import static dev.dedalus.syntax.BodyItem.Comparator.EQUAL;
import static dev.dedalus.syntax.BodyItem.Comparator.GREATER_OR_EQUAL;
import static dev.dedalus.syntax.BodyItem.Comparator.LESS;
import static dev.dedalus.syntax.BodyItem.Comparator.NOT_EQUAL;

import dev.dedalus.semantics.ReplicatedService;
import dev.dedalus.semantics.contract.RouterProtocol;
import dev.dedalus.semantics.contract.ToRouter.Mail;
import dev.dedalus.semantics.contract.ToRouter.ParkedPage;
import dev.dedalus.semantics.contract.ToRouter.Receipt;
import dev.dedalus.semantics.contract.ToRouter.Status;
import dev.dedalus.semantics.contract.ToRouter.TimerDue;
import dev.dedalus.syntax.BodyItem;
import dev.dedalus.syntax.Handling;
import dev.dedalus.syntax.Span;
import dev.dedalus.syntax.Term;
import dev.dedalus.value.Value;
import java.util.List;
import java.util.OptionalInt;
import java.util.stream.Stream;

/**
 * Connects a channel or a table of timers to {@code lib/raft/background.ded} and the files that it
 * includes.
 */
final class BackgroundRules {
  private static final Term HOME = variable("w");
  private static final Term NUMBER = variable("n");
  private static final Term TARGET = variable("v");
  private static final Term TIME = variable("t");
  private static final Term ERROR = variable("d");
  private static final Term FLOW = variable("f");
  private static final Term SENDER = variable("u");
  private static final Term RANK = variable("i");
  private static final Term DEAD = libraryConstant("undeliverable");

  private final GeneratedRules out;
  private final LetterTable letters;
  private final Handler.Message message;
  private final List<Term> fields;
  private final Packing packing;
  private final BodyItem.Literal trigger;

  private BackgroundRules(LetterTable letters, GeneratedRules all) {
    this.letters = letters;
    this.message = letters.handler().trigger().message();
    this.out = all.at(message.span());
    this.fields = variables(message.fields());
    this.packing = new Packing(Names.of("request", message.name()), message.fields(), out);
    this.trigger = own("trigger", fields);
  }

  static void generate(LoweredService service, GeneratedRules out) {
    int channel = 0;
    for (LetterTable letters : LetterTable.all(service)) {
      BackgroundRules rules = new BackgroundRules(letters, out);
      rules.handler();
      rules.storage();
      if (letters.handler().trigger() instanceof Handler.Firing firing) {
        new TimerRules(letters, firing.table(), out).generate();
      } else {
        rules.channel(service, channel++);
      }
    }
    service.handlers().stream()
        .filter(one -> one.trigger() instanceof Handler.Request && one.sends())
        .forEach(one ->
            out.fact(
                atom(
                    RouterProtocol.SENDER,
                    Trees.text(one.trigger().message().name()),
                    one.trigger().message().tag())));
    out.derive(raft("home", HOME), raft("addressee", ANY, HOME));
    // The library reads these relations even if this service has no rows for them.
    out.fact(atom(RouterProtocol.SENDER, Trees.text(""), -1));
    out.declare(raft("posts"));
    Stream.of(Status.class, TimerDue.class, Mail.class, Receipt.class, ParkedPage.class)
        .forEach(out::reply);
  }

  private BodyItem.Literal own(String role, Object... columns) {
    return atom(Names.of(role, message.name()), columns);
  }

  private Term slot() {
    OptionalInt key = letters.handler().key();
    return key.isEmpty()
        ? tuple(0)
        : Ownership.slot(
            message.name(), message.fields().get(key.getAsInt()), fields.get(key.getAsInt()), out);
  }

  private void handler() {
    out.fact(
        atom(
            RouterProtocol.HANDLER,
            message.tag(),
            Trees.text(Handling.shown(letters.origin().name())),
            constant(Value.of(letters.handler().trigger() instanceof Handler.Firing))));
    out.fact(raft("expects", message.tag(), Outcomes.REJECTED));
    out.derive(raft("addressee", message.tag(), slot()), trigger);
    out.derive(
        own("command", CLIENT, ID, fields),
        trigger,
        raft("executes", ANY, CLIENT, ID, ANY),
        RequestRules.BUDGET);
  }

  private void storage() {
    List<Term> row = Trees.flatten(Term.class, fields, HOME, NUMBER, TARGET, TIME, ERROR, FLOW);
    boolean isChannel = letters.handler().trigger() instanceof Handler.Delivery;
    BodyItem stored = atom(letters.name(), row, ANY, ANY);
    BodyItem isLocal = compare(TARGET, LESS, tuple(0));
    Term size =
        Trees.compute(
            new Packing(letters.name(), letters.table().columns(), out).size(row),
            Term.Operator.ADD,
            libraryConstant("overhead"));
    Term shard = variable("g");
    out.derive(raft("posted", isChannel ? TARGET : DEAD, NUMBER, TIME, size), stored, isLocal);
    if (isChannel) {
      out.derive(
          raft("posted", Ownership.shardOf(TARGET), NUMBER, TIME, size),
          stored,
          compare(TARGET, GREATER_OR_EQUAL, tuple(0)),
          Ownership.COUNT);
    }
    out.derive(
        raft(
            "enclosed",
            CLIENT,
            shard,
            tuple(NUMBER, HOME, message.tag(), packing.pack(fields), TIME, ERROR, SENDER)),
        raft("encloses", CLIENT, shard, NUMBER),
        stored,
        new BodyItem.Binding(tuple(SENDER, ANY, ANY), FLOW, Span.NONE));
    out.derive(
        atom(
            Names.of("stale", letters.name()),
            letters.table().key().stream().map(row::get).toList()),
        raft("removes_letter", NUMBER),
        stored);
    String kept = Names.of("kept", letters.name());
    List<BodyItem> read = List.of(raft("reads_letter", NUMBER, TARGET), stored);
    out.derive(
        atom(kept, row, 0),
        raft("stores_letter", NUMBER, HOME, TARGET, TIME, ERROR, FLOW),
        trigger);
    // A dead letter that revision 5 has stored has no row to fire.
    out.derive(trigger, read, onlyIf(!isChannel, compare(TARGET, NOT_EQUAL, DEAD)));
    out.derive(raft("stored_flow", FLOW), read);
  }

  private void channel(LoweredService service, int position) {
    out.derive(trigger, raft("incoming", message.tag(), BYTES), packing.unpack(fields, BYTES));
    if (!service.commandsHave(new Handler.Send(message.name()))) {
      return;
    }
    BodyItem sent = own("send", fields);
    BodyItem numbered = own("numbered", fields, RANK);
    Term entry = variable("s");
    Term number =
        Trees.compute(
            Trees.compute(entry, Term.Operator.MULTIPLY, libraryConstant("numbers")),
            Term.Operator.ADD,
            Trees.compute(
                tuple(position * ReplicatedService.MESSAGES_MAX), Term.Operator.ADD, RANK));
    out.derive(own("numbered", fields, INDEX), sent);
    out.derive(
        atom(
            Names.of("kept", letters.name()),
            fields,
            HOME,
            number,
            slot(),
            TIME,
            Trees.text(""),
            tuple(SENDER, 0, constant(Value.of(false))),
            RANK),
        numbered,
        raft("commits", entry),
        raft("home", HOME),
        raft("now", TIME),
        raft("key_hash", SENDER));
    out.derive(raft("posts"), sent);
    out.derive(raft("conflicts", ERROR), raft("forbids_changes", ERROR), sent);
    out.derive(
        raft(
            "conflicts",
            Outcomes.detail(
                "the request sends more than %d messages on `%s`"
                    .formatted(ReplicatedService.MESSAGES_MAX, message.name()))),
        numbered,
        compare(RANK, EQUAL, tuple(ReplicatedService.MESSAGES_MAX)));
    packing
        .exceeds(fields, ReplicatedService.REQUEST_BYTES_MAX)
        .ifPresent(tooLarge ->
            out.derive(
                raft(
                    "conflicts",
                    Outcomes.detail("a message on `" + message.name() + "` exceeds 1 MiB")),
                sent,
                tooLarge));
  }
}
