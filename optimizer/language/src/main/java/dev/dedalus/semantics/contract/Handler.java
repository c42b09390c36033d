package dev.dedalus.semantics.contract;

/**
 * A channel or a table of timers of a service.
 *
 * @param stage its depth in the graph of sends; 0 for timers, and in revision 5
 * @param sends whether its transactions can send messages; false in revision 5
 */
public record Handler(long tag, String name, boolean isTimer, int stage, boolean sends) {}
