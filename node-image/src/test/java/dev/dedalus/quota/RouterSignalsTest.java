package dev.dedalus.quota;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import dev.dedalus.transport.QuotaGrant;
import dev.dedalus.transport.QuotaQuery;
import dev.dedalus.value.Value;
import java.util.HashSet;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** The signals in the grants of three instances. */
class RouterSignalsTest {
  private final Set<Integer> down = new HashSet<>();
  private final RouterCredit credit =
      new RouterCredit(
          IntStream.range(0, 3)
              .mapToObj(
                  i -> new StatefulNode(String.valueOf(i), new Value.NodeValue("member", i), 1))
              .toList(),
          (node, _) ->
              down.contains(Integer.valueOf(node))
                  ? QuotaQuery.Outcome.UNREACHABLE
                  : QuotaQuery.Outcome.SENT);

  private void grant(long millis, int instance, QuotaGrant.Signal... signals) {
    credit.advance(millis);
    credit.granted(String.valueOf(instance), new QuotaGrant(0, 1_000, "").with(Set.of(signals)));
  }

  @Test
  void theLatestClaimLeadsWhileItsNodeIsReachable() {
    grant(0, 0);
    assertNull(credit.leader("member"));
    grant(10, 2, QuotaGrant.Signal.LEADS);
    assertEquals(2, credit.leader("member"));

    grant(20, 1, QuotaGrant.Signal.LEADS);
    grant(30, 2, QuotaGrant.Signal.LEADS);
    assertEquals(1, credit.leader("member"));

    down.add(1);
    credit.advance(30 + RouterCredit.POLL_MILLIS);
    assertEquals(2, credit.leader("member"));
  }

  @Test
  void aBacklogEndsWithTheNextGrantOrItsExpiry() {
    grant(0, 1, QuotaGrant.Signal.BACKLOGGED);
    assertEquals("1", credit.backlogged());
    grant(50, 1);
    assertNull(credit.backlogged());

    grant(100, 1, QuotaGrant.Signal.BACKLOGGED);
    credit.advance(101 + RouterCredit.GRANT_MILLIS);
    assertNull(credit.backlogged());
  }
}
