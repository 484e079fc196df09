package io.clusterapi.model.admission;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Providers store clones without admission. Users and updates in place write them later. */
class ClonedMachinesTest {
  @ParameterizedTest
  @ValueSource(
      strings = {"AWSMachine", "AzureMachine", "DevMachine", "MaasMachine", "VSphereMachine"})
  void theCloneOfATemplateCanBeAnnotated(String kind) {
    ObjectNode clone = Objects.valid(kind).deepCopy();
    clone.set(
        "spec",
        Objects.create(Objects.valid(kind + "Template")).object().at("/spec/template/spec"));
    ObjectNode annotated = clone.deepCopy();
    annotated.withObject("/metadata/annotations").put("team", "blue");

    assertThat(Objects.refusals(clone, annotated)).isEmpty();
  }
}
