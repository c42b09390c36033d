package dev.dedalus.drawing;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.advice.Advice;
import dev.dedalus.advice.source.TextDiff;
import dev.dedalus.planner.explain.ExplainedPlan;
import dev.dedalus.planner.explain.RefusalGroup;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.w3c.dom.Document;
import org.w3c.dom.Element;

class ExplanationPageTest {
  private static final Pattern ADDRESS = Pattern.compile("(?:https?:)?//[a-z][^\"\\s]*");
  private static final List<Rendered> PAGES = new ArrayList<>();

  private record Rendered(ExplainedPlan plan, Document page) {}

  @BeforeAll
  static void renderAll() throws Exception {
    for (ExplainedPlan plan : Explained.all()) {
      PAGES.add(new Rendered(plan, parsed(page(plan))));
    }
  }

  private static String page(ExplainedPlan plan) {
    return ExplanationPage.of(plan, new TreeMap<>(), List.of());
  }

  /** Without the first line, which is no XML. */
  private static Document parsed(String page) throws Exception {
    return Explained.parsed(page.substring(page.indexOf('\n')));
  }

  @Test
  void aKeyedGateIsDrawnWithItsLogAndItsBarrier() {
    String page = ExplanationPage.of(Explained.keyed(), new TreeMap<>(), List.of());
    for (String words :
        List.of(
            ">through a keyed gate<",
            ", logged<",
            ">by slot, after a barrier<",
            "1 added fsync",
            "<h2>Gates</h2>")) {
      assertTrue(page.contains(words), words);
    }
  }

  @Test
  void eachBoxLeadsToWhatIsSaidOfIt() throws Exception {
    for (Rendered rendered : PAGES) {
      ExplainedPlan plan = rendered.plan();
      Document page = rendered.page();
      Set<String> sections =
          Explained.elements(page, "section").stream()
              .map(section -> "#" + section.getAttribute("id"))
              .collect(Collectors.toSet());
      List<Element> boxes = Explained.elements(page, "a");
      assertTrue(boxes.size() > plan.shown().placement().parts().size());
      boxes.forEach(box -> assertTrue(sections.contains(box.getAttribute("href")), box.toString()));
    }
  }

  @Test
  void everyRuleAndRefusalIsThere() throws Exception {
    for (Rendered rendered : PAGES) {
      ExplainedPlan plan = rendered.plan();
      String text = rendered.page().getDocumentElement().getTextContent();
      for (RefusalGroup group : plan.obstacles()) {
        assertTrue(text.contains(group.reason().replace("`", "")), group.reason());
      }
      plan.shown().placement().parts().stream()
          .flatMap(part -> part.rules().stream())
          .filter(rule -> !rule.implied())
          .forEach(rule -> assertTrue(text.contains(rule.id()), rule.id()));
    }
  }

  @Test
  void textsOfProgramsAreNoMarkup() throws Exception {
    String page = page(Explained.odd());
    assertFalse(page.contains("<script"), page);
    assertTrue(page.contains("&lt;script&gt;alert('&amp;')&lt;/script&gt;"), page);
    assertEquals(1, page.split("</style>", -1).length - 1);
    assertEquals(0, Explained.elements(parsed(page), "script").size());
  }

  @Test
  void onlyItsOwnStyleSheetIsAllowed() throws Exception {
    String page = page(Explained.small());
    List<String> named =
        ADDRESS.matcher(page).results().map(found -> found.group()).distinct().toList();
    assertEquals(List.of("http://www.w3.org/2000/svg"), named);
    String style = page.substring(page.indexOf("<style>") + 7, page.indexOf("</style>"));
    byte[] hash =
        MessageDigest.getInstance("SHA-256").digest(style.getBytes(StandardCharsets.UTF_8));
    String policy = "style-src 'sha256-" + Base64.getEncoder().encodeToString(hash) + "'\"";
    assertTrue(page.contains("\"default-src 'none'; img-src data:;"), page);
    assertTrue(page.contains(policy), page);
    assertFalse(page.contains("style=\""), page);
  }

  @Test
  void whatWouldHelpStandsBesideThePartItIsAbout() throws Exception {
    Advice advice =
        new Advice(
            "leader",
            "let `vote` carry the client",
            new Advice.Speed(8, 100_000, 5, 2.5),
            new Advice.Effects(List.of("Votes can repeat."), List.of(), List.of()),
            "The protocol has no durable data.",
            List.of(new TextDiff("votes.ded", "x\ny\n", "x\na < b\n")),
            new TreeMap<>());
    String page =
        ExplanationPage.of(
            Explained.small(),
            new TreeMap<>(Map.of("participant", "`far` depends on itself")),
            List.of(advice));
    String leader = section(page, "part-leader");
    assertTrue(leader.contains("let vote carry the client"), leader);
    assertTrue(leader.contains("Votes can repeat."), leader);
    assertTrue(
        leader.contains("8 pods: 5.0 times the unoptimized program, and 2.5 times this plan."),
        leader);

    assertTrue(leader.contains("votes.ded:2a < b"), leader);
    String participant = section(page, "part-participant");
    assertTrue(participant.contains("interpreted, which is slow: far depends"), participant);
    assertFalse(participant.contains("carry the client"), participant);
  }

  private static String section(String page, String id) throws Exception {
    return Explained.elements(parsed(page), "section").stream()
        .filter(section -> section.getAttribute("id").equals(id))
        .findFirst()
        .orElseThrow()
        .getTextContent();
  }
}
