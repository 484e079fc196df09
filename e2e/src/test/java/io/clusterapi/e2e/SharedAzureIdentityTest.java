package io.clusterapi.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterapi.e2e.stack.Commands;
import io.clusterapi.e2e.stack.Simulated;
import io.clusterapi.e2e.stack.Stack;
import io.clusterapi.e2e.stack.TestCluster;
import io.clusterapi.local.cluster.Bundle;
import io.clusterapi.model.infrastructure.azure.AzureClusterIdentity;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An AzureClusterIdentity serves another namespace exactly as long as it consents. */
@Tag("ci")
@Simulated
class SharedAzureIdentityTest {
  private static final String AZURE = "infrastructure.cluster.x-k8s.io/v1beta1";
  private static final String IDENTITY =
      """
      apiVersion: v1
      kind: Namespace
      metadata: {name: lender}
      ---
      apiVersion: v1
      kind: Namespace
      metadata: {name: guest}
      ---
      apiVersion: v1
      kind: Secret
      metadata: {name: login, namespace: lender}
      stringData: {clientSecret: simulated-password}
      ---
      apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
      kind: AzureClusterIdentity
      metadata: {name: fleet, namespace: lender}
      spec:
        type: ServicePrincipal
        tenantID: 00000000-0000-0000-0000-000000000002
        clientID: 00000000-0000-0000-0000-000000000003
        clientSecret: {name: login}
        allowedNamespaces: CONSENT
      """;
  private static final String CLUSTER =
      """
      apiVersion: cluster.x-k8s.io/v1beta2
      kind: Cluster
      metadata: {name: guest, namespace: guest}
      spec:
        infrastructureRef: {apiGroup: infrastructure.cluster.x-k8s.io, kind: AzureCluster, name: guest}
        controlPlaneRef: {apiGroup: controlplane.cluster.x-k8s.io, kind: KubeadmControlPlane, name: guest}
      ---
      apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
      kind: AzureCluster
      metadata: {name: guest, namespace: guest}
      spec:
        location: westeurope
        subscriptionID: 00000000-0000-0000-0000-000000000001
        identityRef: {kind: AzureClusterIdentity, name: fleet, namespace: lender}
        networkSpec: {vnet: {name: guests}}
      ---
      apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
      kind: AzureMachineTemplate
      metadata: {name: guest, namespace: guest}
      spec: {template: {spec: {vmSize: Standard_D2s_v3, osDisk: {osType: Linux}}}}
      ---
      apiVersion: controlplane.cluster.x-k8s.io/v1beta2
      kind: KubeadmControlPlane
      metadata: {name: guest, namespace: guest}
      spec:
        version: v1.35.3
        machineTemplate:
          spec:
            infrastructureRef: {apiGroup: infrastructure.cluster.x-k8s.io, kind: AzureMachineTemplate, name: guest}
      """;

  private final Stack stack;
  private final TestCluster cluster;

  SharedAzureIdentityTest(Stack stack) {
    this.stack = stack;
    this.cluster = new TestCluster(stack, "guest", "guest");
  }

  @Test
  void eachCallAndThePasswordNeedConsent(@TempDir Path folder) throws Exception {
    String check = "check -n guest -f " + Files.writeString(folder.resolve("guest.yaml"), CLUSTER);
    allow("{list: []}");
    assertThat(Commands.clusterctl(stack.local().kubeconfig(), 1, check)).contains("lender/fleet");
    apply(CLUSTER);
    awaitSaid("AzureCluster", "does not allow the namespace guest");
    assertThat(resources()).isEmpty();

    allow("{list: [], selector: {matchLabels: {stage: prod}}}");
    stack.api().delete(AZURE, "AzureClusterIdentity", "lender", "fleet");
    cluster.await(
        "the end of the identity",
        () -> stack.api().list(AZURE, "AzureClusterIdentity", "lender").items().isEmpty());

    allow("{list: null}");
    awaitSaid("AzureCluster", "must contain the password");
    assertThat(cluster.secret("guest-azure-json", "azure.json")).isEmpty();
    Commands.clusterctl(stack.local().kubeconfig(), 0, check);

    allow("{list: [guest]}");
    cluster.await("azure.json", () -> cluster.secret("guest-azure-json", "azure.json").isPresent());
    cluster.await("a control plane", cluster::isInitialized);
    assertThat(cluster.secret("guest-azure-json", "azure.json").orElseThrow())
        .contains("simulated-password");
    List<String> made = resources();

    allow("{list: [lender]}");
    awaitSaid("AzureCluster", "does not allow the namespace guest");
    assertThat(
            Commands.clusterctl(
                stack.local().kubeconfig(),
                0,
                "delete cluster %s -n guest --dry-run".formatted(cluster.name())))
        .contains("The cloud resources could not be listed", "does not allow the namespace guest");
    cluster.delete();
    awaitSaid("AzureMachine", "does not allow the namespace guest");
    assertThat(resources()).isNotEmpty().containsAll(made);

    allow("{list: [guest]}");
    stack.api().delete(AZURE, "AzureClusterIdentity", "lender", "fleet");
    cluster.awaitGone();
    assertThat(resources()).isEmpty();
  }

  /** The value false means the same as no annotation, which only earlier releases store. */
  @Test
  void anIdentityWithoutConsentKeepsItsUserThroughAnApplyAndAMove(@TempDir Path folder)
      throws Exception {
    String present =
        CLUSTER
            .substring(0, CLUSTER.lastIndexOf("---"))
            .replaceFirst("  controlPlaneRef.*\n", "")
            .replace("guest", "present")
            .replace("lender", "owner");
    String identity =
        IDENTITY.replace("guest", "present").replace("lender", "owner").replace("CONSENT", "{}");
    String annotated =
        identity.replace(
            "name: fleet,",
            "name: fleet, annotations: {" + AzureClusterIdentity.ALL_NAMESPACES + ": '%s'},");
    String later = present.replace("name: present", "name: later");
    String check = "check -n present -f " + Files.writeString(folder.resolve("later.yaml"), later);
    apply(identity);
    apply(present);
    awaitStatus(stack, "present", "\"ready\":true");

    apply(annotated.formatted(false));
    apply(identity);
    assertThat(Commands.clusterctl(stack.local().kubeconfig(), 1, check)).contains("owner/fleet");

    try (Stack target = stack.secondPlane()) {
      Commands.clusterctl(
          stack.local().kubeconfig(),
          0,
          "move -n present --to-kubeconfig " + target.local().kubeconfig());
      apply(target, later);
      awaitStatus(target, "later", "does not allow the namespace present");
      TestCluster moved = new TestCluster(target, "present", "present");
      moved.delete();
      moved.awaitGone();
      assertThat(stack.ledger().live())
          .noneMatch(entry -> entry.id().matches(".*/(present|later).*"));

      apply(target, annotated.formatted(true));
      awaitStatus(target, "later", "\"ready\":true");
    }
  }

  private static void awaitStatus(Stack plane, String name, String words)
      throws InterruptedException {
    new TestCluster(plane, "present", name)
        .await(
            words,
            () ->
                plane
                    .api()
                    .get(AZURE, "AzureCluster", "present", name)
                    .orElseThrow()
                    .path("status")
                    .toString()
                    .contains(words));
  }

  private List<String> resources() {
    return stack.ledger().live().stream()
        .map(entry -> entry.id())
        .filter(id -> id.contains("/guest"))
        .toList();
  }

  private void awaitSaid(String kind, String words) throws InterruptedException {
    cluster.await(
        kind + " says: " + words,
        () -> stack.api().list(AZURE, kind, "guest").items().toString().contains(words));
  }

  private void allow(String consent) {
    apply(IDENTITY.replace("CONSENT", consent));
  }

  private void apply(String manifest) {
    apply(stack, manifest);
  }

  private static void apply(Stack plane, String manifest) {
    Bundle.read(manifest, _ -> Optional.empty()).apply(plane.api(), _ -> {});
  }
}
