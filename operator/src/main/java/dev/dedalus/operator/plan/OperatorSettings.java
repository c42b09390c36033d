package dev.dedalus.operator.plan;

import dev.dedalus.operator.build.Platform;
import java.time.Duration;

/**
 * The installation's settings that affect plans and the objects built from them.
 *
 * @param nodeImage of nodes and routers of new plans; plans that run keep theirs
 * @param operatorImage of the Jobs that take and restore backups
 * @param planningBudget after which a plan counts as too expensive
 * @param platform what the cluster is
 * @param refusesOpenProtocols whether no protocol may start open or become open
 */
public record OperatorSettings(
    String nodeImage,
    String operatorImage,
    Duration planningBudget,
    Platform platform,
    boolean refusesOpenProtocols) {}
