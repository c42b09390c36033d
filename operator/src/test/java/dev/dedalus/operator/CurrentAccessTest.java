package dev.dedalus.operator;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;

class CurrentAccessTest {
  private static final String EARLIER =
      "rules: [{serviceAccounts: [shop/web, shop/old], requests: [get, put]}]";

  @Test
  void aRemovedCallerOrRequestIsRevoked() throws IOException {
    String wanted = "rules: [{serviceAccounts: [shop/web], requests: [get]}]";
    assertEquals(settings(wanted), inForce(EARLIER, wanted, "get", "put"));
    assertEquals(settings("rules: []"), inForce(EARLIER, "rules: []", "get", "write"));
  }

  @Test
  void aListedCallerKeepsARequestThatTheNewProgramHasRenamed() throws IOException {
    String rule = "{serviceAccounts: [shop/web], requests: [get, write]}";
    String inForce =
        "rules: [%s, {serviceAccounts: [shop/web], certificateNames: [], requests: [put]}]"
            .formatted(rule);
    assertEquals(settings(inForce), inForce(EARLIER, "rules: [" + rule + "]", "get", "write"));
    assertEquals(settings(inForce), inForce(inForce, "rules: [" + rule + "]", "get", "write"));
  }

  @Test
  void everyChangeThatRestartsNoPodApplies() throws IOException {
    String open = "anonymous: true, plaintext: true, from: [{namespaceSelector: {}}]";
    assertEquals(settings(""), inForce(open, "", "get", "put"));
    assertEquals(settings(EARLIER), inForce("", EARLIER, "get", "put"));
    assertEquals(
        settings("token: {revision: 1}"),
        inForce(EARLIER, "token: {revision: 1}, tls: {secretName: other}", "get", "put"));
  }

  private static ObjectNode inForce(String earlier, String current, String... requests)
      throws IOException {
    return CurrentAccess.applyTo(settings(earlier), settings(current), List.of(requests));
  }

  private static ObjectNode settings(String access) throws IOException {
    return (ObjectNode) new YAMLMapper().readTree("access: {" + access + "}");
  }
}
