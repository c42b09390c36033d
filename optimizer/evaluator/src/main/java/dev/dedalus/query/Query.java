package dev.dedalus.query;

import dev.dedalus.encoding.CanonicalBytes;
import dev.dedalus.semantics.CheckedProgram;
import dev.dedalus.value.DeclaredType;
import dev.dedalus.value.Fact;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** A table's name, the body of a rule, or a whole rule, ready to be evaluated. */
public final class Query {
  /** The limit of the rows that a query holds in memory. */
  public static final long BYTES_MAX = Runtime.getRuntime().maxMemory() / 3;

  /** A query that looks at one row at a time evaluates about this much at once. */
  private static final long CHUNK_BYTES = 4 << 20;

  /** The size of a row in the reference evaluator, and of each of its encoded bytes. */
  private static final int ROW_BYTES = 300;

  private static final int BYTES_PER_BYTE = 4;

  private final CheckedProgram program;
  private final List<String> names;
  private final List<DeclaredType> types;
  private final List<QueryTable> tables;
  private final Optional<QueryRule> rule;

  private Query(
      CheckedProgram program,
      List<String> names,
      List<DeclaredType> types,
      List<QueryTable> tables,
      Optional<QueryRule> rule) {
    this.program = program;
    this.names = names;
    this.types = types;
    this.tables = tables;
    this.rule = rule;
  }

  /**
   * Checks a query over some tables of a program, whose types, constants and functions it can use.
   */
  public static Query of(String text, CheckedProgram program, List<QueryTable> tables)
      throws QueryException {
    String name = text.strip();
    if (name.matches("[\\w:]*")) {
      List<String> known = tables.stream().map(QueryTable::name).toList();
      if (!known.contains(name)) {
        throw new QueryException(
            "there is no table `"
                + name
                + "`; the tables are: "
                + (known.isEmpty() ? "none" : String.join(", ", known)));
      }
      QueryTable table = tables.get(known.indexOf(name));
      return new Query(program, table.names(), table.types(), List.of(table), Optional.empty());
    }
    QueryRule rule = new QueryRule(text, program, tables);
    return new Query(
        program,
        rule.names(),
        rule.types(),
        tables.stream().filter(rule::reads).toList(),
        Optional.of(rule));
  }

  /** Returns the names of the result's columns. */
  public List<String> names() {
    return names;
  }

  /** Returns the types of the result's columns. */
  public List<DeclaredType> types() {
    return types;
  }

  /** Returns the tables that the query and its {@link #warnings} read. */
  public List<QueryTable> tables() {
    return Stream.concat(tables.stream(), QueryTable.letters(program).stream()).toList();
  }

  /** Returns the program whose tables the query reads. */
  public CheckedProgram program() {
    return program;
  }

  /** Returns those {@link #warnings} that hold for all data. */
  public List<String> ruleWarnings() {
    return rule.map(QueryRule::warnings).orElse(List.of());
  }

  /** Returns the reasons why the result may be incomplete. */
  public List<String> warnings(TableSource source) throws IOException {
    List<String> warnings = new ArrayList<>(ruleWarnings());
    warnings.addAll(StoredLetters.warnings(program, source));
    return warnings;
  }

  /**
   * Passes each row of the result to a sink, once and in no particular order.
   *
   * @throws QueryException if the query exceeds {@code bytesMax} or a limit of a step, or an
   *     operation fails
   */
  public void run(TableSource source, long bytesMax, TableSource.Sink result) throws IOException {
    if (rule.isEmpty()) {
      source.read(tables.getFirst(), result);
      return;
    }
    boolean isRowByRow = rule.get().isRowByRow(tables);
    TableSource.Sink sink = isRowByRow ? new DistinctRows(result, bytesMax) : result;
    List<Fact> facts = new ArrayList<>();
    long[] bytes = {0};
    for (QueryTable table : tables) {
      source.read(
          table,
          row -> {
            facts.add(new Fact(table.name(), row));
            bytes[0] +=
                ROW_BYTES + (long) BYTES_PER_BYTE * CanonicalBytes.ofKey(row.values()).length;
            if (isRowByRow && bytes[0] >= CHUNK_BYTES) {
              rule.get().evaluate(facts, sink);
              facts.clear();
              bytes[0] = 0;
            }
            requireMemory(bytes[0], bytesMax);
          });
    }
    rule.get().evaluate(facts, sink);
  }

  static void requireMemory(long bytes, long bytesMax) throws QueryException {
    if (bytes > bytesMax) {
      throw new QueryException(
          "the query needs more than "
              + (bytesMax >> 20)
              + " MiB of memory; export each table by its name, or raise the heap, as in DEDALUS_JAVA_OPTIONS=-Xmx8g");
    }
  }
}
