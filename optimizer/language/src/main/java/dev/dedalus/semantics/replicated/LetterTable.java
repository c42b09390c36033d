package dev.dedalus.semantics.replicated;

import dev.dedalus.semantics.Relation;
import dev.dedalus.semantics.ReplicatedService;
import dev.dedalus.semantics.contract.RouterProtocol;
import dev.dedalus.syntax.BodyItem;
import dev.dedalus.syntax.Declaration;
import dev.dedalus.syntax.Handling;
import dev.dedalus.syntax.Rule;
import dev.dedalus.syntax.Span;
import dev.dedalus.syntax.Term;
import dev.dedalus.value.Type;
import dev.dedalus.value.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The stored letters of a channel or a table of timers: the messages that are not acknowledged, the
 * parked messages and the dead letters. A letter has the author's columns, so a migration converts
 * it like a row. These follow, and are stored data:
 *
 * <pre>
 * raft_home      the slot of the sender, or of the key whose transaction has failed
 * raft_number    the log index, the channel, and the rank among the transaction's messages
 * raft_target    the slot of the receiver; negative in a dead letter and in a parked message
 * raft_time      of the transaction
 * raft_error     of a dead letter
 * raft_flow      the hash of the sending key, or 0 if it is unknown; the allowance that a parked
 *                message has last needed; and whether it then multiplied
 * </pre>
 *
 * @param origin the table of the timers, or the one into which transactions write the messages
 */
record LetterTable(Handler handler, Declaration.Table origin) {
  private static final List<Relation.Column> ENVELOPE =
      Stream.of("home", "number", "target", "time", "error")
          .map(name ->
              new Relation.Column(
                  Names.COLUMN_PREFIX + name,
                  name.equals("error") ? Type.Basic.STRING : Type.Basic.INT))
          .toList();

  private static final Relation.Column FLOW =
      new Relation.Column(
          Names.COLUMN_PREFIX + "flow",
          new Type.Tuple(List.of(Type.Basic.INT, Type.Basic.INT, Type.Basic.BOOL)));

  /** The flow of a letter that revision 5 has stored. */
  private static final Term NO_FLOW = Trees.tuple(0, 0, Trees.constant(Value.of(false)));

  static List<LetterTable> all(LoweredService service) {
    List<LetterTable> all = new ArrayList<>();
    for (Handler handler : service.handlers()) {
      String origin =
          switch (handler.trigger()) {
            case Handler.Request _ -> "";
            case Handler.Delivery delivery -> Handling.SENT + delivery.message().name();
            case Handler.Firing firing -> firing.table().name();
          };
      service.component().statements(Declaration.Table.class).stream()
          .filter(table -> table.name().equals(origin))
          .forEach(table -> all.add(new LetterTable(handler, table)));
    }
    return all;
  }

  String name() {
    return nameFor(origin.name());
  }

  private static List<Relation.Column> added() {
    return Trees.flatten(Relation.Column.class, ENVELOPE, FLOW);
  }

  private static String nameFor(String origin) {
    return RouterProtocol.LETTERS + Handling.shown(origin);
  }

  /**
   * The receiver is part of the key, which a conversion cannot change. A message could otherwise be
   * executed twice.
   */
  ReplicatedService.Table table() {
    int home = origin.columns().size();
    List<Relation.Column> columns =
        Trees.flatten(
            Relation.Column.class,
            IntStream.range(0, home)
                .mapToObj(i ->
                    new Relation.Column(
                        origin.columns().get(i).name(),
                        handler.trigger().message().fields().get(i).type()))
                .toList(),
            added());
    List<Integer> key =
        new ArrayList<>(
            handler.trigger() instanceof Handler.Firing firing
                ? firing.table().key()
                : List.of(handler.key().orElseThrow(), home));
    key.add(home + 1);
    OptionalInt shardKey =
        handler.trigger() instanceof Handler.Firing ? handler.key() : OptionalInt.of(home);
    return new ReplicatedService.Table(
        name(),
        columns,
        key,
        Optional.empty(),
        OptionalInt.empty(),
        OptionalInt.empty(),
        shardKey,
        List.of(),
        origin.span());
  }

  /** Returns the declaration, and a copy of each statement that renames or converts the origin. */
  List<Declaration> declarations(Declaration.Component component) {
    ReplicatedService.Table table = table();
    Span span = origin.span();
    Optional<Declaration.ColumnName> shardedBy =
        table.shardKey().stream()
            .mapToObj(key -> new Declaration.ColumnName(table.columns().get(key).name(), span))
            .findFirst();
    List<Declaration> all = new ArrayList<>();
    all.add(
        TableRules.stored(
            new Declaration.Table(
                name(),
                extended(origin.columns(), added(), true),
                Optional.empty(),
                List.of(),
                Optional.empty(),
                Optional.empty(),
                shardedBy,
                span),
            table));
    all.add(new Declaration.TableKey(name(), TableRules.keyNames(table), span));
    for (Declaration statement : component.body()) {
      if (statement instanceof Declaration.Rename rename && rename.table().equals(origin.name())) {
        all.add(
            new Declaration.Rename(
                nameFor(rename.former()), name(), Optional.empty(), rename.span()));
      } else if (statement instanceof Declaration.Convert convert
          && convert.rule().head().relation().equals(origin.name())) {
        all.add(conversion(convert, added(), List.of()));
        all.add(conversion(convert, ENVELOPE, List.of(NO_FLOW)));
      }
    }
    return all;
  }

  /**
   * Extends a statement to letters that have the copied columns, and lack those of the constants.
   */
  private Declaration conversion(
      Declaration.Convert convert, List<Relation.Column> copied, List<Term> constants) {
    Rule rule = convert.rule();
    List<Term> row =
        Trees.flatten(
            Term.class,
            rule.head().arguments(),
            copied.stream().map(one -> Trees.variable(one.name())).toList(),
            constants);
    return new Declaration.Convert(
        nameFor(convert.former()),
        extended(convert.columns(), copied, false),
        rule.with(Rule.Head.of(BodyItem.Literal.of(name(), row, rule.span())), rule.body()));
  }

  private List<Declaration.Column> extended(
      List<Declaration.Column> columns, List<Relation.Column> added, boolean hasDefault) {
    return Stream.concat(columns.stream(), added.stream().map(one -> declared(one, hasDefault)))
        .toList();
  }

  private Declaration.Column declared(Relation.Column column, boolean hasDefault) {
    Span span = origin.span();
    return new Declaration.Column(
        column.name(),
        Trees.typeName(column.type(), span),
        Optional.of(NO_FLOW).filter(_ -> hasDefault && column.equals(FLOW)),
        Optional.empty(),
        span);
  }
}
