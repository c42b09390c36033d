package dev.dedalus.syntax;

import java.util.List;
import java.util.Optional;

/**
 * What a test states in addition to its script and its final state.
 *
 * @param timed whether timers fire by their durations, instead of at any time
 * @param stated the properties in the order of the text; their rules are among the test's rules
 * @param model the {@code linearizable} block
 * @param parameters the values that the test gives to parameters of the program
 */
public record TestProperties(
    boolean timed,
    List<Property> stated,
    Optional<Model> model,
    List<Declaration.Const> parameters) {
  /** The properties of a test that checks only its final state. */
  public static final TestProperties NONE = new TestProperties(false, List.of(), Optional.empty());

  public TestProperties {
    stated = List.copyOf(stated);
    parameters = List.copyOf(parameters);
  }

  /** Creates the properties of a test that sets no parameter. */
  public TestProperties(boolean timed, List<Property> stated, Optional<Model> model) {
    this(timed, stated, model, List.of());
  }

  /** A relation of the test, and when it must or must not have rows. */
  public record Property(Kind kind, String relation, Span span) {
    /** Returns the property as in the text, such as {@code never two_leaders}. */
    public String shown() {
      return kind.words + " " + relation;
    }
  }

  /** The keywords before the rule of a property. */
  public enum Kind {
    /** The relation has no row after any step. */
    NEVER("never"),
    /** The relation gets a row once faults have stopped. */
    EVENTUALLY("eventually"),
    /** The relation becomes empty once faults have stopped. */
    EVENTUALLY_NOT("eventually not");

    final String words;

    Kind(String words) {
      this.words = words;
    }
  }

  /**
   * A one-node program that defines the correct replies.
   *
   * @param comparesRejections whether a {@code reject} is correct only if the model sends it too
   * @param ignored the replies that say that a request had no effect
   */
  public record Model(
      List<Declaration> body, boolean comparesRejections, List<String> ignored, Span span) {
    public Model {
      body = List.copyOf(body);
      ignored = List.copyOf(ignored);
    }
  }
}
