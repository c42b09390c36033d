package dev.dedalus.plan;

import dev.dedalus.rewrite.Step;
import java.util.ArrayList;
import java.util.List;

/**
 * Lists of steps as {@code --steps} takes them: {@code [{"rewrite": .., "component": ..}, ..]},
 * also as they stand in a plan.
 */
public final class StepsJson {
  /** The limit on the steps of one list. */
  public static final int MOST = 1000;

  private StepsJson() {}

  /**
   * Reads a list of steps, without checking whether they are admissible.
   *
   * @throws PlanFormatException if the text is not such a list; the message names the place
   */
  public static List<Step> read(String text) throws PlanFormatException {
    return read(JsonCursor.parse(text));
  }

  static List<Step> read(JsonCursor place) throws PlanFormatException {
    List<JsonCursor> elements = place.elements();
    if (elements.size() > MOST) {
      throw place.wrong(
          "there are " + elements.size() + " steps; at most " + MOST + " are allowed");
    }
    List<Step> steps = new ArrayList<>();
    for (JsonCursor element : elements) {
      steps.add(StepTree.read(element));
    }
    return steps;
  }
}
