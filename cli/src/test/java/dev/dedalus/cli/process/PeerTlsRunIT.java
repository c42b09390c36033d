package dev.dedalus.cli.process;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.admin.health.PeerTlsMode;
import dev.dedalus.admin.health.TlsStatus;
import dev.dedalus.cli.Main;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Real processes that take their peer TLS files from the environment, and poll them. */
@Tag("slow-kills")
class PeerTlsRunIT {
  private static final int HEALTH_MILLIS_MAX = 20_000;

  @TempDir Path temporary;
  @TempDir Path files;

  private CliProcess start(PeerTlsDirectory tls, String... arguments) throws IOException {
    List<String> command = new ArrayList<>(tls.launcher());
    command.addAll(CliProcess.java());
    command.addAll(List.of("-Ddedalus.local.tier=1", "-Djava.io.tmpdir=" + temporary));
    command.addAll(List.of("-cp", System.getProperty("java.class.path"), Main.class.getName()));
    command.addAll(List.of(arguments));
    command.add(CliProcess.ECHO);
    return CliProcess.startOtherBuild(temporary, command);
  }

  @Test
  void processesSwitchToTlsAndRenewWithoutARestart() throws Exception {
    PeerTlsDirectory tls = PeerTlsDirectory.create(files, "server-0");
    Files.writeString(files.resolve("mode"), "accept");
    try (Running running = Running.of(start(tls, "run", "--base", "--output", "json"), temporary)) {
      awaitAll(running, peers -> peers.plaintextConnections() > 0);
      Files.writeString(files.resolve("mode"), "speak");
      awaitAll(running, peers -> peers.plaintextConnections() == 0);
      Files.delete(files.resolve("mode"));
      TlsStatus.Certificate renewed = TlsStatus.Certificate.of(tls.renew("server-0").certificate());
      awaitAll(
          running,
          peers -> peers.mode() == PeerTlsMode.REQUIRE && peers.certificate().equals(renewed));
      assertEquals(
          (double) renewed.notAfter().getEpochSecond(),
          running.metric("router-0", "dedalus_tls_certificate_expiry_timestamp_seconds"));
    }
  }

  /** Sends requests, none of which may fail, until all processes report a state. */
  private static void awaitAll(Running running, Predicate<TlsStatus.Peers> expected) {
    running
        .command()
        .await(
            () -> {
              assertEquals(200, running.status("/v1/requests/say", "application/json", "{}"));
              return expected.test(status(running, "server-0-0"))
                  && expected.test(status(running, "router-0"));
            },
            "the TLS status");
  }

  private static TlsStatus.Peers status(Running running, String process) {
    int port = running.member(process).path("healthPort").asInt();
    TlsStatus.Answer answer =
        TlsStatus.ask(
            new InetSocketAddress(InetAddress.getLoopbackAddress(), port), HEALTH_MILLIS_MAX);
    return ((TlsStatus.Reported) answer).status().peers().orElseThrow();
  }

  @Test
  void aMissingNameStopsTheStartOfProcessesAndOfThreads() throws Exception {
    PeerTlsDirectory tls = PeerTlsDirectory.create(files);
    for (String[] arguments :
        List.of(new String[] {"run", "--base"}, new String[] {"bench", "--base", "--threads"})) {
      try (CliProcess command = start(tls, arguments)) {
        assertNotEquals(0, command.status());
        assertTrue(
            command.errors().contains("server-0-0 needs a certificate for server-0.local"),
            command::toString);
      }
    }
  }
}
