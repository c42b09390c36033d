package dev.dedalus.cli.running;

import java.util.List;
import java.util.stream.Stream;

/**
 * The relations whose rows a migration may drop.
 *
 * @param listed the entries of {@code spec.plan.discard}, which stay in the file and therefore hold
 *     for one migration
 * @param given the values of {@code --discard}
 */
public record Discards(List<String> listed, List<String> given) {
  /** No relation may lose its rows. */
  public static final Discards NONE = new Discards(List.of(), List.of());

  public Discards {
    listed = List.copyOf(listed);
    given = List.copyOf(given);
  }

  /** All entries, whether or not a migration has used them. */
  public List<String> all() {
    return Stream.concat(listed.stream(), given.stream()).toList();
  }
}
