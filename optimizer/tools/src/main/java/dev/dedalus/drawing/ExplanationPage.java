package dev.dedalus.drawing;

import dev.dedalus.advice.Advice;
import dev.dedalus.placement.Part;
import dev.dedalus.plan.Prediction;
import dev.dedalus.planner.explain.CostedPlacement;
import dev.dedalus.planner.explain.ExplainedPlan;
import dev.dedalus.planner.explain.ExplanationText;
import dev.dedalus.planner.explain.GateNotes;
import dev.dedalus.planner.explain.ShardNotes;
import dev.dedalus.planner.search.Obstacle;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.SortedMap;

/** An explained plan as one page of HTML that needs nothing else: no script, no other file. */
public final class ExplanationPage {
  private static final int COLUMNS = 3;

  /** Wider pictures are smaller on narrow screens. */
  private static final double WIDE = 340;

  private ExplanationPage() {}

  /**
   * The document: the same plan gives the same bytes.
   *
   * @param interpreted parts whose rules are not compiled, and why
   * @param advice changes of the program that would help
   */
  public static String of(
      ExplainedPlan plan, SortedMap<String, String> interpreted, List<Advice> advice) {
    String name = plan.plan().program().source().name();
    Markup legend = Markup.of("p", "class", "soft legend").text(Diagram.LEGEND);
    Markup summary =
        Markup.of("section")
            .add(Markup.of("pre", "class", "wide").text(ExplanationText.summary(plan)));
    Markup body = Markup.of("body").add(header(name, plan), summary, pictures(plan), legend);
    List<String> notes = ShardNotes.of(plan.plan().placement());
    if (!notes.isEmpty()) {
      body.add(note("Shards", String.join(" ", notes)));
    }
    List<String> gates = GateNotes.of(plan.shown());
    if (!gates.isEmpty()) {
      body.add(note("Gates", String.join(" ", gates)));
    }
    plan.unusedPods().ifPresent(limit -> body.add(note("Unused pods", limit)));
    plan.outlook().ifPresent(found -> body.add(outlook(found)));
    List<Obstacle> sequential = plan.findSequentialRules();
    List<Markup> sections = new ArrayList<>();
    for (Part part : plan.shown().placement().parts()) {
      sections.add(PartSection.of(plan, part, interpreted, advice, sequential));
    }
    sections.add(PartSection.ofRouters(plan));
    String layout = sections.size() > COLUMNS ? "many" : "few";
    body.add(Markup.of("main", "class", layout).add(sections));
    return document(name, body);
  }

  /** Returns a page with the predicted beside the measured costs, followed by a report. */
  public static String ofMeasurement(ExplainedPlan plan, CostedPlacement measured, String report) {
    String name = plan.plan().program().source().name();
    Markup pictures =
        Markup.of("div", "class", "pictures")
            .add(picture("Predicted", plan.shown(), false), picture("Measured", measured, false));
    Markup body =
        Markup.of("body")
            .add(header(name, plan), pictures)
            .add(Markup.of("p", "class", "soft legend").text(Diagram.LEGEND))
            .add(Markup.of("section").add(Markup.of("pre", "class", "wide").text(report)));
    return document(name, body);
  }

  private static String document(String name, Markup body) {
    return "<!doctype html>\n" + Markup.of("html", "lang", "en").add(head(name), body) + "\n";
  }

  private static Markup note(String title, String text) {
    return Markup.of("section").add(Markup.of("h2").text(title), Markup.of("p").prose(text));
  }

  private static Markup head(String name) {
    String style = Resources.text("dataflow.css") + Resources.text("page.css");
    String policy =
        "default-src 'none'; img-src data:; base-uri 'none'; form-action 'none'; style-src '"
            + hash(style)
            + "'";
    return Markup.of("head")
        .add(
            Markup.of("meta", "charset", "utf-8"),
            Markup.of("meta", "http-equiv", "Content-Security-Policy", "content", policy),
            Markup.of("meta", "name", "viewport", "content", "width=device-width, initial-scale=1"),
            Markup.of("title").text(name + ", explained"),
            Markup.of("link", "rel", "icon", "href", "data:,"),
            Markup.of("style").text(style));
  }

  /** By this the browser knows the only style sheet that it may use. */
  private static String hash(String style) {
    try {
      byte[] hash =
          MessageDigest.getInstance("SHA-256").digest(style.getBytes(StandardCharsets.UTF_8));
      return "sha256-" + Base64.getEncoder().encodeToString(hash);
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("every Java has SHA-256", e);
    }
  }

  private static Markup header(String name, ExplainedPlan plan) {
    String what = plan.after().isPresent() ? "plan " + plan.plan().hash() : "unoptimized";
    return Markup.of("header")
        .add(Markup.of("h1").text(name), Markup.of("p", "class", "soft").text(what));
  }

  private static Markup pictures(ExplainedPlan plan) {
    Markup pictures = Markup.of("div", "class", "pictures");
    pictures.add(picture(plan.after().isPresent() ? "Before" : "Unoptimized", plan.before(), true));
    plan.after().ifPresent(after -> pictures.add(picture("After", after, true)));
    return pictures;
  }

  private static Markup picture(String title, CostedPlacement costed, boolean isLinked) {
    Diagram.Drawn drawn = Diagram.of(costed, isLinked);
    String width = Markup.number(drawn.width());
    String height = Markup.number(drawn.height());
    return Markup.of("figure")
        .add(
            Markup.of("figcaption")
                .add(Markup.of("h2").text(title))
                .add(Markup.of("p", "class", "soft").text(costed.summary())),
            Markup.of("div", "class", "wide")
                .add(
                    Markup.of(
                            "svg",
                            "xmlns",
                            "http://www.w3.org/2000/svg",
                            "class",
                            drawn.width() > WIDE ? "dataflow large" : "dataflow",
                            "role",
                            "group",
                            "aria-label",
                            title,
                            "width",
                            width,
                            "height",
                            height,
                            "viewBox",
                            "0 0 " + width + " " + height)
                        .add(drawn.content())));
  }

  private static Markup outlook(List<Prediction> predictions) {
    Markup section =
        Markup.of("section").add(Markup.of("h2").text("Predicted throughput with more pods"));
    if (predictions.isEmpty()) {
      return section.add(Markup.of("p").text("No gain: the busiest part cannot be split."));
    }
    Markup table = Markup.of("table");
    for (Prediction prediction : predictions) {
      table.add(
          Markup.of("tr")
              .add(cell("n", "%d pods", prediction.pods()))
              .add(cell("n", "%,.0f requests/s", prediction.throughputPerSecond()))
              .add(cell("soft", "bottleneck: %s", prediction.busiest())));
    }
    return section.add(Markup.of("div", "class", "wide").add(table));
  }

  private static Markup cell(String kind, String format, Object value) {
    return Markup.of("td", "class", kind).text(String.format(Locale.ROOT, format, value));
  }
}
