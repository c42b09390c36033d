package dev.dedalus.simulation;

import dev.dedalus.courier.Courier;
import dev.dedalus.courier.NodeSpace;
import dev.dedalus.evaluate.Message;
import dev.dedalus.semantics.CheckedProgram;
import dev.dedalus.semantics.contract.RouterProtocol;
import dev.dedalus.semantics.contract.ServiceContract;
import dev.dedalus.simulation.network.ShardedNetwork;
import java.util.Optional;
import java.util.function.LongSupplier;

/** Delivers the messages and timers of a service in an {@link Execution} that has no router. */
public final class SimulatedCourier {

  private final ShardedNetwork network;
  private final Courier courier;

  private SimulatedCourier(
      CheckedProgram program, ShardedNetwork network, LongSupplier clockMillis) {
    this.network = network;
    this.courier =
        new Courier(
            ServiceContract.of(program),
            network.shards().size(),
            Courier.Rank.ONLY,
            ShardedNetwork.links(program, network.networks()::get),
            NodeSpace.UNLIMITED,
            clockMillis);
  }

  /** Returns the courier of a run whose shards do not split, if its program needs one. */
  public static Optional<SimulatedCourier> of(
      CheckedProgram program, Execution execution, LongSupplier clockMillis) {
    return ServiceContract.of(program).needsCourier()
        ? Optional.of(new SimulatedCourier(program, execution.network(), clockMillis))
        : Optional.empty();
  }

  /** Takes the replies since the last call, and sends what is due. */
  public void advance() {
    for (ShardedNetwork.Notice notice : network.takeNotices()) {
      Message reply = notice.reply();
      if (RouterProtocol.isReply(reply.relation())) {
        courier.received(
            notice.shard().index(),
            RouterProtocol.read(courier.contract(), reply.relation(), reply.row()));
      }
    }
    courier.advance();
  }
}
