package dev.dedalus.operator.job;

/** What a Job does. The name is the argument of {@link BackupMain}. */
public enum JobTask {
  /** Stores a backup, and deletes the expired ones. */
  BACKUP,
  /** Finds the backup to restore, and reports its ID and its number of shards. */
  RESOLVE,
  /** Downloads a backup for the container that aligns its replicas. */
  DOWNLOAD,
  /** Sends a backup to the nodes, and starts them. */
  RESTORE
}
