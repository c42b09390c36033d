package dev.dedalus.node;

import dev.dedalus.cutover.Fence;
import dev.dedalus.transport.PeerNetwork;
import java.util.function.Consumer;

/**
 * What a node gets from the process in which it runs.
 *
 * @param releaseHealth is called when the node closes
 * @param listening is called if the node accepts connections while it still waits for its release
 *     from a migration
 */
record NodeHost(
    HealthPort health, Runnable releaseHealth, Fence fence, Consumer<PeerNetwork> listening) {

  /** Returns the host of a node that has its own health port, and is never fenced. */
  static NodeHost of(NodeSettings settings) {
    HealthPort health = new HealthPort(settings.healthPort(), settings.tls());
    return new NodeHost(health, health::close, Fence.inMemory(), _ -> {});
  }
}
