package dev.dedalus.floor;

import dev.dedalus.testcluster.FreePorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;

/** A PostgreSQL primary with two standbys. A commit waits for the fsync of one of them. */
final class Postgres implements AutoCloseable {
  private static final int SERVERS = 3;

  private final Path programs;
  private final Path directory;
  private final List<String> started = new ArrayList<>();
  private final int port = FreePorts.any(1).getFirst();

  Postgres(Path programs, Path directory) {
    this.programs = programs;
    this.directory = directory;
  }

  /** Starts the servers, and creates the shop. */
  void start() throws IOException, InterruptedException {
    Files.setPosixFilePermissions(directory, PosixFilePermissions.fromString("rwxrwxrwx"));
    for (String file : List.of("shop.sql", "sell.sql", "look.sql")) {
      Files.copy(ShopLoad.FILES.resolve(file), directory.resolve(file));
    }
    for (int server = 0; server < SERVERS; server++) {
      String data = "data" + server;
      run(
          server == 0
              ? "initdb -U postgres -A trust -D " + data
              : client("pg_basebackup") + " -R -c fast -D " + data);
      Files.writeString(
          directory.resolve(data + "/postgresql.conf"),
"""
port = %d
listen_addresses = '127.0.0.1'
unix_socket_directories = ''
synchronous_standby_names = 'ANY 1 (*)'
"""
              .formatted(server == 0 ? port : FreePorts.any(1).getFirst()),
          StandardOpenOption.APPEND);
      run("pg_ctl start -D " + data + " -l " + data + ".log");
      started.add(data);
    }
    run(client("psql") + " -v ON_ERROR_STOP=1 -f shop.sql");
  }

  String version() throws IOException, InterruptedException {
    return run("postgres --version").strip();
  }

  /** Runs pgbench with prepared statements, and returns the requests per second. */
  double drive(ShopLoad load, int seconds) throws IOException, InterruptedException {
    String options =
        " -n -M prepared -f %s.sql -D keys=%d -c %d -T %d postgres"
            .formatted(load.writes() ? "sell" : "look", load.keys(), load.clients(), seconds);
    return ShopLoad.numberAfter("tps =", run(client("pgbench") + options));
  }

  private String client(String program) {
    return program + " -h 127.0.0.1 -U postgres -p " + port;
  }

  private String run(String command) throws IOException, InterruptedException {
    return SideBySide.output(launch(command));
  }

  private Process launch(String command) throws IOException {
    List<String> words = new ArrayList<>(List.of(command.split(" ", -1)));
    words.set(0, programs.resolve(words.getFirst()).toString());
    if (System.getProperty("user.name").equals("root")) {
      // PostgreSQL refuses to run as root.
      words.addAll(0, List.of("runuser", "-u", "nobody", "--"));
    }
    return Processes.launch(words, directory);
  }

  @Override
  public void close() throws IOException {
    for (String data : started) {
      launch("pg_ctl stop -m immediate -D " + data).onExit().join();
    }
  }
}
