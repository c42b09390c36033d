package dev.dedalus.cli;

import dev.dedalus.cli.terminal.CommandException;
import java.util.Optional;
import picocli.CommandLine.Option;

/** The options that select the seeds of a test, by default 1 to 100. */
final class SeedOptions {
  private static final long STANDARD = 100;
  private static final long MOST = 1_000_000_000;

  @Option(
      names = "--seeds",
      paramLabel = "N",
      description = "Run each test once for each seed from 1 to N (default: 100).")
  private Optional<Long> seeds = Optional.empty();

  @Option(
      names = "--seed",
      paramLabel = "N",
      description =
          "Run only this seed, to reproduce a failure. With --explore, the seed of the search (default: 1).")
  private Optional<Long> seed = Optional.empty();

  /** Creates the default options. */
  SeedOptions() {}

  /** Checks that the number of seeds is in range. */
  void check() throws CommandException {
    Ranges.check("--seeds", seeds, 1, MOST);
  }

  /** Whether the user has asked for one particular run. */
  boolean isSingle() {
    return seed.isPresent();
  }

  /** Whether the user has given a number of seeds. */
  boolean hasCount() {
    return seeds.isPresent();
  }

  /** The first seed. */
  long first() {
    return seed.orElse(1L);
  }

  /** The number of consecutive seeds. */
  long count() {
    return seed.isPresent() ? 1 : seeds.orElse(STANDARD);
  }
}
