package io.clusterapi.workload.kubeadm;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterapi.workload.WorkloadApi;
import io.clusterapi.workload.WorkloadConnection;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class KubeadmConfigMapTest {
  private final WorkloadApi api = new WorkloadApi();
  private final WorkloadConnection connection = api.connect();

  @AfterEach
  void stop() {
    connection.close();
    api.close();
  }

  @Test
  void beforeInitializationThereIsNothingToChange() {
    assertThat(connection.kubeadmConfig().peek()).isEmpty();
    assertThat(connection.kubeadmConfig().clusterConfiguration()).isEmpty();
    assertThatThrownBy(() -> connection.kubeadmConfig().update(c -> c.put("x", "y")))
        .hasMessageContaining("the control plane is not initialized");
  }

  @Test
  void aChangeKeepsTheRestOfTheConfiguration() {
    create(
        "kubernetesVersion: v1.31.2\nclusterName: c1\n# comment\nnetworking: {podSubnet: 10.0.0.0/8}\n");

    boolean written = connection.kubeadmConfig().update(c -> c.put("kubernetesVersion", "v1.32.0"));

    assertThat(written).isTrue();
    var configuration = connection.kubeadmConfig().clusterConfiguration().orElseThrow();
    assertThat(configuration.path("kubernetesVersion").asText()).isEqualTo("v1.32.0");
    assertThat(configuration.at("/networking/podSubnet").asText()).isEqualTo("10.0.0.0/8");
  }

  @Test
  void aChangeThatAltersNothingWritesNothing() {
    create("kubernetesVersion: v1.31.2\n");

    assertThat(connection.kubeadmConfig().update(c -> c.put("kubernetesVersion", "v1.31.2")))
        .isFalse();
  }

  @Test
  void anUnreadableConfigurationStillShowsTheInitialization() {
    create("networking: [");

    assertThat(connection.kubeadmConfig().peek().orElseThrow().isMissingNode()).isTrue();
  }

  @Test
  void aHugeConfigurationIsNotParsed() {
    create("clusterName: " + "a".repeat(200_000));

    assertThat(connection.kubeadmConfig().peek().orElseThrow().isMissingNode()).isTrue();
  }

  private void create(String configuration) {
    api.direct()
        .configMaps()
        .resource(
            new ConfigMapBuilder()
                .withNewMetadata()
                .withNamespace("kube-system")
                .withName("kubeadm-config")
                .endMetadata()
                .addToData("ClusterConfiguration", configuration)
                .build())
        .create();
  }
}
