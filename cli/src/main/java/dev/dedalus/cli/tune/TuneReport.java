package dev.dedalus.cli.tune;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.dedalus.advice.Advice;
import dev.dedalus.advice.Tuning;
import dev.dedalus.cli.terminal.CommandException;
import dev.dedalus.crds.manifest.Manifest;
import dev.dedalus.planner.explain.Paragraph;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * The results of {@code dedalus tune}. Edits are numbered from 1.
 *
 * @param limits what limits the plan, if no edit helps
 */
public record TuneReport(Tuning tuning, Optional<Manifest> manifest, List<String> limits) {
  public FilePatch patch(int number) {
    return FilePatch.of(advice(number), manifest);
  }

  private Advice advice(int number) {
    return tuning.advice().get(number - 1);
  }

  /** Returns the number of the fastest edit in which no difference was found. */
  public OptionalInt firstWithoutDifference() {
    return IntStream.rangeClosed(1, tuning.advice().size())
        .filter(number -> !advice(number).needsReview())
        .findFirst();
  }

  /** Returns the report for people. */
  public String text() throws CommandException {
    StringBuilder text = new StringBuilder(paragraph("Unedited:", speed(tuning.speed())));
    if (tuning.advice().isEmpty()) {
      text.append(
          paragraph("Edits:", "None was found that is faster within %d pods.".formatted(budget())));
    }
    limits.forEach(found -> text.append(paragraph("Limit:", found)));
    tuning.ideas().forEach(idea -> text.append(paragraph("Idea:", idea)));
    tuning
        .rejected()
        .forEach(edit ->
            text.append(paragraph("Rejected:", edit.change() + ", because " + edit.reason())));
    for (int number = 1; number <= tuning.advice().size(); number++) {
      text.append('\n').append(edit(number));
    }
    if (!tuning.isComplete()) {
      text.append(
          "\nThe time ran out, so there may be better edits. Raise --timeout to find them.\n");
    }
    return text.toString();
  }

  private int budget() {
    return tuning.plan().goals().maxPods().orElse(tuning.speed().pods());
  }

  private String edit(int number) throws CommandException {
    Advice advice = advice(number);
    FilePatch patch = patch(number);
    boolean isDefault = firstWithoutDifference().equals(OptionalInt.of(number));
    String option =
        isDefault
            ? "--write"
            : tuning.isComplete()
                ? "--write=" + number
                : "a longer --timeout, and then --write=NUMBER";
    return paragraph("Edit " + number + ":", advice.change())
        + paragraph("Speed-up:", speed(advice.speed()))
        + paragraph("Clients:", advice.effects().text())
        + advice.effects().history().stream()
            .map(event -> event.indent(14))
            .collect(Collectors.joining())
        + paragraph("Notes:", String.join(" ", advice.effects().notes()))
        + paragraph("Data:", advice.storedData())
        + paragraph(
            "To apply:",
            patch
                .obstacle()
                .map(why -> "Make the change by hand, because " + why + ".")
                .orElse(
                    "Add "
                        + option
                        + (advice.needsReview()
                            ? " if your clients allow these differences."
                            : ".")))
        + "\n"
        + patch.unified();
  }

  private static String speed(Advice.Speed speed) {
    return String.format(
        Locale.ROOT,
        "%.1f times the unoptimized program, predicted: %,.0f requests/s on %d pods",
        speed.speedUp(),
        speed.throughputPerSecond(),
        speed.pods());
  }

  private static String paragraph(String label, String text) {
    return text.isEmpty()
        ? ""
        : String.join("\n", Paragraph.of("%-12s".formatted(label), text)) + "\n";
  }

  /** Returns the report as one JSON document, with the number of the edit that was written. */
  public String json(OptionalInt written) throws CommandException {
    ObjectNode root =
        JsonNodeFactory.instance
            .objectNode()
            .put("complete", tuning.isComplete())
            .put("maxPods", budget());
    putSpeed(root.putObject("unedited"), tuning.speed());
    ArrayNode edits = root.putArray("edits");
    for (int number = 1; number <= tuning.advice().size(); number++) {
      Advice advice = advice(number);
      ObjectNode edit = edits.addObject().put("number", number).put("change", advice.change());
      putSpeed(edit, advice.speed());
      advice.effects().differences().forEach(edit.putArray("differences")::add);
      advice.effects().history().forEach(edit.putArray("history")::add);
      advice.effects().notes().forEach(edit.putArray("notes")::add);
      FilePatch patch = patch(number);
      edit.put("storedData", advice.storedData())
          .put("writable", patch.obstacle().isEmpty())
          .put("diff", patch.unified());
    }
    ArrayNode rejected = root.putArray("rejected");
    tuning
        .rejected()
        .forEach(
            edit -> rejected.addObject().put("change", edit.change()).put("reason", edit.reason()));
    tuning.ideas().forEach(root.putArray("ideas")::add);
    limits.forEach(root.putArray("limits")::add);
    written.ifPresent(number -> root.put("written", number));
    return root.toString();
  }

  private static void putSpeed(ObjectNode object, Advice.Speed speed) {
    object
        .put("speedUp", speed.speedUp())
        .put("throughputPerSecond", speed.throughputPerSecond())
        .put("pods", speed.pods());
  }
}
