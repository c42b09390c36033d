package dev.dedalus.admin.health;

import java.net.InetSocketAddress;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A page of metrics in the text format of Prometheus. */
public final class MetricsText {
  /** What stands for a process that does not answer. */
  public static final MetricsText NONE = new MetricsText();

  static final String PATH = "/metrics";

  private static final Pattern LABEL = Pattern.compile("(\\w+)=\"((?:[^\"\\\\]|\\\\.)*)\"");

  /** By name and, between braces, labels. */
  private final SortedMap<String, SortedMap<String, Double>> samples = new TreeMap<>();

  private MetricsText() {}

  /**
   * Asks by {@code GET /metrics} at a health port.
   *
   * @return {@link #NONE} if there is no answer in time
   */
  public static MetricsText ask(InetSocketAddress address, int millisMax) {
    return HealthResponse.get(address, millisMax, PATH).stream()
        .findFirst()
        .map(MetricsText::of)
        .orElse(NONE);
  }

  static MetricsText of(HealthResponse response) {
    return response.ok() ? read(response.body()) : NONE;
  }

  /** Reads a page; lines that are no samples are skipped. */
  public static MetricsText read(String text) {
    MetricsText page = new MetricsText();
    text.lines().filter(line -> !line.startsWith("#")).forEach(page::add);
    return page;
  }

  /** Whether nothing was read. */
  public boolean isEmpty() {
    return samples.isEmpty();
  }

  /** Whether the page has a sample of a metric. */
  public boolean has(String name) {
    return samples.containsKey(name);
  }

  private void add(String line) {
    int value = line.lastIndexOf(' ');
    int labels = line.indexOf('{');
    if (value < 1) {
      return;
    }
    String name = line.substring(0, labels >= 0 ? labels : value).strip();
    samples
        .computeIfAbsent(name, first -> new TreeMap<>())
        .merge(
            labels >= 0 ? line.substring(labels, value) : "",
            number(line.substring(value + 1)),
            Double::sum);
  }

  private static double number(String text) {
    try {
      double number = Double.parseDouble(text);
      return Double.isNaN(number) ? 0 : number;
    } catch (NumberFormatException e) {
      return 0;
    }
  }

  /** The sum of a metric's samples over all labels; those that are no numbers count as 0. */
  public double sum(String name) {
    return samples.getOrDefault(name, new TreeMap<>()).values().stream()
        .mapToDouble(Double::doubleValue)
        .sum();
  }

  /** The same for each value of one label, as it is written. */
  public SortedMap<String, Double> sums(String name, String label) {
    SortedMap<String, Double> sums = new TreeMap<>();
    for (Map.Entry<String, Double> sample :
        samples.getOrDefault(name, new TreeMap<>()).entrySet()) {
      Matcher labels = LABEL.matcher(sample.getKey());
      while (labels.find()) {
        if (labels.group(1).equals(label)) {
          sums.merge(labels.group(2), sample.getValue(), Double::sum);
        }
      }
    }
    return sums;
  }
}
