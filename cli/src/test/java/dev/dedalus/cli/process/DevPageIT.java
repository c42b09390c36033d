package dev.dedalus.cli.process;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow-docs")
@Timeout(180)
class DevPageIT {
  private static final String MARKUP = "<img src=x onerror=alert(1)>";

  private static final String NOTES =
      """
      // allow DED-0904: notes are kept
      // allow DED-0901: only queries read the tables
      program notes;
      request write(user: int, bio: string?) sharded by user -> done;
      reply done();
      channel credit(user: int, cents: int) sharded by user;
      service db {
        table notes(user: int, bio: string?) key (user) sharded by user;
        table credits(user: int, cents: int) key (user) sharded by user;
        notes{user, bio} :+ write{user, bio}.
        credit{user: user + 1, cents: 30} :~ write{user}.
        credits{user, cents} :+ credit{user, cents}.
        done{} :~ write{}.
      }
      """;

  @Test
  void textsStayAsTypedAndThePageShowsNoStaleRows(@TempDir Path temporary, @TempDir Path source)
      throws Exception {
    CliProcess.assumeInstalled("chromedriver");
    Path file = Files.writeString(source.resolve("notes.ded"), NOTES);
    try (Developed dev = Developed.start(temporary, file.toString());
        DrivenBrowser page = new DrivenBrowser(temporary)) {
      page.open(dev.page());
      write(page, 1, "one\\ntwo");
      write(page, 2, "null");
      write(page, 3, "x' + 'x'.repeat(5000) + '");
      page.click("#table-notes");
      page.await("#count", "3 of 3");
      assertEquals(
          "{\"bio\":\"one\\ntwo\"}",
          dev.run("query", "notes", "notes{user: 1, bio}", "--output", "json"));
      assertEquals(
          "true", page.evaluate("document.querySelector('table').offsetWidth < innerWidth"));

      page.type("#filter", "bio == null");
      page.await("#count", "bio == {}");
      assertEquals("", page.evaluate("document.querySelector('#rows').innerText"));
      page.type("#filter", "bio == {}");
      page.await("#count", "1 of 1");

      page.click("#table-credits");
      page.await("#rows", "cents");
      assertEquals("table-credits", page.evaluate("document.activeElement.id"));
      page.await("#entry-2", "credit{user: 2, cents: 30}");
      page.click("#entry-2 summary");
      page.click("#entry-2 a");
      page.await("#entry-1", "Changed rows");

      dev.edit("done{} :~", "done{} :~ :~");
      page.click("#clear");
      page.confirm();
      page.await("#tables", "notes (0)");
    }
  }

  /** Sets the text as a paste does, and waits for the message that the request sends. */
  private static void write(DrivenBrowser page, int user, String script) {
    page.type("#request-write-user", String.valueOf(user));
    var _ = page.evaluate("document.querySelector('#request-write-bio').value = '" + script + "'");
    page.click("#request-write button");
    page.await("#tables", "credits (" + user + ")");
  }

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
