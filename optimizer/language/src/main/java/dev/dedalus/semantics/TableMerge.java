package dev.dedalus.semantics;

import java.util.Optional;

/**
 * How the runtime repairs a node that has lost its disk, before the node's first step: {@code
 * recovers from peers by merging entries from 2 after clearing coordinator}.
 *
 * @param table the durable table whose rows the node copies from other instances
 * @param peers the number of intact instances that the node copies from
 * @param cleared the component whose nodes discard their state before the copy starts
 */
public record TableMerge(String table, int peers, Optional<String> cleared) {}
