package dev.dedalus.operator;

import dev.dedalus.crds.resource.ProtocolResource;
import io.javaoperatorsdk.operator.processing.event.source.AbstractEventSource;
import io.javaoperatorsdk.operator.processing.event.source.ResourceEventAware;
import java.util.Set;
import java.util.function.Consumer;

/** A source without events that reports deleted protocols, which the SDK does not reconcile. */
final class ProtocolDeletions extends AbstractEventSource<Void, ProtocolResource>
    implements ResourceEventAware<ProtocolResource> {
  private final Consumer<ProtocolResource> listener;

  ProtocolDeletions(Consumer<ProtocolResource> listener) {
    super(Void.class, "deletions");
    this.listener = listener;
  }

  @Override
  public void onResourceDeleted(ProtocolResource protocol) {
    listener.accept(protocol);
  }

  @Override
  public Set<Void> getSecondaryResources(ProtocolResource protocol) {
    return Set.of();
  }
}
