package dev.dedalus.cli.process;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.certificates.TestIssuer;
import dev.dedalus.cli.Outcome;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Runs the examples of docs/operate/authentication.md against routers with TLS and rules. */
@Timeout(600)
@Tag("slow-docs")
class AuthenticationPageIT {
  /** Has the requests of kv that the page uses, but needs only one node. */
  private static final String PROGRAM =
      """
      program kv;
      request put(id: int, key: string, value: string) -> stored;
      request get(id: int, key: string) -> found;
      reply stored(id: int);
      reply found(id: int, value: string);
      component server {
        stored@c(id) :~ put(c, id, _, _).
        found@c(id, "world") :~ get(c, id, _).
      }
      """;

  private static final String WITH_NOTE =
      PROGRAM
          .replace("reply stored", "request note(text: string);\nreply stored")
          .replace("}", "  stored@c(0) :~ note(c, _).\n}");
  private static final String RULES =
      """
      {"serviceAccounts": ["shop/web"], "certificateNames": ["billing"], "requests": ["get", "put"]},
      {"serviceAccounts": ["reports/*"], "requests": ["get"]}\
      """;
  private static final String ROUTER =
      "--tls-cert @router.crt --tls-key @router.key --client-ca @ca.crt --access @access.json";

  @TempDir private Path temporary = Path.of("");
  @TempDir private Path directory = Path.of("");

  @BeforeEach
  void createFiles() throws Exception {
    example("## Access rules on one host", "setup.sh", "", "sh", "-e");
    Files.writeString(directory.resolve("kv.ded"), PROGRAM);
    TestIssuer issuer = TestIssuer.rsa("key");
    Instant expiry = Instant.now().plusSeconds(3_600);
    Files.writeString(directory.resolve("tokens.json"), TestIssuer.accessFile(RULES, issuer));
    Files.writeString(directory.resolve("token"), issuer.token("shop/web", expiry) + "\n");
    Files.writeString(directory.resolve("reader"), issuer.token("reports/job", expiry));
  }

  @Test
  void documentedClientsConnectAndApplyKeepsTheOptions() throws Exception {
    try (Running store = Running.start(temporary, words(ROUTER + " --data @data @kv.ded"))) {
      assertEquals(0, call("--cert @billing.crt --key @billing.key kv put hello world").status());
      assertFails(3, "unauthenticated: ", call("--token-file @token kv get hello"));
      Files.writeString(
          directory.resolve("access.json"), Files.readString(directory.resolve("tokens.json")));
      store.command().await(() -> call("--token-file @token kv get a").status() == 0, "the reload");
      assertExamplesWork(store.url());
      assertEquals(1, store.metric("router-0", "dedalus_client_token_verifications_total"));
      assertTrue(store.metric("router-0", "dedalus_client_access_denied_total") >= 1);
      assertLibrariesWork(store.url());

      Files.writeString(directory.resolve("kv.ded"), WITH_NOTE);
      CliProcess applied = CliProcess.run(temporary, words("apply @kv.ded"));
      assertEquals(0, applied.status(), applied::errors);
      assertEquals(0, call("--token-file @reader kv get hello").status());
      assertFails(3, "forbidden: ", call("--token-file @reader kv put hello world"));
      assertFails(3, "forbidden: ", call("--token-file @reader kv note hello"));
      assertFails(3, "unauthenticated: ", call("kv get hello"));
      Files.writeString(directory.resolve("rows.csv"), "key,value\na,1\nb,2\n");
      assertFails(
          3, "forbidden: ", call("--token-file @reader " + store.url() + " put --from @rows.csv"));
      assertEquals(
          "2 of 2 rows: 2 stored, 0 rejected\n",
          call("--token-file @token " + store.url() + " put --from @rows.csv").out());
      assertFails(3, "not issued by a trusted CA", store.call("kv", "get", "hello"));
      String plaintext = store.url().replace("https:", "http:");
      assertFails(3, "this router requires TLS", store.call(plaintext, "get", "hello"));
    }
  }

  private void assertLibrariesWork(String url) throws Exception {
    Path token = directory.resolve("rotated");
    for (String language : List.of("go", "python")) {
      try (TestClient client =
              TestClient.start(language, url, 60, directory.resolve("ca.crt"), token);
          TestClient distrustful = TestClient.start(language, url, 60)) {
        for (var expected : Map.of("token", "stored 0", "reader", "forbidden").entrySet()) {
          Files.writeString(token, Files.readString(directory.resolve(expected.getKey())));
          assertEquals(
              expected.getValue(), client.send("put", Map.of("key", "a", "value", "b"), 0).get());
        }
        Files.writeString(token, "a.b.c");
        assertEquals("unauthenticated", client.call("get", "a"));
        assertEquals("not sent", distrustful.call("get", "a"));
      }
    }
  }

  private void assertExamplesWork(String url) throws Exception {
    String found = "\"value\":\"world\"}}";
    assertContains("\"stored\"", example("### curl", "curl.sh", url, "sh", "-e"));
    assertContains(found, example("### curl", "curl.sh", url, "sh", "-e"));
    assertEquals("world\n", example("### Python", "example.py", url, "python3"));
    assertContains(found, example("### Go", "example.go", url, "go", "run"));
    assertContains("Verification: OK", example("### openssl", "openssl.sh", url, "sh", "-e"));
    String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
    String classes = System.getProperty("java.class.path");
    assertEquals("\"world\"\n", example("### Java", "Example.java", url, java, "-cp", classes));
  }

  @Test
  void benchUsesTlsAndAToken() throws Exception {
    String bench =
        "bench --requests 500 --cacert @ca.crt " + ROUTER.replace("access.json", "tokens.json");
    CliProcess allowed = CliProcess.run(temporary, words(bench + " --token-file @token @kv.ded"));
    assertEquals(0, allowed.status(), allowed::errors);
    assertEquals("", allowed.errors());
    CliProcess denied = CliProcess.run(temporary, words(bench + " --token-file @reader @kv.ded"));
    assertEquals(3, denied.status());
    assertContains("to send put, which is in the workload", denied.errors());
  }

  @Test
  void wrongOptionsStartNothing() {
    assertFails(2, "together", run("run --tls-cert @router.crt @kv.ded"));
    assertFails(2, "--access", run("run " + ROUTER.replace("--access @access.json", "@kv.ded")));
    assertFails(2, "does not exist", run("run --access @absent @kv.ded"));
    assertFails(1, "not a valid access file", run("run --access @token @kv.ded"));
    assertFails(1, "billing.key", run("run --tls-cert @router.crt --tls-key @billing.key @kv.ded"));
    assertFails(2, "dedalus bench", run("run --for 1s --load 1 " + ROUTER + " @kv.ded"));
    assertFails(2, "--cacert", run("bench " + ROUTER + " @kv.ded"));
    assertFails(2, "credentials", run("bench --access @access.json @kv.ded"));
    assertFails(
        2, "--threads", run("bench --threads --access @access.json --token-file @token @kv.ded"));
  }

  /** Splits a command line. A word that starts with @ names a file in the directory. */
  private String[] words(String line) {
    return List.of(line.split(" ", -1)).stream()
        .map(word -> word.startsWith("@") ? directory.resolve(word.substring(1)).toString() : word)
        .toArray(String[]::new);
  }

  private Outcome run(String line) {
    return InProcess.run(temporary, words(line));
  }

  private Outcome call(String arguments) {
    return run("call --cacert @ca.crt " + arguments);
  }

  /** Runs the first code block after a heading, and returns its output. */
  private String example(String heading, String name, String url, String... command)
      throws IOException, InterruptedException {
    String page = Files.readString(CliProcess.ROOT.resolve("docs/operate/authentication.md"));
    int start = page.indexOf('\n', page.indexOf("```", page.indexOf(heading + "\n"))) + 1;
    Files.writeString(directory.resolve(name), page.substring(start, page.indexOf("```", start)));
    List<String> words = new ArrayList<>(List.of(command));
    words.addAll(List.of(name, url));
    Path errors = directory.resolve(name + ".err");
    Process process =
        new ProcessBuilder(words)
            .directory(directory.toFile())
            .redirectError(errors.toFile())
            .start();
    String out = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertEquals(0, process.waitFor(), out + Files.readString(errors));
    return out;
  }

  private static void assertFails(int status, String message, Outcome outcome) {
    assertContains(message, outcome.errors());
    assertEquals(status, outcome.status(), outcome.errors());
  }

  private static void assertContains(String expected, String text) {
    assertTrue(text.contains(expected), text);
  }
}
