package io.clusterapi.e2e.kubectl;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterapi.e2e.stack.OnTheStack;
import io.clusterapi.e2e.stack.Settings;
import io.clusterapi.e2e.stack.Stack;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The labels of a Namespace reach the provider whose identity selects by them. */
@Tag("ci")
@OnTheStack
class NamespaceLabelsTest {
  private static final String BUNDLE =
      """
      apiVersion: v1
      kind: Namespace
      metadata: {name: tenant, labels: {stage: dev}}
      ---
      apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
      kind: AWSClusterRoleIdentity
      metadata: {name: not-for-dev}
      spec:
        roleARN: arn:aws:iam::123456789012:role/builder
        sourceIdentityRef: {kind: AWSClusterControllerIdentity, name: default}
        allowedNamespaces:
          selector:
            matchExpressions: [{key: stage, operator: NotIn, values: [dev]}]
      ---
      apiVersion: cluster.x-k8s.io/v1beta2
      kind: Cluster
      metadata: {name: tenant, namespace: tenant}
      spec:
        infrastructureRef: {apiGroup: infrastructure.cluster.x-k8s.io, kind: AWSCluster, name: tenant}
      ---
      apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
      kind: AWSCluster
      metadata: {name: tenant, namespace: tenant}
      spec:
        region: eu-central-1
        identityRef: {kind: AWSClusterRoleIdentity, name: not-for-dev}
      """;

  @Test
  void anIdentityServesANamespaceOnceItsLabelsFit(Stack stack, @TempDir Path folder)
      throws Exception {
    Kubectl kubectl = Kubectl.orSkip(folder, stack.local().kubeconfig());
    kubectl.file("bundle.yaml", BUNDLE);
    kubectl.ok("apply", "-f", "bundle.yaml");
    await(kubectl, "PrincipalUsageAllowed=false");
    assertThat(stack.ledger().live("tenant")).isEmpty();

    kubectl.ok("label", "namespace", "tenant", "stage=prod", "--overwrite");
    await(kubectl, "Ready");
    assertThat(stack.ledger().live("tenant")).isNotEmpty();

    kubectl.ok(
        "delete", "namespace", "tenant", "--timeout=" + Settings.patience().toSeconds() + "s");
    kubectl.ok("delete", "awsclusterroleidentity", "not-for-dev");
    assertThat(stack.ledger().live("tenant")).isEmpty();
  }

  private static void await(Kubectl kubectl, String condition) throws Exception {
    kubectl.ok(
        "wait",
        "awscluster/tenant",
        "-n",
        "tenant",
        "--for=condition=" + condition,
        "--timeout=" + Settings.patience().toSeconds() + "s");
  }
}
