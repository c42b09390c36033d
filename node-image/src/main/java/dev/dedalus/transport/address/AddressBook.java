package dev.dedalus.transport.address;

import java.util.Optional;

/** Provides the current addresses of processes. It is consulted before every connection attempt. */
@FunctionalInterface
public interface AddressBook {
  /** The address of a process by its physical name; empty if it is not known. */
  Optional<Address> find(String name);

  /** Replaces a host name by its IP address, if that is known better than from DNS. */
  default Address locate(Address address) {
    return address;
  }

  /** Sets the one action that runs, on any thread, when addresses are known to have changed. */
  default void onChange(Runnable action) {}

  /** A host name or IP address, and a port. */
  record Address(String host, int port) {
    /**
     * Parses {@code host:port}.
     *
     * @throws IllegalArgumentException if the text has another form
     */
    public static Address parse(String text) {
      int colon = text.lastIndexOf(':');
      if (colon < 1) {
        throw new IllegalArgumentException("not host:port: " + text);
      }
      try {
        int port = Integer.parseInt(text.substring(colon + 1));
        if (port >= 1 && port <= 65_535) {
          return new Address(text.substring(0, colon), port);
        }
      } catch (NumberFormatException notANumber) {
        throw new IllegalArgumentException("not host:port: " + text, notANumber);
      }
      throw new IllegalArgumentException("not host:port: " + text);
    }
  }
}
