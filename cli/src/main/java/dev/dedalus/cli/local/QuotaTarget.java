package dev.dedalus.cli.local;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The process or threads to which one of the {@link CpuQuotas} applies, identified by their kernel
 * ids.
 */
public sealed interface QuotaTarget {
  /** A process with all its threads. */
  record Whole(long id) implements QuotaTarget {
    /** What the kernel keeps of {@code C2 CompilerThread0}. */
    private static final Pattern COMPILER = Pattern.compile("C[12] Compiler");

    /** Returns this process. */
    public static Whole current() {
      return new Whole(ProcessHandle.current().pid());
    }

    /** Returns its threads, or none on a system without {@code /proc}. */
    public List<Long> threads() throws IOException {
      if (!Files.isDirectory(tasks())) {
        return List.of();
      }
      try (Stream<Path> all = Files.list(tasks())) {
        return all.map(task -> Long.valueOf(task.getFileName().toString())).sorted().toList();
      }
    }

    /** Whether one of its threads is a JIT compiler that is still running. */
    boolean isCompiler(long thread) {
      try {
        return COMPILER.matcher(Files.readString(tasks().resolve(thread + "/comm"))).lookingAt();
      } catch (IOException ended) {
        return false;
      }
    }

    private Path tasks() {
      return Path.of("/proc", Long.toString(id), "task");
    }
  }

  /** Some threads of this process, with those that they start. */
  record Threads(List<Long> ids) implements QuotaTarget {
    public Threads {
      ids = List.copyOf(ids);
    }
  }
}
