package dev.dedalus.library;

import static dev.dedalus.library.PaxosCluster.proposer;
import static dev.dedalus.library.PaxosCluster.replica;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.faults.RetryingClient;
import dev.dedalus.history.Seeds;
import dev.dedalus.history.TestSeeds;
import dev.dedalus.placement.Placement;
import dev.dedalus.semantics.ScriptedTest;
import dev.dedalus.semantics.check.Checker;
import dev.dedalus.simulation.network.StepFunctionCache;
import dev.dedalus.testing.TestResult;
import dev.dedalus.testing.TestRunner;
import dev.dedalus.value.Value.NodeValue;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The lock service in simulated networks, as written and with votes counted elsewhere. */
@Order(7)
class LockServiceTest {
  private static final TestSeeds SEEDS = TestSeeds.of("library", 0, 25).withQuickCount(6);
  private static final int HOUR = 3600;
  private static final Pattern ACQUIRED = Pattern.compile("acquired\\(\\d+, (\\d+)\\)");

  @Test
  @Tag("slow-simulation")
  void allSeeds() {
    for (Seeds seeds : SEEDS.slow()) {
      aLockIsHeldByOneUntilItIsReleased(seeds);
      aLockEndsByItself(PaxosPlacements.compiled("lock"), seeds);
      ofManyOneGetsIt(seeds);
    }
  }

  @Test
  void aLockIsHeldByOneUntilItIsReleased() {
    aLockIsHeldByOneUntilItIsReleased(SEEDS.quick());
  }

  private void aLockIsHeldByOneUntilItIsReleased(Seeds seeds) {
    for (StepFunctionCache functions : PaxosPlacements.compiled("lock")) {
      for (long seed : seeds) {
        RetryingClient service = PaxosCluster.contested(functions, seed).session(1);
        int first = token(service.call(1, "acquire", "a", HOUR));
        assertEquals("busy(2)", service.call(2, "acquire", "a", HOUR));
        int other = token(service.call(3, "acquire", "b", HOUR));
        assertTrue(other > first);
        assertEquals("lost(4)", service.call(4, "release", "a", other));
        assertEquals("renewed(5)", service.call(5, "renew", "a", first, HOUR));
        assertEquals("released(6)", service.call(6, "release", "a", first));
        assertEquals("lost(7)", service.call(7, "renew", "a", first, HOUR));
        assertEquals("lost(8)", service.call(8, "release", "a", first));
        assertTrue(token(service.call(9, "acquire", "a", HOUR)) > other);
      }
    }
  }

  /**
   * While proposers quarrel about who leads, no second of a leader's becomes a command: so time
   * passes in pieces, with quiet between them.
   */
  @Test
  void aLockEndsByItself() {
    aLockEndsByItself(PaxosPlacements.compiled("lock").subList(0, 1), SEEDS.quick());
  }

  private void aLockEndsByItself(List<StepFunctionCache> placements, Seeds seeds) {
    for (StepFunctionCache functions : placements) {
      for (long seed : seeds) {
        PaxosCluster cluster = PaxosCluster.contested(functions, seed);
        RetryingClient service = cluster.session(1);
        int first = token(service.call(1, "acquire", "a", 2));
        for (int quiet = 0; quiet < 20; quiet++) {
          cluster.network().armTimers(10);
          cluster.deliver();
        }
        int second = token(service.call(2, "acquire", "a", HOUR));
        assertTrue(second > first, "seed " + seed);
        assertEquals("lost(3)", service.call(3, "renew", "a", first, HOUR));
        assertEquals("lost(4)", service.call(4, "release", "a", first));
        assertEquals("busy(5)", service.call(5, "acquire", "a", HOUR));
      }
    }
  }

  /** Everything at once, while proposers quarrel: one gets it, and replicas agree who. */
  @Test
  void ofManyOneGetsIt() {
    ofManyOneGetsIt(SEEDS.quick());
  }

  private void ofManyOneGetsIt(Seeds seeds) {
    for (StepFunctionCache functions : PaxosPlacements.compiled("lock")) {
      Set<String> winners = new TreeSet<>();
      for (long seed : seeds) {
        PaxosCluster service = PaxosCluster.contested(functions, seed);
        for (int client = 1; client <= 4; client++) {
          NodeValue proposer = PaxosCluster.proposer((int) ((client + seed) & 1));
          service.session(client).via(proposer).submit(1, "acquire", "a", HOUR);
        }
        service.deliver();
        List<String> acquired = new ArrayList<>();
        service
            .answers()
            .forEach((request, reply) -> {
              if (reply.startsWith("acquired")) {
                acquired.add(request);
              }
            });
        assertEquals(4, service.answers().size(), "seed " + seed);
        assertEquals(1, acquired.size(), "seed " + seed + acquired);
        assertEquals(
            service.retained(replica(0), "locks"),
            service.retained(replica(1), "locks"),
            "seed " + seed);
        winners.addAll(acquired);
      }
      if (seeds.isFixed()) {
        assertTrue(winners.size() > 1, "always " + winners);
      }
    }
  }

  @Test
  void extremeLeasesAreRejectedOrNeverExpire() {
    RetryingClient service = PaxosCluster.contested("lock", 1).session(1);
    assertTrue(service.call(1, "acquire", "a", -1).contains("invalid"));
    assertTrue(service.call(2, "acquire", "a", Long.MIN_VALUE).contains("invalid"));
    int token = token(service.call(3, "acquire", "a", Long.MAX_VALUE));
    assertEquals("busy(4)", service.call(4, "acquire", "a", 1));
    assertTrue(service.call(5, "renew", "a", token, -1).contains("invalid"));
    assertEquals("renewed(6)", service.call(6, "renew", "a", token, Long.MAX_VALUE));
    assertEquals("busy(7)", service.call(7, "acquire", "a", 1));
  }

  @Test
  void aRetryThroughARestartedProposerGetsTheSameToken() {
    PaxosCluster cluster = PaxosCluster.contested("lock", 1);
    RetryingClient service = cluster.session(1);
    int token = token(service.call(1, "acquire", "a", HOUR));
    for (int proposer = 0; proposer < 2; proposer++) {
      cluster.restart(proposer(proposer));
    }
    cluster.network().armTimers(10);
    cluster.deliver();
    assertEquals(token, token(service.call(1, "acquire", "a", HOUR)));
    assertTrue(service.call(1, "acquire", "b", HOUR).contains("key-reused"));
    // The proposers are in their second incarnation.
    assertTrue(token(service.call(2, "acquire", "b", HOUR)) >= 2_000);
  }

  /** The program's own test is what keeps {@code lock} from being sharded. */
  @Test
  @Tag("slow-simulation")
  void tokensWouldNotRiseOverAllLocksWithShards() {
    String text =
        ProgramLibrary.text("lock")
            .orElseThrow()
            .replace("to any proposer", "sharded by lock to any proposer")
            .replace("key (lock) keep max(at);", "key (lock) keep max(at) sharded by lock;");
    Placement sharded = LibraryVariant.small(text, Map.of());
    ScriptedTest test =
        Checker.tests(sharded.program()).stream()
            .filter(each -> each.name().equals("tokens_rise"))
            .findFirst()
            .orElseThrow();

    TestResult.Failure failure =
        TestRunner.run(sharded, test, 1, 6, _ -> {}).failure().orElseThrow();

    assertTrue(failure.reason().contains("post"), failure.reason());
    assertTrue(failure.sharded().isPresent(), "the failing run has several shards");
  }

  private static int token(String reply) {
    Matcher matcher = ACQUIRED.matcher(reply);
    assertTrue(matcher.matches(), reply);
    return Integer.parseInt(matcher.group(1));
  }
}
