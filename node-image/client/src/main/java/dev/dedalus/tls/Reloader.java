package dev.dedalus.tls;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A value that is parsed from some files and follows their changes. Thread-safe.
 *
 * <p>The reloader polls the content of the files, because Kubernetes updates a mounted Secret by
 * swapping a symbolic link. It applies a change once two polls in a row have read the same bytes,
 * so that it does not mix files of two versions. If the files are invalid, the last valid value
 * stays in force, and every later poll tries again.
 */
public final class Reloader<T> implements AutoCloseable {
  /** The time between two polls. */
  public static final int POLL_MILLIS = 1_000;

  private static final int INITIAL_READS_MAX = 10;

  /** Parses and validates the files. */
  @FunctionalInterface
  public interface Parser<T> {
    /**
     * Returns the value of the files, which are in the order of their paths.
     *
     * @param previous the value in force, or empty at startup
     * @throws IOException if the files are invalid; the message is logged
     */
    T parse(List<FileContent> files, Optional<T> previous) throws IOException;
  }

  private final List<Path> paths;
  private final Parser<T> parser;
  private final AtomicLong failures = new AtomicLong();
  private volatile T current;
  private volatile Optional<String> error = Optional.empty();
  private List<FileContent> applied;
  private List<FileContent> lastRead;
  private List<FileContent> rejected = List.of();
  private Consumer<String> info = ignored -> {};
  private Consumer<String> warn = ignored -> {};
  private @Nullable ScheduledExecutorService poller;

  private Reloader(List<Path> paths, Parser<T> parser, List<FileContent> files) throws IOException {
    this.paths = List.copyOf(paths);
    this.parser = parser;
    this.current = parser.parse(files, Optional.empty());
    this.applied = files;
    this.lastRead = files;
  }

  /**
   * Loads the first value. Does not start to poll.
   *
   * @throws IOException if the files are unreadable or invalid
   */
  public static <T> Reloader<T> load(List<Path> paths, Parser<T> parser) throws IOException {
    List<FileContent> files = read(paths);
    for (int i = 1; i < INITIAL_READS_MAX; i++) {
      List<FileContent> again = read(paths);
      if (again.equals(files)) {
        return new Reloader<>(paths, parser, files);
      }
      files = again;
    }
    throw new IOException("cannot read " + paths + ": the files keep changing");
  }

  private static List<FileContent> read(List<Path> paths) throws IOException {
    List<FileContent> files = new ArrayList<>();
    for (Path path : paths) {
      files.add(FileContent.read(path));
    }
    return List.copyOf(files);
  }

  /** The last valid value. */
  public T current() {
    return current;
  }

  /** The number of changes that were rejected so far. */
  public long failures() {
    return failures.get();
  }

  /** Why the present files are not in force, or empty if they are. */
  public Optional<String> error() {
    return error;
  }

  /**
   * Starts to poll on a daemon thread.
   *
   * @param name what the files are, for the log, such as {@code the peer TLS files}
   * @param afterPoll runs on that thread after every poll, whether or not the value has changed
   */
  public synchronized void start(
      String name, Consumer<String> info, Consumer<String> warn, Runnable afterPoll) {
    this.info = line -> info.accept(name + " " + line);
    this.warn = line -> warn.accept(name + " " + line);
    poller =
        Executors.newSingleThreadScheduledExecutor(runnable -> {
          Thread thread = new Thread(runnable, "reloader");
          thread.setDaemon(true);
          return thread;
        });
    Runnable task =
        () -> {
          try {
            poll();
            afterPoll.run();
          } catch (RuntimeException internal) {
            // An exception would cancel all further polls.
            warn.accept("internal error while reloading " + name + ": " + internal);
          }
        };
    var _ = poller.scheduleWithFixedDelay(task, POLL_MILLIS, POLL_MILLIS, TimeUnit.MILLISECONDS);
  }

  /** Reads the files once, and applies them if they have changed and are stable and valid. */
  public synchronized void poll() {
    List<FileContent> files = List.of();
    try {
      files = read(paths);
      boolean stable = files.equals(lastRead);
      lastRead = files;
      if (files.equals(applied)) {
        error = Optional.empty();
      } else if (stable) {
        current = parser.parse(files, Optional.of(current));
        applied = files;
        error = Optional.empty();
        info.accept("reloaded");
      }
    } catch (IOException | RuntimeException invalid) {
      reject(files, invalid instanceof IOException ? invalid.getMessage() : invalid.toString());
    }
  }

  private void reject(List<FileContent> files, @Nullable String reason) {
    if (error.isEmpty() || !files.equals(rejected)) {
      failures.incrementAndGet();
      warn.accept("not reloaded: " + reason + "; the previous version stays in use");
    }
    rejected = files;
    error = Optional.of(String.valueOf(reason));
  }

  /** Stops polling. */
  @Override
  public synchronized void close() {
    if (poller != null) {
      poller.shutdown();
    }
  }
}
