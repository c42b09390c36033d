package dev.dedalus.testing.service;

import dev.dedalus.semantics.CheckedProgram;
import dev.dedalus.semantics.DeclaredTypes;
import dev.dedalus.semantics.IntRange;
import dev.dedalus.semantics.Relation;
import dev.dedalus.semantics.ReplicatedService;
import dev.dedalus.semantics.ReplicatedService.ServiceRequest;
import dev.dedalus.semantics.Request;
import dev.dedalus.semantics.ScriptedTest;
import dev.dedalus.semantics.check.Checker;
import dev.dedalus.syntax.Declaration;
import dev.dedalus.syntax.ParsedProgram;
import dev.dedalus.syntax.ScriptEvent;
import dev.dedalus.syntax.Span;
import dev.dedalus.syntax.Term;
import dev.dedalus.value.DeclaredType;
import dev.dedalus.value.Type;
import dev.dedalus.value.Value;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.SplittableRandom;

/**
 * A test with clients that send every request of a service, while time passes. It is an ordinary
 * {@code clients} statement with a long list of requests, which depends only on the program.
 */
public final class GeneratedTest {

  /** The name of the test. */
  public static final String NAME = "generated_clients";

  private static final int CLIENTS = 3;

  /** The requests of each client in a search for faults. */
  static final int REQUESTS = 8;

  /** Runs on one node are longer, to reach the states in which a service computes. */
  private static final int ONE_NODE_REQUESTS = 24;

  private static final int TEMPLATES_PER_COMMAND = 48;
  private static final int TEMPLATES_PER_READ = 32;
  private static final List<Long> WAITS_MILLIS = List.of(1L, 2L, 50L, 1_000L, 60_000L, 86_400_000L);

  private final CheckedProgram program;
  private final SplittableRandom random = new SplittableRandom(1);
  private final SampleValues samples;
  private final DeclaredTypes types;
  private final List<Relation.Column> replyColumns;

  private GeneratedTest(ReplicatedService service) {
    this.program = service.typed();
    this.types = new DeclaredTypes(service.source().declarations());
    this.samples = new SampleValues(service, random);
    this.replyColumns =
        service.requests().stream()
            .flatMap(request -> request.replies().stream())
            .flatMap(reply -> program.global(reply).columns().stream().skip(1))
            .distinct()
            .filter(column -> !isConstant(service.source(), column.name()))
            .toList();
  }

  /** In a {@code clients} statement, such a name means the constant and not a reply's column. */
  private static boolean isConstant(ParsedProgram source, String name) {
    return source.parameters().stream().anyMatch(parameter -> parameter.name().equals(name))
        || source.declarations().stream()
            .anyMatch(one -> one instanceof Declaration.Const known && known.name().equals(name));
  }

  /**
   * Returns the tests of a program. A service also gets the generated test, unless one of its own
   * tests has taken the name.
   */
  public static List<ScriptedTest> addedTo(CheckedProgram program, List<ScriptedTest> own) {
    List<ScriptedTest> tests = new ArrayList<>(own);
    if (own.stream().noneMatch(test -> test.name().equals(NAME))) {
      program.service().map(GeneratedTest::of).ifPresent(tests::add);
    }
    return tests;
  }

  /** Returns the generated test of a service. */
  public static ScriptedTest of(ReplicatedService service) {
    List<ScriptEvent> script = new ArrayList<>();
    List<ScriptEvent.Template> templates = new GeneratedTest(service).templates(service);
    script.add(event(0, new ScriptEvent.Clients(CLIENTS, ONE_NODE_REQUESTS, true, templates)));
    for (long millis : service.isTimed() ? WAITS_MILLIS : List.<Long>of()) {
      script.add(event(script.size(), new ScriptEvent.Wait(OptionalLong.of(millis))));
    }
    return Checker.testOfService(service, new Declaration.Test(NAME, script, List.of(), Span.NONE));
  }

  /** A statement with a time does not wait for quiet, so the clock advances during the faults. */
  private static ScriptEvent event(int time, ScriptEvent.Action action) {
    return new ScriptEvent(OptionalInt.of(time), action, Span.NONE);
  }

  private List<ScriptEvent.Template> templates(ReplicatedService service) {
    List<ScriptEvent.Template> templates = new ArrayList<>();
    for (ServiceRequest request : service.requests()) {
      if (request.handling().isBackground()) {
        continue;
      }
      int count = request.isRead() ? TEMPLATES_PER_READ : TEMPLATES_PER_COMMAND;
      for (int i = 0; i < count; i++) {
        templates.add(template(request, i > 0));
      }
    }
    // A client that cannot fill a template yet takes the next one.
    Collections.shuffle(templates, random);
    return templates;
  }

  private ScriptEvent.Template template(ServiceRequest request, boolean usesReplies) {
    Request declared = program.request(request.name());
    List<Relation.Column> columns = program.global(request.name()).columns();
    List<Term> terms = new ArrayList<>();
    for (int i = 0; i < columns.size(); i++) {
      Relation.Column column = columns.get(i);
      if (request.shardKey().equals(OptionalInt.of(i))) {
        terms.add(
            new Term.Constant(
                samples.key(column.type(), declared.range(column.name())), Span.NONE));
      } else if (i > 0 && !Request.AUTOMATIC_COLUMNS.contains(column.name())) {
        terms.add(term(column, declared.range(column.name()), usesReplies));
      }
    }
    return new ScriptEvent.Template(request.name(), adjusted(declared, terms), Span.NONE);
  }

  /** Makes lists and optional values valid, and sometimes repeats an earlier field. */
  private List<Term> adjusted(Request request, List<Term> drawn) {
    List<Declaration.Column> fields =
        program.source().declarations(Declaration.Request.class).stream()
            .filter(one -> one.name().equals(request.relation()))
            .flatMap(one -> one.columns().stream().skip(1))
            .toList();
    List<DeclaredType> declared = types.of(fields);
    List<Term> terms = new ArrayList<>();
    for (int i = 0; i < drawn.size(); i++) {
      DeclaredType type = declared.get(i);
      int earlier = declared.subList(0, i).lastIndexOf(type);
      Term term =
          earlier >= 0 && random.nextInt(6) == 0 && terms.get(earlier) instanceof Term.Constant same
              ? same
              : drawn.get(i);
      if (!type.isPlain() && !(term instanceof Term.Constant)) {
        term = new Term.Constant(samples.any(type.stored(), Optional.empty()), Span.NONE);
      }
      terms.add(
          term instanceof Term.Constant(Value value, _)
              ? new Term.Constant(
                  request.fitted(fields.get(i).name(), type.normalized(value)), Span.NONE)
              : term);
    }
    return terms;
  }

  private Term term(Relation.Column column, Optional<IntRange> range, boolean usesReplies) {
    List<Relation.Column> ofSameType =
        replyColumns.stream().filter(one -> one.type().equals(column.type())).toList();
    if (usesReplies && ofSameType.contains(column) && random.nextInt(2) == 0) {
      return new Term.Variable(column.name(), Span.NONE);
    }
    if (usesReplies && !ofSameType.isEmpty() && random.nextInt(6) == 0) {
      return new Term.Variable(ofSameType.get(random.nextInt(ofSameType.size())).name(), Span.NONE);
    }
    boolean canBeFresh =
        List.of(Type.Basic.INT, Type.Basic.STRING, Type.Basic.BYTES).contains(column.type());
    return canBeFresh && random.nextInt(8) == 0
        ? new Term.Wildcard(Span.NONE)
        : new Term.Constant(samples.any(column.type(), range), Span.NONE);
  }
}
