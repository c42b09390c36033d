/**
 * The {@code DedalusProtocol} custom resource as users write it, with one record per YAML object.
 *
 * <p>Start at {@link DedalusProtocol} and {@link ProtocolSpec}. The sub-package {@code manifest}
 * reads these records from YAML, {@code resource} has the types for the Kubernetes client, and
 * {@code status} has the status that the operator writes.
 *
 * <p>A field's {@code @JsonPropertyDescription} is its only documentation. {@code CrdYamlTest}
 * copies it into the CRDs and into docs/reference/resources.md.
 */
@NullMarked
package dev.dedalus.crds;

import org.jspecify.annotations.NullMarked;
