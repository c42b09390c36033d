package dev.dedalus.cli;

import dev.dedalus.admin.access.RandomToken;
import dev.dedalus.cli.input.TextFile;
import dev.dedalus.cli.terminal.CommandException;
import dev.dedalus.router.access.ClientPortFiles;
import java.nio.file.Path;
import java.util.Optional;
import picocli.CommandLine.Option;

/** The options for the token that the routers of {@code run} and {@code dev} require. */
final class TokenOptions {
  private static final String VARIABLE = "DEDALUS_ANONYMOUS";
  private static final int CHARACTERS_MAX = 1_024;

  @Option(
      names = "--anonymous",
      description =
          "Let every client that can connect read and change the data, without a token or generated"
              + " TLS. The variable "
              + VARIABLE
              + "=true does the same.")
  private boolean anonymous;

  @Option(
      names = "--token-file",
      paramLabel = "FILE",
      description = "Require the token in this file (default: a new token for each run).")
  private Optional<Path> file = Optional.empty();

  /**
   * Returns the token, or empty if the routers admit everyone or have access rules.
   *
   * @throws CommandException if the options contradict each other, or the file has no good token
   */
  Optional<String> token(ClientPortFiles given) throws CommandException {
    boolean hasRules = given.access().isPresent();
    if (anonymous ? file.isPresent() || hasRules : file.isPresent() && hasRules) {
      throw CommandException.usage("give only one of --anonymous, --token-file and --access");
    }
    if (file.isPresent()) {
      return Optional.of(read(file.get()));
    }
    return hasRules || anonymous || "true".equals(System.getenv(VARIABLE))
        ? Optional.empty()
        : Optional.of(RandomToken.generate());
  }

  private static String read(Path file) throws CommandException {
    String token = TextFile.read(file).text().strip();
    if (!token.matches("[!-~]{" + RandomToken.LENGTH + "," + CHARACTERS_MAX + "}")) {
      throw CommandException.input(
          "%s must contain a token of %d to %d ASCII characters without spaces; create one with: openssl rand -hex 16"
              .formatted(file, RandomToken.LENGTH, CHARACTERS_MAX));
    }
    return token;
  }
}
