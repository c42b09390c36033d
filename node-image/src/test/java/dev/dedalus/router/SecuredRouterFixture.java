package dev.dedalus.router;

import dev.dedalus.router.access.ClientPortSecurity;
import dev.dedalus.router.request.RouterLimits;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/** Runs a router with TLS and access rules around each test. */
abstract class SecuredRouterFixture {
  SecuredPort files;
  ClientPortSecurity security;
  EchoRouter router;

  @BeforeEach
  void start(@TempDir Path directory) throws IOException {
    files = new SecuredPort(directory);
    security = files.load(true, true);
    router = new EchoRouter(RouterLimits.standard(), security);
  }

  @AfterEach
  void stop() {
    router.close();
  }

  /** Applies changed files, which takes two polls that read the same bytes. */
  void reload() {
    security.poll();
    security.poll();
  }
}
