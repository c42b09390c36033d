package dev.dedalus.router.request;

import dev.dedalus.semantics.Relation;
import dev.dedalus.transport.RouterChannels;
import dev.dedalus.value.Row;
import java.util.ArrayList;
import java.util.List;

/** Links to simulated routers, which all have the same state. */
public final class FakeRouterLinks implements RouterLinks {
  /** The messages that were sent, in order. */
  final List<Row> sent = new ArrayList<>();

  RouterChannels.State state = RouterChannels.State.OPEN;

  @Override
  public void send(int router, Relation relation, Row row) {
    sent.add(row);
  }

  @Override
  public RouterChannels.State watch(int router) {
    return state;
  }
}
