package dev.dedalus.library;

import static java.util.stream.Collectors.toSet;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.dedalus.semantics.CheckedProgram;
import dev.dedalus.semantics.Relation;
import dev.dedalus.stored.StoredPlans;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The relations that Java code looks for exist in new programs and in stored plans. */
@Tag("tier-2")
class RaftSchemaTest {
  static Stream<LibraryRevision> revisions() {
    return IntStream.rangeClosed(4, LibraryRevision.LATEST.number()).mapToObj(LibraryRevision::new);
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
    Stream<CheckedProgram> programs =
        switch (revision.number()) {
          case 4 -> Stream.of("store-4").map(StoredPlans::program);
          case 5 -> Stream.of("store-5", "relay-5").map(StoredPlans::program);
          case 6 -> Stream.of("store-6", "relay-6").map(StoredPlans::program);
          default -> RaftPrograms.all().stream();
        };
    return programs.flatMap(RaftSchemaTest::relations).toList();
  }

  private static Stream<Relation> relations(CheckedProgram program) {
    return Stream.concat(
        program.globals().values().stream(),
        program.components().getFirst().relations().values().stream());
  }
}
