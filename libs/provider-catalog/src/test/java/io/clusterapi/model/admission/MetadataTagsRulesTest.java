package io.clusterapi.model.admission;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MetadataTagsRulesTest {
  @ParameterizedTest
  @CsvSource({
    "AWSMachine, spec",
    "AWSMachineTemplate, spec.template.spec",
    "AWSMachinePool, spec.awsLaunchTemplate",
    "AWSManagedMachinePool, spec.awsLaunchTemplate"
  })
  void tagsInTheMetadataAreRefusedUnlessTheyAreStored(String kind, String spec) {
    String path = spec + ".instanceMetadataOptions.instanceMetadataTags";
    ObjectNode valid = Objects.with(kind, "spec.instanceType", null);
    valid = Objects.with(valid, spec + ".instanceType", "m5.large");
    ObjectNode disabled = Objects.create(Objects.with(valid, path, "disabled")).object();
    ObjectNode enabled = Objects.with(disabled, path, "enabled");
    String refusal = path + ": Forbidden: EC2 cannot launch instances while this field is enabled";

    assertThat(Objects.refusals(enabled)).singleElement().asString().startsWith(refusal);
    assertThat(Objects.refusals(disabled, enabled)).anyMatch(line -> line.startsWith(refusal));

    ObjectNode changed = Objects.with(enabled, "metadata.labels", "{team: a}");
    assertThat(Objects.update(enabled, changed).warnings())
        .singleElement()
        .asString()
        .startsWith(path);
  }
}
