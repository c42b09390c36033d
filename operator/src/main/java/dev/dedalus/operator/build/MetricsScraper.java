package dev.dedalus.operator.build;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The pods, such as those of Prometheus, that may read the metrics of every protocol.
 *
 * @param podLabels the labels that such a pod must have; empty admits the whole namespace
 */
public record MetricsScraper(String namespace, Map<String, String> podLabels) {
  public MetricsScraper {
    podLabels = Collections.unmodifiableMap(new TreeMap<>(podLabels));
  }

  /**
   * Parses labels of the form {@code KEY=VALUE}.
   *
   * @throws IllegalArgumentException if a label has another form
   */
  public static MetricsScraper parse(String namespace, List<String> podLabels) {
    Map<String, String> labels = new TreeMap<>();
    for (String label : podLabels) {
      int equals = label.indexOf('=');
      if (equals < 1) {
        throw new IllegalArgumentException(
            "DEDALUS_PROMETHEUS_POD_LABELS contains \"" + label + "\", which is not KEY=VALUE");
      }
      labels.put(label.substring(0, equals), label.substring(equals + 1));
    }
    return new MetricsScraper(namespace, labels);
  }
}
