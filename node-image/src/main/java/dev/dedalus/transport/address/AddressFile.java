package dev.dedalus.transport.address;

import com.fasterxml.jackson.databind.JsonNode;
import dev.dedalus.encoding.Json;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;

/**
 * A file with the addresses of all processes: a JSON object from physical name to {@code
 * host:port}. Every lookup reads the file again, so replacing the file takes effect.
 */
public final class AddressFile implements AddressBook {
  private static final long POLL_NANOS = Duration.ofMillis(10).toNanos();

  /** The system property that overrides how many seconds a process waits for the file. */
  public static final String SECONDS_MAX = "dedalus.addresses.seconds";

  private static final int USUAL_SECONDS_MAX = 30;

  private final Path file;
  private final HostHints hints;

  /** Creates an address book for a file, which need not exist yet. */
  public AddressFile(Path file) {
    this(file, new HostHints());
  }

  /** Creates an address book that prefers hints to the host names in its file. */
  public AddressFile(Path file, HostHints hints) {
    this.file = file;
    this.hints = hints;
  }

  /** How long this process waits for the file. */
  public static Duration patience() {
    return Duration.ofSeconds(Integer.getInteger(SECONDS_MAX, USUAL_SECONDS_MAX));
  }

  /** Creates or replaces the file atomically, from {@code host:port} by physical name. */
  public void write(Map<String, String> addresses) throws IOException {
    Path written = file.resolveSibling(file.getFileName() + ".new");
    Json.MAPPER.writeValue(written.toFile(), addresses);
    Files.move(written, file, StandardCopyOption.ATOMIC_MOVE);
  }

  /**
   * Waits for the file.
   *
   * @return whether the file became readable in time
   */
  public boolean await(Duration max) {
    long deadline = System.nanoTime() + max.toNanos();
    while (!Files.isReadable(file)) {
      if (System.nanoTime() - deadline >= 0 || Thread.currentThread().isInterrupted()) {
        return false;
      }
      LockSupport.parkNanos(POLL_NANOS);
    }
    return true;
  }

  @Override
  public Optional<Address> find(String name) {
    try {
      JsonNode address = Json.MAPPER.readTree(file.toFile()).get(name);
      return address == null || !address.isTextual()
          ? Optional.empty()
          : Optional.of(locate(Address.parse(address.textValue())));
    } catch (IOException | IllegalArgumentException unreadable) {
      return Optional.empty();
    }
  }

  @Override
  public Address locate(Address address) {
    return hints.apply(address);
  }

  @Override
  public void onChange(Runnable action) {
    hints.onChange(action);
  }
}
