package dev.dedalus.e2e;

import java.util.Arrays;
import java.util.List;

/**
 * The architecture as data: each Maven module of the product, the modules it may use, and its
 * packages below {@code dev.dedalus} in layers. A package may use only the lower layers of its own
 * module, so the packages of one layer are independent of each other.
 */
enum ProductModule {
  VALUES(List.of(), "value linearizability pem"),
  CLIENT(List.of(VALUES), "frame tls", "client"),
  OPTIMIZER(
      List.of(VALUES),
      "encoding syntax.grammar convert.grammar",
      "syntax function",
      "stored",
      "library",
      "semantics",
      "semantics.contract",
      "semantics.lint semantics.notation semantics.replicated semantics.work",
      "certificate.sharding semantics.check placement convert evaluate.ir",
      "evaluate analysis certificate.gates certificate.roles certificate.watermark courier",
      "certificate evaluate.gate",
      "evaluate.sim rewrite",
      "trace",
      "testing.service",
      "cost replication testing testing.sharding",
      "plan query",
      "plan.candidates",
      "plan.search",
      "plan.explain advice.compare advice.source",
      "advice.edit",
      "advice",
      "drawing"),
  ADMIN(
      List.of(VALUES, OPTIMIZER),
      "admin.failure",
      "admin.access admin.health admin.plan admin.transfer",
      "admin.backup admin.cutover",
      "admin.s3 admin.watch"),
  NODE_IMAGE(
      List.of(VALUES, CLIENT, OPTIMIZER, ADMIN),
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
  CRDS(
      List.of(VALUES, OPTIMIZER, ADMIN),
      "crds crds.status pki",
      "crds.manifest crds.resource",
      "inputs"),
  OPERATOR(
      List.of(VALUES, OPTIMIZER, ADMIN, CRDS),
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
      List.of(VALUES, CLIENT, OPTIMIZER, ADMIN, NODE_IMAGE, CRDS),
      "cli.terminal cli.local",
      "cli.input cli.bench",
      "cli.calibrate cli.running cli.table",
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

  List<ProductModule> dependencies() {
    return dependencies;
  }

  /** Returns the full package names of each layer, lowest layer first. */
  List<List<String>> layers() {
    return layers;
  }

  List<String> packages() {
    return layers.stream().flatMap(List::stream).toList();
  }
}
