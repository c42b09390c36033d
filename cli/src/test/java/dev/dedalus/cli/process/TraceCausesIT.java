package dev.dedalus.cli.process;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The diagram of a failed test shows the real cause in the author's words, in a browser. */
@Tag("slow-docs")
@Timeout(300)
class TraceCausesIT {
  private static final String SEATS =
      """
      program seats;
      request book(id: int, seat: string) -> booked;
      reply booked(id: int, seat: string);
      component office { booked@c(id, seat) :~ book(c, id, seat), seat != "". }
      test once {
        @1 alice: book(1, "A1");
        @2 bob: book(1, "A1");
        twice(seat) :- booked(c, _, seat), booked(d, _, seat), c != d.
        pre(seat)   :- book(_, _, seat).
        post(seat)  :- booked(_, _, seat), !twice(seat).
      }
      test answered { book(1, "A1"); book(2, ""); }
      """;
  private static final String SERVICE =
      """
      apiVersion: dedalus.dev/v1alpha1
      kind: DedalusProtocol
      metadata: {name: seats}
      spec:
        workload: {transport: Binary}
        goals: {maxPods: 4}
        program:
          inline: |
            program seats;
            request give(k: int, owner: string) sharded by k -> done;
            reply done();
            channel note(k: int, owner: string) sharded by k;
            service s survives 1 {
              table seat(k: int, owner: string, n: int, m: int) key (k) sharded by k;
              table notes(k: int, owner: string) key (k) sharded by k;
              seat{k, owner, n: 1, m: 0} :+ give{k, owner}, !seat{k}.
              update seat{k, n: n + 1} :+ give{k}, seat{k, n}.
              update seat{k, m: 5} :+ give{k}, seat{k}.
              note{k: k + 1, owner} :~ give{k, owner}.
              notes{k, owner} :+ note{k, owner}.
              done{} :~ give{}.
            }
            test twice {
              give(1, "a"); give(1, "b"); wait 1s;
              pre(owner) :- s::seat{n: 2}, s::notes{owner}.
            }
      """;

  @TempDir private Path directory = Path.of("");

  /** Returns the page of a failing test, with only the causes of its violation. */
  private String page(String name, String text, String test) throws Exception {
    String file = Files.writeString(directory.resolve(name), text).toString();
    Path trace = directory.resolve("trace.html");
    assertEquals(
        1, InProcess.run(directory, "test", "--trace", trace.toString(), file, test).status());
    try (DrivenBrowser browser = new DrivenBrowser(directory)) {
      browser.open(trace.toUri().toString());
      browser.click("#causes");
      return browser.evaluate("document.querySelector('main').outerHTML");
    }
  }

  @Test
  void bothSalesAreCausesOfAMissingRow() throws Exception {
    String page = page("seats.ded", SEATS, "once");
    String diagram = page.substring(0, page.indexOf("<aside"));
    assertTrue(diagram.contains("booked@alice") && diagram.contains("booked@bob"), page);
    assertTrue(page.contains("no post(\"A1\")") && page.contains("twice(\"A1\")"), page);
  }

  @Test
  void aRequestWithoutAReplyIsNamed() throws Exception {
    String page = page("seats.ded", SEATS, "answered");
    assertTrue(page.contains("request 2 of client, `book`, got no reply"), page);
    assertFalse(page.contains("pre("), page);
  }

  @Test
  void aServiceInAManifestHasItsOwnLinesRulesAndMessages() throws Exception {
    String page = page("seats.yaml", SERVICE, "twice");
    assertTrue(page.contains("seats.yaml:16"), page);
    assertTrue(page.contains("update seat{k, n: n + 1} :+ give{k}, seat{k, n}"), page);
    assertTrue(page.contains("note{k: k + 1, owner} :~ give{k, owner}"), page);
    assertFalse(page.contains("self::") || page.contains("nobody"), page);
  }
}
