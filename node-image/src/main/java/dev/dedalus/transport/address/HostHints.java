package dev.dedalus.transport.address;

import dev.dedalus.transport.address.AddressBook.Address;
import java.time.Duration;
import java.util.Map;
import java.util.function.LongSupplier;

/**
 * The IP addresses of pods that the operator has sent to this process. They replace DNS until its
 * caches have expired (decision 72). Thread-safe.
 */
public final class HostHints {
  /**
   * Twice the usual time of a cluster's DNS cache. Later, the address may belong to another pod.
   */
  static final Duration LIFETIME = Duration.ofSeconds(60);

  private final LongSupplier nanos;
  private volatile Table table = new Table(Map.of(), 0);
  private volatile Runnable listener = () -> {};

  private record Table(Map<String, String> byHost, long receivedNanos) {}

  /** Creates an empty set. */
  public HostHints() {
    this(System::nanoTime);
  }

  HostHints(LongSupplier nanos) {
    this.nanos = nanos;
  }

  /** Replaces all hints by these IP addresses of host names. */
  public void replace(Map<String, String> byHost) {
    table = new Table(Map.copyOf(byHost), nanos.getAsLong());
    listener.run();
  }

  void onChange(Runnable action) {
    listener = action;
  }

  Address apply(Address address) {
    Table current = table;
    String hint = current.byHost().get(address.host());
    return hint == null || nanos.getAsLong() - current.receivedNanos() > LIFETIME.toNanos()
        ? address
        : new Address(hint, address.port());
  }
}
