package dev.dedalus.client;

import java.util.Map;

/**
 * A reply as plain Java objects.
 *
 * @param fields by name, in their declared order
 */
public record NamedReply(String name, Map<String, Object> fields) {}
