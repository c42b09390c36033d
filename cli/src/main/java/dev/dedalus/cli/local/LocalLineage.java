package dev.dedalus.cli.local;

import dev.dedalus.admin.s3.Lineage;
import dev.dedalus.storage.DeploymentMark;
import dev.dedalus.transport.deployment.DeploymentId;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/** The files of a data directory, or of a run's temporary directory, that name its origin. */
public final class LocalLineage {
  /** The file with the ID of the backup that was restored into the directory. */
  public static final String RESTORED_FROM = "restored-from";

  private LocalLineage() {}

  /** Reads the files. A directory without an identity is related to no other. */
  public static Lineage read(Path directory) throws IOException {
    Path restored = directory.resolve(RESTORED_FROM);
    return Lineage.of(
        new DeploymentMark(directory).read().orElseGet(DeploymentId::random).text(),
        Files.exists(restored)
            ? Optional.of(Files.readString(restored).strip())
            : Optional.empty());
  }
}
