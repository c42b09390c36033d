package dev.dedalus.semantics.replicated;

import static dev.dedalus.semantics.replicated.Trees.ANY;
import static dev.dedalus.semantics.replicated.Trees.atom;
import static dev.dedalus.semantics.replicated.Trees.compare;
import static dev.dedalus.semantics.replicated.Trees.libraryConstant;
import static dev.dedalus.semantics.replicated.Trees.not;
import static dev.dedalus.semantics.replicated.Trees.raft;
import static dev.dedalus.semantics.replicated.Trees.variable;
import static dev.dedalus.semantics.replicated.Trees.variables;
import static dev.dedalus.syntax.BodyItem.Comparator.LESS_OR_EQUAL;

import dev.dedalus.semantics.ReplicatedService;
import dev.dedalus.syntax.BodyItem;
import dev.dedalus.syntax.Term;
import java.util.List;

/**
 * Generates the rules that schedule and fire the rows of a table with {@code fires at}. A firing
 * names its row by the place of its write, so it finds none if the timer has changed since.
 */
final class TimerRules {
  private static final Term TIME = variable("t");
  private static final Term NUMBER = variable("n");
  private static final List<Term> PLACE = List.of(variable("a"), variable("o"));

  private final GeneratedRules out;
  private final LetterTable letters;
  private final ReplicatedService.Table table;
  private final Handler.Message message;
  private final List<Term> fields;
  private final List<Term> onlyKey;
  private final Term due;
  private final BodyItem.Literal trigger;
  private final BodyItem.Literal stored;
  private final BodyItem.Literal stale;
  private final BodyItem isDue;

  TimerRules(LetterTable letters, ReplicatedService.Table table, GeneratedRules all) {
    this.letters = letters;
    this.table = table;
    this.message = letters.handler().trigger().message();
    this.out = all.at(message.span());
    this.fields = variables(message.fields());
    List<Term> key = table.key().stream().map(fields::get).toList();
    this.onlyKey = Trees.only(key, fields);
    this.due = fields.get(table.due().orElseThrow());
    this.trigger = atom(Names.of("trigger", message.name()), fields);
    this.stored = atom(table.name(), fields, PLACE);
    this.stale = atom(Names.of("stale", table.name()), key);
    this.isDue = compare(due, LESS_OR_EQUAL, TIME);
  }

  void generate() {
    firings();
    suspension();
    restoration();
  }

  private BodyItem.Literal letter(List<Term> columns, Term number, String target) {
    return atom(
        letters.name(), columns, ANY, number, libraryConstant(target), ANY, ANY, ANY, ANY, ANY);
  }

  private void firings() {
    BodyItem isActive = not(letter(onlyKey, ANY, "suspending"));
    BodyItem.Literal held = raft("held_timer", message.tag(), PLACE, ANY, ANY, ANY);
    out.derive(raft("scheduled", due, PLACE, message.tag()), stored, isActive, not(held));
    out.derive(
        trigger, raft("firing", message.tag(), PLACE), stored, raft("now", TIME), isDue, isActive);
    out.derive(stale, trigger, raft("commits", ANY));
    out.derive(
        raft("releases_timer", message.tag(), PLACE),
        stale,
        atom(table.name(), onlyKey, PLACE),
        held);
  }

  /**
   * A dead letter ends with its row, and the other way round. A snapshot also replaces rows, but
   * has the deletions of the letters itself.
   */
  private void suspension() {
    BodyItem letter = letter(onlyKey, NUMBER, "suspending");
    out.derive(raft("removes_letter", NUMBER), stale, raft("next_to_apply", ANY, ANY, ANY), letter);
    out.derive(stale, raft("drops_letter", NUMBER), letter);
  }

  /**
   * Revision 5 has deleted the row of a dead letter. A retry restores it, unless its key has one.
   */
  private void restoration() {
    BodyItem.Literal restored = atom(Names.of("restored", table.name()), fields, NUMBER);
    Term entry = variable("s");
    out.derive(
        restored,
        raft("restores_timer", NUMBER),
        letter(fields, NUMBER, "undeliverable"),
        not(atom(table.name(), onlyKey, ANY, ANY)));
    out.store(atom(table.name(), fields, entry, 0), restored, raft("applies", entry, ANY));
    out.derive(stale, restored);
    out.derive(raft("removes_letter", NUMBER), restored);
  }
}
