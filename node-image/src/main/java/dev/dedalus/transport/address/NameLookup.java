package dev.dedalus.transport.address;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.security.Security;

/**
 * Resolves host names without caching, because a process that restarts at another address keeps its
 * name. By default, the JVM caches addresses for 30 s and failed lookups for 10 s.
 */
public final class NameLookup {
  private NameLookup() {}

  /** Disables the JVM's DNS cache. Must be called before the first lookup of the process. */
  public static void rememberNothing() {
    Security.setProperty("networkaddress.cache.ttl", "0");
    Security.setProperty("networkaddress.cache.negative.ttl", "0");
  }

  /** Resolves a host name. May block on a DNS server. */
  public static InetAddress now(String host) throws UnknownHostException {
    return InetAddress.getByName(host);
  }
}
