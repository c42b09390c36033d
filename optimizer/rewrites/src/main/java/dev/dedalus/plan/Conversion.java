package dev.dedalus.plan;

import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * What happens to stored rows on their way to the nodes of another program. Every migration and
 * restore applies one, which {@link SchemaChange} derives. Other relations pass unchanged.
 *
 * @param discard the relations whose rows are dropped, as {@code component.relation}
 * @param tables the relations that get another name or other columns, by their old qualified name
 * @param cloned the component whose number of logical nodes changes, and all of whose new nodes
 *     start from the rows of its first old node (docs/internals/migration.md#changing-f)
 * @param addsReplicas whether a Paxos group gets more replicas, which start empty. Only the sender
 *     of the rows knows this.
 * @param deadlines those that must not be due in any row; see {@link ChangedDeadlines}
 */
public record Conversion(
    Set<String> discard,
    SortedMap<String, Table> tables,
    Optional<String> cloned,
    boolean addsReplicas,
    List<Deadline> deadlines) {
  /** The conversion that changes nothing. */
  public static final Conversion NONE = new Conversion(Set.of(), new TreeMap<>(), Optional.empty());

  /**
   * The table that receives the rows of a relation.
   *
   * @param name its name within the component
   * @param columns for each of its columns, the index in the old rows, or -1 for its default; empty
   *     if the row of its {@code renames} statement replaces the old rows
   * @param statement the number of the table's {@code converts} statement that computes the columns
   *     with -1 instead
   */
  public record Table(String name, Optional<List<Integer>> columns, OptionalInt statement) {
    public Table {
      columns = columns.map(List::copyOf);
    }

    /** Creates a table that no {@code converts} statement fills. */
    public Table(String name, Optional<List<Integer>> columns) {
      this(name, columns, OptionalInt.empty());
    }
  }

  /**
   * A column of {@code expires at} or {@code fires at} that the new program adds or computes.
   *
   * @param relation the old qualified name of its table
   * @param column its name in the new table
   * @param former the index of the deadline that the old rows had, or -1
   */
  public record Deadline(String relation, String column, int former) {
    /** A deadline counts as due this long before its time. */
    public static final long MARGIN_MILLIS = 60_000;

    /** Returns the entry of {@code spec.plan.discard} that accepts due rows. */
    public String name() {
      return relation + "." + column;
    }
  }

  /** Creates a conversion that adds no empty replica and checks no deadline. */
  public Conversion(Set<String> discard, SortedMap<String, Table> tables, Optional<String> cloned) {
    this(discard, tables, cloned, false, List.of());
  }

  public Conversion {
    deadlines = List.copyOf(deadlines);
    discard = Set.copyOf(discard);
    tables = Collections.unmodifiableSortedMap(new TreeMap<>(tables));
  }

  /** Returns the qualified name that a relation has afterwards. */
  public String newName(String relation) {
    Table table = tables.get(relation);
    return table == null ? relation : DurableSchema.sibling(relation, table.name());
  }
}
