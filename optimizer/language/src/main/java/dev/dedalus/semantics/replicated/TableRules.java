package dev.dedalus.semantics.replicated;

import static dev.dedalus.semantics.replicated.Trees.ANY;
import static dev.dedalus.semantics.replicated.Trees.BYTES;
import static dev.dedalus.semantics.replicated.Trees.INDEX;
import static dev.dedalus.semantics.replicated.Trees.aggregate;
import static dev.dedalus.semantics.replicated.Trees.atom;
import static dev.dedalus.semantics.replicated.Trees.choose;
import static dev.dedalus.semantics.replicated.Trees.compare;
import static dev.dedalus.semantics.replicated.Trees.libraryConstant;
import static dev.dedalus.semantics.replicated.Trees.not;
import static dev.dedalus.semantics.replicated.Trees.onlyIf;
import static dev.dedalus.semantics.replicated.Trees.raft;
import static dev.dedalus.semantics.replicated.Trees.tuple;
import static dev.dedalus.semantics.replicated.Trees.variable;
import static dev.dedalus.semantics.replicated.Trees.variables;
import static dev.dedalus.syntax.BodyItem.Comparator.GREATER;
import static dev.dedalus.syntax.BodyItem.Comparator.GREATER_OR_EQUAL;
import static dev.dedalus.syntax.BodyItem.Comparator.LESS;
import static dev.dedalus.syntax.BodyItem.Comparator.LESS_OR_EQUAL;

import dev.dedalus.semantics.Relation;
import dev.dedalus.semantics.ReplicatedService;
import dev.dedalus.syntax.BodyItem;
import dev.dedalus.syntax.Declaration;
import dev.dedalus.syntax.Span;
import dev.dedalus.syntax.Term;
import dev.dedalus.syntax.TypeName;
import dev.dedalus.value.Type;
import dev.dedalus.value.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * Generates the storage of a table: its writes and deletions, its expiry, and its stream in a
 * snapshot. A stored row ends with the log index of its write, and a number that distinguishes the
 * rows of that command. {@code raft::stale::TABLE} names the keys whose rows a tick removes.
 */
final class TableRules {

  /** {@code lib/raft} reserves the streams below this one. */
  private static final int FIRST_STREAM = 10;

  private static final Term WRITTEN_AT = variable("a");
  private static final Term ORDINAL = variable("o");
  private static final Term RANK = variable("i");
  private static final Term TIME = variable("t");
  private static final BodyItem COMMITS = raft("commits", ANY);

  private final GeneratedRules out;
  private final ReplicatedService.Table table;
  private final int stream;
  private final boolean isWritten;
  private final boolean isDeleted;

  /** Whether the rows that win are needed to decide if the command commits. */
  private final boolean findsConflicts;

  private final List<Term> row;
  private final List<Term> key;
  private final List<Term> onlyKey;
  private final Packing keys;

  private TableRules(
      LoweredService service, ReplicatedService.Table table, int stream, GeneratedRules all) {
    this.out = all.at(table.span());
    this.table = table;
    this.stream = stream;
    this.isWritten = service.commandsHave(new Handler.Write(table.name()));
    this.isDeleted = service.commandsHave(new Handler.Delete(table.name()));
    this.findsConflicts = table.canConflict();
    this.row = variables(table.columns());
    this.key = table.key().stream().map(row::get).toList();
    this.onlyKey = outsideKey(_ -> ANY);
    this.keys = packing("key", table.key().stream().map(table.columns()::get).toList());
  }

  /** Generates the rules of all tables. */
  static void generate(LoweredService service, GeneratedRules out) {
    int stream = FIRST_STREAM;
    for (ReplicatedService.Table table : service.written().tables()) {
      TableRules rules = new TableRules(service, table, stream++, out);
      rules.changes();
      table.deadline().ifPresent(rules::expiry);
      rules.snapshot();
      if (service.needsOwnership() && !table.init().isEmpty()) {
        table.shardKey().ifPresent(rules::dropForeignInit);
      }
    }
    for (LetterTable letters : LetterTable.all(service)) {
      TableRules rules = new TableRules(service, letters.table(), stream++, out);
      rules.letters();
      rules.snapshot();
    }
  }

  /** Every shard starts with all {@code init} rows. */
  private void dropForeignInit(int column) {
    table
        .init()
        .forEach(one ->
            out.fact(
                own("initial", table.key().stream().map(one::get).map(Trees::constant).toList())));
    stale(
        raft("starts"),
        own("initial", key),
        Ownership.owns(
            Ownership.slot(table.name(), table.columns().get(column), row.get(column), out),
            false));
  }

  /** {@link BackgroundRules} derive the rows that are kept, and those that are stale. */
  private void letters() {
    Term entry = variable("s");
    out.store(
        atom(table.name(), row, entry, ORDINAL),
        own("kept", row, ORDINAL),
        raft("applies", entry, ANY));
    erasures(true);
  }

  /** Returns the declaration of the stored table. */
  static Declaration.Table stored(Declaration.Table declared, ReplicatedService.Table table) {
    Span span = declared.span();
    List<Declaration.Column> columns = new ArrayList<>(declared.columns());
    columns.add(new Declaration.Column(Names.INDEX, new TypeName.Simple("int", span), span));
    columns.add(new Declaration.Column(Names.ORDINAL, new TypeName.Simple("int", span), span));
    List<List<Term>> init = new ArrayList<>();
    for (var row : table.init()) {
      List<Value> values = new ArrayList<>(row.values());
      values.addAll(List.of(Value.of(0), Value.of(init.size())));
      init.add(values.stream().<Term>map(value -> new Term.Constant(value, span)).toList());
    }
    List<Term> key =
        keyNames(table).stream().<Term>map(name -> new Term.Variable(name, span)).toList();
    BodyItem.Literal until =
        new BodyItem.Literal(false, false, Names.of("stale", table.name()), key, List.of(), span);
    return new Declaration.Table(
            table.name(),
            columns,
            Optional.of(until),
            init,
            Optional.empty(),
            Optional.empty(),
            declared.shardedBy(),
            span)
        .withChecks(declared.checks());
  }

  static List<String> keyNames(ReplicatedService.Table table) {
    return table.key().stream().map(column -> table.columns().get(column).name()).toList();
  }

  /** Returns a literal of the relation that has a role for this table. */
  private BodyItem.Literal own(String role, Object... columns) {
    return atom(Names.of(role, table.name()), columns);
  }

  private Packing packing(String role, List<Relation.Column> columns) {
    return new Packing(Names.of(role, table.name()), columns, out);
  }

  /** Returns the row with other terms in place of the variables that are not in its key. */
  private List<Term> outsideKey(UnaryOperator<Term> term) {
    return row.stream().map(column -> key.contains(column) ? column : term.apply(column)).toList();
  }

  private void stale(Object... body) {
    out.derive(own("stale", key), body);
  }

  private void changes() {
    if (isWritten) {
      writes();
    }
    if (isDeleted) {
      stale(COMMITS, own("delete", onlyKey));
    }
    if (isDeleted || table.deadline().isPresent() || table.due().isPresent()) {
      erasures(isWritten);
    }
  }

  private void erasures(boolean canBeRewritten) {
    out.derive(
        raft("erases", stream, keys.pack(key)),
        raft("records_changes"),
        own("stale", key),
        atom(table.name(), onlyKey, ANY, ANY),
        onlyIf(canBeRewritten, not(own("kept", onlyKey, ANY))));
  }

  private void writes() {
    Outcomes.limitSize(
        own("write", row), packing("write", table.columns()), Outcomes.OVERSIZED_RANK, out);
    if (table.register().isPresent()) {
      bestWins(table.register().get());
    } else {
      out.derive(
          own("winner", outsideKey(Trees::choose)),
          onlyIf(!findsConflicts, COMMITS),
          own("write", row));
    }
    List<BodyItem> unexpired =
        table.deadline().isPresent()
            ? List.of(
                raft("now", TIME), compare(row.get(table.deadline().getAsInt()), GREATER, TIME))
            : List.of();
    Term entry = variable("s");
    out.derive(
        own("kept", row, INDEX), own("winner", row), onlyIf(findsConflicts, COMMITS), unexpired);
    out.store(
        atom(table.name(), row, entry, ORDINAL), own("kept", row, ORDINAL), raft("commits", entry));
    stale(own("winner", onlyKey), onlyIf(findsConflicts, COMMITS));
  }

  /** In a register, the writes compete with the stored row, unless the command deletes that. */
  private void bestWins(Relation.Register register) {
    Term value = row.get(register.value());
    Term best = aggregate(register.max() ? Term.AggregateKind.MAX : Term.AggregateKind.MIN, value);
    BodyItem.Literal rival = own("rival", row);
    out.derive(rival, COMMITS, own("write", row));
    out.derive(
        rival,
        COMMITS,
        own("write", onlyKey),
        atom(table.name(), row, ANY, ANY),
        onlyIf(isDeleted, not(own("delete", row))));
    out.derive(own("top", key, best), rival);
    out.derive(
        own("winner", outsideKey(x -> x.equals(value) ? x : choose(x))),
        rival,
        own("top", key, value));
  }

  /** A snapshot need not record these deletions, because its receiver makes them too. */
  private void expiry(int column) {
    Term deadline = row.get(column);
    Term rowsMax = libraryConstant("expired_rows");
    List<Term> onlyDeadline = row.stream().map(x -> x.equals(deadline) ? x : ANY).toList();
    out.derive(
        raft("earliest", aggregate(Term.AggregateKind.MIN, deadline)),
        atom(table.name(), onlyDeadline, ANY, ANY));
    out.derive(
        own("due", deadline, WRITTEN_AT, ORDINAL, key, INDEX),
        raft("expires", TIME),
        atom(table.name(), row, WRITTEN_AT, ORDINAL),
        compare(deadline, LESS_OR_EQUAL, TIME));
    stale(own("due", ANY, ANY, ANY, key, RANK), compare(RANK, LESS, rowsMax));
    out.derive(raft("more_expire"), own("due", ANY, ANY, ANY, key, rowsMax));
  }

  private void snapshot() {
    List<Relation.Column> columns = new ArrayList<>(table.columns());
    columns.add(new Relation.Column(Names.INDEX, Type.Basic.INT));
    columns.add(new Relation.Column(Names.ORDINAL, Type.Basic.INT));
    Packing rows = packing("row", columns);
    List<Term> place = List.of(WRITTEN_AT, ORDINAL);
    List<Term> start = List.of(variable("b"), variable("n"));
    List<Term> whole = Stream.concat(row.stream(), place.stream()).toList();
    BodyItem.Literal next = own("next", place, row);
    BodyItem.Literal received = own("received", whole);
    out.fact(raft("stream", stream));
    out.derive(
        own("ranked", place, row, INDEX),
        raft("wanted", stream, start),
        atom(table.name(), whole),
        compare(tuple(place), GREATER_OR_EQUAL, tuple(start)));
    out.derive(
        next,
        own("ranked", place, row, RANK),
        compare(RANK, LESS_OR_EQUAL, libraryConstant("chunk_rows")));
    out.derive(raft("next_row", WRITTEN_AT, stream, ORDINAL, rows.size(whole)), next);
    out.derive(raft("row", stream, rows.pack(whole)), raft("includes", stream, place), next);
    out.derive(received, raft("received", stream, BYTES), rows.unpack(whole, BYTES));
    out.store(atom(table.name(), whole), received);
    stale(received);
    stale(raft("erased_key", stream, BYTES), keys.unpack(key, BYTES));
    stale(raft("clears"), next);
  }
}
