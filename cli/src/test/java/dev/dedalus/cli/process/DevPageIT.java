package dev.dedalus.cli.process;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow-docs")
@Timeout(180)
class DevPageIT {
  private static final String MARKUP = "<img src=x onerror=alert(1)>";

  @Test
  void aUserSendsRequestsFiltersRowsAndAdvancesTheClock(@TempDir Path temporary) throws Exception {
    CliProcess.assumeInstalled("chromedriver");
    try (Developed dev = Developed.start(temporary, Developed.PEOPLE);
        DrivenBrowser page = new DrivenBrowser(temporary)) {
      dev.run("call", "people", "add", "b", "Bo", "1");
      dev.run("call", "people", "hold", "b", "3600000");
      page.open(dev.page());
      page.type("#request-add-email", "a");
      page.type("#request-add-name", MARKUP);
      page.type("#request-add-zip", "-1");
      page.click("#request-add button");
      page.await("#request-add output", "check zip >= 0");
      page.type("#request-add-zip", "9223372036854775807");
      page.click("#request-add button");
      page.await("#rows", "9223372036854775807");
      page.await("#entry-4", "added{}");
      page.click("#entry-4 summary");
      page.await("#entry-4 .good", "+ people{email: \"a\", name: \"" + MARKUP);
      page.await("#entry-4 .rule", "1: people{");
      page.type("#filter", "zip > 9000");
      page.await("#count", "1 of 1");
      page.await("#rows", MARKUP);
      assertEquals("0", page.evaluate("document.images.length"));

      page.click("#tables button:last-child");
      page.await("#rows", "end");
      page.type("#amount", "61");
      page.click("#clock button");
      page.await("#count", "0 of 0");
      page.await("#recent", "rows expire");

      dev.edit("millis", "\"" + MARKUP + "\"");
      page.await("#errors", MARKUP);
      dev.edit("\"" + MARKUP + "\"", "duration");
      page.click("#request-hold:has(#request-hold-duration) summary");
      page.await("#request-hold", "duration: int");
      page.await("#tests", "1 passed");
      page.click("#clear");
      page.confirm();
      page.await("#tables", "people (0)");
      assertEquals(
          "true",
          page.evaluate(
              "performance.getEntriesByType('resource').every(one => one.name.startsWith(location.origin))"));
    }
  }
}
