package dev.dedalus.cli.process;

import dev.dedalus.load.Load;
import java.nio.file.Path;

/** A workload that checks all its answers after the load has stopped. */
interface CheckedWorkload extends Load.Workload {
  /** The number of clients with which the tests run such a workload. */
  int CLIENTS = 6;

  /** Fails unless the answers are correct. Writes its evidence to a folder, and summarizes it. */
  String check(Path folder) throws Exception;
}
