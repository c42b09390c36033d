package dev.dedalus.operator.fetch;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.dedalus.crds.resource.PlanResource;
import dev.dedalus.library.LibraryRevision;
import dev.dedalus.operator.build.PlanConfigMap;
import dev.dedalus.plan.ProgramText;
import dev.dedalus.semantics.LibraryFiles;
import dev.dedalus.semantics.check.Checker;
import dev.dedalus.syntax.Parser;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import java.util.Map;
import org.junit.jupiter.api.Test;

class PlanFeaturesTest {
  private static final String NEEDS = ". The plan needs the image of the operator's version for ";

  private static final String RELAY =
      """
      program p;
      request ask(n: int) sharded by n -> done;
      reply done();
      channel tell(n: int) sharded by n;
      service c {
        table seen(n: int) sharded by n;
        tell{n} :~ ask{n}.
        done{}  :~ ask{}.
        seen{n} :+ tell{n}.
      }
      """;

  private static String hint(String program) {
    return hint(program, LibraryRevision.LATEST);
  }

  private static String hint(String program, LibraryRevision revision) {
    ObjectNode plan = JsonNodeFactory.instance.objectNode();
    plan.putObject("parameters");
    plan.putArray("steps");
    plan.put(
        "program",
        ProgramText.of(
            Checker.check(
                    Parser.parse("p.ded", program).program().orElseThrow(),
                    Map.of(),
                    new LibraryFiles(revision))
                .program()
                .orElseThrow()));
    return PlanFeatures.hint(
        new ConfigMapBuilder()
            .withNewMetadata()
            .withName("p")
            .endMetadata()
            .withBinaryData(Map.of(PlanResource.WHOLE_PLAN, PlanConfigMap.pack(plan.toString())))
            .build());
  }

  @Test
  void aProgramOfEarlierReleasesHasNoHint() {
    assertEquals(
        "",
        hint(
            """
            program p;
            function hash(v: int) -> (h: int) pure;
            request ask(id: int) -> told;
            reply told(id: int, n: int);
            component c {
              told@c(id, h) :~ ask(c, id), n in 1..2, h = hash(n).
            }
            """));
  }

  @Test
  void namesEachNewFeature() {
    assertEquals(
        NEEDS
            + "column defaults, empty sets, log position, ranges, renames, replies with rows,"
            + " self::clock, self::failed, self::stopping, set membership, the function length",
        hint(
            """
            program p;
            function length(t: string) -> (n: int) pure;
            request ask(id: int, n: int in 1..9, t: string) -> told;
            reply told(id: int | n: int);
            component c {
              table at(n: int) init (0) keep max(n);
              table sets(s: set<int>, n: int = 0) init ({}, 1);
              log position at;
              renames former to at;
              told@c(id | w) :~ ask(c, id, n, t), sets(s, _), n in s, length(t, n),
                                self::clock(w, _), !self::failed(), !self::stopping().
            }
            """));
  }

  @Test
  void onlyMessagesOfRevision6NeedItsImage() {
    assertEquals(
        NEEDS + "revision 6 of lib/raft, with flow control for messages and timers", hint(RELAY));
    assertEquals(
        NEEDS + "revision 5 of lib/raft, on which replicated components run",
        hint(RELAY, new LibraryRevision(5)));
  }

  @Test
  void namesOnlyTheReplicationOfAReplicatedComponent() {
    assertEquals(
        NEEDS + "revision 5 of lib/raft, on which replicated components run",
        hint(
            """
            program p;
            request put(id: int, n: int) -> stored;
            reply stored(id: int);
            component c replicated survives 1 {
              table data(n: int) key (n);
              data(n)      :+ put(_, _, n).
              stored@c(id) :~ put(c, id, _).
            }
            """));
  }
}
