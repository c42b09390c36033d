package dev.dedalus.health;

/** The processes that export a metric. */
enum MetricScope {
  ALL,
  NODE,
  SHARDED_NODE,
  ROUTER,
  SHARDED_ROUTER
}
