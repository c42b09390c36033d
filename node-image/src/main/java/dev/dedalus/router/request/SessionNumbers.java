package dev.dedalus.router.request;

import dev.dedalus.courier.Courier;
import dev.dedalus.transport.HomeRouter;
import dev.dedalus.value.Sha256;
import dev.dedalus.value.Value.ClientValue;
import java.nio.ByteBuffer;
import java.util.HexFormat;
import java.util.random.RandomGenerator;

/** Generates session numbers and maps them to their home routers. */
public final class SessionNumbers {
  /** The id of the only request in the session of an idempotency key. */
  public static final long IDEMPOTENCY_KEY_ID = 1;

  private static final HexFormat HEX = HexFormat.of();

  private final int router;
  private final int routers;
  private final RandomGenerator random;

  /**
   * Creates the generator for one router.
   *
   * @param router the router's number, from 0
   * @param routers the plan's initial number of routers; this router may have been added later
   * @param random must be unpredictable, because a session's number is enough to use the session
   */
  public SessionNumbers(int router, int routers, RandomGenerator random) {
    this.router = router;
    this.routers = routers;
    this.random = random;
  }

  /** Returns a new random session number whose home is this router. */
  public ClientValue draw() {
    return HomeRouter.drawn(router, random.nextLong(), random.nextLong());
  }

  /** Returns this router's place among the couriers. */
  public Courier.Rank rank() {
    return new Courier.Rank(router, routers);
  }

  /** Returns this router's number, from 0. */
  public int router() {
    return router;
  }

  /** Returns the number of the router to which nodes send this session's replies. */
  public int home(ClientValue client) {
    return HomeRouter.of(client, routers);
  }

  /** Returns whether this router is the session's home. */
  public boolean isHome(ClientValue client) {
    return home(client) == router;
  }

  /**
   * Derives the session for an {@code Idempotency-Key}, identically on every router. The session is
   * the first 16 bytes, big-endian, of the SHA-256 of {@code idempotency-key:} followed by the key
   * in UTF-8, with the first bit cleared.
   */
  public static ClientValue ofIdempotencyKey(String key) {
    ByteBuffer bytes = ByteBuffer.wrap(Sha256.of("idempotency-key:" + key));
    return HomeRouter.ofKey(bytes.getLong(), bytes.getLong());
  }

  /**
   * Derives the session that the program sees when an authenticated caller uses a session number.
   * The result is a hash of both, so no other caller can reach the session, whatever number it
   * sends. A generated number retains its first byte and thus its home router.
   *
   * @param caller the caller's name, such as {@code serviceaccount:shop/web}
   */
  public static ClientValue ofCaller(String caller, ClientValue number) {
    ByteBuffer bytes = ByteBuffer.wrap(Sha256.of("caller:" + caller + ":" + digits(number)));
    return number.high() < 0
        ? HomeRouter.drawn(HomeRouter.of(number, 1), bytes.getLong(), bytes.getLong())
        : HomeRouter.ofKey(bytes.getLong(), bytes.getLong());
  }

  /** Returns a session number as 32 hexadecimal digits. */
  public static String digits(ClientValue number) {
    return HEX.toHexDigits(number.high()) + HEX.toHexDigits(number.low());
  }

  /** Derives the session of the waiting requests in one lane of a session. */
  public static ClientValue ofLane(int lane, ClientValue session) {
    return ofCaller("#lane " + lane, session);
  }

  /** Returns whether a session and an id have the form that an idempotency key yields. */
  static boolean isOfIdempotencyKey(ClientValue session, long id) {
    return session.high() >= 0 && id == IDEMPOTENCY_KEY_ID;
  }
}
