package io.clusterapi.gateway.host.source;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.gateway.reference.Source;
import io.clusterapi.model.Groups;
import io.clusterapi.model.Kinds;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.core.Machine;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ForeignSecretsTest {
  @ParameterizedTest
  @CsvSource({
    "AWSMachine, KubeadmConfig, false, false, false",
    "ToyMachine, KubeadmConfig, true, true, false",
    "AWSMachine, ToyConfig, true, false, true",
    "ToyMachine, ToyConfig, true, true, false"
  })
  void secretsCrossOnlyForForeignKinds(
      String host, String config, boolean authority, boolean dataOut, boolean dataIn) {
    ObjectNode machine = Mapper.json().createObjectNode();
    machine.withObject("/metadata").put("namespace", "team");
    machine.withObject("/spec").put("clusterName", "demo");
    machine.withObject("/spec/bootstrap").put("dataSecretName", "data");
    machine
        .withObject("/spec/bootstrap/configRef")
        .put("apiGroup", Groups.BOOTSTRAP)
        .put("kind", config);
    machine
        .withObject("/spec/infrastructureRef")
        .put("apiGroup", Groups.INFRASTRUCTURE)
        .put("kind", host);

    ForeignSecrets secrets = ForeignSecrets.of(Kinds.of(Machine.class), machine);

    assertThat(secrets.toHost().contains(Source.secret("team", "demo-ca"))).isEqualTo(authority);
    assertThat(secrets.toHost().contains(Source.secret("team", "data"))).isEqualTo(dataOut);
    assertThat(secrets.fromHost().contains(Source.secret("team", "data"))).isEqualTo(dataIn);
  }
}
