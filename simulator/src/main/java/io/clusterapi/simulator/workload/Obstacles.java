package io.clusterapi.simulator.workload;

import io.clusterapi.simulator.machine.Machine;
import io.clusterapi.simulator.workload.kubeadm.InitPlan;
import io.clusterapi.simulator.workload.kubeadm.JoinPlan;
import io.clusterapi.simulator.workload.kubeadm.KubeadmException;
import io.clusterapi.simulator.workload.pki.Authority;
import java.util.List;

/** What keeps kubeadm from making or joining a cluster at an endpoint, in kubeadm's words. */
record Obstacles(Surroundings around) {
  static void checkReplaceable(WorkloadCluster existing, InitPlan plan) {
    boolean otherAuthority =
        !existing.clientAuthorities().contains(plan.pki().cluster().certificate());
    if (otherAuthority) {
      throw new KubeadmException(
          "error execution phase wait-control-plane: x509: certificate signed by unknown authority:"
              + " the endpoint "
              + plan.endpoint()
              + " serves a cluster whose CA is "
              + Authority.publicKeyHash(existing.clientAuthorities().getFirst())
              + ", the CA on this machine is "
              + plan.pki().cluster().publicKeyHash());
    }
    if (existing.initialized()) {
      throw new KubeadmException(
          "error execution phase upload-config: the cluster at "
              + plan.endpoint()
              + " is initialized already; a further control plane machine must join it");
    }
    // A first machine that never became reachable is being replaced by another one.
  }

  /** Whether the machine calls a load balancer that does not answer its own targets. */
  boolean isCutOff(Machine machine, String host) {
    return !around.endpoints().servesItsTargets(host)
        && machine
            .files()
            .readText("/etc/hosts")
            .orElse("")
            .lines()
            .noneMatch(line -> List.of(line.strip().split("\\s+")).contains(host));
  }

  String whyUnreachable(InitPlan plan, Machine machine) {
    if (isCutOff(machine, plan.host())) {
      return "an internal load balancer does not answer its own machines, and /etc/hosts lacks "
          + plan.host();
    }
    return around
        .endpoints()
        .targets(plan.host(), plan.port())
        .map(targets ->
            targets.contains(machine.id())
                ? "the API server does not answer"
                : "machine "
                    + machine.id()
                    + " is not a target of the load balancer, which has "
                    + targets)
        .orElse("no load balancer listens there");
  }

  /**
   * @param cluster the one at the endpoint, null if there is none
   */
  String whyNotJoined(JoinPlan plan, WorkloadCluster cluster) {
    String endpoint = plan.host() + ":" + plan.port();
    if (cluster == null || !cluster.served()) {
      return "Get \"https://"
          + endpoint
          + "/api/v1/namespaces/kube-public/configmaps/cluster-info\""
          + ": dial tcp "
          + endpoint
          + ": connect: connection refused";
    }
    if (!cluster.initialized()) {
      return "configmaps \"cluster-info\" not found";
    }
    if (!cluster.etcd().hasQuorum()) {
      return "etcdserver: request timed out";
    }
    return plan.tokenProblem(cluster.store(), around.clock().instant());
  }
}
