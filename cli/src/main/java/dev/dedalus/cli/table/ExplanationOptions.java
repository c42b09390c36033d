package dev.dedalus.cli.table;

import picocli.CommandLine.Option;

/** The output options of {@code dedalus explain} and {@code kubectl dedalus explain}. */
public final class ExplanationOptions {
  @Option(
      names = "--output",
      paramLabel = "FORMAT",
      description =
          "Output format: text (default), html (a page with diagrams), svg (the diagram "
              + "only) or json (the plan).")
  private Explanation.Format format = Explanation.Format.text;

  @Option(
      names = "--details",
      description =
          "After the summary, also print the dataflow, the costs of each part, and the applied "
              + "and refused rewrites. The other formats always contain these.")
  private boolean details;

  public Explanation.Format format() {
    return format;
  }

  boolean details() {
    return details;
  }
}
