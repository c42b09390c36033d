package dev.dedalus.replication;

import dev.dedalus.function.ArithmeticMode;
import dev.dedalus.library.RaftSchema;
import dev.dedalus.placement.KeptRelations;
import dev.dedalus.semantics.CheckedProgram;
import dev.dedalus.semantics.CheckedRule;
import dev.dedalus.semantics.Component;
import dev.dedalus.semantics.DeclaredTypes;
import dev.dedalus.semantics.Relation;
import dev.dedalus.semantics.TermTree;
import dev.dedalus.syntax.BodyItem;
import dev.dedalus.syntax.Declaration;
import dev.dedalus.syntax.Printer;
import dev.dedalus.syntax.Term;
import dev.dedalus.value.Sha256;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/** The replacement of a program by another one that continues with its data. */
public record RuleChange(CheckedProgram before, CheckedProgram after) {
  private static final int HASH_BYTES = 8;

  /**
   * Returns the logs whose replicas must be at one position when the programs change over. There
   * are none if the programs, their parameters and their arithmetic are equal. A declaration that
   * only the new program has counts if the old program stores its position.
   */
  public List<ReplicatedLog> logs() {
    if (before.parameters().equals(after.parameters())
        && before.arithmetic() == after.arithmetic()
        && statements(before).equals(statements(after))) {
      return List.of();
    }
    return Stream.concat(
            ReplicatedLog.of(before).stream(),
            ReplicatedLog.of(after).stream().flatMap(this::ifNewlyDeclared))
        .map(this::allowingUnfinishedExpiry)
        .toList();
  }

  /**
   * Servers may be at different pieces of an expiry if the new program deletes the same rows. An
   * expiry that fails a view never ends under the old program.
   */
  private ReplicatedLog allowingUnfinishedExpiry(ReplicatedLog log) {
    if (!deadlines(before).equals(deadlines(after)) || convertsRows(log.component())) {
      return log;
    }
    List<String> transfers =
        log.transfers().stream()
            .filter(table -> !table.equals(RaftSchema.EXPIRING.qualified()))
            .toList();
    return new ReplicatedLog(
        log.component(), log.position(), log.initial(), transfers, log.starts(), log.state());
  }

  /**
   * Whether a {@code converts} statement can apply. It could move the deadlines of rows that only
   * some servers still have.
   */
  private boolean convertsRows(String component) {
    return !after.source().statements(component, Declaration.Convert.class).isEmpty()
        && !tables(after, component).containsAll(tables(before, component));
  }

  private static List<String> tables(CheckedProgram program, String component) {
    DeclaredTypes types = new DeclaredTypes(program.source().declarations());
    return program.source().statements(component, Declaration.Table.class).stream()
        .map(table ->
            table.name()
                + table.columns().stream()
                    .map(one -> one.name() + ": " + types.of(one.type()))
                    .toList())
        .toList();
  }

  /** Returns the columns of {@code expires at}, which a plan has only in their expanded form. */
  public static SortedSet<String> deadlines(CheckedProgram program) {
    return columnsOf(RaftSchema.EARLIEST.qualified(), program);
  }

  /** Returns the columns of {@code fires at}, as {@code table.column}. */
  public static SortedSet<String> timers(CheckedProgram program) {
    SortedSet<String> columns = columnsOf(RaftSchema.SCHEDULED.qualified(), program);
    // Revision 5 has no such view, and takes the minimum of each table.
    return columns.isEmpty() ? columnsOf(RaftSchema.NEXT_DUE.qualified(), program) : columns;
  }

  /** Returns the columns of tables from which the first column of a relation is derived. */
  private static SortedSet<String> columnsOf(String derived, CheckedProgram program) {
    SortedSet<String> columns = new TreeSet<>();
    for (Component component : program.components()) {
      for (CheckedRule rule : component.rules()) {
        if (rule.rule().head().relation().equals(derived)) {
          List<Term> used = TermTree.all(rule.rule().head().arguments().subList(0, 1));
          rule.literals().forEach(read -> addColumns(component, read, used, columns));
        }
      }
    }
    return columns;
  }

  private static void addColumns(
      Component component, BodyItem.Literal read, List<Term> used, SortedSet<String> columns) {
    Relation table = component.relations().get(read.relation());
    if (read.negated() || table == null || table.table().isEmpty()) {
      return;
    }
    for (int at = 0; at < read.arguments().size(); at++) {
      if (read.arguments().get(at) instanceof Term.Variable variable && used.contains(variable)) {
        columns.add(table.name() + "." + table.columns().get(at).name());
      }
    }
  }

  private static List<String> statements(CheckedProgram program) {
    return program.source().declarations().stream()
        .filter(declaration -> !(declaration instanceof Declaration.Test))
        .map(Printer::print)
        .toList();
  }

  /** Returns a log of the new program under the old names, unless the old program has its own. */
  private Stream<ReplicatedLog> ifNewlyDeclared(ReplicatedLog log) {
    if (ReplicatedLog.of(before).stream()
        .anyMatch(old -> old.component().equals(log.component()))) {
      return Stream.empty();
    }
    Optional<List<Object>> position = shape(after.component(log.component()), log.position());
    return log.underFormerNames(after)
        .filter(former ->
            before.components().stream()
                .filter(old -> old.name().equals(log.component()) && old.keeps(former.position()))
                .anyMatch(old -> shape(old, former.position()).equals(position)));
  }

  private static Optional<List<Object>> shape(Component component, String name) {
    return Optional.ofNullable(component.relations().get(name))
        .flatMap(relation ->
            relation
                .table()
                .map(table -> List.of(relation.columns(), table.init(), table.register())));
  }

  /** Returns a warning if rules change in replicas whose positions are unknown. */
  public Optional<String> warning() {
    return warning(unpositioned(before), unpositioned(after));
  }

  /** Returns the same warning, given the {@link #unpositioned} components of both programs. */
  public static Optional<String> warning(Map<String, String> before, Map<String, String> after) {
    List<String> changed =
        after.keySet().stream()
            .filter(name -> before.containsKey(name) && !before.get(name).equals(after.get(name)))
            .sorted()
            .toList();
    return changed.isEmpty()
        ? Optional.empty()
        : Optional.of(
            ("the rules change in %s, with several durable instances and no `log position`. If the"
                    + " instances are replicas, one that lags will apply earlier commands under the"
                    + " new rules; see docs/operate/replicas.md")
                .formatted(String.join(" and ", changed)));
  }

  /**
   * Returns a hash of the rules of each component that has several durable instances and no part in
   * a declared log.
   */
  public static SortedMap<String, String> unpositioned(CheckedProgram program) {
    SortedMap<String, String> hashes = new TreeMap<>();
    for (Component component : program.components()) {
      if (program.durable()
          && component.instances() > 1
          && KeptRelations.carried(component.rules()).anyMatch(component::keeps)) {
        hashes.put(component.name(), hash(component, program.arithmetic()));
      }
    }
    for (ReplicatedLog log : ReplicatedLog.of(program)) {
      hashes.remove(log.component());
      log.starts().forEach(start -> hashes.remove(start.component()));
    }
    return hashes;
  }

  private static String hash(Component component, ArithmeticMode arithmetic) {
    SortedSet<String> lines = new TreeSet<>();
    for (CheckedRule rule : component.rules()) {
      rule.written()
          .ifPresent(
              written -> lines.add(Printer.print(TermTree.map(written, RuleChange::withoutName))));
    }
    if (arithmetic == ArithmeticMode.CHECKED
        && component.rules().stream().anyMatch(RuleChange::computes)) {
      lines.add("checked arithmetic");
    }
    component.facts().forEach((name, rows) -> lines.add("fact " + name + rows));
    component
        .relations()
        .forEach(
            (name, relation) -> relation.table().ifPresent(table -> lines.add(line(name, table))));
    return Sha256.hex(String.join("\n", lines), HASH_BYTES);
  }

  private static boolean computes(CheckedRule rule) {
    return TermTree.all(TermTree.of(rule.rule())).stream()
        .anyMatch(term ->
            term instanceof Term.Arithmetic
                || (term instanceof Term.Aggregate sum && sum.kind() == Term.AggregateKind.SUM));
  }

  /** Describes a table. Plans record the hash, so this text must not change. */
  private static String line(String name, Relation.Table table) {
    return "table %sTable[init=%s, register=%s]".formatted(name, table.init(), table.register());
  }

  private static Term withoutName(Term leaf) {
    return leaf instanceof Term.Named named ? new Term.Constant(named.value(), named.span()) : leaf;
  }
}
