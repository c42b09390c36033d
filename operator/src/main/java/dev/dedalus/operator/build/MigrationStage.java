package dev.dedalus.operator.build;

/** The stages of a live migration that need different objects. */
public enum MigrationStage {
  /** The new plan has no objects, because its claims are being deleted. */
  WITHDRAWN,
  /** The new nodes run beside the old plan, which serves. The new plan has no routers. */
  NODES,
  /** The new routers run too, but the Service does not select them. */
  ROUTERS
}
