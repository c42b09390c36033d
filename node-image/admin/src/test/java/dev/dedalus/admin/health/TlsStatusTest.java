package dev.dedalus.admin.health;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class TlsStatusTest {
  private static final String FULL =
      """
      {"peers":{"mode":"speak","certificate":{"fingerprint":"aa","notAfter":"2030-01-01T00:00:00Z"},\
      "authorities":[{"fingerprint":"bb","notAfter":"2031-01-01T00:00:00Z"}],\
      "plaintextConnections":2,"error":"why"},"clients":{"authorities":[],"accessHash":"cc"}}\
      """;

  @Test
  void theFormatIsStable() {
    TlsStatus status = TlsStatus.parse(FULL).orElseThrow();
    assertEquals(PeerTlsMode.SPEAK, status.peers().orElseThrow().mode());
    assertEquals(FULL, status.toJson());
    assertEquals("{}", TlsStatus.OFF.toJson());
    assertEquals(Optional.of(TlsStatus.OFF), TlsStatus.parse("{}"));
  }

  @Test
  void anIncompleteStatusIsNotTakenForAValidOne() {
    for (String text : List.of("", "[]", "{\"peers\":{}}", FULL.replace("speak", "shout"))) {
      assertEquals(Optional.empty(), TlsStatus.parse(text), text);
    }
  }
}
