package dev.dedalus.admin.transfer;

import java.util.Optional;
import java.util.function.Consumer;

/**
 * What a coordinator gets from the process in which it runs.
 *
 * @param network lets the coordinator itself read files from nodes directly
 * @param warnings receives the reasons for which files take a slower or less reliable path
 */
public record TransferContext(
    Scheduler scheduler, Optional<DataNetwork> network, Consumer<String> warnings) {

  /** Returns the context of a command, which reaches nodes only through their endpoints. */
  public static TransferContext ofCommand(Scheduler scheduler) {
    return ofCommand(scheduler, _ -> {});
  }

  /** Returns the context of a command that shows the warnings to its user. */
  public static TransferContext ofCommand(Scheduler scheduler, Consumer<String> warnings) {
    return new TransferContext(scheduler, Optional.empty(), warnings);
  }

  /** Reports that the files between two processes pass through the coordinator's endpoints. */
  void warnOfRelay(String sender, String receiver, String reason) {
    warnings.accept(
        ("the data from %s to %s goes through the API server, because the direct connection"
                + " failed: %s; allow TCP port %d between these pods")
            .formatted(sender, receiver, reason, TransferProtocol.DATA_PORT));
  }
}
