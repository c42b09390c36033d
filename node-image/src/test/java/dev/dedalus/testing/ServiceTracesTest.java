package dev.dedalus.testing;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.dedalus.placement.Placement;
import dev.dedalus.semantics.CheckedProgram;
import dev.dedalus.semantics.ScriptedTest;
import dev.dedalus.semantics.check.Checker;
import dev.dedalus.trace.ExplainedRun;
import dev.dedalus.trace.RecordedRun;
import dev.dedalus.trace.TraceHeading;
import dev.dedalus.trace.TraceJson;
import java.io.IOException;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A trace names the origin of the messages that neither a rule nor a client has sent. */
class ServiceTracesTest {
  private final CheckedProgram program =
      Tested.program(
          """
          program p;
          request put(k: int) sharded by k -> done;
          request get(k: int) sharded by k -> found, otherwise missing;
          reply done(); reply found(); reply missing();
          channel copy(k: int) sharded by k;
          service s survives 1 {
            table items(k: int) key (k) check k > 0 sharded by k;
            table alarms(k: int, due: int) key (k) fires at due sharded by k;
            items{k} :+ put{k}.
            alarms{k, due: t + 10} :+ put{k}, now(t).
            done{} :~ put{}.
            copy{k: 2} :~ fired alarms{}.
            items{k} :+ copy{k}.
            found{} :~ get{k}, items{k}.
          }
          test t { get(1); put(0); put(1); wait 1s; get(1);
            eventually copied() :- s::items{k: 2}. }
          """);
  private final Placement placement = Placement.asWritten(program);
  private final ScriptedTest test = Checker.tests(program).getFirst();

  @Test
  void oneNodeHasDefaultRepliesFailuresTimersAndMessages() throws IOException {
    JsonNode trace = json(TestRunner.record(placement, test, 1));

    assertEquals(Set.of(), relations(trace, "unknown"));
    assertEquals(Set.of("get", "put"), relations(trace, "request"));
    assertEquals(Set.of("missing", "reject"), relations(trace, "built_in"));
    assertEquals(Set.of("fired alarms"), relations(trace, "timer"));
    assertTrue(relations(trace, "rule").contains("copy"));
  }

  @Test
  @Tag("slow-simulation")
  void serversHearFromTheirRouter() throws IOException {
    JsonNode trace = json(Explorer.recordSeed(placement, test, 1));

    assertEquals(Set.of(), relations(trace, "unknown"));
    assertTrue(relations(trace, "built_in").contains("raft::poll_status"));
  }

  private static JsonNode json(RecordedRun run) throws IOException {
    TraceHeading heading = new TraceHeading("t", Optional.empty(), "");
    return new ObjectMapper().readTree(TraceJson.of(ExplainedRun.of(run), heading));
  }

  private static Set<String> relations(JsonNode trace, String origin) {
    Set<String> relations = new TreeSet<>();
    for (JsonNode fact : trace.findParents("origin")) {
      if (fact.path("origin").asText().equals(origin)) {
        relations.add(fact.path("text").asText().split("[@(]", 2)[0]);
      }
    }
    return relations;
  }
}
