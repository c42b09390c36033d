package dev.dedalus.admin.watch;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.dedalus.drawing.ExplanationPage;
import dev.dedalus.planner.explain.ExplainedPlan;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The page that explains a plan, in a browser that enforces its policy. */
@Timeout(300)
class ExplanationPageIT {
  /** Says of the page in each frame how wide it has become, and in which colours it is. */
  private static final String FRAMES =
      """
      <!doctype html>
      <iframe width="380" height="900" style="color-scheme: light" srcdoc="PAGE"></iframe>
      <iframe width="1600" height="900" style="color-scheme: dark" srcdoc="PAGE"></iframe>
      <script>
      onload = () => document.querySelectorAll("iframe").forEach(frame => {
        const page = frame.contentDocument, view = frame.contentWindow;
        const box = page.querySelector(".name"), line = document.createElement("p");
        line.textContent = [page.documentElement.scrollWidth - page.documentElement.clientWidth,
          view.getComputedStyle(page.body).backgroundColor, view.getComputedStyle(box).fill,
          page.querySelectorAll("a").length, /Speed-up: .* times, predicted/.test(page.body.innerText)].join(" ");
        document.body.append(line);
      });
      </script>
      """;

  @TempDir private Path temporary = Path.of("");

  @BeforeEach
  void needsABrowser() {
    assumeTrue(Browser.isThere(), "chromium is not on the PATH");
  }

  /** Its pictures are wider than the narrow window. */
  @Test
  void itIsAsWideAsTheWindowAndAsDarkAsTheBrowser() throws Exception {
    ExplainedPlan plan = ExplainedPlan.of(SamplePlans.planned("twopc", 10));
    String page = ExplanationPage.of(plan, new TreeMap<>(), List.of());
    Path file = temporary.resolve("frames.html");
    String quoted = page.replace("&", "&amp;").replace("\"", "&quot;");
    Files.writeString(file, FRAMES.replace("PAGE", quoted));
    Browser.Shown shown =
        new Browser(temporary).open(file.toUri().toString(), 1700, Duration.ofSeconds(2));
    assertEquals("", String.join("\n", shown.messages()));
    assertContains("<p>0 rgb(247, 247, 245) rgb(31, 35, 40) 6 true</p>", shown);
    assertContains("<p>0 rgb(18, 20, 23) rgb(230, 232, 235) 6 true</p>", shown);
  }

  private static void assertContains(String text, Browser.Shown shown) {
    String said = shown.document().substring(shown.document().lastIndexOf("</script>"));
    assertTrue(said.contains(text), () -> text + " is not in " + said);
  }
}
