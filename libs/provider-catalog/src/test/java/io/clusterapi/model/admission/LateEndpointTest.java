package io.clusterapi.model.admission;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.model.Yaml;
import io.clusterapi.model.conversion.Conversion;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Charts declare the port, and a job fills the host in from an address claim. */
class LateEndpointTest {
  private static final String ENDPOINT = "/spec/controlPlaneEndpoint";

  @ParameterizedTest
  @ValueSource(strings = {"Cluster", "VSphereCluster"})
  void anEmptyHostOfV1beta1IsNotSetAndThePortStays(String kind) {
    ObjectNode valid = Objects.valid(kind);
    String older = Objects.kind(valid).apiVersion("v1beta1");
    ObjectNode sent =
        Objects.with(
            Conversion.to(valid, older), "spec.controlPlaneEndpoint", "{host: '', port: 443}");

    ObjectNode stored = Objects.create(Conversion.toStorage(sent)).object();

    assertThat(stored.at(ENDPOINT)).isEqualTo(Yaml.tree("{port: 443}"));
    assertThat(Conversion.to(stored, older).at(ENDPOINT)).isEqualTo(sent.at(ENDPOINT));

    ObjectNode filled =
        Objects.with(Conversion.to(stored, older), "spec.controlPlaneEndpoint.host", "api");
    assertThat(Objects.update(stored, Conversion.toStorage(filled)).object().at(ENDPOINT))
        .isEqualTo(Yaml.tree("{host: api, port: 443}"));
  }
}
