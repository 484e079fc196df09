package io.clusterapi.e2e.real;

import static io.clusterapi.e2e.real.RealCluster.CONTROL_PLANE;
import static io.clusterapi.e2e.real.RealCluster.NAMESPACE;
import static io.clusterapi.e2e.real.RealCluster.condition;
import static io.clusterapi.e2e.real.RealCluster.is;
import static io.clusterapi.e2e.real.RealCluster.name;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.e2e.manual.Page;
import io.clusterapi.e2e.manual.Step;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The certificates of a real control plane expire, and the manual's steps recover it. */
@Tag("long")
@Tag("real")
class RealExpiryTest {
  private static final String CLUSTERCTL = "clusterctl ";

  /** Nodes share the machine's clock, so kubeadm issues certificates for a short time instead. */
  private static final String SHORTEN =
      """
      set -e
      cat > /root/short.yaml <<EOF
      apiVersion: kubeadm.k8s.io/v1beta4
      kind: ClusterConfiguration
      kubernetesVersion: $(kubeadm version -o short)
      certificateValidityPeriod: 90s
      EOF
      kubeadm certs renew all --config /root/short.yaml
      for try in $(seq 60); do
        openssl s_client -connect 127.0.0.1:6443 </dev/null 2>/dev/null |
          openssl x509 -noout -checkend 600 | grep 'will expire' && exit 0
        sleep 1
      done
      exit 1
      """;

  private final List<Step> steps = Page.read("certificates.md").steps("Recover an expired cluster");
  private RealCluster cluster;
  private JsonNode machine;

  @Test
  void anExpiredClusterIsDiagnosedAndRecoveredWithItsData() throws Exception {
    cluster = new RealCluster("real-expiry-");
    try (RealCluster running = cluster) {
      create();
      running.write("before");
      expire();

      steps.subList(0, 6).forEach(this::take);
      running.until("the renewal is noticed", () -> reason().isEmpty());
      running.until("the Machine has its new date", () -> take(steps.get(6)));

      running.awaitReady(1, 0);
      running.write("after");
      assertThat(running.listConfigMaps()).contains("before", "after");
      assertControllersWork();
      assertThat(running.controlPlane()).map(RealCluster::name).containsExactly(name(machine));
    } finally {
      cluster.removeContainers();
    }
  }

  private void create() {
    cluster.startPlane();
    RealCluster.apply(
        cluster.api(),
        cluster.clusterctl(
            0,
            "generate cluster demo -i docker --worker-machine-count 0 --kubernetes-version v1.34.3"));
    cluster.until("the cluster has a kubeconfig", () -> cluster.fetchKubeconfig() != null);
    cluster.awaitReady(1, 0);
    machine = cluster.controlPlane().getFirst();
    cluster.until(
        "the date is read",
        () -> cluster.machine(name(machine)).at("/status/certificatesExpiryDate").isTextual());
  }

  private void expire() {
    System.out.println(cluster.runOn(machine, SHORTEN));
    cluster.patch(
        "bootstrap.cluster.x-k8s.io/v1beta2",
        "KubeadmConfig",
        machine.at("/spec/bootstrap/configRef/name").asText(),
        "metadata: {annotations: {machine.cluster.x-k8s.io/certificates-expiry: null}}");
    cluster.until("the control plane warns", () -> reason().equals("CertificatesExpireSoon"));
    cluster.until("the certificates have expired", () -> reason().equals("CertificatesExpired"));
    cluster.fetchKubeconfig();
    assertThatThrownBy(cluster::listConfigMaps).hasMessageContaining("has expired");
    // The components still hold their first certificates, and open connections outlive theirs.
    steps.subList(3, 6).forEach(this::take);
    cluster.until(
        "the components reject each other",
        () ->
            !cluster
                .runOn(machine, "grep -l 'certificate has expired' /var/log/pods/*/*/*.log || true")
                .isBlank());
    cluster.until(
        "the connection is lost",
        () ->
            !is(
                cluster.api().get(RealCluster.CORE, "Cluster", NAMESPACE, "demo").orElseThrow(),
                "RemoteConnectionProbe"));
  }

  /** A replacement Pod needs the controller manager, the scheduler and the kubelet. */
  private void assertControllersWork() {
    List<String> old = dnsPods().stream().map(RealCluster::name).toList();
    cluster.workload().delete("v1", "Pod", "kube-system", old.getFirst());
    cluster.until(
        "a new Pod is ready",
        () -> dnsPods().stream().anyMatch(pod -> !old.contains(name(pod)) && is(pod, "Ready")));
  }

  private List<ObjectNode> dnsPods() {
    return cluster.workload().list("v1", "Pod", "kube-system", "k8s-app=kube-dns").items();
  }

  private boolean take(Step step) {
    String command = String.join("\n", step.commands());
    String output =
        command.startsWith(CLUSTERCTL)
            ? cluster.clusterctl(step.exitCode(), command.substring(CLUSTERCTL.length()))
            : cluster.runOn(machine, command);
    System.out.printf("%s%n$ %s%n%s", step.place(), command, output);
    assertThat(step.findMissing(output)).as("the missing line of %s", step.place()).isEmpty();
    return true;
  }

  private String reason() {
    JsonNode controlPlane =
        cluster.api().list(CONTROL_PLANE, "KubeadmControlPlane", NAMESPACE).items().getFirst();
    return condition(controlPlane, "CertificatesCurrent").path("reason").asText();
  }
}
