package dev.dedalus.router.request;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import org.junit.jupiter.api.Test;

class LeaderHintsTest {
  private static final String PROGRAM =
      """
      program sample;
      request put(id: int, low: int, value: bytes, key: int) sharded by key to any store -> stored;
      reply stored(id: int, value: bytes);
      component store[3] keeps applied {
        table applied(index: int) init (0) keep max(index);
        log position applied;
        applied(id) :+ put(_, id, _, _, _).
        stored@c(id, v) :~ put(c, id, _, v, _).
      }
      """;

  private static ShardedTracker router(String program) {
    return new ShardedTracker(ShardedSample.unsharded(program), RouterLimits.standard());
  }

  /** Sends a put, and returns the instance that gets it. */
  private static int put(ShardedTracker router, long id) {
    router.put(id, 0);
    return router.sent.getLast().node().instance();
  }

  private static void answer(ShardedTracker router, long id, int instance) {
    router.sender = "store-" + instance + "-0";
    router.stored(id, 0);
  }

  @Test
  void requestsFollowTheInstanceThatAnswersThem() {
    ShardedTracker router = router(PROGRAM);
    int follower = put(router, 1);
    int leader = (follower + 2) % 3;
    answer(router, 1, leader);
    assertEquals(leader, put(router, 2));

    int successor = (follower + 1) % 3;
    answer(router, 2, successor);
    assertEquals(successor, put(router, 3));
  }

  @Test
  void aSilentLeaderIsReplacedByTheInstanceThatAnswersARetry() {
    ShardedTracker router = router(PROGRAM);
    int leader = (put(router, 1) + 1) % 3;
    answer(router, 1, leader);
    assertEquals(leader, put(router, 2));

    router.advance(RequestTracker.RETRY_MILLIS);
    int successor = router.sent.getLast().node().instance();
    assertNotEquals(leader, successor);
    answer(router, 2, successor);
    assertEquals(successor, put(router, 3));
  }

  @Test
  void aLateAnswerToARetriedRequestIndicatesNoLeader() {
    ShardedTracker router = router(PROGRAM);
    int own = put(router, 1);
    router.advance(RequestTracker.RETRY_MILLIS);
    answer(router, 1, (own + 2) % 3);
    assertEquals(own, put(router, 2));
  }

  @Test
  void aSessionKeepsItsInstanceInAComponentWithoutALog() {
    ShardedTracker router = router(PROGRAM.replace("log position applied;", ""));
    int own = put(router, 1);
    answer(router, 1, (own + 1) % 3);
    assertEquals(own, put(router, 2));
  }
}
