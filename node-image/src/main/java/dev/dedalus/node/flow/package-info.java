/** The flow control that keeps a node's incoming and outgoing messages within its memory budget. */
@NullMarked
package dev.dedalus.node.flow;

import org.jspecify.annotations.NullMarked;
