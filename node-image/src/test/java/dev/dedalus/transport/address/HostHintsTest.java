package dev.dedalus.transport.address;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class HostHintsTest {
  private final AtomicLong nanos = new AtomicLong();
  private final HostHints hints = new HostHints(nanos::get);

  @Test
  void aHintExpires() {
    AddressBook.Address named = new AddressBook.Address("a.peers", 7400);
    hints.replace(Map.of("a.peers", "127.0.0.1"));
    nanos.set(HostHints.LIFETIME.toNanos());
    assertEquals(new AddressBook.Address("127.0.0.1", 7400), hints.apply(named));
    nanos.incrementAndGet();
    assertEquals(named, hints.apply(named));
  }
}
