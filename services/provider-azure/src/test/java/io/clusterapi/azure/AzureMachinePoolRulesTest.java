package io.clusterapi.azure;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.model.Kinds;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.admission.gate.Admission;
import io.clusterapi.model.infrastructure.azure.AzureMachinePool;
import io.clusterapi.model.schema.FieldValidation;
import java.io.IOException;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AzureMachinePoolRulesTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          /spec/strategy/rollingUpdate | maxSurge | "many" | must be a number from 0 to 9999
          /spec/strategy/rollingUpdate | maxUnavailable | -1 | must be a number from 0 to 9999
          /spec/strategy/rollingUpdate | maxSurge | "0%" | cannot both be 0
          /spec | identity | "UserAssigned" | spec.userAssignedIdentities: Required
          /spec | location | "northeurope" | spec.location: Invalid
          /spec/template | acceleratedNetworking | true | spec.template.acceleratedNetworking
          /spec/template/osDisk | osType | "Linux" | field is immutable
          /metadata/annotations | windowsServerVersion | "windows-2025" | the scale set exists
          /metadata/annotations | runtime | "docker" | use containerd
          /spec/template | spotVMOptions | {} | field is immutable
          /spec/template | vmExtensions | [{"name":"a"}] | not supported in a pool
          """)
  void aBadChangeIsRefused(String parent, String field, String value, String refusal)
      throws IOException {
    ObjectNode stored = Mapper.toTree(AzureFixture.pool("workers"));
    stored.withObject("/spec").put("providerID", "azure:///set");
    stored.withObject("/spec/template/osDisk").put("osType", "Windows");
    ObjectNode changed = stored.deepCopy();
    changed.withObject(parent).set(field, Mapper.json().readTree(value));

    assertThatThrownBy(() ->
            Admission.admit(
                Kinds.of(AzureMachinePool.class),
                changed,
                Optional.of(stored),
                FieldValidation.STRICT))
        .hasMessageContaining(refusal);
  }
}
