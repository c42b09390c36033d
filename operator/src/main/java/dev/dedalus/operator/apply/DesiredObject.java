package dev.dedalus.operator.apply;

import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.Optional;

/**
 * A complete object of a workload, as it is written.
 *
 * @param obstacle why the object must be neither created nor changed yet
 * @param keepsPods whether an existing StatefulSet retains its pod template
 * @param deferred why the object lacks a change that the spec asks for
 */
public record DesiredObject(
    HasMetadata object,
    Optional<Applied.Held> obstacle,
    boolean keepsPods,
    Optional<Applied.Held> deferred) {}
