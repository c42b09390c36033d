package dev.dedalus.library;

import static java.util.stream.Collectors.toSet;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.dedalus.semantics.CheckedProgram;
import dev.dedalus.semantics.Relation;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The relations that Java code looks for exist in the programs of every revision. */
@Tag("tier-2")
class RaftSchemaTest {
  static Stream<LibraryRevision> revisions() {
    return Stream.of(LibraryRevision.LATEST);
  }

  @ParameterizedTest
  @MethodSource("revisions")
  void aRevisionHasItsRelationsWithTheirArities(LibraryRevision revision) {
    List<Relation> relations = relations(revision);
    Map<RaftSchema, Set<Integer>> expected = new EnumMap<>(RaftSchema.class);
    Map<RaftSchema, Set<Integer>> found = new EnumMap<>(RaftSchema.class);
    for (RaftSchema known : RaftSchema.values()) {
      expected.put(known, known.isIn(revision) ? Set.of(known.arity()) : Set.of());
      found.put(
          known,
          relations.stream()
              .filter(one -> one.name().equals(known.qualified()))
              .map(one -> one.columns().size())
              .collect(toSet()));
    }

    assertEquals(expected, found);
  }

  @ParameterizedTest
  @MethodSource("revisions")
  void theExpansionHasCopiesInEachRole(LibraryRevision revision) {
    List<Relation> relations = relations(revision);
    List<RaftSchema.Role> missing =
        Stream.of(RaftSchema.Role.values())
            .filter(role -> relations.stream().noneMatch(one -> one.name().startsWith(role.of(""))))
            .toList();

    assertEquals(revision.number() >= 5 ? List.of() : List.of(RaftSchema.Role.SEND), missing);
  }

  @Test
  void aRelationOfTheLibraryIsNoCopy() {
    assertFalse(RaftSchema.Role.isCopy(RaftSchema.READER.qualified()));
  }

  private static List<Relation> relations(LibraryRevision revision) {
    return RaftPrograms.all().stream().flatMap(RaftSchemaTest::relations).toList();
  }

  private static Stream<Relation> relations(CheckedProgram program) {
    return Stream.concat(
        program.globals().values().stream(),
        program.components().getFirst().relations().values().stream());
  }
}
