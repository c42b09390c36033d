package dev.dedalus.health;

/** The Prometheus type of a metric. */
public enum MetricType {
  COUNTER,
  GAUGE,
  HISTOGRAM
}
