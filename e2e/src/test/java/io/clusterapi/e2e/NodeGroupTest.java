package io.clusterapi.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.clusterctl.ApiClient;
import io.clusterapi.e2e.stack.CheckedWorkload;
import io.clusterapi.e2e.stack.ClassCluster;
import io.clusterapi.e2e.stack.Simulated;
import io.clusterapi.e2e.stack.Stack;
import io.clusterapi.e2e.stack.TestCluster;
import io.clusterapi.local.cluster.Bundle;
import io.clusterapi.local.cluster.ClusterProgress;
import io.clusterapi.rollout.ClusterRollout;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An EKS cluster with IPv6, a node group and a Fargate profile shrinks and goes. */
@Simulated
@Tag("ci")
class NodeGroupTest {
  private static final String NAME = "groups";
  private static final String MANIFEST =
      """
      apiVersion: cluster.x-k8s.io/v1beta2
      kind: Cluster
      metadata: {name: groups, namespace: groups}
      spec:
        infrastructureRef: {apiGroup: infrastructure.cluster.x-k8s.io, kind: AWSManagedCluster, name: groups}
        controlPlaneRef: {apiGroup: controlplane.cluster.x-k8s.io, kind: AWSManagedControlPlane, name: groups}
      ---
      apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
      kind: AWSManagedCluster
      metadata: {name: groups, namespace: groups}
      spec: {}
      ---
      apiVersion: controlplane.cluster.x-k8s.io/v1beta2
      kind: AWSManagedControlPlane
      metadata: {name: groups, namespace: groups}
      spec:
        region: eu-central-1
        version: v1.35.3
        network: {vpc: {availabilityZoneUsageLimit: 2, ipv6: {}}}
        addons: [{name: vpc-cni, version: v1.19.2-eksbuild.1}]
      ---
      apiVersion: cluster.x-k8s.io/v1beta2
      kind: MachinePool
      metadata: {name: groups, namespace: groups}
      spec:
        clusterName: groups
        replicas: 2
        template:
          spec:
            clusterName: groups
            version: v1.35.3
            bootstrap: {configRef: {apiGroup: bootstrap.cluster.x-k8s.io, kind: NodeadmConfig, name: groups}}
            infrastructureRef: {apiGroup: infrastructure.cluster.x-k8s.io, kind: AWSManagedMachinePool, name: groups}
      ---
      apiVersion: bootstrap.cluster.x-k8s.io/v1beta2
      kind: NodeadmConfig
      metadata: {name: groups, namespace: groups}
      spec: {}
      ---
      apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
      kind: AWSManagedMachinePool
      metadata: {name: groups, namespace: groups}
      spec: {awsLaunchTemplate: {instanceType: m5.large, sshKeyName: ""}}
      ---
      apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
      kind: AWSFargateProfile
      metadata: {name: groups, namespace: groups}
      spec: {clusterName: groups, selectors: [{namespace: jobs}]}
      """;

  private final Stack stack;
  private final TestCluster cluster;

  @TempDir Path folder;

  NodeGroupTest(Stack stack) {
    this.stack = stack;
    this.cluster = new TestCluster(stack, NAME, NAME);
  }

  @Test
  void itShrinksAndLeavesNothing() throws Exception {
    Bundle bundle = Bundle.read(MANIFEST, _ -> Optional.empty());
    bundle.apply(stack.api(), _ -> {});
    try {
      awaitWorkers(2);
      cluster.await(
          "a ready profile",
          () -> profile().filter(found -> found.at("/status/ready").asBoolean()).isPresent());
      assertThat(stack.ledger().live(NAME).toString())
          .contains("eks-node-group", "eks-fargate-profile", "egress-only-internet-gateway");

      holdAnUpdateWithAWorkloadCheck();

      cluster.scale(TestCluster.CORE, "MachinePool", NAME, 1);
      awaitWorkers(1);
    } finally {
      cluster.delete();
      cluster.awaitGone();
    }
    assertThat(profile()).isEmpty();
    assertThat(stack.ledger().live(NAME)).isEmpty();
  }

  /** The check holds the start of the update. EKS then finishes it, although the check fails. */
  private void holdAnUpdateWithAWorkloadCheck() throws Exception {
    List<String> old = machineNames();
    stack.api().apply(CheckedWorkload.check(NAME));
    LockSupport.parkNanos(Duration.ofSeconds(5).toNanos());
    stack
        .api()
        .patch(
            TestCluster.AWS,
            "AWSManagedMachinePool",
            NAME,
            NAME,
            ClassCluster.yaml("spec: {awsLaunchTemplate: {instanceType: m5.xlarge}}"));
    cluster.await("a hold", () -> HeldClustersCase.isHeld(cluster, "WorkloadCheck"));
    LockSupport.parkNanos(Duration.ofMinutes(2).toNanos());
    assertThat(machineNames()).isEqualTo(old);

    ApiClient workload =
        ApiClient.of(Files.writeString(folder.resolve(NAME), cluster.kubeconfig()));
    CheckedWorkload.apply(workload, true);
    cluster.await("a new node", () -> !old.containsAll(machineNames()));
    CheckedWorkload.apply(workload, false);
    cluster.await("no old node", () -> machineNames().stream().noneMatch(old::contains));
    CheckedWorkload.apply(workload, true);
    cluster.await("no change", () -> ClusterRollout.IDLE.equals(HeldClustersCase.state(cluster)));
  }

  private List<String> machineNames() {
    return cluster.machines().stream().map(HeldClustersCase::name).toList();
  }

  private Optional<ObjectNode> profile() {
    return stack.api().get(TestCluster.AWS, "AWSFargateProfile", NAME, NAME);
  }

  private void awaitWorkers(int count) throws InterruptedException {
    cluster.await(
        count + " ready workers",
        () ->
            cluster.machines().size() == count
                && cluster
                    .cluster()
                    .map(ClusterProgress::of)
                    .filter(progress -> progress.available() && progress.workers() == count)
                    .isPresent());
  }
}
