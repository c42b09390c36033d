package dev.dedalus.operator.validate;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.dedalus.crds.PlanPolicy;
import dev.dedalus.crds.resource.PlanSpec.PlanContent;
import dev.dedalus.crds.resource.ProtocolResource;
import dev.dedalus.crds.status.ProtocolStatus;
import dev.dedalus.inputs.RecordedState;
import java.util.List;
import java.util.stream.Stream;

/**
 * Limits {@code switch: Recreate} and each entry of {@code discard} to one change, because a
 * manifest stays in Git. The write that commits the change also records what it has used.
 */
public record LossPermissions(ProtocolResource protocol) {
  private static final String RECREATE = PlanPolicy.SwitchMode.Recreate.name();

  /** Returns the protocol as if its spec lacked the used permissions. */
  ProtocolResource withoutUsed() {
    List<String> used = used();
    if (used.isEmpty()) {
      return protocol;
    }
    ObjectNode spec = protocol.getSpec().deepCopy();
    ObjectNode plan = spec.withObjectProperty("plan");
    if (used.contains(RECREATE)) {
      plan.remove("switch");
    }
    if (plan.get("discard") instanceof ArrayNode discard) {
      discard.removeIf(entry -> used.contains(entry.asText()));
    }
    ProtocolResource reduced = new ProtocolResource();
    reduced.setMetadata(protocol.getMetadata());
    reduced.setSpec(spec);
    return reduced;
  }

  /** The used permissions that the spec still has. */
  public List<String> used() {
    List<String> recorded = protocol.getStatus().usedPermissions();
    JsonNode spec = protocol.getSpec();
    if (recorded.isEmpty() || spec == null) {
      return List.of();
    }
    String mode = spec.at("/plan/switch").asText();
    List<String> discard = discard();
    return recorded.stream().filter(one -> one.equals(mode) || discard.contains(one)).toList();
  }

  /** Records that a plan starts without the state of its predecessor. */
  public ProtocolStatus afterRecreate(ProtocolStatus committed) {
    return adding(List.of(RECREATE), committed);
  }

  /** Records what a migration has used. */
  public ProtocolStatus afterMigration(ProtocolStatus committed, PlanContent from, PlanContent to) {
    return adding(
        RecordedState.change(from, to)
            .map(change -> change.uses(discard(), !RecordedState.haveSameProgram(from, to)))
            .orElse(List.of()),
        committed);
  }

  /** Explains why the spec's permissions do not prevent a refusal; empty if none is used. */
  public String note() {
    return used().isEmpty()
        ? ""
        : ("; an earlier change has used %s in spec.plan, and each permission holds for one change."
                + " To allow another, apply the spec without it, and then add it again")
            .formatted(String.join(" and ", used()));
  }

  private List<String> discard() {
    return protocol.getSpec().at("/plan/discard").valueStream().map(JsonNode::asText).toList();
  }

  private ProtocolStatus adding(List<String> more, ProtocolStatus status) {
    return status.withUsedPermissions(
        Stream.concat(used().stream(), more.stream()).distinct().toList());
  }
}
