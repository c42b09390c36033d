package dev.dedalus.cli.process;

import java.nio.file.Path;

/**
 * Plans of earlier library revisions, named by their program and revision. Version 0.6.0 wrote them
 * for the programs of the tests that run them, and no later version can write them again.
 */
public final class StoredPlans {
  private StoredPlans() {}

  /** Returns the file of a plan, such as {@code gossip-5}. */
  public static String file(String name) {
    Path folder = CliProcess.ROOT.resolve("cli/src/test/resources/dev/dedalus/cli/process/stored");
    return folder.resolve(name + ".json").toString();
  }
}
