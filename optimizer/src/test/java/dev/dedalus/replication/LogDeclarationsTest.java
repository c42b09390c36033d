package dev.dedalus.replication;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.library.LibraryRevision;
import dev.dedalus.library.LibrarySources;
import dev.dedalus.library.ProgramLibrary;
import dev.dedalus.placement.Placement;
import dev.dedalus.plan.DurableSchema;
import dev.dedalus.plan.ProgramText;
import dev.dedalus.plan.Programs;
import dev.dedalus.plan.SchemaChange;
import dev.dedalus.semantics.CheckedProgram;
import dev.dedalus.semantics.check.CheckResult;
import dev.dedalus.stored.StoredPlans;
import dev.dedalus.syntax.Diagnostic;
import dev.dedalus.syntax.DiagnosticCode;
import dev.dedalus.value.Row;
import dev.dedalus.value.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class LogDeclarationsTest {
  /** A user's own protocol. Its rules do not matter here. */
  private static final String OWN =
      """
      program own(step: int = 1, fee: int = 0);
      request add(id: int) to all copy;
      component copy[3] {
        table done(index: int) init (0) keep max(index);
        table oldest(index: int) init (0) keep max(index);
        table loading();
        table total(n: int) init (0) keep max(n);
        done(i + 1) :+ add(_, _), done(i), oldest(_), !loading().
        total(n + step) :+ add(_, _), total(n).
        ROLES
      }
      """;

  private static final String ROLES =
      "log position done; log start oldest; log transfer loading; log state total;";

  private static CheckResult check(String text, Map<String, Value> parameters) {
    return Programs.checkOnce(text, parameters, LibraryRevision.LATEST);
  }

  private static CheckedProgram program(String text, Map<String, Value> parameters) {
    CheckResult result = check(text, parameters);
    return result.program().orElseThrow(() -> new AssertionError(result.diagnostics()));
  }

  private static CheckedProgram own(String roles, String parameter, long value) {
    return program(OWN.replace("ROLES", roles), Map.of(parameter, Value.of(value)));
  }

  private static CheckedProgram firstKv() {
    String text = ProgramLibrary.text("kv", LibraryRevision.FIRST).orElseThrow();
    return Programs.checkOnce(text, Map.of(), LibraryRevision.FIRST).program().orElseThrow();
  }

  @Test
  void theDeclarationsSurviveThePlansText() {
    ReplicatedLog expected =
        new ReplicatedLog(
            "copy",
            "done",
            0,
            List.of("loading"),
            List.of(new ReplicatedLog.Start("copy", "oldest", true)),
            List.of("total"));
    CheckedProgram program = program(ProgramText.of(own(ROLES, "step", 1)), Map.of());
    assertEquals(List.of(expected), ReplicatedLog.of(program));
    assertEquals(List.of(), ReplicatedLog.of(program.ephemeral()));
  }

  @ParameterizedTest
  @CsvSource({"kv, 2", "kv, 3", "lock, 3", "log, 3", "sharded-lock, 3"})
  void aReleasedRevisionHasTheLogThatTheLatestDeclares(String name, int revision) {
    List<ReplicatedLog> declared = ReplicatedLog.of(Programs.library(name));
    assertEquals(1, declared.size());
    ReplicatedLog log = declared.getFirst();
    List<String> state = new ArrayList<>(log.state());
    if (name.equals("lock")) {
      // Revision 7 adds this table.
      state.remove("last_second");
    }
    assertEquals(
        List.of(
            new ReplicatedLog(
                log.component(),
                log.position(),
                log.initial(),
                log.transfers(),
                log.starts(),
                state)),
        ReplicatedLog.of(StoredPlans.program(name + "-" + revision)));
  }

  @Test
  void theReleasedRaftHasItsLogUnderTheFormerNames() {
    assertEquals(
        List.of(
            new ReplicatedLog(
                "server",
                "applied",
                0,
                List.of("installing"),
                List.of(new ReplicatedLog.Start("server", "base", true)),
                List.of("data"))),
        ReplicatedLog.of(StoredPlans.program("raft-3")));
  }

  @Test
  void theReplicasOfTheFirstRevisionHaveNoTrimPoint() {
    assertEquals(
        List.of(
            new ReplicatedLog.Start("acceptor", "paxos::base", true),
            new ReplicatedLog.Start("replica", "paxos::log", false)),
        ReplicatedLog.of(firstKv()).getFirst().starts());
  }

  @Test
  void aRenamedCopyOfTheLibraryKeepsItsLog() {
    String renamed =
        ProgramText.of(Programs.library("kv"))
            .replace("paxos::", "mine::my_")
            .replaceAll("\\bacceptor\\b", "voter");
    ReplicatedLog log = ReplicatedLog.of(program(renamed, Map.of())).getFirst();
    assertEquals("mine::my_at", log.position());
    assertTrue(log.start("voter", "mine::my_base").isPresent());
    assertEquals(List.of("data"), log.state());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          log position dome;                     | `dome` is not a table of `copy`
          durable add;                           | `add` is not a table of `copy`
          log position loading;                  | `loading` cannot be the log position
          log start loading;                     | `loading` cannot be the log start
          log position done; log transfer total; | `total` cannot be the log transfer
          log position done, total;              | `copy` already has a log position
          log state total;                       | `copy` has `log state`, but no log position
          """)
  void anInvalidDeclarationIsAnError(String roles, String message) {
    assertEquals(
        List.of(message), messages(OWN.replace("ROLES", roles), DiagnosticCode.TABLE_ROLE));
  }

  private static List<String> messages(String text, DiagnosticCode code) {
    return check(text, Map.of()).diagnostics().stream()
        .filter(found -> found.code() == code)
        .map(Diagnostic::message)
        .toList();
  }

  @ParameterizedTest
  @CsvSource({
    "promised, REVISION_3",
    "accepted, REVISION_3",
    "promised, LATEST",
    "accepted, LATEST",
    "base, LATEST"
  })
  void aKeepsListWithoutConsensusStateIsAWarningAndNoMessageSuggestsDiscard(
      String table, LibrarySources library) {
    String complete =
        library == LibrarySources.LATEST
            ? LibrarySources.REVISION_3.text("kv")
            : ProgramText.of(StoredPlans.program("kv-3"));
    String partial = complete.replaceFirst("(keeps [^{]*)paxos::" + table + ",", "$1");
    assertEquals(List.of(), messages(complete, DiagnosticCode.NOT_KEPT));
    String warning = messages(partial, DiagnosticCode.NOT_KEPT).getFirst();
    assertTrue(warning.startsWith("`acceptor` does not keep `paxos::" + table + "`, "), warning);

    SchemaChange change = SchemaChange.between(schema(complete), schema(partial));
    String refusal = change.refusal(List.of()).orElseThrow();
    assertTrue(
        refusal.contains("acceptor.paxos::" + table) && !refusal.contains("discard"), refusal);
    // Released manifests that list the table continue to work.
    assertEquals(Optional.empty(), change.refusal(List.of("acceptor.paxos::" + table)));
  }

  private static DurableSchema schema(String text) {
    return DurableSchema.of(Placement.asWritten(check(text, Map.of()).program().orElseThrow()));
  }

  @Test
  void replicasMustAgreeWheneverTheProgramChanges() {
    CheckedProgram before = own(ROLES, "step", 1);
    List<ReplicatedLog> logs = ReplicatedLog.of(before);
    assertEquals(
        List.of(), new RuleChange(program(ProgramText.of(before), Map.of()), before).logs());
    for (RuleChange change :
        List.of(
            new RuleChange(before, own(ROLES, "step", 2)),
            new RuleChange(before, own("", "step", 2)),
            new RuleChange(own("", "step", 2), before))) {
      assertEquals(logs, change.logs());
      assertEquals(Optional.empty(), change.warning());
    }
    CheckedProgram kv = Programs.library("kv");
    assertEquals(List.of(), new RuleChange(program(ProgramText.of(kv), Map.of()), kv).logs());
    assertEquals(Optional.empty(), new RuleChange(firstKv(), kv).warning());
  }

  @Test
  void changedRulesWithoutAPositionAreAWarning() {
    CheckedProgram before = own("", "step", 1);
    assertTrue(
        new RuleChange(before, own("", "step", 2))
            .warning()
            .orElseThrow()
            .startsWith("the rules change in copy,"));
    assertEquals(Optional.empty(), new RuleChange(before, own("", "fee", 2)).warning());
    assertEquals(Map.of(), RuleChange.unpositioned(before.ephemeral()));
    assertEquals(
        Map.of(),
        RuleChange.unpositioned(program(ProgramText.of(before).replace("[3]", "[1]"), Map.of())));
  }

  @ParameterizedTest
  @ValueSource(strings = {"2", "3", "latest"})
  void onlyTombstonesAndExpiredLocksMayDiffer(String revision) {
    Function<String, CheckedProgram> library =
        name ->
            revision.equals("latest")
                ? Programs.library(name)
                : StoredPlans.program(name + "-" + revision);
    CollectableRows kv = collectable(library.apply("kv"));
    for (boolean present : List.of(true, false)) {
      assertEquals(
          !present,
          kv.contains(
              "data",
              Row.of(Value.of("k"), Value.of(1), Value.of(""), Value.of(present)),
              Map.of()));
    }
    CollectableRows lock = collectable(library.apply("lock"));
    Map<String, Row> time = Map.of("time", Row.of(Value.of(10)));
    assertTrue(lock.isRegister("time"));
    assertTrue(lock.contains("locks", lock(0, 11), time));
    assertTrue(lock.contains("locks", lock(7, 10), time));
    assertFalse(lock.contains("locks", lock(7, 11), time));
  }

  private static CollectableRows collectable(CheckedProgram program) {
    return new CollectableRows(program, ReplicatedLog.of(program).getFirst());
  }

  private static Row lock(long token, long end) {
    return Row.of(Value.of("k"), Value.of(1), Value.of(token), Value.of(end));
  }
}
