package dev.dedalus.plan;

import dev.dedalus.semantics.Relation;
import dev.dedalus.semantics.RowRules;
import dev.dedalus.semantics.TableMigration;
import dev.dedalus.value.DeclaredType;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * What a migration must know about a durable relation. The operator stores it as text, such as
 * {@code (k: int, v: int default) key (k) keep max(v) renames old}. It omits {@code until} and
 * {@code init}, which only govern how the rows change over time.
 *
 * @param key the key of a register, or the {@code log key}
 * @param keep a register's clause, such as {@code max(v)}
 * @param replacesRows whether the {@code renames} statement has a row after {@code with}
 * @param isResizable whether {@code log resizable} names the relation
 * @param requestKeys for the stored replies of a service, each request's key as {@code put by key};
 *     empty if a release before 0.7 has recorded them
 * @param service present for the table of a service, unless release 4 has recorded it
 */
record DurableDeclaration(
    List<Column> columns,
    Optional<List<String>> key,
    Optional<String> keep,
    Optional<String> formerName,
    boolean replacesRows,
    boolean isResizable,
    List<String> requestKeys,
    Optional<ServiceTable> service) {
  private static final String DEFAULT = " default";
  private static final String SERVICE = "; service ";
  private static final Pattern TEXT =
      Pattern.compile(
          "\\((?<columns>.*?)\\)(?: key \\((?<key>[^()]*)\\)(?: keep (?<keep>\\S+))?)?"
              + "(?: renames (?<former>\\S+)(?<row> with a row)?)?(?<resizable> resizable)?"
              + "(?: for (?<requests>.+))?");

  /**
   * A comma between columns or members. Unlike one within a tuple, it precedes a name and a colon.
   */
  private static final Pattern BETWEEN_COLUMNS = Pattern.compile(", (?=[^ ,{]+: )");

  private static final Pattern ADDRESS = Pattern.compile("\\bnode\\b");

  record Column(String name, String type, boolean hasDefault) {
    static Column parse(String text) {
      int colon = text.indexOf(": ");
      boolean hasDefault = text.endsWith(DEFAULT);
      int end = text.length() - (hasDefault ? DEFAULT.length() : 0);
      return new Column(
          text.substring(0, Math.max(colon, 0)),
          text.substring(colon < 0 ? 0 : colon + 2, end),
          hasDefault);
    }

    @Override
    public String toString() {
      return name + ": " + type;
    }
  }

  static DurableDeclaration of(
      Relation relation,
      Map<String, DeclaredType> declared,
      boolean isResizable,
      List<String> requestKeys,
      Optional<ServiceTable> service) {
    TableMigration migration = TableMigration.of(relation);
    List<String> names = relation.columns().stream().map(Relation.Column::name).toList();
    Optional<Relation.Register> register = relation.table().flatMap(Relation.Table::register);
    return new DurableDeclaration(
        relation.columns().stream()
            .map(one ->
                new Column(
                    one.name(),
                    declared.getOrDefault(one.name(), DeclaredType.of(one.type())).toString(),
                    migration.defaults().containsKey(one.name())))
            .toList(),
        register
            .map(one -> one.key().stream().map(names::get).toList())
            .or(() -> migration.key().map(key -> names.stream().filter(key::contains).toList())),
        register.map(one -> (one.max() ? "max(" : "min(") + names.get(one.value()) + ")"),
        migration.formerName(),
        migration.replacement().isPresent(),
        isResizable,
        requestKeys,
        service);
  }

  /** Reads the output of {@link #text}. Any other text becomes the type of a nameless column. */
  static DurableDeclaration parse(String text) {
    String[] halves = text.split(SERVICE, 2);
    Matcher parts = TEXT.matcher(halves[0]);
    if (!parts.matches()) {
      return new DurableDeclaration(
          List.of(new Column("", text, false)),
          Optional.empty(),
          Optional.empty(),
          Optional.empty(),
          false,
          false,
          List.of(),
          Optional.empty());
    }
    return new DurableDeclaration(
        parseColumns(parts.group("columns")),
        Optional.ofNullable(parts.group("key")).map(key -> split(Pattern.compile(", "), key)),
        Optional.ofNullable(parts.group("keep")),
        Optional.ofNullable(parts.group("former")),
        parts.group("row") != null,
        parts.group("resizable") != null,
        split(Pattern.compile(", "), Objects.requireNonNullElse(parts.group("requests"), "")),
        halves.length == 1 ? Optional.empty() : ServiceTable.parse(halves[1]));
  }

  private static List<Column> parseColumns(String text) {
    List<String> columns = new ArrayList<>();
    int openRecords = 0;
    for (String piece : split(BETWEEN_COLUMNS, text)) {
      columns.add(openRecords > 0 ? columns.removeLast() + ", " + piece : piece);
      openRecords += piece.replace("}", "").length() - piece.replace("{", "").length();
    }
    return columns.stream().map(Column::parse).toList();
  }

  private static List<String> split(Pattern separator, String text) {
    return text.isEmpty() ? List.of() : separator.splitAsStream(text).toList();
  }

  /** Returns the stored form. */
  String text() {
    return columns.stream()
            .map(column -> column + (column.hasDefault() ? DEFAULT : ""))
            .collect(Collectors.joining(", ", "(", ")"))
        + clauses()
        + formerName.map(" renames "::concat).orElse("")
        + (replacesRows ? " with a row" : "")
        + (isResizable ? " resizable" : "")
        + (requestKeys.isEmpty() ? "" : " for " + String.join(", ", requestKeys))
        + service.map(table -> SERVICE + table.json()).orElse("");
  }

  /** Describes the columns and the key. Relations with equal shapes can hold the same rows. */
  String shape() {
    return columns.stream().map(Column::toString).collect(Collectors.joining(", ", "(", ")"))
        + clauses();
  }

  private String clauses() {
    return key.map(names -> " key (" + String.join(", ", names) + ")").orElse("")
        + keep.map(" keep "::concat).orElse("");
  }

  /** Whether a column's values can contain the address of a node. */
  boolean mayHoldAddresses() {
    return columns.stream().anyMatch(column -> ADDRESS.matcher(column.type()).find());
  }

  /** Whether it is a register with at most one row, and without sets. */
  boolean isSingleRow() {
    return keep.isPresent()
        && key.orElseThrow().isEmpty()
        && columns.stream().noneMatch(column -> column.type().matches(".*[<?].*"));
  }

  /**
   * Whether it has a default, a former name, a {@code log key}, or a type that differs from the
   * stored one.
   */
  boolean declaresMigration() {
    return formerName.isPresent()
        || columns.stream().anyMatch(column -> column.type().matches(".*([{?]|list<).*"))
        || (key.isPresent() && keep.isEmpty())
        || columns.stream().anyMatch(Column::hasDefault);
  }

  /** Returns the columns whose names an earlier declaration lacks. */
  List<Column> addedTo(DurableDeclaration before) {
    return columns.stream().filter(column -> !before.names().contains(column.name())).toList();
  }

  /** Whether it differs from an earlier declaration only in new columns, which may join the key. */
  boolean isExtensionOf(DurableDeclaration before) {
    List<Column> retained = new ArrayList<>(columns);
    retained.removeAll(addedTo(before));
    return retained.stream()
            .map(Column::toString)
            .toList()
            .equals(before.columns.stream().map(Column::toString).toList())
        && keep.equals(before.keep)
        && keyAmong(before.names()).equals(before.keyAmong(before.names()));
  }

  private Optional<Set<String>> keyAmong(List<String> names) {
    return key.map(all -> {
      Set<String> among = new HashSet<>(all);
      among.retainAll(names);
      return among;
    });
  }

  /** Returns the index of each column in an earlier declaration, or -1 for a new column. */
  List<Integer> positionsIn(DurableDeclaration before) {
    return names().stream().map(before.names()::indexOf).toList();
  }

  /** Returns the columns that the author has declared. */
  List<Column> ownColumns() {
    return columns.stream()
        .filter(column -> !RowRules.ADDED_COLUMNS.contains(column.name()))
        .toList();
  }

  List<String> names() {
    return columns.stream().map(Column::name).toList();
  }
}
