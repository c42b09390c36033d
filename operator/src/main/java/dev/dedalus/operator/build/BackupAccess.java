package dev.dedalus.operator.build;

import dev.dedalus.crds.Restore;
import dev.dedalus.crds.resource.ResourceNames;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.ServiceAccountBuilder;
import io.fabric8.kubernetes.api.model.rbac.PolicyRule;
import io.fabric8.kubernetes.api.model.rbac.PolicyRuleBuilder;
import io.fabric8.kubernetes.api.model.rbac.RoleBindingBuilder;
import io.fabric8.kubernetes.api.model.rbac.RoleBuilder;
import java.util.ArrayList;
import java.util.List;

/**
 * Builds the identity and the permissions of a protocol's Jobs. They can read that protocol and its
 * active plan, and forward ports to that plan's nodes.
 */
public final class BackupAccess {
  private static final String RBAC = "rbac.authorization.k8s.io";

  private BackupAccess() {}

  /**
   * Returns the ServiceAccount, the Role and the RoleBinding.
   *
   * @param restores whether a Job must create the record of a restore. Kubernetes cannot restrict
   *     that permission to one name.
   */
  public static List<HasMetadata> of(Blueprint blueprint, boolean restores) {
    String name = blueprint.names().backup();
    return List.of(
        new ServiceAccountBuilder().withMetadata(metadata(blueprint)).build(),
        new RoleBuilder()
            .withMetadata(metadata(blueprint))
            .withRules(rules(blueprint, restores))
            .build(),
        new RoleBindingBuilder()
            .withMetadata(metadata(blueprint))
            .withNewRoleRef(RBAC, "Role", name)
            .addNewSubject()
            .withKind("ServiceAccount")
            .withNamespace(blueprint.namespace())
            .withName(name)
            .endSubject()
            .build());
  }

  private static List<PolicyRule> rules(Blueprint blueprint, boolean restores) {
    String record = Restore.record(blueprint.protocol(), blueprint.owner().getUid());
    List<String> pods = NodePod.ofLogged(blueprint).stream().map(NodePod::pod).toList();
    List<PolicyRule> rules = new ArrayList<>();
    rules.add(rule(ResourceNames.GROUP, "dedalusprotocols", List.of(blueprint.protocol()), "list"));
    rules.add(rule("", "configmaps", List.of(blueprint.planName(), record), "get"));
    // A rule without names would apply to all pods.
    if (!pods.isEmpty()) {
      rules.add(rule("", "pods/portforward", pods, "get", "create"));
    }
    if (restores) {
      rules.add(rule("", "configmaps", List.of(), "create"));
    }
    return rules;
  }

  private static PolicyRule rule(
      String group, String resource, List<String> names, String... verbs) {
    return new PolicyRuleBuilder()
        .withApiGroups(group)
        .withResources(resource)
        .withResourceNames(names)
        .withVerbs(verbs)
        .build();
  }

  /**
   * Lacks the usual labels, because the workload's reconciler deletes such objects if it did not
   * build them.
   */
  private static ObjectMeta metadata(Blueprint blueprint) {
    return new ObjectMetaBuilder()
        .withNamespace(blueprint.namespace())
        .withName(blueprint.names().backup())
        .addToLabels(ObjectLabels.BACKUP_OF, blueprint.protocol())
        .withOwnerReferences(blueprint.owner())
        .build();
  }
}
