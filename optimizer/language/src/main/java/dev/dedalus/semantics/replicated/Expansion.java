package dev.dedalus.semantics.replicated;

import static dev.dedalus.semantics.replicated.Trees.ANY;
import static dev.dedalus.semantics.replicated.Trees.NO_BYTES;
import static dev.dedalus.semantics.replicated.Trees.atom;
import static dev.dedalus.semantics.replicated.Trees.raft;
import static dev.dedalus.semantics.replicated.Trees.variable;

import dev.dedalus.semantics.ReplicatedService;
import dev.dedalus.syntax.ParsedProgram;
import dev.dedalus.syntax.Term;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Generates the ordinary program that replicates a service with {@code lib/raft}. Its component has
 * the author's tables, facts and rules ({@link RuleCopies}), and the rules of {@link RequestRules},
 * {@link ReplyRules} and {@link TableRules}, which connect them to the library. Rules that do not
 * depend on the service are in the library's files.
 */
public final class Expansion {

  /** The greatest {@code survives}. */
  public static final int SURVIVES_MAX = 2;

  /** The library's file for a server. */
  public static final String SERVER = "lib/raft/server.ded";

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

  private Expansion() {}

  /**
   * Returns the program, which includes the library's files and has no tests. It is empty if the
   * generated rules alone exceed the limit of a program.
   *
   * @param survives the value of the component's {@code survives}
   */
  public static Optional<ParsedProgram> of(ReplicatedService written, int survives) {
    LoweredService service = new LoweredService(written);
    GeneratedRules out = GeneratedRules.of(service);
    out.typeAlias(Names.PREFIX + "shard_key", service.keyType());
    RuleCopies commands = new RuleCopies(service, false);
    commands.views().forEach(out::copy);
    commands.rules().forEach(out::copy);
    new RuleCopies(service, true).rules().forEach(out::copy);
    Term server = variable("r");
    out.derive(raft("server", server), atom(service.component().name(), server));
    RequestRules.generate(service, out);
    ReplyRules.generate(service, out);
    TableRules.generate(service, out);
    new TransactionRules(service, out).generate();
    if (written.hasBackground()) {
      BackgroundRules.generate(service, out);
      FlowControlRules.generate(service, out);
    }
    if (service.handlers().stream().anyMatch(Handler::canWait)) {
      WaitingRules.generate(service, out);
    } else {
      out.declare(raft("withheld"));
    }
    RuleOrigins.generate(service, out);
    declareInputs(service, out);
    includeLibrary(service, out);
    return ExpandedProgram.of(service, survives, out, durable(service));
  }

  private static List<String> durable(LoweredService service) {
    List<String> tables = new ArrayList<>(DURABLE);
    if (service.written().hasBackground()) {
      tables.addAll(List.of("high_water", "cancellation", "founded", "held_timer"));
    }
    return tables;
  }

  /** Declares the relations that the library reads, and that not every service derives. */
  private static void declareInputs(LoweredService service, GeneratedRules out) {
    Term value = variable("x");
    out.declare(raft("key", value), raft("replies", value, ANY, ANY, ANY, ANY, ANY, ANY));
    out.declare(Outcomes.said(0, 0, NO_BYTES));
    out.declare(raft("erases", 0, NO_BYTES));
    if (service.hasReads()) {
      out.declare(raft("told", 0, 0));
    } else {
      out.declare(raft("read_only", value), raft("waiting", value));
    }
    if (service.written().isTimed()) {
      out.declare(raft("needs_now"));
      out.declare(raft("earliest", 0));
      out.declare(raft("more_expire"));
    }
  }

  private static void includeLibrary(LoweredService service, GeneratedRules out) {
    out.include("lib/raft/service.ded");
    if (service.hasReads()) {
      out.include("lib/raft/reads.ded");
    }
    out.include("lib/raft/transactions.ded");
    if (service.hasReads()) {
      out.include("lib/raft/strict-reads.ded");
    }
    if (service.written().hasBackground()) {
      out.include("lib/raft/background.ded");
    }
    if (service.handlers().stream().anyMatch(Handler::canWait)) {
      out.include("lib/raft/waiting.ded");
    }
    if (service.handlers().stream().anyMatch(one -> one.canWait() && one.isRead())) {
      out.include("lib/raft/waiting-reads.ded");
    }
    out.include(SERVER);
    out.include("lib/raft/unkeyed.ded");
    out.include(service.written().isTimed() ? "lib/raft/timed.ded" : "lib/raft/untimed.ded");
  }
}
