package dev.dedalus.semantics.replicated;

import static dev.dedalus.semantics.replicated.Trees.ANY;
import static dev.dedalus.semantics.replicated.Trees.atom;
import static dev.dedalus.semantics.replicated.Trees.compute;
import static dev.dedalus.semantics.replicated.Trees.constant;
import static dev.dedalus.semantics.replicated.Trees.libraryConstant;
import static dev.dedalus.semantics.replicated.Trees.not;
import static dev.dedalus.semantics.replicated.Trees.raft;
import static dev.dedalus.semantics.replicated.Trees.tuple;
import static dev.dedalus.semantics.replicated.Trees.variable;
import static dev.dedalus.semantics.replicated.Trees.variables;
import static dev.dedalus.syntax.Term.Operator.ADD;
import static dev.dedalus.syntax.Term.Operator.SUBTRACT;

import dev.dedalus.semantics.ReplicatedService;
import dev.dedalus.semantics.contract.RouterProtocol;
import dev.dedalus.syntax.BodyItem;
import dev.dedalus.syntax.Handling;
import dev.dedalus.syntax.Span;
import dev.dedalus.syntax.Term;
import dev.dedalus.value.Value;
import java.util.List;

/**
 * Generates the sizes, hashes and views with which {@code lib/raft/parking.ded} decides whether a
 * message or a timer has room. A row or a message counts as its encoded size plus the library's
 * overhead.
 */
record FlowControlRules(LoweredService service, GeneratedRules out) {
  private static final Term SIZE = variable("z");
  private static final List<Term> PLACE = List.of(variable("a"), variable("o"));
  private static final Term FALSE = constant(Value.of(false));
  private static final BodyItem IN_BACKGROUND = raft("handles", ANY, ANY);

  static void generate(LoweredService service, GeneratedRules out) {
    FlowControlRules rules = new FlowControlRules(service, out);
    service.handlers().forEach(rules::keyHash);
    ChannelStages stages = new ChannelStages(service.handlers());
    int channel = 0;
    for (LetterTable letters : LetterTable.all(service)) {
      Handler handler = letters.handler();
      rules.describe(handler, stages.of(handler));
      if (handler.trigger() instanceof Handler.Delivery(Handler.Message message)) {
        rules.parked(letters);
        rules.sent(message, channel++);
      }
    }
    int number = 0;
    for (ReplicatedService.Table table : service.written().tables()) {
      rules.changes(table, number++);
    }
    // The library reads these relations even if this service has no rows for them.
    out.declare(raft("key_hash", 0));
    out.declare(raft("parked", 0, 0, 0, 0, 0, 0, FALSE));
    out.declare(raft("scheduled", 0, 0, 0, 0));
    out.declare(raft("sent_message", 0, 0), RequestRules.BUDGET);
    out.declare(raft("row_change", 0, 0, 0, 0), RequestRules.BUDGET);
  }

  private boolean backgroundHas(Handler.Effect effect) {
    return service.handlers().stream()
        .anyMatch(
            one -> !(one.trigger() instanceof Handler.Request) && one.effects().contains(effect));
  }

  private Term hashOfKey(Handler handler, List<Term> fields) {
    Handler.Message message = handler.trigger().message();
    int key = handler.key().orElseThrow();
    return new Packing(Names.of("owner", message.name()), List.of(message.fields().get(key)), out)
        .hash(List.of(fields.get(key)));
  }

  private static Term withOverhead(Term bytes) {
    return compute(bytes, ADD, libraryConstant("overhead"));
  }

  private Term size(Handler.Message message, List<Term> fields) {
    return compute(
        new Packing(Names.of("request", message.name()), message.fields(), out).size(fields),
        ADD,
        libraryConstant("letter_overhead"));
  }

  /** The hash names a key as the sender or the receiver of a message. */
  private void keyHash(Handler handler) {
    if (!handler.sends() && !(handler.trigger() instanceof Handler.Delivery)) {
      return;
    }
    Handler.Message message = handler.trigger().message();
    List<Term> fields = variables(message.fields());
    out.at(message.span())
        .derive(
            raft("key_hash", hashOfKey(handler, fields)),
            handler.trigger() instanceof Handler.Request
                ? atom(Names.of("decoded", message.name()), ANY, ANY, fields)
                : atom(Names.of("trigger", message.name()), fields));
  }

  private void describe(Handler handler, int stage) {
    Handler.Message message = handler.trigger().message();
    List<Term> fields = variables(message.fields());
    GeneratedRules rules = out.at(message.span());
    rules.fact(
        atom(RouterProtocol.STAGE, message.tag(), stage, constant(Value.of(handler.sends()))));
    rules.derive(
        raft("trigger_bytes", size(message, fields)),
        atom(Names.of("trigger", message.name()), fields));
  }

  private void parked(LetterTable letters) {
    Handler.Message message = letters.handler().trigger().message();
    List<Term> fields = variables(message.fields());
    Term home = variable("w");
    Term number = variable("n");
    List<Term> flow = List.of(variable("u"), SIZE, variable("m"));
    out.at(message.span())
        .derive(
            raft("parked", number, message.tag(), home, hashOfKey(letters.handler(), fields), flow),
            atom(
                letters.name(),
                fields,
                home,
                number,
                libraryConstant("parking"),
                ANY,
                ANY,
                tuple(flow),
                ANY,
                ANY));
  }

  private void sent(Handler.Message message, int position) {
    if (backgroundHas(new Handler.Send(message.name()))) {
      List<Term> fields = variables(message.fields());
      Term rank = variable("i");
      out.at(message.span())
          .derive(
              raft(
                  "sent_message",
                  compute(tuple(position * ReplicatedService.MESSAGES_MAX), ADD, rank),
                  size(message, fields)),
              IN_BACKGROUND,
              atom(Names.of("numbered", message.name()), fields, rank));
    }
  }

  /** Derives the bytes that the writes add, and those of each stored row that goes. */
  private void changes(ReplicatedService.Table table, int number) {
    GeneratedRules rules = out.at(table.span());
    String name = table.name();
    List<Term> row = variables(table.columns());
    List<Term> onlyKey = Trees.only(table.key().stream().map(row::get).toList(), row);
    Packing packing = new Packing(Names.of("write", name), table.columns(), rules);
    boolean isWritten = backgroundHas(new Handler.Write(name));
    boolean isDeleted = backgroundHas(new Handler.Delete(name));
    if (!isWritten && !isDeleted && table.due().isEmpty()) {
      return;
    }
    Term size = withOverhead(packing.size(row));
    BodyItem.Literal removal = raft("row_change", number, PLACE, compute(tuple(0), SUBTRACT, size));
    BodyItem stored = atom(name, row, PLACE);
    if (isWritten) {
      rules.derive(
          raft(
              "row_change",
              number,
              -1,
              0,
              new Term.Aggregate(Term.AggregateKind.SUM, List.of(SIZE), row, Span.NONE)),
          IN_BACKGROUND,
          atom(Names.of("write", name), row),
          new BodyItem.Binding(SIZE, size, Span.NONE));
    }
    if (isWritten && table.register().isEmpty()) {
      rules.derive(removal, IN_BACKGROUND, atom(Names.of("write", name), onlyKey), stored);
    } else if (isWritten) {
      replacedInRegister(table, number, packing, isDeleted);
    }
    if (isDeleted) {
      rules.derive(removal, IN_BACKGROUND, atom(Names.of("delete", name), onlyKey), stored);
    }
    if (table.due().isPresent()) {
      rules.derive(removal, fired(table, onlyKey), stored);
    }
  }

  private static BodyItem.Literal fired(ReplicatedService.Table table, List<Term> row) {
    return atom(Names.of("command", Handling.FIRED + table.name()), ANY, ANY, row);
  }

  /** A write to a register may lose, so it frees at most its own size. */
  private void replacedInRegister(
      ReplicatedService.Table table, int number, Packing packing, boolean isDeleted) {
    List<Term> row = variables(table.columns());
    List<Term> key = table.key().stream().map(row::get).toList();
    List<Term> written =
        row.stream().map(x -> key.contains(x) ? x : variable("y" + row.indexOf(x))).toList();
    Term least = new Term.Extremum(false, packing.size(row), packing.size(written), Span.NONE);
    out.at(table.span())
        .derive(
            raft("row_change", number, PLACE, compute(tuple(0), SUBTRACT, withOverhead(least))),
            IN_BACKGROUND,
            atom(Names.of("write", table.name()), written),
            atom(table.name(), row, PLACE),
            Trees.onlyIf(isDeleted, not(atom(Names.of("delete", table.name()), row))),
            Trees.onlyIf(table.due().isPresent(), not(fired(table, row))));
  }
}
