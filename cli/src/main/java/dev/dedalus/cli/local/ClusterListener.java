package dev.dedalus.cli.local;

import dev.dedalus.admin.health.StorageStatus;
import java.nio.file.Path;
import java.util.SortedMap;

/** Receives the events of a local cluster. Any thread may call it. */
public interface ClusterListener {
  /**
   * Progress of the start.
   *
   * @param what what the processes have done: {@code "started"} (ports bound), then {@code "ready"}
   * @param done how many processes have
   * @param all of how many
   */
  void progress(String what, int done, int all);

  /**
   * Some processes run, but have not been ready for seconds. Called again when that changes.
   *
   * @param processes by name what each waits for, as the end of a sentence about it
   */
  void waiting(SortedMap<String, String> processes);

  /** A process has exited unexpectedly, and is restarted. Called within a second. */
  void restarting(NodeFailure failure);

  /** A restarted process is ready. */
  void restarted(String name, long process);

  /** A process has exited unexpectedly, and is not restarted. The others continue. */
  void failed(NodeFailure failure);

  /**
   * A node has lost its durable state, and either waits for a decision or has started to recover.
   *
   * @param directory the node's directory
   */
  default void lostDisk(String name, Path directory, StorageStatus status) {}

  /** The start has ended without all processes being ready, because a log entry blocks a node. */
  default void blocked() {}

  /** Ignores all events. */
  ClusterListener NONE =
      new ClusterListener() {
        @Override
        public void progress(String what, int done, int all) {}

        @Override
        public void waiting(SortedMap<String, String> processes) {}

        @Override
        public void restarting(NodeFailure failure) {}

        @Override
        public void restarted(String name, long process) {}

        @Override
        public void failed(NodeFailure failure) {}
      };
}
