package dev.dedalus.plan;

import dev.dedalus.semantics.RowRules;
import dev.dedalus.semantics.contract.RouterProtocol;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Finds the relation of a new schema that takes over the rows of each relation of an old one. */
final class RelationMatching {
  private final DurableSchema before;
  private final DurableSchema after;
  private final long nowMillis = System.currentTimeMillis();
  private final Map<String, String> renames = new HashMap<>();
  private final SortedMap<String, Conversion.Table> tables = new TreeMap<>();
  private final SortedMap<String, String> losses = new TreeMap<>();
  private final Map<String, String> remedies = new HashMap<>();
  private final List<String> warnings = new ArrayList<>();

  RelationMatching(DurableSchema before, DurableSchema after) {
    this.before = before;
    this.after = after;
    for (String name : after.relations().keySet()) {
      if (!before.relations().containsKey(name)) {
        after
            .declaration(name)
            .formerName()
            .ifPresent(former -> renames.put(DurableSchema.sibling(name, former), name));
        for (ServiceTable.Source source : sources(after.declaration(name))) {
          String former = DurableSchema.sibling(name, source.table());
          if (before.relations().containsKey(former)
              && (fits(source, former) || !renames.containsKey(former))) {
            renames.put(former, name);
          }
        }
      }
    }
    before.relations().keySet().forEach(this::match);
  }

  private static List<ServiceTable.Source> sources(DurableDeclaration table) {
    return table.service().map(ServiceTable::sources).orElse(List.of());
  }

  private boolean fits(ServiceTable.Source source, String name) {
    return name.equals(DurableSchema.sibling(name, source.table()))
        && source
            .columns()
            .equals(before.declaration(name).columns().stream().map(String::valueOf).toList());
  }

  private void match(String name) {
    Optional<Conversion.Table> rekeyed = KeyedReplies.rekeyed(name, before, after);
    if (rekeyed.isPresent()) {
      tables.put(name, rekeyed.get());
      return;
    }
    DurableDeclaration old = before.declaration(name);
    String successor = successor(name);
    if (!after.relations().containsKey(successor)) {
      losses.put(name, name + old.shape());
      return;
    }
    DurableDeclaration now = after.declaration(successor);
    List<ServiceTable.Source> sources = sources(now);
    OptionalInt statement =
        IntStream.range(0, sources.size()).filter(i -> fits(sources.get(i), name)).findFirst();
    if (renames.keySet().stream()
            .filter(former -> before.relations().containsKey(former))
            .map(this::successor)
            .filter(successor::equals)
            .count()
        > 1) {
      lose(
          name,
          "several stored tables would fill "
              + successor
              + ", so keep only one `converts` or `renames` for it");
    } else if (statement.isPresent()) {
      convert(name, old, now, statement.getAsInt());
    } else if (renames.containsKey(name) || !now.shape().equals(old.shape())) {
      extend(name, old, now);
    }
    if (!losses.containsKey(name) && old.service().isPresent() && now.service().isPresent()) {
      warn(name, old.service().get(), now.service().get());
    }
  }

  private void extend(String name, DurableDeclaration old, DurableDeclaration now) {
    boolean isRenamed =
        renames.containsKey(name) && now.formerName().equals(Optional.of(local(name)));
    String table = local(successor(name));
    List<DurableDeclaration.Column> added = now.addedTo(old);
    Optional<DurableDeclaration.Column> unfilled =
        added.stream().filter(column -> !column.hasDefault()).findFirst();
    boolean fits =
        now.isExtensionOf(old) && (isRenamed || (!added.isEmpty() && !renames.containsKey(name)));
    if (isRenamed && now.replacesRows()) {
      tables.put(name, new Conversion.Table(table, Optional.empty()));
    } else if (fits && unfilled.isEmpty()) {
      long deadline =
          now.service()
              .filter(one -> !old.names().contains(one.deadline()))
              .map(ServiceTable::defaultDeadline)
              .orElse(ServiceTable.NEVER);
      retain(name, new Conversion.Table(table, Optional.of(now.positionsIn(old))), deadline);
    } else if (fits && !unfilled.orElseThrow().name().startsWith("#")) {
      // The columns of an undeclared relation have numbers for names, and no defaults.
      lose(
          name,
          "to retain the rows, add a default to the new column, as in `%s = VALUE`"
              .formatted(unfilled.orElseThrow()));
    } else {
      boolean canConvert =
          now.service().isPresent()
              && old.names().containsAll(RowRules.ADDED_COLUMNS)
              && !old.columns().toString().equals(now.columns().toString());
      lose(
          name,
          canConvert
              ? "to retain the rows, add `" + proposal(name, old, now) + "` to the `service`"
              : "");
    }
  }

  /**
   * Returns a {@code converts} statement, with {@code VALUE} for each column that the old rows
   * lack.
   */
  private String proposal(String name, DurableDeclaration old, DurableDeclaration now) {
    // The compiler extends the statement for a channel or a table of timers to its letters.
    List<String> stored =
        old.ownColumns().stream()
            .map(String::valueOf)
            .filter(one -> !one.startsWith("raft_"))
            .toList();
    return "converts %s(%s) to %s{%s};"
        .formatted(
            local(name).replace(RouterProtocol.LETTERS, ""),
            String.join(", ", stored),
            local(successor(name)).replace(RouterProtocol.LETTERS, ""),
            now.ownColumns().stream()
                .filter(one -> !one.name().startsWith("raft_"))
                .map(one -> one.name() + (stored.contains(one.toString()) ? "" : ": VALUE"))
                .collect(Collectors.joining(", ")));
  }

  /** Rows are converted one by one, so different rows must keep different keys. */
  private void convert(String name, DurableDeclaration old, DurableDeclaration now, int statement) {
    ServiceTable.Source source = sources(now).get(statement);
    List<Integer> kept =
        now.key().orElse(List.of()).stream()
            .map(column -> source.copied().get(now.names().indexOf(column)))
            .toList();
    old.key().orElse(old.names()).stream()
        .filter(column -> !kept.contains(old.names().indexOf(column)))
        .findFirst()
        .ifPresentOrElse(
            column ->
                lose(
                    name,
                    "to retain the rows, `converts` must copy the key column `"
                        + column
                        + "` unchanged into the new key"),
            () ->
                retain(
                    name,
                    new Conversion.Table(
                        local(successor(name)),
                        Optional.of(source.copied()),
                        OptionalInt.of(statement)),
                    source.deadline()));
  }

  private void retain(String name, Conversion.Table table, long deadlineMillis) {
    if (deadlineMillis <= nowMillis) {
      lose(
          name,
          "every stored row would get the deadline "
              + deadlineMillis
              + " and expire; give them a future time, in milliseconds since 1970");
    } else {
      tables.put(name, table);
    }
  }

  private void lose(String name, String remedy) {
    losses.put(
        name,
        name
            + before.declaration(name).shape()
            + ", now "
            + successor(name)
            + after.declaration(successor(name)).shape());
    if (!remedy.isEmpty()) {
      remedies.put(name, remedy);
    }
  }

  private void warn(String name, ServiceTable old, ServiceTable now) {
    if (!old.init().equals(now.init())) {
      warnings.add(
          "the changed `init` of "
              + successor(name)
              + " is ignored, because the table keeps its stored rows;"
              + " use `fact` for rows that belong to the program");
    }
    if (!now.deadline().isEmpty() && !now.deadline().equals(old.deadline())) {
      warnings.add(
          "the stored rows of %s now expire at `%s`".formatted(successor(name), now.deadline()));
    }
  }

  private static String local(String name) {
    return name.substring(name.indexOf('.') + 1);
  }

  /** Returns {@link SchemaChange#warnings}. */
  List<String> warnings() {
    return warnings;
  }

  /** Returns the qualified name under which the new schema would have an old relation. */
  String successor(String name) {
    return renames.getOrDefault(name, name);
  }

  /** Whether both schemas have a relation, and one declares how it migrates. */
  boolean declaresMigration(String name) {
    return after.relations().containsKey(successor(name))
        && (before.declaration(name).declaresMigration()
            || after.declaration(successor(name)).declaresMigration());
  }

  /** Returns {@link Conversion#tables}. */
  SortedMap<String, Conversion.Table> tables() {
    return tables;
  }

  /** Returns {@link SchemaChange#losses}. */
  SortedMap<String, String> losses() {
    return losses;
  }

  /** Returns {@link SchemaChange#remedies}. */
  Map<String, String> remedies() {
    return remedies;
  }
}
