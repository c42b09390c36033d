package dev.dedalus.rewrite;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;

/**
 * The reasons why a step's precondition holds. People can read them in the plan, and the
 * certificate checker derives them again.
 *
 * @param claims the findings by name (docs/internals/planner.md#certificate). For example, {@code
 *     redirected} lists the arrivals that go to the new part.
 */
public record Evidence(SequencedMap<String, List<String>> claims) implements Verdict {
  public Evidence {
    SequencedMap<String, List<String>> copy = new LinkedHashMap<>();
    for (Map.Entry<String, List<String>> claim : claims.entrySet()) {
      copy.put(claim.getKey(), List.copyOf(claim.getValue()));
    }
    claims = Collections.unmodifiableSequencedMap(copy);
  }
}
