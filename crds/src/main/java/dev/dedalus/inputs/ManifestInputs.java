package dev.dedalus.inputs;

import dev.dedalus.crds.Durability;
import dev.dedalus.crds.ProgramSource;
import dev.dedalus.crds.manifest.Manifest;
import dev.dedalus.crds.manifest.ManifestCode;
import dev.dedalus.crds.manifest.ManifestProblem;
import dev.dedalus.crds.manifest.ManifestReader;
import dev.dedalus.crds.manifest.ManifestResult;
import dev.dedalus.library.LibraryRevision;
import dev.dedalus.library.ProgramLibrary;
import dev.dedalus.semantics.CheckedProgram;
import dev.dedalus.semantics.LibraryFiles;
import dev.dedalus.semantics.check.CheckResult;
import dev.dedalus.semantics.check.Checker;
import dev.dedalus.syntax.Diagnostic;
import dev.dedalus.syntax.Finding;
import dev.dedalus.syntax.IncludedTexts;
import dev.dedalus.syntax.ParseResult;
import dev.dedalus.syntax.ParsedProgram;
import dev.dedalus.syntax.Parser;
import dev.dedalus.syntax.SourceText;
import dev.dedalus.syntax.Suggestion;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/** From a manifest to what it wants planned: its program, parameters, workload and goals. */
public final class ManifestInputs {
  private final SourceText source;
  private final Manifest manifest;
  private final Optional<ProgramText> configMap;
  private final LibraryRevision revision;
  private final Function<Supplier<CheckResult>, CheckResult> cache;
  private final List<Finding> findings = new ArrayList<>();

  private ManifestInputs(
      SourceText source,
      Manifest manifest,
      Optional<ProgramText> configMap,
      LibraryRevision revision,
      Function<Supplier<CheckResult>, CheckResult> cache) {
    this.cache = cache;
    this.revision = revision;
    this.source = source;
    this.manifest = manifest;
    this.configMap = configMap;
  }

  /** Reads a manifest and checks the program that it names; without a cluster. */
  public static ReadResult read(SourceText source) {
    ManifestResult result = ManifestReader.read(source.name(), source.text());
    if (result.manifest().isEmpty()) {
      List<Finding> problems =
          result.problems().stream().map(one -> ManifestFindings.of(source, one)).toList();
      return new ReadResult(source, Optional.empty(), problems, Optional.empty());
    }
    Manifest manifest = result.manifest().get();
    return read(
        manifest,
        ProgramText.local(manifest, new LibraryFiles()),
        LibraryRevision.LATEST,
        Supplier::get);
  }

  /** Returns the number of a manifest's lines above its inline program, if that is a block. */
  public static Optional<Integer> linesBeforeProgram(SourceText source) {
    return ManifestReader.read(source.name(), source.text())
        .manifest()
        .flatMap(manifest ->
            Optional.ofNullable(manifest.protocol().spec().program().inline())
                .flatMap(inline -> InlineProgram.find(source, manifest, inline)))
        .map(found -> found.firstLine() - 1);
  }

  /**
   * Returns the inputs of a manifest for a program that is already checked; empty if they do not
   * fit together.
   */
  public static Optional<Inputs> withProgram(Manifest manifest, CheckedProgram program) {
    return ManifestWorkload.check(manifest, program).isEmpty()
            && ManifestProfile.check(manifest).isEmpty()
            && ManifestProfile.checkFactors(manifest, program).isEmpty()
        ? Optional.of(inputs(manifest, program))
        : Optional.empty();
  }

  private static Inputs inputs(Manifest manifest, CheckedProgram program) {
    Inputs inputs =
        new Inputs(
            manifest.protocol().metadata().name(),
            program,
            ManifestWorkload.of(manifest, program),
            ManifestGoals.of(manifest.protocol()),
            ManifestProfile.of(manifest.protocol().spec().plan()));
    return ShardingClaim.isUnaccepted(manifest, program)
        ? inputs.withShards(ShardingClaim.BOUNDS)
        : inputs;
  }

  /**
   * Checks a manifest and the program that it names.
   *
   * @param configMap the ConfigMap's entries, if the manifest names one and there is a cluster
   */
  public static ReadResult of(Manifest manifest, Optional<ConfigMapProgram> configMap) {
    return of(manifest, configMap, LibraryRevision.LATEST);
  }

  /**
   * The same with a given revision of the library.
   *
   * @param revision {@link LibraryRevision#LATEST}, or {@link LibraryRevision#FIRST} to reproduce
   *     the plan of volumes that release 2 has left
   */
  public static ReadResult of(
      Manifest manifest, Optional<ConfigMapProgram> configMap, LibraryRevision revision) {
    return of(manifest, configMap, revision, Supplier::get);
  }

  /** The same with a cache, which runs the check of the program unless it has the result. */
  public static ReadResult of(
      Manifest manifest,
      Optional<ConfigMapProgram> configMap,
      LibraryRevision revision,
      Function<Supplier<CheckResult>, CheckResult> cache) {
    LibraryFiles library = new LibraryFiles(revision);
    return read(
        manifest, configMap.map(program -> ProgramText.of(program, library)), revision, cache);
  }

  private static ReadResult read(
      Manifest manifest,
      Optional<ProgramText> configMap,
      LibraryRevision revision,
      Function<Supplier<CheckResult>, CheckResult> cache) {
    SourceText source = new SourceText(manifest.file(), manifest.text());
    ManifestInputs reader = new ManifestInputs(source, manifest, configMap, revision, cache);
    Optional<Inputs> inputs = reader.inputs();
    ReadResult result =
        new ReadResult(
            source,
            Optional.of(manifest),
            reader.findings,
            inputs,
            configMap.map(ProgramText::files).orElseGet(() -> new LibraryFiles(revision)));
    return revision.equals(LibraryRevision.FIRST) ? result.asInRelease2() : result;
  }

  private Optional<Inputs> inputs() {
    add(ManifestGoals.check(manifest));
    add(ManifestProfile.check(manifest));
    checkVolumeSize();
    Optional<CheckedProgram> program = program();
    program.ifPresent(checked -> add(ManifestWorkload.check(manifest, checked)));
    program.ifPresent(checked -> add(ManifestProfile.checkFactors(manifest, checked)));
    program
        .flatMap(checked -> ShardingClaim.warning(manifest, checked))
        .ifPresent(problem -> findings.add(ManifestFindings.of(source, problem).asWarning()));
    program.stream()
        .flatMap(checked -> ExposedKeys.warnings(manifest, checked).stream())
        .forEach(problem -> findings.add(ManifestFindings.of(source, problem).asWarning()));
    if (program.isEmpty() || findings.stream().anyMatch(one -> one.error() && !one.isRefusal())) {
      return Optional.empty();
    }
    boolean isLogged = manifest.protocol().spec().durability().mode() == Durability.Mode.Log;
    return Optional.of(
        inputs(manifest, isLogged ? program.get().logged() : program.get().ephemeral()));
  }

  /** Only a warning, because a protocol whose volumes already exist runs with any size. */
  private void checkVolumeSize() {
    String size = manifest.protocol().spec().durability().size();
    if (!size.matches(Durability.SENSIBLE_SIZE)) {
      String path = "spec.durability.size";
      ManifestProblem problem =
          manifest.problem(
              ManifestCode.NOT_ALLOWED,
              path,
              path
                  + " is "
                  + size
                  + ", which Kubernetes will refuse; a number without a unit counts bytes",
              "write a size above zero with a unit, such as 10Gi");
      findings.add(ManifestFindings.of(source, problem).asWarning());
    }
  }

  /** The manifest is valid, but a client-side {@code kubectl apply} fails. */
  private void warnIfTooLong(String inline) {
    if (AppliedCopy.isTooLarge(inline)) {
      String path = "spec.program.inline";
      ManifestProblem problem =
          manifest.problem(
              ManifestCode.NOT_ALLOWED,
              path,
              path + " is too long for the last-applied-configuration annotation of kubectl apply",
              "use kubectl apply --server-side, or put the program into a ConfigMap and apply that server-side");
      findings.add(ManifestFindings.of(source, problem).asWarning());
    }
  }

  private Optional<CheckedProgram> program() {
    ProgramSource program = manifest.protocol().spec().program();
    Integer minimum = program.libraryRevision();
    int latest = LibraryRevision.LATEST.number();
    if (minimum != null && minimum > latest) {
      add(
          ManifestCode.UNKNOWN_PROGRAM,
          "spec.program.libraryRevision",
          "the program needs library revision %d or later, but this version has revision %d"
              .formatted(minimum, latest),
          "upgrade Dedalus, or remove spec.program.libraryRevision");
      return Optional.empty();
    }
    String library = program.library();
    String inline = program.inline();
    if (library != null) {
      return libraryProgram(library);
    }
    if (inline != null) {
      warnIfTooLong(inline);
      Optional<InlineProgram> lines = InlineProgram.find(source, manifest, inline);
      SourceText text = new SourceText(source.name() + " (inline program)", inline);
      return check(
          text,
          new LibraryFiles(revision),
          lines.<UnaryOperator<Finding>>map(found -> found::move).orElse(one -> one));
    }
    if (configMap.isPresent()) {
      return check(configMap.get().program(), configMap.get().files(), UnaryOperator.identity());
    }
    add(
        ManifestCode.NEEDS_CLUSTER,
        "spec.program.configMapRef",
        "a ConfigMap can only be read in a cluster",
        "for local commands, save the program next to the manifest in a file named after the key,"
            + " or add the ConfigMap to the manifest file");
    return Optional.empty();
  }

  private Optional<CheckedProgram> libraryProgram(String name) {
    Optional<String> text = ProgramLibrary.text(name, revision);
    if (text.isPresent()) {
      return check(
          new SourceText("library:" + name, text.get()),
          new LibraryFiles(revision),
          UnaryOperator.identity());
    }
    if (ProgramLibrary.names().contains(name)) {
      add(
          ManifestCode.UNKNOWN_PROGRAM,
          "spec.program.library",
          "the existing volumes have no record, so they must be from release 2, whose library had no program \""
              + name
              + "\"",
          "name the program that wrote the volumes, or delete them, or give the protocol another name");
    } else {
      add(
          ManifestCode.UNKNOWN_PROGRAM,
          "spec.program.library",
          "the library has no program \"" + name + "\"",
          Suggestion.listing(name, ProgramLibrary.names()));
    }
    return Optional.empty();
  }

  private Optional<CheckedProgram> check(
      SourceText text, IncludedTexts files, UnaryOperator<Finding> place) {
    ParseResult parsed = Parser.parse(text.name(), text.text());
    for (Diagnostic diagnostic : parsed.diagnostics()) {
      findings.add(place.apply(Finding.of(text, diagnostic)));
    }
    if (parsed.program().isEmpty()) {
      return Optional.empty();
    }
    ParsedProgram program = parsed.program().get();
    ManifestParameters parameters = new ManifestParameters(manifest, program);
    add(parameters.problems());
    if (!parameters.problems().isEmpty()) {
      return Optional.empty();
    }
    CheckResult result = cache.apply(() -> Checker.check(program, parameters.values(), files));
    for (Diagnostic diagnostic : result.diagnostics()) {
      findings.add(
          parameters
              .atParameter(diagnostic)
              .map(problem -> ManifestFindings.of(source, problem))
              .orElseGet(() -> place.apply(Finding.of(text, diagnostic))));
    }
    return result.program();
  }

  private void add(ManifestCode code, String path, String message, String help) {
    add(List.of(manifest.problem(code, path, message, help)));
  }

  private void add(List<ManifestProblem> problems) {
    problems.forEach(problem -> findings.add(ManifestFindings.of(source, problem)));
  }
}
