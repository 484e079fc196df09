package io.clusterapi.http.serving;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.model.Kinds;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.bootstrap.KubeadmConfig;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;

/** An object in which release 0.4 stored a time that Go cannot decode. */
class ReleasedValuesTest extends OnApiServer {
  private static final String CONFIGS =
      "/apis/bootstrap.cluster.x-k8s.io/v1beta2/namespaces/default/kubeadmconfigs";
  private static final String CONFIG =
      """
      {"apiVersion":"bootstrap.cluster.x-k8s.io/v1beta2","kind":"KubeadmConfig",
       "metadata":{"name":"old","namespace":"default","finalizers":["example.com/kept"]},
       "spec":{"initConfiguration":{"nodeRegistration":{"taints":[
         {"key":"a","effect":"NoSchedule","timeAdded":"2031-03-04T02:00Z"}]}}}}
      """;

  @Test
  void itIsServedWithSecondsAndCanBeEditedAndDeleted() throws IOException {
    server
        .store()
        .create(
            Kinds.of(KubeadmConfig.class), (ObjectNode) Mapper.json().readTree(CONFIG), List.of())
        .await()
        .indefinitely();
    String object = CONFIGS + "/old";

    for (Reply reply :
        List.of(
            send("GET", object, null),
            send("GET", CONFIGS, null),
            send("GET", CONFIGS.replace("v1beta2", "v1beta1"), null),
            merge(object, "{\"spec\":{\"verbosity\":2}}"),
            apply(object + "?fieldManager=git&force=true", CONFIG))) {
      assertThat(reply.body().findValuesAsText("timeAdded"))
          .as(reply.body().toString())
          .containsExactly("2031-03-04T02:00:00Z");
    }
    assertThat(send("POST", CONFIGS, CONFIG.replace("old", "new")).code()).isEqualTo(422);

    send("DELETE", object, null);
    assertThat(merge(object, "{\"metadata\":{\"finalizers\":null}}").code()).isEqualTo(200);
    assertThat(send("GET", object, null).code()).isEqualTo(404);
  }
}
