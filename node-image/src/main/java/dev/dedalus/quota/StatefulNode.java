package dev.dedalus.quota;

import dev.dedalus.value.Value.NodeValue;

/**
 * A physical node that routers ask for credit.
 *
 * @param survives how many logical nodes of its component may be down at once
 */
public record StatefulNode(String name, NodeValue logical, int survives) {}
