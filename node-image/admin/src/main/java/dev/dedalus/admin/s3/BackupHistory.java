package dev.dedalus.admin.s3;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Decides whether the backups of a directory form one history. Only then is the newest one a later
 * state of the same data as all others.
 */
final class BackupHistory {
  static final int LISTED_MAX = 10;

  private BackupHistory() {}

  /**
   * Lists the deployments, unless each one was restored from a backup of its predecessor, and that
   * predecessor has taken no backup since its successor's first.
   *
   * @param backups oldest first
   */
  static Optional<String> unrelated(List<BackupName> backups) {
    Map<Optional<String>, List<BackupName>> byDeployment =
        backups.stream()
            .collect(
                Collectors.groupingBy(
                    BackupName::deployment, LinkedHashMap::new, Collectors.toList()));
    List<List<BackupName>> deployments = new ArrayList<>(byDeployment.values());
    for (int next = 1; next < deployments.size(); next++) {
      if (!continues(deployments.get(next), deployments.get(next - 1))) {
        return Optional.of(describe(deployments));
      }
    }
    return Optional.empty();
  }

  private static boolean continues(List<BackupName> later, List<BackupName> earlier) {
    return earlier.getLast().taken().isBefore(later.getFirst().taken())
        && later.stream()
            .flatMap(name -> name.lineage().flatMap(Lineage::restoredFrom).stream())
            .distinct()
            .anyMatch(id -> earlier.stream().anyMatch(name -> name.id().equals(id)));
  }

  private static String describe(List<List<BackupName>> deployments) {
    String listed =
        deployments.stream()
            .sorted((one, other) -> BackupName.ORDER.compare(other.getLast(), one.getLast()))
            .limit(LISTED_MAX)
            .map(names ->
                "%s (the newest of %,d since %s)"
                    .formatted(names.getLast(), names.size(), names.getFirst().taken()))
            .collect(Collectors.joining(", "));
    int more = deployments.size() - LISTED_MAX;
    return listed + (more > 0 ? ", and " + more + " more" : "");
  }
}
