package dev.dedalus.analysis;

import dev.dedalus.placement.Placement;
import dev.dedalus.semantics.GeneratedNames;
import dev.dedalus.semantics.Relation;
import java.util.Optional;

/**
 * A relation whose facts come from rules or from {@code init}, so that the program determines its
 * dependencies.
 *
 * @param component the component whose rules derive the relation; empty for a channel
 */
record DerivedRelation(String component, String relation) implements Comparable<DerivedRelation> {
  /**
   * Resolves a name inside a component. The result is empty for requests, replies, built-in
   * relations and the generated relations that record which rows are no longer {@code new}.
   */
  static Optional<DerivedRelation> of(Placement placement, String component, String name) {
    return placement
        .relation(component, name)
        .filter(relation -> !name.endsWith(GeneratedNames.SEEN))
        .flatMap(relation ->
            switch (relation.kind()) {
              case CHANNEL -> Optional.of(new DerivedRelation("", name));
              case LOCAL, TIMER -> Optional.of(new DerivedRelation(component, name));
              case REQUEST,
                  REPLY,
                  CLOCK,
                  SIGNAL,
                  FACT,
                  COMPONENT,
                  SELF,
                  ORDINAL,
                  SHARD,
                  SHARD_COUNT,
                  GENERATION,
                  INCARNATION ->
                  Optional.empty();
            });
  }

  /** The declaration of the relation. */
  Optional<Relation> declared(Placement placement) {
    return component.isEmpty()
        ? placement.parts().stream()
            .flatMap(part -> placement.relation(part.component(), relation).stream())
            .filter(known -> known.kind() == Relation.Kind.CHANNEL)
            .findFirst()
        : placement.relation(component, relation);
  }

  @Override
  public int compareTo(DerivedRelation other) {
    int order = component.compareTo(other.component);
    return order != 0 ? order : relation.compareTo(other.relation);
  }
}
