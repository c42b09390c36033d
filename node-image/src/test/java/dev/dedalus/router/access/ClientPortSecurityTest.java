package dev.dedalus.router.access;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.admin.access.AccessFile;
import dev.dedalus.admin.health.TlsStatus;
import dev.dedalus.certificates.TestAuthority;
import dev.dedalus.certificates.TestCertificate;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ClientPortSecurityTest {
  private static final String RULES =
      "{\"rules\": [{\"certificateNames\": [\"a\"], \"requests\": [\"get\", \"gte\"]}]}";

  private final TestAuthority authority = TestAuthority.create("routers");
  private final List<String> logged = new ArrayList<>();
  @TempDir private Path directory = Path.of("");

  private ClientPortSecurity load() throws IOException {
    Map<String, String> environment =
        Map.of(
            "DEDALUS_CLIENT_TLS_DIR", directory.toString(),
            "DEDALUS_ACCESS_FILE", directory.resolve("access.json").toString());
    return ClientPortSecurity.load(
        ClientPortFiles.NONE.orFrom(environment), InstantSource.system(), logged::add);
  }

  private void assertDoesNotLoad(String expected) {
    String message = String.valueOf(assertThrows(IOException.class, this::load).getMessage());
    assertTrue(message.contains(expected), message);
  }

  @Test
  void missingOrInvalidFileFailsTheStart() throws IOException {
    assertDoesNotLoad("tls.crt");
    authority.issue("localhost").writeTo(directory);
    assertDoesNotLoad("access.json does not exist");
    Files.writeString(directory.resolve("access.json"), "");
    assertDoesNotLoad("access.json is not a valid access file");
    Files.writeString(directory.resolve("access.json"), RULES);
    Files.writeString(directory.resolve("ca.crt"), "");
    assertDoesNotLoad("ca.crt");
  }

  @Test
  void invalidChangeKeepsTheLastFilesAndDoesNotHoldBackTheOthers() throws IOException {
    TestCertificate served = authority.issue("localhost");
    served.writeTo(directory);
    Path access = Files.writeString(directory.resolve("access.json"), RULES);
    try (ClientPortSecurity security = load()) {
      assertFalse(security.engine().getWantClientAuth());
      Files.delete(access);
      security.poll();
      security.poll();
      assertEquals(
          Optional.of(AccessFile.hash(RULES)), security.status().orElseThrow().accessHash());
      assertEquals(1, security.reloadFailures());

      Files.writeString(access, "{\"rules\": []}");
      Files.writeString(directory.resolve("tls.key"), authority.issue("other").keyPem());
      security.poll();
      security.poll();
      TlsStatus.Clients status = security.status().orElseThrow();
      assertEquals(Optional.of(AccessFile.hash(Files.readString(access))), status.accessHash());
      assertEquals(
          Optional.of(TlsStatus.Certificate.of(served.certificate())), status.certificate());
      assertTrue(status.error().orElseThrow().contains("tls.key"));
    }
  }

  @Test
  void warnsAboutRequestsThatTheProgramLacks() throws IOException {
    authority.issue("localhost").writeTo(directory);
    Files.writeString(directory.resolve("access.json"), RULES);
    try (ClientPortSecurity security = load()) {
      security.start(List.of("get", "put"));
      assertEquals(List.of("the access file names the unknown request gte"), logged);
    }
  }
}
