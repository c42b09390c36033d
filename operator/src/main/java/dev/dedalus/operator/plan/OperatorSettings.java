package dev.dedalus.operator.plan;

import dev.dedalus.operator.build.Platform;
import java.time.Duration;

/**
 * The installation's settings that affect plans and the objects built from them.
 *
 * @param nodeImage of nodes and routers; running protocols get it with their upgrade
 * @param operatorImage of the Jobs that take and restore backups
 * @param planningBudget after which a plan counts as too expensive
 * @param platform what the cluster is
 * @param refusesOpenProtocols whether no protocol may start open or become open
 * @param concurrentUpgrades how many protocols may upgrade at the same time
 */
public record OperatorSettings(
    String nodeImage,
    String operatorImage,
    Duration planningBudget,
    Platform platform,
    boolean refusesOpenProtocols,
    int concurrentUpgrades) {}
