package dev.dedalus.drawing;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.placement.Part;
import dev.dedalus.plan.Route;
import dev.dedalus.planner.explain.CostedPlacement;
import dev.dedalus.planner.explain.ExplainedPlan;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.w3c.dom.Element;

class ExplanationSvgTest {
  @Test
  void everyPartAndChannelIsThere() throws Exception {
    for (ExplainedPlan plan : Explained.all()) {
      String titles =
          Explained.elements(Explained.parsed(ExplanationSvg.of(plan)), "title").stream()
              .map(Element::getTextContent)
              .collect(Collectors.joining("\n", "\n", "\n"));
      for (Part part : plan.shown().placement().parts()) {
        assertTrue(titles.contains("\n" + part.name() + ", "), titles);
      }
      for (Route route : plan.shown().routes()) {
        String ends =
            route.from().equals(route.to())
                ? "; among nodes of " + route.from()
                : "\nfrom " + route.from() + " to " + route.to();
        assertTrue(titles.contains(ends), ends + " is not in " + titles);
        assertTrue(titles.contains(" " + route.relation() + " "), titles);
      }
    }
  }

  @Test
  void manyPartitionsAreAStackWithANumber() {
    String few = ExplanationSvg.of(Explained.planned(26));
    String many = ExplanationSvg.of(Explained.planned(100));
    assertTrue(many.contains(" partitions</text>"), many);
    assertTrue(many.length() < 1.2 * few.length(), few.length() + " " + many.length());
  }

  @Test
  void gatesLookOtherwiseThanChannels() throws Exception {
    String gated = ExplanationSvg.of(Explained.gated());
    assertTrue(gated.contains("class=\"inside\""), gated);
    assertTrue(gated.contains("from eras to replica through a gate, "), gated);
    assertFalse(ExplanationSvg.of(Explained.small()).contains("class=\"inside\""));
  }

  @Test
  void theSamePlanIsTheSamePicture() {
    assertEquals(
        ExplanationSvg.of(Explained.planned(26)), ExplanationSvg.of(Explained.planned(26)));
  }

  /** Neither boxes nor labels, nor a wire beside them. */
  @Test
  void nothingCoversAnything() throws Exception {
    for (ExplainedPlan plan : Explained.all()) {
      for (CostedPlacement costed : List.of(plan.before(), plan.shown())) {
        for (List<Slot> row : Grid.of(Dataflow.of(costed)).rows()) {
          for (int i = 1; i < row.size(); i++) {
            Slot before = row.get(i - 1);
            assertTrue(before.left() + before.width() < row.get(i).left() - 1, row.toString());
          }
        }
      }
    }
  }

  @Test
  void longNamesAreCutWhereTheyAreSeen() throws Exception {
    for (Element text :
        Explained.elements(Explained.parsed(ExplanationSvg.of(Explained.odd())), "text")) {
      boolean isLine = text.getTextContent().startsWith("Arrows: ");
      assertTrue(isLine || text.getTextContent().length() < 40, text.getTextContent());
    }
  }
}
