package dev.dedalus.e2e;

import dev.dedalus.testcluster.TestCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Denies requests in a namespace, which lets a test stop the operator at an exact point. */
record AdmissionPolicies(TestCluster cluster, String namespace, Path folder) {
  private static final String KINDS =
      "validatingadmissionpolicybindings,validatingadmissionpolicies";

  /** Lets a cutover raise its fences, but neither commit nor abort. */
  void denyDecisions() throws IOException {
    deny(
        "undecided-cutover",
        "dedalusprotocols/status",
        "oldObject.?status.?cutover.?state.orValue('') != 'Running'"
            + " || object.status.cutover.state == 'Running'");
  }

  void allowDecisions() {
    cluster.kubectl("delete", KINDS, "undecided-cutover");
  }

  void allowAll() {
    cluster.kubectl("delete", KINDS, "--selector=test=cutover");
  }

  void deny(String name, String resource, String unless) throws IOException {
    String policy =
        """
        apiVersion: admissionregistration.k8s.io/v1
        kind: ValidatingAdmissionPolicy
        metadata: {name: %s, labels: {test: cutover}}
        spec:
          matchConstraints:
            resourceRules: [{apiGroups: ['*'], apiVersions: ['*'], operations: ['*'], resources: [%s]}]
          validations: [{expression: "request.namespace != '%s' || %s"}]
        ---
        apiVersion: admissionregistration.k8s.io/v1
        kind: ValidatingAdmissionPolicyBinding
        metadata: {name: %1$s, labels: {test: cutover}}
        spec: {policyName: %1$s, validationActions: [Deny]}
        """
            .formatted(name, resource, namespace, unless);
    Path file = Files.writeString(folder.resolve(name), policy);
    cluster.kubectl("apply", "--filename", file.toString());
  }
}
