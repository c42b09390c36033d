package dev.dedalus.operator.scale;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.IntStream;

/**
 * The metrics of one process under a steady load. The head of {@code reference-load.csv} describes
 * the runs.
 *
 * @param role {@code leader}, {@code follower} or {@code router}
 * @param replies the requests per second of the whole protocol
 * @param rates the increase per second of each metric, by its name
 */
public record ReferenceLoad(
    String run, int clients, String role, double replies, Map<String, Double> rates) {
  static final String CPU = "process_cpu_seconds_total";

  private static final Path FILE =
      Path.of("src/test/resources/dev/dedalus/operator/scale/reference-load.csv");

  private static final List<String> METRICS =
      List.of(
          CPU,
          "process_compile_seconds_total",
          "dedalus_work_seconds_total",
          "dedalus_steps_total",
          "dedalus_step_seconds_total",
          "dedalus_messages_received_total",
          "dedalus_log_forces_total",
          "dedalus_log_seconds_total");

  private static final int FIRST_METRIC = 4;
  private static final List<ReferenceLoad> ALL = read();

  private static List<ReferenceLoad> read() {
    try {
      return Files.readAllLines(FILE).stream()
          .filter(line -> !line.startsWith("#"))
          .skip(1)
          .map(line -> parse(List.of(line.split(",", -1))))
          .toList();
    } catch (IOException unreadable) {
      throw new UncheckedIOException(unreadable);
    }
  }

  private static ReferenceLoad parse(List<String> cells) {
    Map<String, Double> rates = new TreeMap<>();
    for (int i = 0; i < METRICS.size(); i++) {
      rates.put(METRICS.get(i), Double.parseDouble(cells.get(FIRST_METRIC + i)));
    }
    return new ReferenceLoad(
        cells.get(0),
        Integer.parseInt(cells.get(1)),
        cells.get(2),
        Double.parseDouble(cells.get(3)),
        rates);
  }

  /** Returns the rows of a run, by rising number of clients. */
  public static List<ReferenceLoad> sweep(String run, String role) {
    return ALL.stream().filter(row -> row.run.equals(run) && row.role.equals(role)).toList();
  }

  /** Returns one row. */
  public static ReferenceLoad of(String run, int clients, String role) {
    return sweep(run, role).stream()
        .filter(row -> row.clients == clients)
        .findFirst()
        .orElseThrow();
  }

  /** Interpolates between the rows of a run. Above the last row, it returns that row. */
  static Map<String, Double> at(String run, String role, double replies) {
    List<ReferenceLoad> rows = sweep(run, role);
    int above =
        IntStream.range(0, rows.size())
            .filter(index -> rows.get(index).replies >= replies)
            .findFirst()
            .orElse(rows.size() - 1);
    ReferenceLoad high = rows.get(above);
    if (above == 0 || replies >= high.replies) {
      return high.rates;
    }
    ReferenceLoad low = rows.get(above - 1);
    double weight = (replies - low.replies) / (high.replies - low.replies);
    Map<String, Double> rates = new TreeMap<>();
    low.rates.forEach(
        (metric, rate) -> rates.put(metric, rate + weight * (high.rate(metric) - rate)));
    return rates;
  }

  double rate(String metric) {
    return Objects.requireNonNull(rates.get(metric));
  }
}
