package io.clusterapi.workload.apply;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import java.io.IOException;
import org.junit.jupiter.api.Test;

class FieldOwnershipTest {
  private static final ObjectMapper JSON = new ObjectMapper();
  private static final String FORMER =
      """
      {"manager":"fabric8-kubernetes-client","operation":"Update","apiVersion":"v1",
       "fieldsType":"FieldsV1","fieldsV1":{"f:data":{"f:%s":{}}}}\
      """;
  private static final String KUBECTL =
      """
      {"manager":"kubectl-edit","operation":"Update","apiVersion":"v1",
       "fieldsType":"FieldsV1","fieldsV1":{"f:data":{"f:mine":{}}}}\
      """;

  @Test
  void whatEarlierBuildsWroteBecomesOurs() throws IOException {
    String patch =
        FieldOwnership.takeOverPatch(
                metadata(FORMER.formatted("a") + "," + KUBECTL + "," + FORMER.formatted("b")))
            .orElseThrow();

    JsonNode managed = JSON.readTree(patch).at("/0/value");
    assertThat(managed).hasSize(2);
    assertThat(managed.at("/0/manager").asText()).isEqualTo(FieldOwnership.MANAGER);
    assertThat(managed.at("/0/operation").asText()).isEqualTo("Apply");
    assertThat(managed.at("/0/fieldsV1/f:data").toString()).isEqualTo("{\"f:a\":{},\"f:b\":{}}");
    assertThat(managed.at("/1/manager").asText()).isEqualTo("kubectl-edit");
    assertThat(JSON.readTree(patch).at("/1/value").asText()).isEqualTo("7");
  }

  @Test
  void whatIsOursOrAStrangersIsLeftAlone() throws IOException {
    assertThat(FieldOwnership.takeOverPatch(metadata(KUBECTL))).isEmpty();
    assertThat(
            FieldOwnership.takeOverPatch(
                metadata(
                    FORMER.formatted("a")
                        + ","
                        + KUBECTL
                            .replace("kubectl-edit", FieldOwnership.MANAGER)
                            .replace("Update", "Apply"))))
        .isEmpty();
    assertThat(FieldOwnership.takeOverPatch(new ObjectMeta())).isEmpty();
  }

  private static ObjectMeta metadata(String managed) throws IOException {
    return JSON.readValue(
        "{\"resourceVersion\":\"7\",\"managedFields\":[" + managed + "]}", ObjectMeta.class);
  }
}
