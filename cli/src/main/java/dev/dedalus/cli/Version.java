package dev.dedalus.cli;

import dev.dedalus.admin.health.BuildVersion;
import picocli.CommandLine.IVersionProvider;

/** {@code dedalus 1.2.3 (Java 25)}; the number is the build's. */
final class Version implements IVersionProvider {
  @Override
  public String[] getVersion() {
    return new String[] {line()};
  }

  /** The line. */
  static String line() {
    return "dedalus " + number() + " (Java " + Runtime.version().feature() + ")";
  }

  /** The build's number. */
  static String number() {
    return BuildVersion.CURRENT.toString();
  }
}
