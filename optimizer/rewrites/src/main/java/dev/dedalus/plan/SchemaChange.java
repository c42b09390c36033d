package dev.dedalus.plan;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * The effect on the durable state of nodes when they switch to another version of their program. A
 * relation retains its rows if its declaration differs at most in a declared rename and in new
 * columns with defaults, or if a {@code converts} statement applies. A new relation starts with its
 * {@code init} rows.
 *
 * @param obstacles one sentence for each reason that makes the switch impossible
 * @param losses a description of each relation whose rows would be lost, by its old name
 * @param remedies how to avoid a loss, for the relations of which that is known
 * @param consensus the tables of either version without whose rows the protocol is unsafe
 * @param resize a change of the numbers of logical nodes, which only a live migration can make
 * @param conversion what the new nodes do with the rows, provided that the losses are accepted
 * @param warnings the effects that an author may not expect
 */
public record SchemaChange(
    List<String> obstacles,
    SortedMap<String, String> losses,
    Map<String, String> remedies,
    Set<String> consensus,
    Optional<PaxosResize> resize,
    Conversion conversion,
    List<String> warnings) {
  /** The change between equal schemas without consensus tables. */
  public static final SchemaChange NONE =
      new SchemaChange(
          List.of(),
          new TreeMap<>(),
          Map.of(),
          Set.of(),
          Optional.empty(),
          Conversion.NONE,
          List.of());

  public SchemaChange {
    obstacles = List.copyOf(obstacles);
    remedies = Map.copyOf(remedies);
    consensus = Set.copyOf(consensus);
    losses = Collections.unmodifiableSortedMap(new TreeMap<>(losses));
  }

  /** Compares two schemas, which may be equal. */
  public static SchemaChange between(DurableSchema before, DurableSchema after) {
    RelationMatching relations = new RelationMatching(before, after);
    Set<String> lost = relations.losses().keySet();
    List<String> obstacles =
        obstacles(before, after, new Conversion(lost, relations.tables(), Optional.empty()));
    Set<String> consensus = new TreeSet<>(before.consensus());
    consensus.addAll(after.consensus());
    lost.stream()
        .filter(name -> after.consensus().contains(relations.successor(name)))
        .forEach(consensus::add);
    Optional<PaxosResize> resize = Optional.empty();
    Optional<String> cloned = Optional.empty();
    boolean addsReplicas = false;
    List<String> changedCounts = changedCounts(before, after);
    // In general, a quorum of the new nodes could miss a value that a quorum of the old has chosen.
    if (!changedCounts.isEmpty()) {
      Optional<LogResize> log = LogResize.between(before, after);
      Optional<PaxosResize> paxos =
          PaxosSchema.of(before).map(schema -> PaxosResize.between(schema, before, after));
      Optional<String> cause =
          log.isPresent()
              ? log.get().obstacle(before, after)
              : paxos.flatMap(change -> change.obstacle(before, after));
      if (cause.isPresent() || (log.isEmpty() && paxos.isEmpty())) {
        obstacles.addFirst(String.join("; ", changedCounts) + cause.map(": "::concat).orElse(""));
      } else if (log.isPresent()) {
        cloned = log.map(LogResize::component);
      } else if (PaxosResize.onlyAddsReplicas(before, after)) {
        addsReplicas = true;
      } else {
        resize = paxos;
      }
    }
    Conversion conversion =
        new Conversion(lost, relations.tables(), cloned, addsReplicas, List.of());
    return new SchemaChange(
        obstacles,
        relations.losses(),
        relations.remedies(),
        consensus,
        resize,
        conversion,
        relations.warnings());
  }

  private static List<String> changedCounts(DurableSchema before, DurableSchema after) {
    List<String> changes = new ArrayList<>();
    before
        .instances()
        .forEach((component, count) -> {
          Integer now = after.instances().getOrDefault(component, count);
          if (!now.equals(count)) {
            changes.add(
                "the number of logical nodes of %s cannot change from %d to %d"
                    .formatted(component, count, now));
          }
        });
    return changes;
  }

  /** Finds the removed components and the changes of sharding that no migration supports. */
  private static List<String> obstacles(
      DurableSchema before, DurableSchema after, Conversion conversion) {
    Set<String> losses = conversion.discard();
    List<String> obstacles = new ArrayList<>();
    for (String component : before.instances().keySet()) {
      if (!after.instances().containsKey(component)) {
        before.relations().keySet().stream()
            .filter(kept -> !losses.contains(kept) && before.mayHoldAddresses(kept))
            .findFirst()
            .ifPresent(kept ->
                obstacles.add(
                    "the component %s cannot be removed, because %s may contain its addresses"
                        .formatted(component, kept)));
      }
    }
    List<String> retained = new ArrayList<>(before.relations().keySet());
    retained.removeAll(losses);
    retained.replaceAll(conversion::newName);
    if (!before.relations().isEmpty()) {
      obstacles.addAll(before.sharding().after(conversion).obstacles(after.sharding(), retained));
    }
    return obstacles;
  }

  /**
   * Why the nodes must not switch to the other version; empty if they may.
   *
   * @param discard the names of relations whose rows may be lost
   */
  public Optional<String> refusal(Collection<String> discard) {
    if (!obstacles.isEmpty()) {
      return Optional.of(String.join("; ", obstacles));
    }
    SortedMap<String, String> lost = new TreeMap<>(losses);
    lost.keySet().removeAll(discard);
    if (!Collections.disjoint(lost.keySet(), consensus)) {
      lost.keySet().retainAll(consensus);
      return Optional.of(
          "the rows of "
              + String.join("; ", lost.values())
              + " would be lost, and the protocol needs them to protect acknowledged writes; keep these"
              + " tables durable with their current column types, or copy the data to a new protocol"
              + remedies(lost.keySet()));
    }
    return lost.isEmpty()
        ? Optional.empty()
        : Optional.of(
            "the rows of "
                + String.join("; ", lost.values())
                + " would be lost"
                + remedies(lost.keySet())
                + "; spec.plan.discard: ["
                + String.join(", ", lost.keySet())
                + "] allows the loss");
  }

  /**
   * Returns the entries of {@code discard} that this change uses up.
   *
   * @param changesProgram whether deadlines can have changed, whose entries name a column
   */
  public List<String> uses(Collection<String> discard, boolean changesProgram) {
    return discard.stream()
        .filter(entry ->
            losses.containsKey(entry)
                || (changesProgram && entry.indexOf('.') != entry.lastIndexOf('.')))
        .toList();
  }

  /** Returns the remedies for some losses, each after a semicolon. */
  private String remedies(Collection<String> lost) {
    return lost.stream()
        .filter(remedies::containsKey)
        .map(name -> "; " + remedies.get(name))
        .collect(Collectors.joining());
  }

  /**
   * Why a backup must not be restored into the other version; empty if it may. A restore compares
   * only the names and column types of relations, and only if they have rows. That is not enough
   * for a table with a default, a former name or a {@code log key}.
   */
  public static Optional<String> restoreRefusal(DurableSchema before, DurableSchema after) {
    RelationMatching relations = new RelationMatching(before, after);
    return relations.losses().entrySet().stream()
        .filter(loss -> relations.declaresMigration(loss.getKey()))
        .findFirst()
        .map(loss ->
            "the rows of %s cannot be converted; %s"
                .formatted(
                    loss.getValue(),
                    relations
                        .remedies()
                        .getOrDefault(loss.getKey(), "restore with the backup's declaration")));
  }
}
