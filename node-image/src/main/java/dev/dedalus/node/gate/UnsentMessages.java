package dev.dedalus.node.gate;

import dev.dedalus.gate.ordered.StoredMessages;

/** The outgoing messages that a rule executor holds until the gate releases them. */
public interface UnsentMessages extends StoredMessages {}
