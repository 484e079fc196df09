package io.clusterapi.azure.planning;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.model.Mapper;
import io.clusterapi.provider.part.PartOwner;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AzureTagsTest {
  private static final PartOwner DEMO = new PartOwner("own", "AzureCluster", "a", "demo", "demo");

  @ParameterizedTest
  @CsvSource({
    "loadBalancers, demo, own, false",
    "networkInterfaces, demo, of-a-machine, false",
    "loadBalancers, , , false",
    "networkInterfaces, next, other, true",
    "loadBalancers, demo, of-another-namespace, true"
  })
  void resourcesOfOtherClustersAreRecognized(
      String type, String cluster, String uid, boolean other) {
    ObjectNode resource = Mapper.json().createObjectNode().put("type", "Microsoft.Network/" + type);
    if (cluster != null) {
      resource.set(
          "tags", Mapper.json().valueToTree(new AzureTags(cluster, uid, null).of("p", "", "n")));
    }

    assertThat(AzureTags.isOfAnotherCluster(resource, DEMO)).isEqualTo(other);
  }
}
