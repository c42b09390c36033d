package dev.dedalus.engine.io;

import dev.dedalus.placement.PhysicalNode;
import dev.dedalus.placement.Placement;
import dev.dedalus.placement.Shard;
import dev.dedalus.transport.Transport;
import dev.dedalus.transport.WireRelations;

/**
 * The placement, relation numbers and transport that a node needs to exchange messages.
 *
 * @param shard the shard in which the engine instance sends its messages
 * @param routers the initial number of routers in the plan
 * @param relations the relations that are sent over the network
 */
public record NetworkContext(
    Placement placement,
    PhysicalNode self,
    Shard shard,
    int routers,
    WireRelations relations,
    Transport network) {}
