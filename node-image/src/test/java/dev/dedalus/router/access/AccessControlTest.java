package dev.dedalus.router.access;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.dedalus.admin.access.AccessFile;
import dev.dedalus.certificates.TestAuthority;
import dev.dedalus.certificates.TestIssuer;
import dev.dedalus.health.RateLimitedLog;
import dev.dedalus.router.access.Rejection.Cause;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import org.junit.jupiter.api.Test;

class AccessControlTest {
  private static final TestIssuer RSA = TestIssuer.rsa("first");
  private static final TestIssuer EC = TestIssuer.ec("second");
  private static final Instant START = Instant.parse("2030-01-01T00:00:00Z");
  private static final Instant EXPIRY = START.plusSeconds(600);
  private static final String CLAIMS = TestIssuer.claims("shop/web", EXPIRY);
  private static final String RULES =
      """
      {"serviceAccounts": ["shop/web"], "requests": ["put"]},
      {"serviceAccounts": ["shop/*"], "certificateNames": ["ops/admin"], "requests": ["get"]},
      {"serviceAccounts": ["ops/root"], "requests": ["*"]}\
      """;

  private Instant now = START;
  private AccessPolicy policy =
      AccessPolicy.parse(TestIssuer.accessFile(RULES, RSA), Optional.empty());
  private final List<String> logged = new ArrayList<>();
  private final AccessControl control =
      new AccessControl(
          () -> policy, Optional::empty, () -> now, new RateLimitedLog(logged::add, () -> 0));
  private final ConnectionAccess connection = new ConnectionAccess(control, null, () -> {});

  private void reload(String rules, TestIssuer... issuers) {
    policy = AccessPolicy.parse(TestIssuer.accessFile(rules, issuers), Optional.of(policy));
  }

  private Caller accepted(String token) {
    return assertInstanceOf(Caller.class, connection.callerOf(token));
  }

  private void assertRejected(Cause cause, String token) {
    assertCause(cause, connection.callerOf(token));
  }

  private static void assertCause(Cause cause, Verdict verdict) {
    assertEquals(cause, assertInstanceOf(Rejection.class, verdict).cause());
  }

  @Test
  void rulesOfAnAccountAndOfItsNamespaceAddUp() {
    Caller web = accepted(RSA.sign(CLAIMS));
    assertEquals("serviceaccount:shop/web", web.name());
    assertEquals(web, connection.authorize(web, "put"));
    assertEquals(web, connection.authorize(web, "get"));
    assertCause(Cause.FORBIDDEN, connection.authorize(web, "delete"));
    Caller other = accepted(RSA.token("shop/other", EXPIRY));
    assertEquals(other, connection.authorize(other, "get"));
    assertCause(Cause.FORBIDDEN, connection.authorize(other, "put"));
    Caller root = accepted(RSA.token("ops/root", EXPIRY));
    assertEquals(root, connection.authorize(root, "delete"));
    assertRejected(Cause.FORBIDDEN, RSA.token("shop2/web", EXPIRY));
  }

  @Test
  void aBindingsTokenAllowsEverythingWithTheSessionsOfAnOpenRouterUntilItIsRemoved() {
    admitTokens("old", "new");
    connection.presentToken("old");
    Caller caller = assertInstanceOf(Caller.class, connection.caller());
    assertEquals(Optional.empty(), caller.scope());
    assertEquals(caller, connection.authorize(caller, "delete"));
    assertEquals(caller, accepted("new"));
    assertRejected(Cause.INVALID_TOKEN, AccessFile.hash("new"));

    admitTokens("new");
    assertCause(Cause.INVALID_TOKEN, connection.caller());
    assertEquals(caller, connection.replaceToken("new"));
  }

  private void admitTokens(String... tokens) {
    List<String> hashes = Stream.of(tokens).map(AccessFile::hash).toList();
    String file = new AccessFile(Optional.empty(), hashes, List.of(), false, false).toJson();
    policy = AccessPolicy.parse(file, Optional.of(policy));
  }

  @Test
  void certificatesAndAccountsOfTheSameNameAreDifferentCallers() {
    assertRejected(Cause.FORBIDDEN, RSA.token("ops/admin", EXPIRY));
    assertCause(Cause.FORBIDDEN, control.admit(Caller.ofCertificate("shop/web", Long.MAX_VALUE)));
  }

  @Test
  void checksEveryClaim() {
    assertRejected(Cause.WRONG_AUDIENCE, RSA.sign(CLAIMS.replace("shop/kv", "shop/lock")));
    assertRejected(Cause.WRONG_AUDIENCE, RSA.sign(CLAIMS.replace("\"aud\"", "\"x\"")));
    for (String claim : List.of("iss", "exp", "sub")) {
      assertRejected(Cause.INVALID_TOKEN, RSA.sign(CLAIMS.replace('"' + claim + '"', "\"x\"")));
    }
    assertRejected(Cause.INVALID_TOKEN, RSA.sign(CLAIMS.replace("kubernetes", "other")));
    assertRejected(Cause.INVALID_TOKEN, RSA.sign(CLAIMS.replace("serviceaccount:", "node:")));
    assertRejected(Cause.INVALID_TOKEN, RSA.token("shop/*", EXPIRY));
    assertRejected(Cause.INVALID_TOKEN, RSA.token("shop/web/more", EXPIRY));
    assertRejected(Cause.EXPIRED, RSA.token("shop/web", START));
  }

  @Test
  void toleratesAnIssuerThatIsOneMinuteAhead() {
    long start = START.getEpochSecond();
    accepted(RSA.sign(CLAIMS.replace("\"nbf\": 0", "\"nbf\": " + (start + 60))));
    assertRejected(
        Cause.INVALID_TOKEN, RSA.sign(CLAIMS.replace("\"nbf\": 0", "\"nbf\": " + (start + 61))));
  }

  @Test
  void rejectsUnsignedAndAlteredTokens() {
    String[] parts = RSA.sign(CLAIMS).split("\\.", -1);
    for (String none : List.of("none", "None", "NONE")) {
      String header = TestIssuer.encode("{\"alg\": \"" + none + "\", \"kid\": \"first\"}");
      assertRejected(Cause.INVALID_TOKEN, header + "." + parts[1] + ".");
      assertRejected(Cause.INVALID_TOKEN, header + "." + parts[1] + "." + parts[2]);
    }
    String root = TestIssuer.encode(TestIssuer.claims("ops/root", EXPIRY));
    assertRejected(Cause.INVALID_TOKEN, parts[0] + "." + root + "." + parts[2]);
    assertRejected(Cause.INVALID_TOKEN, parts[0] + "." + parts[1] + ".");
    String nested = TestIssuer.encode("{\"x\":" + "[".repeat(6_000)) + ".e30.AA";
    for (String junk : List.of("", ".", "..", "a.b.c", "a.b.c.d.e", "bnVsbA.e30.AA", nested)) {
      assertRejected(Cause.INVALID_TOKEN, junk);
    }
  }

  @Test
  void doesNotLetTheTokenChooseAnotherKindOfKey() throws GeneralSecurityException {
    String content =
        TestIssuer.encode("{\"alg\": \"HS256\", \"kid\": \"first\"}")
            + "."
            + TestIssuer.encode(CLAIMS);
    Mac mac = Mac.getInstance("HmacSHA256");
    mac.init(new SecretKeySpec(RSA.publicKey().getEncoded(), "HmacSHA256"));
    byte[] signature = mac.doFinal(content.getBytes(StandardCharsets.US_ASCII));
    assertRejected(Cause.INVALID_TOKEN, content + "." + TestIssuer.encode(signature));
    assertRejected(Cause.UNKNOWN_KEY, TestIssuer.ec("first").sign(CLAIMS));
    reload(RULES, EC);
    assertRejected(Cause.INVALID_TOKEN, TestIssuer.ec("second").sign(CLAIMS));
  }

  @Test
  void keySetNeedsAPublicKey() {
    String secretOnly =
        TestIssuer.accessFile(RULES).replace("[]", "[{\"kty\": \"oct\", \"k\": \"c2VjcmV0\"}]");
    assertEquals(
        "tokens.jwks contains no RSA or EC key",
        assertThrows(
                IllegalArgumentException.class,
                () -> AccessPolicy.parse(secretOnly, Optional.empty()))
            .getMessage());
    policy = AccessPolicy.parse("{\"rules\": [" + RULES + "]}", Optional.of(policy));
    assertRejected(Cause.INVALID_TOKEN, RSA.sign(CLAIMS));
  }

  @Test
  void followsTheRotationOfTheIssuersKeys() {
    String old = RSA.sign(CLAIMS);
    String next = EC.sign(CLAIMS);
    accepted(old);
    assertRejected(Cause.UNKNOWN_KEY, next);
    reload(RULES, RSA, EC);
    accepted(old);
    accepted(next);
    reload(RULES, EC);
    assertRejected(Cause.UNKNOWN_KEY, old);
    accepted(next);
  }

  @Test
  void cachedTokenIsVerifiedOnceButStillExpiresAndFollowsTheRules() {
    String token = RSA.sign(CLAIMS);
    accepted(token);
    reload("", RSA);
    assertRejected(Cause.FORBIDDEN, token);
    reload(RULES, RSA);
    now = EXPIRY.minusMillis(1);
    accepted(token);
    now = EXPIRY;
    assertRejected(Cause.EXPIRED, token);
    assertEquals(1, control.verifications().get());
  }

  @Test
  void tokenWithoutARuleIsNotCached() {
    String token = RSA.token("other/pod", EXPIRY);
    assertRejected(Cause.FORBIDDEN, token);
    assertRejected(Cause.FORBIDDEN, token);
    assertEquals(2, control.verifications().get());
  }

  @Test
  void cacheEvictsTheLeastRecentlyUsedToken() {
    TokenCache cache = new TokenCache();
    Caller caller = Caller.ofServiceAccount("shop", "web", 0);
    for (int i = 0; i <= TokenCache.TOKENS_MAX; i++) {
      cache.put(new TokenCache.Key(i, 0, 0, 0), caller);
      assertNotNull(cache.get(new TokenCache.Key(0, 0, 0, 0)));
    }
    assertNull(cache.get(new TokenCache.Key(1, 0, 0, 0)));
    assertNotNull(cache.get(new TokenCache.Key(2, 0, 0, 0)));
  }

  @Test
  void replacementWithANewKeyTakesOverWhenTheKeyArrives() {
    connection.presentToken(RSA.sign(CLAIMS));
    assertCause(
        Cause.UNKNOWN_KEY, connection.replaceToken(EC.token("shop/web", EXPIRY.plusSeconds(600))));
    assertInstanceOf(Caller.class, connection.caller());
    now = EXPIRY;
    assertCause(Cause.EXPIRED, connection.caller());
    long verified = control.verifications().get();
    assertCause(Cause.EXPIRED, connection.caller());
    assertEquals(verified, control.verifications().get());
    reload(RULES, RSA, EC);
    assertInstanceOf(Caller.class, connection.caller());
  }

  @Test
  void replacementSurvivesATemporaryLossOfTheRule() {
    connection.presentToken(RSA.sign(CLAIMS));
    assertInstanceOf(Caller.class, connection.caller());
    reload("", RSA);
    var _ = connection.replaceToken(RSA.token("shop/web", EXPIRY.plusSeconds(600)));
    reload(RULES, RSA);
    now = EXPIRY;
    assertInstanceOf(Caller.class, connection.caller());
  }

  @Test
  void openConnectionLosesAccessWithItsKey() {
    connection.presentToken(RSA.sign(CLAIMS));
    assertInstanceOf(Caller.class, connection.caller());
    reload(RULES, EC);
    assertCause(Cause.UNKNOWN_KEY, connection.caller());
  }

  @Test
  void countsEveryRejectionAndLogsFewWithoutTheToken() {
    for (int i = 0; i < 100; i++) {
      connection.record((Rejection) connection.callerOf("secret" + i));
    }
    assertEquals(100, control.rejections(Cause.INVALID_TOKEN).get());
    assertEquals(1, logged.size());
    assertFalse(logged.getFirst().contains("secret"));
  }

  @Test
  void certificateIsNamedByItsFirstDnsNameOrItsCommonName() {
    TestAuthority authority = TestAuthority.create("clients");
    assertEquals(
        Optional.of("first.example.com"),
        CertificateNames.of(
            authority.issue("10.0.0.1", "first.example.com", "second.example.com").certificate()));
    assertEquals(Optional.of("clients"), CertificateNames.of(authority.certificate()));
  }
}
