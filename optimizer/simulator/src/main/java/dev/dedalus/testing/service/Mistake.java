package dev.dedalus.testing.service;

import dev.dedalus.syntax.Rule;
import dev.dedalus.value.Fact;
import java.util.List;

/**
 * An outcome of a request that has a defined meaning, but that an author hardly ever intends.
 *
 * @param rows the replies, with the client as their first column, or the written rows
 * @param rules those that derived the rows, or that could have derived a missing reply
 * @param cause describes a failed operation; otherwise empty
 */
public record Mistake(Kind kind, List<Fact> rows, List<Rule> rules, String cause) {

  private static final String FAILS = "The client gets the error `failed`.";

  public Mistake {
    rows = List.copyOf(rows);
    rules = List.copyOf(rules);
  }

  /** Returns the rest of a sentence that begins with the request. */
  public String predicate() {
    return kind.predicate + cause;
  }

  /** Returns the consequence and the remedy, in whole sentences. */
  public String advice() {
    return kind.consequence + " " + kind.remedy;
  }

  /** Returns the remedy, as a sentence. */
  public String remedy() {
    return kind.remedy;
  }

  /** The kinds of mistakes. */
  public enum Kind {
    NO_REPLY("gets no reply", FAILS, "Add a rule that replies or rejects in this case."),
    SEVERAL_REPLIES("gets several replies", FAILS, "Make the rules exclude each other."),
    STRAY_REPLY(
        "causes a reply that does not answer it",
        "This reply is dropped.",
        "Send a declared reply to the request's client, with its id."),
    CONFLICTING_WRITES(
        "writes several rows with the same key",
        FAILS,
        "Make the rules exclude each other, or use `keep`."),
    UNANSWERED_CHANGE(
        "changes a table, but no rule replies",
        FAILS,
        "Add a rule that replies whenever the table changes."),
    WAITING_CHANGE(
        "has an effect, although its reply waits",
        FAILS,
        "Give another reply whenever the request has an effect."),
    FAILED_OPERATION(
        "fails because ",
        FAILS,
        "Give the field a range, add a condition that excludes this case, or send `reject`.");

    private final String predicate;
    private final String consequence;
    private final String remedy;

    Kind(String predicate, String consequence, String remedy) {
      this.predicate = predicate;
      this.consequence = consequence;
      this.remedy = remedy;
    }
  }
}
