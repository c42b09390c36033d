package dev.dedalus.courier;

import dev.dedalus.semantics.CheckedProgram;
import dev.dedalus.semantics.CourierVersion;
import dev.dedalus.semantics.RouterProtocol;
import dev.dedalus.value.Row;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/** The channels and the tables of timers of a service. */
public final class Handlers {
  /**
   * A channel or a table of timers.
   *
   * @param stage its depth in the graph of sends; 0 for timers, and in revision 5
   * @param sends whether its transactions can send messages; false in revision 5
   */
  public record Handler(long tag, String name, boolean isTimer, int stage, boolean sends) {}

  private final Map<Long, Handler> byTag = new LinkedHashMap<>();
  private final boolean hasFlowControl;

  public Handlers(CheckedProgram program) {
    Map<Long, Columns> stages = new HashMap<>();
    for (Row row : RouterProtocol.facts(program, RouterProtocol.STAGE)) {
      Columns stage = new Columns(row.values());
      stages.put(stage.number(0), stage);
    }
    for (Row row : RouterProtocol.facts(program, RouterProtocol.HANDLER)) {
      Columns handler = new Columns(row.values());
      Columns stage = stages.get(handler.number(0));
      byTag.put(
          handler.number(0),
          new Handler(
              handler.number(0),
              handler.text(1),
              handler.flag(2),
              stage == null ? 0 : (int) stage.number(1),
              stage != null && stage.flag(2)));
    }
    this.hasFlowControl =
        CourierVersion.of(program).equals(Optional.of(CourierVersion.FLOW_CONTROL));
  }

  /** Whether the program has revision 6 of the library or a later one. */
  public boolean hasFlowControl() {
    return hasFlowControl;
  }

  public List<Handler> all() {
    return List.copyOf(byTag.values());
  }

  /** Returns the handler with a tag of the program. */
  public Handler get(long tag) {
    return Objects.requireNonNull(byTag.get(tag));
  }
}
