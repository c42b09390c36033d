package dev.dedalus.e2e;

import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;

/**
 * The architecture as data: each Maven module of the product, the modules it may use, and its
 * packages below {@code dev.dedalus} in layers. A package may use only the lower layers of its own
 * module, so the packages of one layer are independent of each other.
 */
enum ProductModule {
  VALUES(List.of(), "value linearizability pem"),
  CLIENT(List.of(VALUES), "frame tls", "client"),
  LANGUAGE(
      List.of(VALUES),
      "encoding syntax.grammar",
      "syntax function",
      "stored",
      "library",
      "semantics",
      "semantics.contract",
      "semantics.lint semantics.notation semantics.replicated semantics.work",
      "semantics.check placement"),
  EVALUATOR(List.of(LANGUAGE), "evaluate.ir", "evaluate replication", "query"),
  RUNTIME(List.of(EVALUATOR), "courier gate gate.ordered"),
  REWRITES(
      List.of(EVALUATOR),
      "analysis certificate.gates certificate.roles certificate.sharding certificate.watermark",
      "certificate rewrite",
      "plan"),
  SIMULATOR(
      List.of(RUNTIME, REWRITES),
      "simulation.network",
      "simulation trace",
      "testing.service",
      "testing testing.sharding"),
  PLANNER(
      List.of(SIMULATOR),
      "workload",
      "cost planner.candidates",
      "planner.search",
      "planner.explain"),
  TOOLS(
      List.of(PLANNER),
      "convert.grammar advice.compare advice.source",
      "convert advice.edit",
      "advice",
      "drawing"),
  ADMIN(
      List.of(REWRITES),
      "admin.failure",
      "admin.access admin.health admin.plan admin.transfer",
      "admin.backup admin.cutover",
      "admin.s3 admin.watch"),
  NODE_IMAGE(
      List.of(CLIENT, RUNTIME, ADMIN),
      "process",
      "health",
      "transport.address transport.tls transport.forwarding transport.deployment",
      "transport.relay",
      "wal transport",
      "storage",
      "engine.storage quota",
      "engine.plan",
      "engine.operators",
      "engine.codegen",
      "engine.io",
      "engine",
      "router.memory",
      "router.pacing",
      "cutover progress timer node.flow transfer router.request router.access",
      "router.service node.gate",
      "router.http router.binary router.succession",
      "node router",
      "replicas survivor training"),
  CRDS(List.of(PLANNER, ADMIN), "crds crds.status pki", "crds.manifest crds.resource", "inputs"),
  OPERATOR(
      List.of(CRDS),
      "operator.job",
      "operator.build",
      "operator.poll",
      "operator.replicas",
      "operator.fetch",
      "operator.validate",
      "operator.plan operator.apply",
      "operator.backup operator.migrate operator.scale",
      "operator.decide",
      "operator.tls operator.upgrade",
      "operator.status operator.page operator.volumes",
      "operator"),
  CLI(
      List.of(TOOLS, NODE_IMAGE, CRDS),
      "cli.terminal cli.local",
      "cli.input cli.bench",
      "cli.calibrate cli.running",
      "cli.table",
      "cli.query cli.lsp cli.tune cli.analyze",
      "cli.dev cli.bulk",
      "cli.call",
      "cli.kubectl",
      "cli");

  @SuppressWarnings("ImmutableEnumChecker") // an unmodifiable list
  private final List<ProductModule> dependencies;

  @SuppressWarnings("ImmutableEnumChecker") // unmodifiable lists
  private final List<List<String>> layers;

  ProductModule(List<ProductModule> dependencies, String... layers) {
    this.dependencies = dependencies;
    this.layers =
        Arrays.stream(layers)
            .map(layer -> Arrays.stream(layer.split(" ")).map("dev.dedalus."::concat).toList())
            .toList();
  }

  /** Returns the direct and indirect dependencies. */
  List<ProductModule> dependencies() {
    return dependencies.stream()
        .flatMap(direct -> Stream.concat(Stream.of(direct), direct.dependencies().stream()))
        .distinct()
        .toList();
  }

  /** Returns the full package names of each layer, lowest layer first. */
  List<List<String>> layers() {
    return layers;
  }

  List<String> packages() {
    return layers.stream().flatMap(List::stream).toList();
  }
}
