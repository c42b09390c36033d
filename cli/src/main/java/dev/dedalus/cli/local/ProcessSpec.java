package dev.dedalus.cli.local;

import java.util.List;

/**
 * A process of the cluster.
 *
 * @param name of the node or router
 * @param mainClass on our class path
 * @param arguments of the main class, without those that name the plan, the addresses and itself
 */
public record ProcessSpec(String name, String mainClass, List<String> arguments) {
  /** The main class of nodes. */
  static final String NODE = "dev.dedalus.node.NodeMain";

  public ProcessSpec {
    arguments = List.copyOf(arguments);
  }

  /** Whether the process is a node, and may therefore have durable state. */
  boolean isNode() {
    return mainClass.equals(NODE);
  }
}
