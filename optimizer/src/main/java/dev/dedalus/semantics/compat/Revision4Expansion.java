package dev.dedalus.semantics.compat;

import dev.dedalus.semantics.ReplicatedService;
import dev.dedalus.semantics.replicated.ExpandedProgram;
import dev.dedalus.semantics.replicated.Expansion;
import dev.dedalus.semantics.replicated.GeneratedRules;
import dev.dedalus.semantics.replicated.LoweredService;
import dev.dedalus.semantics.replicated.Names;
import dev.dedalus.semantics.replicated.RuleCopies;
import dev.dedalus.semantics.replicated.TableRules;
import dev.dedalus.syntax.ParsedProgram;
import dev.dedalus.syntax.Rule;
import java.util.List;
import java.util.Optional;

/** The {@link Expansion} of library revision 4, whose files lack the fixed rules of a service. */
public final class Revision4Expansion {

  private static final List<String> DURABLE =
      List.of(
          "term",
          "voted_for",
          "floor",
          "log",
          "base",
          "tail",
          "last_applied",
          "installing",
          "unkeyed_replies",
          "session",
          "era",
          "clocked",
          "caution",
          "attempted",
          "failing",
          "refused",
          "led",
          "tried",
          "time",
          "revision_lead",
          "expiring");

  private Revision4Expansion() {}

  /** See {@link Expansion#of}. */
  public static Optional<ParsedProgram> of(ReplicatedService written, int survives) {
    LoweredService service = new LoweredService(written);
    GeneratedRules out = GeneratedRules.of(service);
    globals(service).addTo(out);
    RuleCopies commands = new RuleCopies(service, false);
    commands.views().forEach(out::copy);
    commands.rules().forEach(out::copy);
    for (Rule rule : new RuleCopies(service, true).rules()) {
      GuardedCalls.of(rule, written.typed(), out).forEach(out::copy);
    }
    GeneratedText messages = new GeneratedText();
    messages.add("$server(r) :- " + service.component().name() + "(r).");
    Revision4Requests.generate(written, messages);
    Revision4Replies.generate(written, messages);
    messages.addTo(out);
    TableRules.generate(service, out);
    afterTables(written, out).addTo(out);
    out.include(Expansion.SERVER);
    out.include("lib/raft/unkeyed.ded");
    out.include(written.isTimed() ? "lib/raft/clock.ded" : "lib/raft/time.ded");
    return ExpandedProgram.of(service, survives, out, DURABLE);
  }

  private static GeneratedText globals(LoweredService service) {
    GeneratedText text = new GeneratedText();
    text.global("type $operation = (int, int, bytes);");
    text.global("type $answer = bytes;");
    text.global("type $shard_key = " + service.keyType() + ";");
    text.global("const $noop = (0, 0, 0x);");
    text.global("const $minute_passed = (1, 0, 0x);");
    text.global("const $no_answer = 0x;");
    text.global("const $retained_bytes = 8388608;");
    return text;
  }

  private static GeneratedText afterTables(ReplicatedService service, GeneratedRules out) {
    GeneratedText text = new GeneratedText();
    text.add("$records_changes() :- $commits(_), $recording(_).");
    if (!out.derives(Names.PREFIX + "erases")) {
      text.atLeast("$erases(0, 0x)");
    }
    if (service.isTimed()) {
      text.add("$records_changes() :- $expires(_), $recording(_).");
      if (!out.derives(Names.PREFIX + "earliest")) {
        text.atLeast("$earliest(0)");
        text.atLeast("$more_expire()");
      }
    }
    return text;
  }
}
