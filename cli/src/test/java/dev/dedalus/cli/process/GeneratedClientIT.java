package dev.dedalus.cli.process;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Follows "Generated clients" in docs/reference/client-api.md: generates a Python client from the
 * description of a running replicated service, and calls the service. Needs Python 3 with {@code
 * venv}, and installs the generator with pip.
 */
@Tag("slow-docs")
@Timeout(900)
class GeneratedClientIT {
  /** Continues the page's example with the cases that the page does not show. */
  private static final String MORE_CALLS =
      """
      # The name tells apart two replies, even if the fields of one would fit the other.
      assert isinstance(api.get(store.GetRequest(bucket="b", key="no")).actual_instance, store.ReplyAbsent)

      batch = store.BatchRequest(bucket="b", versions=[["a", 0]], puts=[["a", "1"], ["ab", "2"]], deletes=["hello"])
      version = api.batch(batch).actual_instance.fields.version
      conflict = api.batch(batch).actual_instance
      assert (conflict.reply, conflict.fields.key, conflict.fields.version) == ("conflict", "a", version), conflict

      page = api.list(store.ListRequest(bucket="b", prefix="a", after="", limit=1000))
      assert [(row.key, row.version) for row in page.fields.rows] == [("a", version), ("ab", version)], page

      beyond = dict(bucket="b", prefix="", after="", limit=1001)
      try:
          store.ListRequest(**beyond)
      except ValueError:
          print("the client refuses 1001")
      try:
          api.list(store.ListRequest.model_construct(**beyond))
      except store.ApiException as error:
          print(error.status, error.data.type, error.data.to_dict()["field"])
      """;

  private static final String PYTHON_USERS =
      """
      import sys, users
      api = users.DefaultApi(users.ApiClient(users.Configuration(host=sys.argv[1])))
      home = users.RegisterRequestHome(street=["b", "a", "b"], city="York")
      user = api.register(users.RegisterRequest(email="python", home=home)).fields.user
      found = api.by_id(users.ByIdRequest(user=user)).fields
      print(",".join(found.home.street), found.home.floor is None)
      try:
          api.by_id(users.ByIdRequest(user=1))
      except users.ApiException as error:
          print(error.status, error.data.reply)
      """;

  private static final String TYPESCRIPT_USERS =
      """
      import {Configuration, DefaultApi, ResponseError} from "./ts";
      declare const process: {argv: string[]};
      async function main() {
        const api = new DefaultApi(new Configuration({basePath: process.argv[2]}));
        const home = {street: ["b", "a", "b"], city: "York"};
        const user = (await api.register({registerRequest: {email: "typescript", home}})).fields.user;
        const found = (await api.byId({byIdRequest: {user}})).fields;
        console.log(found.home.street.join(), found.home.floor == null);
        await api.byId({byIdRequest: {user: 1}}).catch(async (error: ResponseError) =>
          console.log(error.response.status, (await error.response.json()).reply));
      }
      main();
      """;

  private static final String USERS_SCRIPT =
      """
      {
        pip install openapi-generator-cli==7.26.0 schemathesis==4.32.5
        openapi-generator-cli generate -g python -i "$1/openapi.json" -o client --package-name users
        pip install ./client
        openapi-generator-cli generate -g typescript-fetch -i "$1/openapi.json" -o ts
        npx --yes --package typescript@5.9.3 tsc --strict --target es2022 --module commonjs calls.ts
      } >&2
      python calls.py "$1"
      node calls.js "$1"
      schemathesis run "$1/openapi.json" --max-examples 50 --seed 1 --suppress-health-check too_slow >&2
      """;

  /**
   * Schemathesis reuses idempotency keys and sets timeouts of 1 ms, for which 422 and 504 are
   * correct.
   */
  private static final String SCHEMATHESIS_SETTINGS =
      """
      [checks]
      not_a_server_error.expected-statuses = ["2xx", "4xx", "504"]
      positive_data_acceptance.expected-statuses = ["2xx", "404", "409", "422", "504"]

      [[operations]]
      include-path = "/v1/batch"
      # OpenAPI cannot say that session and low require each other.
      checks.positive_data_acceptance.expected-statuses = ["200", "400"]
      """;

  @TempDir private Path temporary = Path.of("");
  @TempDir private Path folder = Path.of("");

  @Test
  void callsAReplicatedService() throws Exception {
    var _ = run("python3", "-m", "venv", "venv");
    try (Running store = Running.start(temporary, "--base", "crds/samples/store.yaml")) {
      var _ = run("sh", "-ec", example("sh"), "sh", store.url());
      assertEquals(
          """
          world
          400 a key must not be empty
          the client refuses 1001
          400 urn:dedalus:problem:invalid limit
          """,
          run(
              tools().resolve("python").toString(),
              "-c",
              example("python") + MORE_CALLS,
              store.url()));
    }
  }

  /** Needs Node.js too. */
  @Test
  void pythonAndTypeScriptSendRecordsAndSchemathesisFindsNothing() throws Exception {
    var _ = run("python3", "-m", "venv", "venv");
    Files.writeString(folder.resolve("calls.py"), PYTHON_USERS);
    Files.writeString(folder.resolve("calls.ts"), TYPESCRIPT_USERS);
    Files.writeString(folder.resolve("schemathesis.toml"), SCHEMATHESIS_SETTINGS);
    try (Running users = Running.start(temporary, "--base", "crds/samples/users.yaml")) {
      assertEquals(
          "b,a,b True\n404 missing\nb,a,b true\n404 missing\n",
          run("sh", "-ec", USERS_SCRIPT, "sh", users.url()));
    }
  }

  private static String example(String language) throws Exception {
    String page = Files.readString(CliProcess.ROOT.resolve("docs/reference/client-api.md"));
    int section = page.indexOf("## Generated clients");
    assertTrue(section >= 0, "the page has no section on generated clients");
    String fence = "```" + language + "\n";
    int start = page.indexOf(fence, section) + fence.length();
    return page.substring(start, page.indexOf("```", start));
  }

  private Path tools() {
    return folder.resolve("venv/bin");
  }

  /** Runs a command with the virtual environment and this JDK on its path; returns its output. */
  private String run(String... command) throws Exception {
    Path out = folder.resolve("out.txt");
    Path errors = folder.resolve("errors.txt");
    ProcessBuilder builder =
        new ProcessBuilder(command)
            .directory(folder.toFile())
            .redirectOutput(out.toFile())
            .redirectError(errors.toFile());
    Path java = Path.of(System.getProperty("java.home"), "bin");
    String path = tools() + File.pathSeparator + java + File.pathSeparator + System.getenv("PATH");
    builder.environment().put("PATH", path);
    assertEquals(0, builder.start().waitFor(), Files.readString(out) + Files.readString(errors));
    return Files.readString(out);
  }
}
