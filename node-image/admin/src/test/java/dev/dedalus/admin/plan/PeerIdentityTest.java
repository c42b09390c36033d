package dev.dedalus.admin.plan;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class PeerIdentityTest {
  @Test
  void theNamesAreStable() {
    String domain = PeerIdentity.domain("kv", "prod");
    assertEquals("router.kv.prod.dedalus.internal", PeerIdentity.ofRouters(domain));
    assertEquals(
        "log-store-2.kv.prod.dedalus.internal", PeerIdentity.ofNode("log_store", 2, domain));
    assertEquals("h--559aead08264d5795d3909718cdd05ab-0.d", PeerIdentity.ofNode("A", 0, "d"));
  }

  @Test
  void differentComponentsHaveDifferentValidNames() {
    Set<String> names = new HashSet<>(Set.of(PeerIdentity.ofRouters("d")));
    for (String component :
        List.of("router", "a", "A", "_a", "a_", "a_0", "a_b", "a__b", "aB", "ab", "a".repeat(99))) {
      String name = PeerIdentity.ofNode(component, 0, "d");
      assertTrue(name.matches("[a-z][a-z0-9-]{0,61}[0-9]\\.d") && names.add(name), name);
    }
  }
}
