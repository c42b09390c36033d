package dev.dedalus.cli.process;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.databind.JsonNode;
import dev.dedalus.encoding.Json;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/**
 * A headless Chromium that a test operates over the W3C WebDriver protocol. Elements are named by
 * CSS selectors.
 */
final class DrivenBrowser implements AutoCloseable {
  private final HttpClient http = HttpClient.newHttpClient();
  private final CliProcess driver;
  private String base;

  DrivenBrowser(Path temporary) throws IOException {
    driver = CliProcess.startOtherBuild(temporary, List.of("chromedriver", "--port=0"));
    base =
        "http://127.0.0.1:"
            + driver.awaitLine("ChromeDriver was started").replaceAll("\\D", "")
            + "/session";
  }

  void open(String url) {
    List<String> arguments =
        List.of(
            "--headless",
            "--no-sandbox",
            "--disable-gpu",
            "--disable-component-update",
            "--host-resolver-rules=MAP * ~NOTFOUND, EXCLUDE 127.0.0.1");
    base +=
        "/"
            + post(
                    "",
                    Map.of(
                        "capabilities",
                        Map.of(
                            "alwaysMatch",
                            Map.of(
                                "timeouts",
                                Map.of("implicit", 60_000),
                                "goog:chromeOptions",
                                Map.of("args", arguments)))))
                .path("sessionId")
                .asText();
    post("/url", Map.of("url", url));
  }

  void click(String selector) {
    post(element(selector) + "/click", Map.of());
  }

  void type(String selector, String text) {
    post(element(selector) + "/clear", Map.of());
    post(element(selector) + "/value", Map.of("text", text));
  }

  void confirm() {
    post("/alert/accept", Map.of());
  }

  /** Waits until an element shows a text. */
  void await(String selector, String text) {
    driver.await(
        () -> evaluate("document.querySelector('" + selector + "')?.innerText").contains(text),
        text + " in " + selector);
  }

  String evaluate(String expression) {
    return post("/execute/sync", Map.of("script", "return " + expression, "args", List.of()))
        .asText();
  }

  private String element(String selector) {
    return "/element/"
        + post("/element", Map.of("using", "css selector", "value", selector))
            .elements()
            .next()
            .asText();
  }

  private JsonNode post(String path, Map<String, ?> body) {
    try {
      var response =
          http.send(
              HttpRequest.newBuilder(URI.create(base + path))
                  .version(HttpClient.Version.HTTP_1_1)
                  .POST(HttpRequest.BodyPublishers.ofString(Json.MAPPER.writeValueAsString(body)))
                  .build(),
              HttpResponse.BodyHandlers.ofString());
      assertEquals(200, response.statusCode(), response.body());
      return Json.MAPPER.readTree(response.body()).path("value");
    } catch (IOException | InterruptedException failed) {
      throw new AssertionError(path + " " + body, failed);
    }
  }

  @Override
  public void close() {
    try (driver;
        http) {
      http.sendAsync(
              HttpRequest.newBuilder(URI.create(base)).DELETE().build(),
              HttpResponse.BodyHandlers.discarding())
          .join();
    }
  }
}
