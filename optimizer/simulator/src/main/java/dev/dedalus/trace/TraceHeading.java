package dev.dedalus.trace;

import java.util.Optional;

/**
 * Says which run a trace shows.
 *
 * @param failure the reason, as a sentence without its full stop; empty if the run passed
 * @param command the shell command that repeats the run
 */
public record TraceHeading(String test, Optional<String> failure, String command) {}
