package dev.dedalus.semantics.check;

import dev.dedalus.function.ArithmeticMode;
import dev.dedalus.function.FunctionRegistry;
import dev.dedalus.semantics.CheckedProgram;
import dev.dedalus.semantics.KeyArguments;
import dev.dedalus.semantics.LibraryFiles;
import dev.dedalus.semantics.ReplicatedService;
import dev.dedalus.semantics.Request;
import dev.dedalus.semantics.RowRules;
import dev.dedalus.semantics.ScriptedTest;
import dev.dedalus.semantics.StrictMatcher;
import dev.dedalus.semantics.contract.ServiceContract;
import dev.dedalus.semantics.lint.LostUpdates;
import dev.dedalus.semantics.lint.ReliableChannelCheck;
import dev.dedalus.semantics.notation.Notation;
import dev.dedalus.semantics.notation.ReliableChannels;
import dev.dedalus.semantics.replicated.CollectedReplies;
import dev.dedalus.semantics.replicated.Expansion;
import dev.dedalus.semantics.replicated.FailureRules;
import dev.dedalus.semantics.replicated.MergeProof;
import dev.dedalus.semantics.replicated.OneNodeForm;
import dev.dedalus.semantics.replicated.RowProgram;
import dev.dedalus.semantics.replicated.ServiceAnalysis;
import dev.dedalus.semantics.replicated.ServiceRestrictions;
import dev.dedalus.semantics.replicated.ServiceTests;
import dev.dedalus.semantics.replicated.ShardingProof;
import dev.dedalus.semantics.work.WorkWarnings;
import dev.dedalus.syntax.AllowComments;
import dev.dedalus.syntax.Declaration;
import dev.dedalus.syntax.Diagnostic;
import dev.dedalus.syntax.DiagnosticCode;
import dev.dedalus.syntax.Handling;
import dev.dedalus.syntax.IncludedTexts;
import dev.dedalus.syntax.Limits;
import dev.dedalus.syntax.ParsedProgram;
import dev.dedalus.syntax.Parser;
import dev.dedalus.syntax.Printer;
import dev.dedalus.syntax.Span;
import dev.dedalus.value.Value;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * From a tree to a program that can run, or to everything that is wrong with it. The passes, each a
 * class: {@link Inclusion}, {@link Notation}, {@link Parameters}, {@link GlobalNames}, {@link
 * ComponentNames}, {@link RuleResolution}, {@link HeadCheck}, {@link TermPositionCheck}, {@link
 * SafetyCheck}, {@link PersistenceCheck}, {@link Desugaring}, {@link TypeInference}, {@link
 * MessageChecks}, {@link RequestChecks}, {@link StratificationCheck}, {@link TerminationCheck}; and
 * {@link TestChecks} and {@link Warnings} for programs without errors.
 */
public final class Checker {
  private final ParsedProgram source;
  private final DiagnosticCollector report = new DiagnosticCollector();
  private final ConstantEvaluation constants =
      new ConstantEvaluation(FunctionRegistry.INSTALLED, report);
  private final ProgramScope program = ProgramScope.empty(constants);
  private final ConstantRows rows = new ConstantRows(constants, report);
  private final List<ResolvedComponent> components = new ArrayList<>();
  private final List<Request> requests = new ArrayList<>();

  private Checker(ParsedProgram source) {
    this.source = source;
  }

  /**
   * Checks a program.
   *
   * @param parameters values of parameters; the others have their defaults
   */
  public static CheckResult check(ParsedProgram source, Map<String, Value> parameters) {
    return check(source, parameters, IncludedTexts.NONE);
  }

  /**
   * Checks a program that may include files.
   *
   * @param parameters values of parameters; the others have their defaults
   */
  public static CheckResult check(
      ParsedProgram source, Map<String, Value> parameters, IncludedTexts files) {
    CheckResult checked = TestVariants.check(check(source, parameters, files, true), files);
    return new CheckResult(
        checked.program(), checked.diagnostics().stream().map(Checker::asWritten).toList());
  }

  static CheckResult check(
      ParsedProgram source, Map<String, Value> parameters, IncludedTexts files, boolean warns) {
    DiagnosticCollector report = new DiagnosticCollector();
    ParsedProgram whole = Inclusion.expand(source, files, report);
    if (report.hasErrors()) {
      return failed(report);
    }
    Notation.Result lowered = Notation.lower(whole, warns);
    report.addAll(lowered.diagnostics().stream().filter(Diagnostic::isError).toList());
    if (report.hasErrors()) {
      // A wrong type can be the cause of these errors.
      var _ = new TypeNames(whole.declarations(), report);
      return failed(report);
    }
    if (!lowered.program().equals(whole) && !isWithinLimits(lowered.program())) {
      report.add(
          DiagnosticCode.TOO_LARGE,
          new Span(1, 1, 1),
          "with all columns and alternatives written out, the program exceeds a limit of its size",
          "each literal with `else` doubles its rule, and an implicit `id` is a column");
      return failed(report);
    }
    CheckResult checked =
        ServiceRestrictions.replicated(whole).isPresent()
            ? checkReplicated(whole, lowered, parameters, files, warns)
            : new Checker(lowered.program()).checkProtocol(parameters, files, warns);
    report.addAll(checked.diagnostics());
    if (checked.program().isPresent() && !lowered.diagnostics().isEmpty()) {
      report.respect(new AllowComments(whole));
      report.addAll(lowered.diagnostics());
    }
    return new CheckResult(checked.program(), report.sorted());
  }

  /** Replaces the includes of a valid program with their statements, and keeps all notation. */
  public static ParsedProgram withIncludedStatements(ParsedProgram source, IncludedTexts files) {
    return Inclusion.expand(source, files, new DiagnosticCollector());
  }

  /** Whether the text of a program, as a plan has it, can be read again. */
  private static boolean isWithinLimits(ParsedProgram program) {
    return Parser.parse("", Printer.print(program)).program().isPresent();
  }

  private CheckResult checkProtocol(
      Map<String, Value> parameters, IncludedTexts files, boolean warns) {
    Optional<CheckedProgram> checked =
        run(parameters, warns).program().filter(one -> rowRules(source, one, report).isPresent());
    if (checked.isPresent()) {
      List<Diagnostic> channels = ReliableChannelCheck.of(checked.get());
      report.addAll(channels.stream().filter(one -> warns || one.isError()).toList());
    }
    checked.filter(_ -> warns).map(WorkWarnings::of).ifPresent(report::addAll);
    checked.filter(_ -> warns).map(LostUpdates::of).ifPresent(report::addAll);
    Optional<CheckedProgram> expanded =
        checked.filter(_ -> !report.hasErrors()).flatMap(one -> withReliableChannels(one, files));
    return new CheckResult(expanded.map(Checker::withArithmetic), report.sorted());
  }

  /** Expands the reliable channels of a program that is valid with ordinary ones. */
  private Optional<CheckedProgram> withReliableChannels(CheckedProgram plain, IncludedTexts files) {
    ParsedProgram including = ReliableChannels.expand(source).orElse(null);
    if (including == null) {
      return Optional.of(plain);
    }
    ParsedProgram whole = Inclusion.expand(including, library(files), report);
    if (report.hasErrors()) {
      return Optional.empty();
    }
    ParsedProgram lowered = Notation.lower(whole, false).program();
    if (!isWithinLimits(lowered)) {
      report.add(
          DiagnosticCode.TOO_LARGE,
          new Span(1, 1, 1),
          "with the rules of its reliable channels, the program exceeds a limit of its size",
          "a channel takes about 35 rules; let one channel carry several kinds of message");
      return Optional.empty();
    }
    CheckResult expansion = checkLowered(lowered, plain.parameters());
    report.addAll(expansion.diagnostics());
    return expansion.program();
  }

  private static IncludedTexts library(IncludedTexts files) {
    return files.equals(IncludedTexts.NONE) ? new LibraryFiles() : files;
  }

  /** The rules of an expansion detect overflows themselves, and need the wrapped sums for that. */
  private static CheckedProgram withArithmetic(CheckedProgram program) {
    return ServiceContract.isService(program) ? program : program.with(ArithmeticMode.CHECKED);
  }

  private static Diagnostic asWritten(Diagnostic found) {
    return new Diagnostic(
        found.code(),
        found.span(),
        Handling.shown(found.message()),
        found.help().map(Handling::shown),
        found.related());
  }

  private static CheckResult failed(DiagnosticCollector report) {
    return new CheckResult(Optional.empty(), report.sorted());
  }

  /** Checks a service as its author wrote it, and returns its expansion. */
  private static CheckResult checkReplicated(
      ParsedProgram written,
      Notation.Result lowered,
      Map<String, Value> parameters,
      IncludedTexts files,
      boolean warns) {
    ParsedProgram source = lowered.program();
    DiagnosticCollector report = new DiagnosticCollector();
    report.addAll(ServiceRestrictions.check(source));
    if (report.hasErrors()) {
      return failed(report);
    }
    CheckResult oneNode = new Checker(OneNodeForm.of(source)).run(parameters, warns);
    if (oneNode.program().isEmpty()) {
      return new CheckResult(Optional.empty(), ServiceAnalysis.errors(oneNode.diagnostics()));
    }
    CheckedProgram typed = oneNode.program().get();
    Optional<ServiceAnalysis.Result> analysis =
        rowRules(source, typed, report)
            .map(rules -> ServiceAnalysis.of(written, source, typed, rules));
    analysis.map(ServiceAnalysis.Result::errors).ifPresent(report::addAll);
    if (report.hasErrors()) {
      return failed(report);
    }
    ReplicatedService plain = analysis.orElseThrow().service();
    ReplicatedService service =
        CollectedReplies.rewrite(source)
            .flatMap(collected -> reanalyzed(plain, collected, report))
            .orElse(plain);
    report.addAll(ShardingProof.check(service));
    report.addAll(MergeProof.check(plain, lowered.unsplit()));
    if (report.hasErrors()) {
      return failed(report);
    }
    var _ = tests(ServiceTests.observed(service), report);
    if (report.hasErrors()) {
      return failed(report);
    }
    report.addAll(ServiceAnalysis.warnings(service, oneNode.diagnostics()));
    if (warns) {
      report.respect(new AllowComments(source));
      report.addAll(WorkWarnings.of(plain));
    }
    Declaration.Component component = ServiceRestrictions.replicated(source).orElseThrow();
    Optional<CheckedProgram> expanded =
        ReplicaCounts.ofService(component, constants(service.typed(), report), report)
            .flatMap(counts ->
                guarded(service, report)
                    .flatMap(all -> expand(all, counts.survives(), files, report)));
    return new CheckResult(
        expanded.filter(_ -> !report.hasErrors()).map(program -> program.expanding(service)),
        report.sorted());
  }

  private static Optional<CheckedProgram> expand(
      ReplicatedService service, int survives, IncludedTexts files, DiagnosticCollector report) {
    IncludedTexts library = library(files);
    Span place = ServiceRestrictions.replicated(service.source()).orElseThrow().nameSpan();
    if (library.find("", Expansion.SERVER) instanceof IncludedTexts.Missing) {
      report.add(
          DiagnosticCode.UNKNOWN_FILE,
          place,
          "a `service` needs `lib/raft`, which library revision 1 lacks",
          "that revision applies to existing volumes without a record; name the program that wrote"
              + " them, or give the protocol another name");
      return Optional.empty();
    }
    DiagnosticCollector limits = new DiagnosticCollector();
    Optional<ParsedProgram> whole =
        Expansion.of(service, survives)
            .map(program -> Inclusion.expand(program, library, limits))
            .filter(_ -> !limits.hasErrors())
            .map(program -> Notation.lower(program, false).program())
            .filter(Checker::isWithinLimits);
    if (whole.isEmpty()) {
      report.add(
          DiagnosticCode.TOO_LARGE,
          place,
          "with its generated protocol, the service has more than %d rules or %d bytes"
              .formatted(Limits.RULES, Limits.TEXT_BYTES),
          "a table takes about 20 rules, and a request or reply about 5; split the service");
      return Optional.empty();
    }
    CheckResult checked = new Checker(whole.get()).run(service.typed().parameters(), false);
    report.addAll(checked.diagnostics());
    return checked.program();
  }

  static ConstantEvaluation constants(CheckedProgram program, DiagnosticCollector report) {
    ConstantEvaluation constants = new ConstantEvaluation(FunctionRegistry.INSTALLED, report);
    new Parameters(
            program.source(),
            new TreeMap<>(program.parameters()),
            new TypeNames(program.source().declarations(), report),
            constants,
            report)
        .bind();
    return constants;
  }

  /** Returns the service with its {@link FailureRules}, which only its expansion has. */
  private static Optional<ReplicatedService> guarded(
      ReplicatedService service, DiagnosticCollector report) {
    FailureRules.Result added = FailureRules.addTo(service);
    report.addAll(added.errors());
    Optional<ReplicatedService> guarded =
        report.hasErrors() ? Optional.empty() : reanalyzed(service, added.program(), report);
    guarded.map(ShardingProof::check).ifPresent(report::addAll);
    return guarded.filter(_ -> !report.hasErrors());
  }

  /** Analyzes a service again, after a pass has rewritten its rules. */
  private static Optional<ReplicatedService> reanalyzed(
      ReplicatedService service, ParsedProgram source, DiagnosticCollector report) {
    CheckResult oneNode = checkLowered(OneNodeForm.of(source), service.typed().parameters());
    report.addAll(oneNode.diagnostics().stream().filter(Diagnostic::isError).toList());
    return oneNode
        .program()
        .map(typed ->
            ServiceAnalysis.of(service.written(), source, typed, service.rowRules()).service());
  }

  /** Returns the checks and conversions of a program, which may have been read from a plan. */
  public static RowRules rowRules(CheckedProgram program) {
    return rowRules(program.source(), program, new DiagnosticCollector()).orElseThrow();
  }

  private static Optional<RowRules> rowRules(
      ParsedProgram source, CheckedProgram typed, DiagnosticCollector report) {
    RowProgram rows = new RowProgram(source);
    report.addAll(rows.errors());
    if (!rows.errors().isEmpty()) {
      return Optional.empty();
    }
    Optional<CheckResult> checked =
        rows.program().map(program -> checkLowered(program, typed.parameters()));
    checked.map(CheckResult::diagnostics).ifPresent(report::addAll);
    return checked.isEmpty()
        ? Optional.of(new RowRules(Map.of(), Map.of(), new StrictMatcher(typed)))
        : checked.get().program().map(RowProgram::rules);
  }

  /** Like {@link #check(ParsedProgram, Map)}, but skips the search for {@link Warnings}. */
  public static CheckResult checkForErrors(ParsedProgram source, Map<String, Value> parameters) {
    return check(source, parameters, IncludedTexts.NONE, false);
  }

  /**
   * Finds the errors of an ordinary program that has neither includes nor notation left. Its
   * arithmetic wraps.
   */
  public static CheckResult checkLowered(ParsedProgram source, Map<String, Value> parameters) {
    return new Checker(source).run(parameters, false);
  }

  /**
   * Returns the tests of a checked program, in the order of its text. Those of an expansion are the
   * tests of its service. Tests that set parameters belong to the {@link TestVariants} instead.
   */
  public static List<ScriptedTest> tests(CheckedProgram program) {
    return validTests(program.service().map(ServiceTests::observed).orElse(program));
  }

  /** Checks a generated test of a program, which must have no errors. */
  public static ScriptedTest test(CheckedProgram program, Declaration.Test test) {
    return validTests(withOnly(test, program, Optional.empty())).getFirst();
  }

  /** Checks a generated test of a service, which must have no errors. */
  public static ScriptedTest testOfService(ReplicatedService service, Declaration.Test test) {
    return validTests(withOnly(test, ServiceTests.observed(service), Optional.of(service)))
        .getFirst();
  }

  private static CheckedProgram withOnly(
      Declaration.Test test, CheckedProgram program, Optional<ReplicatedService> service) {
    ParsedProgram source = program.source();
    List<Declaration> declarations = new ArrayList<>(source.declarations());
    declarations.removeIf(Declaration.Test.class::isInstance);
    declarations.add(test);
    return new CheckedProgram(
        source.withDeclarations(declarations),
        program.parameters(),
        program.globals(),
        program.requests(),
        program.functions(),
        program.components(),
        program.sharding(),
        program.repeating(),
        program.durable(),
        program.arithmetic(),
        service);
  }

  private static List<ScriptedTest> validTests(CheckedProgram program) {
    DiagnosticCollector report = new DiagnosticCollector();
    List<ScriptedTest> tests = tests(program, report);
    if (report.hasErrors()) {
      throw new IllegalArgumentException("a test with errors: " + report.sorted());
    }
    return tests;
  }

  private static List<ScriptedTest> tests(CheckedProgram program, DiagnosticCollector report) {
    ConstantEvaluation constants = constants(program, report);
    List<ScriptedTest> tests = new ArrayList<>();
    TestChecks.check(program, constants, report, tests);
    return List.copyOf(tests);
  }

  private CheckResult run(Map<String, Value> given, boolean warns) {
    TypeNames types = new TypeNames(source.declarations(), report);
    SortedMap<String, Value> parameters =
        new Parameters(source, given, types, constants, report).bind();
    names(types);
    components.addAll(ComponentChecks.check(program, rows, report));
    TypeInference inference = TypeInference.of(program, components, report);
    wholeProgram();
    if (report.hasErrors()) {
      return failed(report);
    }
    CheckedProgram checked =
        new ProgramAssembler(program, inference, rows)
            .assemble(source, parameters, requests, components);
    report.addAll(KeyArguments.misuses(checked, constants.secrets()));
    if (report.hasErrors()) {
      return failed(report);
    }
    List<ScriptedTest> tests = new ArrayList<>();
    TestChecks.check(checked, constants, report, tests);
    if (report.hasErrors()) {
      return failed(report);
    }
    if (warns) {
      report.respect(new AllowComments(source));
      Warnings.check(checked, tests, report);
    }
    return new CheckResult(Optional.of(checked), report.sorted());
  }

  private void names(TypeNames types) {
    FunctionDeclarations functions =
        new FunctionDeclarations(FunctionRegistry.INSTALLED, types, report);
    GlobalNames.declare(source.declarations(), program, types, functions, report);
    Set<String> seen = new HashSet<>();
    for (Declaration declaration : source.declarations()) {
      if (declaration instanceof Declaration.Component component && seen.add(component.name())) {
        program.components().add(ComponentNames.declare(component, program, types, report));
      }
    }
  }

  private void wholeProgram() {
    ShardingCheck.check(source.declarations(), program, report);
    Usage usage = Usage.of(components);
    RequestChecks requestChecks = new RequestChecks(program, usage, report);
    Set<String> defaults = new HashSet<>();
    source
        .declarations(Declaration.Request.class)
        .forEach(request -> request.handling().otherwise().ifPresent(defaults::add));
    for (Declaration declaration : source.declarations()) {
      MessageChecks.check(declaration, usage, defaults, report);
      if (declaration instanceof Declaration.Request request) {
        requestChecks.check(request).ifPresent(requests::add);
      }
    }
  }
}
