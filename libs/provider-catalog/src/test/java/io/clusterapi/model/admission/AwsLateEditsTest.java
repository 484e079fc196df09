package io.clusterapi.model.admission;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Edits of an AWSCluster that existing instances and rules do not follow. */
class AwsLateEditsTest {
  private static final String RULE = "[{description: %s, protocol: tcp, fromPort: 1, toPort: %d}]";

  @ParameterizedTest
  @ValueSource(strings = {"imageLookupBaseOS", "imageLookupFormat", "imageLookupOrg", "sshKeyName"})
  void aDefaultForMachinesWarnsOnceTheClusterIsReady(String field) {
    ObjectNode created = Objects.create(Objects.valid("AWSCluster")).object();

    assertThat(edit(created, "spec." + field, "other")).isEmpty();
    assertThat(edit(ready(created), "spec." + field, "other"))
        .singleElement()
        .asString()
        .startsWith("spec." + field);
  }

  @Test
  void aRuleWarnsIfOnlyItsDescriptionChanges() {
    String path = "spec.network.cni.cniIngressRules";
    ObjectNode stored =
        ready(Objects.create(Objects.with("AWSCluster", path, RULE.formatted("a", 2))).object());

    assertThat(edit(stored, path, RULE.formatted("b", 2))).hasSize(1);
    assertThat(edit(stored, path, RULE.formatted("b", 3))).isEmpty();
    assertThat(edit(stored, "spec.additionalTags", "{team: a}")).isEmpty();
  }

  private static ObjectNode ready(ObjectNode cluster) {
    return Objects.with(cluster, "status.ready", "true");
  }

  private static List<String> edit(ObjectNode stored, String path, String yaml) {
    return Objects.update(stored, Objects.with(stored, path, yaml)).warnings();
  }
}
