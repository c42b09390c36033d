package dev.dedalus.drawing;

import dev.dedalus.plan.Aims;
import dev.dedalus.plan.Goals;
import dev.dedalus.plan.NumberedVotes;
import dev.dedalus.plan.Plan;
import dev.dedalus.plan.PlanFormatException;
import dev.dedalus.plan.PlanResult;
import dev.dedalus.plan.Programs;
import dev.dedalus.plan.StepsJson;
import dev.dedalus.plan.Workload;
import dev.dedalus.planner.explain.ExplainedPlan;
import dev.dedalus.planner.search.Planner;
import dev.dedalus.semantics.CheckedProgram;
import java.io.IOException;
import java.io.StringReader;
import java.util.ArrayList;
import java.util.List;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;
import org.w3c.dom.Document;
import org.w3c.dom.Element;
import org.w3c.dom.NodeList;
import org.xml.sax.InputSource;
import org.xml.sax.SAXException;

/** Plans to draw, and what was drawn. */
final class Explained {
  /** Names and a text that would be markup, and names that are too long for any box. */
  private static final String ODD =
      """
      program odd;
      request get(id: int) -> got;
      reply got(id: int, text: string);
      channel a_channel_with_a_name_that_goes_on_and_on_and_on_and_on(id: int, c: client);
      component a_component_with_a_name_that_goes_on_and_on_and_on {
        a_channel_with_a_name_that_goes_on_and_on_and_on_and_on@o(id, c) :~ get(c, id), other(o).
      }
      component other {
        got@c(id, "</style><script>alert('&')</script>") :~
          a_channel_with_a_name_that_goes_on_and_on_and_on_and_on(id, c).
      }
      """;

  private Explained() {}

  /**
   * As written; with many partitions; of many parts; with two kinds of gate; among nodes; odd
   * texts.
   */
  static List<ExplainedPlan> all() throws PlanFormatException {
    return List.of(
        small(),
        planned(26),
        ExplainedPlan.of(Programs.published()),
        gated(),
        keyed(),
        base(Programs.library("benchmark/pbft")),
        odd());
  }

  static ExplainedPlan small() {
    return ExplainedPlan.of(Programs.plan("benchmark/voting", Goals.NONE));
  }

  static ExplainedPlan planned(int pods) {
    return ExplainedPlan.of(Programs.plan("benchmark/voting", Aims.pods(pods)));
  }

  static ExplainedPlan keyed() {
    return ExplainedPlan.of(NumberedVotes.plan(NumberedVotes.program()));
  }

  static ExplainedPlan odd() {
    return base(Programs.checked(ODD));
  }

  static ExplainedPlan base(CheckedProgram program) {
    Plan plan = Planner.base(program, Workload.equalShares(program), Goals.NONE);
    return ExplainedPlan.of(plan);
  }

  static ExplainedPlan gated() throws PlanFormatException {
    CheckedProgram program = Programs.library("benchmark/set-partial").ephemeral();
    PlanResult result =
        Planner.follow(
            program,
            Workload.equalShares(program),
            Goals.NONE,
            StepsJson.read(
                """
                [{"rewrite": "asymmetric-decoupling", "component": "replica", "rules": ["r8"],
                  "into": "eras"}]
                """));
    return ExplainedPlan.of(((PlanResult.Planned) result).plan());
  }

  /** Reads a document; one that is not well-formed is an error. */
  static Document parsed(String text)
      throws ParserConfigurationException, SAXException, IOException {
    return DocumentBuilderFactory.newInstance()
        .newDocumentBuilder()
        .parse(new InputSource(new StringReader(text)));
  }

  static List<Element> elements(Document document, String name) {
    NodeList found = document.getElementsByTagName(name);
    List<Element> elements = new ArrayList<>();
    for (int i = 0; i < found.getLength(); i++) {
      elements.add((Element) found.item(i));
    }
    return elements;
  }
}
