package dev.dedalus.cli.kubectl;

import dev.dedalus.cli.terminal.CommandException;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.ConfigBuilder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import picocli.CommandLine.Option;
import picocli.CommandLine.ScopeType;

/** Selects the cluster and the namespace with kubectl's options, before or after the subcommand. */
final class ClusterOptions {
  private static final int MILLIS_MAX = 10_000;
  private static final int RETRIES = 2;

  @Option(
      names = {"-n", "--namespace"},
      scope = ScopeType.INHERIT,
      paramLabel = "NAME",
      description = "Namespace of the protocol (default: the context's namespace).")
  private Optional<String> namespace = Optional.empty();

  @Option(
      names = "--context",
      scope = ScopeType.INHERIT,
      paramLabel = "NAME",
      description = "Kubeconfig context to use (default: the current context).")
  private Optional<String> context = Optional.empty();

  @Option(
      names = "--kubeconfig",
      scope = ScopeType.INHERIT,
      paramLabel = "FILE",
      description = "Kubeconfig file to use (default: $KUBECONFIG, or ~/.kube/config).")
  private Optional<Path> kubeconfig = Optional.empty();

  /**
   * The cluster.
   *
   * @throws CommandException if the kubeconfig is not there or lacks the context
   */
  Cluster connect() throws CommandException {
    ConfigBuilder config =
        new ConfigBuilder(read())
            .withConnectionTimeout(MILLIS_MAX)
            .withRequestTimeout(MILLIS_MAX)
            .withRequestRetryBackoffLimit(RETRIES);
    namespace.ifPresent(config::withNamespace);
    return Cluster.connect(config.build());
  }

  private Config read() throws CommandException {
    Config config;
    if (kubeconfig.isEmpty()) {
      config = Config.autoConfigure(context.orElse(null));
      if (config.getFile() == null && System.getenv("KUBERNETES_SERVICE_HOST") == null) {
        throw CommandException.usage(
            "there is no kubeconfig: set KUBECONFIG, or give --kubeconfig");
      }
    } else {
      Path file = kubeconfig.get();
      if (!Files.isReadable(file)) {
        throw CommandException.usage("--kubeconfig: there is no file " + file);
      }
      config = Config.fromKubeconfig(context.orElse(null), file.toFile());
    }
    if (context.isPresent()
        && (config.getCurrentContext() == null
            || !config.getCurrentContext().getName().equals(context.get()))) {
      throw CommandException.usage("--context: the kubeconfig has no context " + context.get());
    }
    return config;
  }
}
