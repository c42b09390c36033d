package dev.dedalus.certificate;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.certificate.sharding.KeyLocality;
import dev.dedalus.certificate.sharding.SharedStateException;
import dev.dedalus.placement.Placement;
import dev.dedalus.plan.PlanFormatException;
import dev.dedalus.plan.PlanJson;
import dev.dedalus.plan.PricelessPlan;
import dev.dedalus.plan.ProgramText;
import dev.dedalus.plan.Programs;
import dev.dedalus.plan.Replay;
import dev.dedalus.rewrite.AppliedStep;
import dev.dedalus.rewrite.Evidence;
import dev.dedalus.rewrite.Step;
import dev.dedalus.semantics.CheckedProgram;
import dev.dedalus.semantics.LibraryFiles;
import dev.dedalus.semantics.ReplicatedService;
import dev.dedalus.semantics.check.CheckResult;
import dev.dedalus.semantics.check.Checker;
import dev.dedalus.semantics.replicated.Expansion;
import dev.dedalus.semantics.replicated.ExpansionProof;
import dev.dedalus.semantics.replicated.ShardingCases;
import dev.dedalus.semantics.replicated.ShardingProof;
import dev.dedalus.semantics.replicated.UnprovedServices;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.SequencedMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * The sharding proof of a replicated component, as plans state it and as both provers repeat it.
 */
class ShardingCertificateTest {

  private static final Step SHARDING = Step.sharding(4);

  private static final CheckedProgram SERVICE =
      Programs.checked(
          ShardingCases.program(
              """
              size(k, count(o)) :- data(k, o, _).
              mine(n, k)        :- get(_, _, k, _), size(k, n).
              value@c(id, n)    :~ get(c, id, _, _), mine(n, k), !data(k, "x", _).
              """));

  @Test
  void aPlanStatesTheKeyColumnsAndIsReadWithoutTheSource() throws PlanFormatException {
    Replay replay = sharded();
    Map<String, List<String>> claims = replay.steps().getFirst().evidence().claims();
    assertEquals(List.of("size(#1)"), claims.get("viewKeys"));
    assertEquals(
        List.of(
            "get: raft::read::get(#4)", "get: raft::read::mine(#3)", "put: raft::command::put(#3)"),
        claims.get("eventKeys"));

    String json = PricelessPlan.json(replay.steps(), replay.placement());
    assertEquals(json, PlanJson.write(PlanJson.read(json)));
  }

  @Test
  void refusesOtherEvidence() {
    Replay replay = sharded();
    for (Map.Entry<String, List<String>> forged :
        List.of(
            Map.entry("viewKeys", List.of("size(#2)")),
            Map.entry("eventKeys", List.<String>of()))) {
      SequencedMap<String, List<String>> claims =
          new LinkedHashMap<>(replay.steps().getFirst().evidence().claims());
      claims.put(forged.getKey(), forged.getValue());
      assertEquals("evidence", failure(claims, replay.placement()).condition());
      claims.remove(forged.getKey());
      assertEquals("evidence", failure(claims, replay.placement()).condition());
    }
  }

  @Test
  void refusesAnEditedProgramWithTheOriginalEvidence() {
    CheckedProgram edited = edited("raft::write::data(k, o, n)", "raft::write::data(o, k, n)");
    List<AppliedStep> steps = sharded().steps();
    Placement placement = Placement.asWritten(edited).withShards(SHARDING.shards());
    assertEquals("proof", failure(steps.getFirst().evidence().claims(), placement).condition());
    String json = PricelessPlan.json(steps, placement);
    String message =
        String.valueOf(
            assertThrows(PlanFormatException.class, () -> PlanJson.read(json)).getMessage());
    assertTrue(message.contains("request `put` can write rows of other keys in `data`"), message);
  }

  @Test
  void bothProversRefuseEditsThatNoSourceProduces() {
    String view = "size(k, count(o)) :- data(k, o, _, _, _)";
    Map.of(
            "raft::read::mine(raft::q, n, k), ",
            "raft::read::mine(_, n, k), ",
            view,
            view + ", raft::last_applied(_)",
            view + ".",
            view + ". size(k, n) :+ size(k, n).",
            "raft::server(r) :- store(r)",
            "raft::server(r) :- store(r), size(_, _)",
            "log state",
            "done@c(id) :~ put(c, id, _, _, o, _), data(o, _, _, _, _). log state",
            "until raft::stale::data(key, other)",
            "until raft::stale::data(_, other)",
            ":- raft::command::put(_, _, k, o, n)",
            ":- raft::command::put(_, _, k, _, n), raft::read::get(_, _, _, _, o)")
        .forEach((old, edit) -> assertEquals(Optional.empty(), evidence(edited(old, edit)), edit));
  }

  @Test
  void aFunctionThatFailsAReadMustSeeOnlyRowsOfItsKey() {
    String guard =
        """
        raft::told(q, -1) :- raft::read::get(q, _, _, k, _), data(%s, o, _, _, _), self::throws::hash(o, 1).
        log state\
        """;
    String text =
        ProgramText.of(SERVICE) + "function self::throws::hash(v: string) -> (h: int) pure;";
    assertTrue(
        evidence(Programs.checked(text.replace("log state", guard.formatted("k")))).isPresent());
    CheckedProgram foreign = Programs.checked(text.replace("log state", guard.formatted("_")));
    assertEquals(Optional.empty(), evidence(foreign));
    assertEquals(1, ExpansionProof.of(foreign).faults().size());
  }

  @Test
  void allProversAgreeOnSomeMutants() {
    agreeOnMutants(12);
  }

  @Test
  @Tag("slow-rewrites")
  void allProversAgreeOnEveryCaseAndManyMutants() {
    ShardingCases.INDEPENDENT.forEach(rules -> assertEquals(Optional.of(true), verdict(rules)));
    ShardingCases.SHARED.forEach(wrong -> assertEquals(Optional.of(false), verdict(wrong.rules())));
    agreeOnMutants(Integer.getInteger("mutants", 1500));
  }

  /** Mutants with other errors do not count. */
  private static void agreeOnMutants(int count) {
    Random random = new Random(count);
    int proved = 0;
    for (int done = 0; done < count; ) {
      Optional<Boolean> verdict = verdict(ShardingCases.mutant(random));
      done += verdict.isPresent() ? 1 : 0;
      proved += verdict.orElse(false) ? 1 : 0;
    }
    assertTrue(proved > count / 10 && proved < count - count / 10, proved + " were proved");
  }

  /** Whether all three proofs hold, or none; empty if the service has another error. */
  private static Optional<Boolean> verdict(String rules) {
    Optional<ReplicatedService> service = UnprovedServices.of(ShardingCases.program(rules));
    return service.map(unproved -> {
      CheckResult checked =
          Checker.check(Expansion.of(unproved, 0).orElseThrow(), Map.of(), new LibraryFiles());
      CheckedProgram expansion =
          checked.program().orElseThrow(() -> new AssertionError(rules + checked.diagnostics()));
      boolean holds = ShardingProof.check(unproved).isEmpty();
      assertEquals(holds, evidence(expansion).isPresent(), rules);
      return holds;
    });
  }

  /** The evidence of both proofs of an expansion, which must agree; empty if they fail. */
  private static Optional<Map<String, List<String>>> evidence(CheckedProgram expansion) {
    ExpansionProof proof = ExpansionProof.of(expansion);
    try {
      Map<String, List<String>> evidence = KeyLocality.prove(expansion);
      assertEquals(List.of(), proof.faults());
      assertEquals(Map.of("viewKeys", proof.views(), "eventKeys", proof.events()), evidence);
      return Optional.of(evidence);
    } catch (SharedStateException shared) {
      assertTrue(!proof.faults().isEmpty(), shared::getMessage);
      return Optional.empty();
    }
  }

  private static Replay sharded() {
    return assertInstanceOf(Replay.Followed.class, Replay.of(SERVICE, List.of(SHARDING))).replay();
  }

  private static CheckedProgram edited(String old, String replacement) {
    String text = ProgramText.of(SERVICE);
    assertTrue(text.contains(old), old);
    return Programs.checked(text.replace(old, replacement));
  }

  private static Certificate.Fails failure(
      SequencedMap<String, List<String>> claims, Placement placement) {
    String json =
        PricelessPlan.json(List.of(new AppliedStep(SHARDING, new Evidence(claims))), placement);
    return assertInstanceOf(Certificate.Fails.class, CertificateChecker.check(json));
  }
}
