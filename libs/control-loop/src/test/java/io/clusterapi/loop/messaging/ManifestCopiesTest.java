package io.clusterapi.loop.messaging;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import org.junit.jupiter.api.Test;

class ManifestCopiesTest {
  @Test
  void eventsLeaveOutEveryToolsCopyOfTheManifestAndKeepOtherAnnotations() {
    ObjectNode annotations =
        JsonNodeFactory.instance
            .objectNode()
            .put("kubectl.kubernetes.io/last-applied-configuration", "{}")
            .put("kapp.k14s.io/original", "{\"kind\":\"Machine\",\"spec\":{\"token\":\"s\"}}")
            .put("cluster.x-k8s.io/conversion-data", "{\"spec\": {\"files\":[]}}")
            .put("objectset.rio.cattle.io/applied", "H4sIAAAAAAAA")
            .put("example.com/source", "kind: Secret\nstringData:\n  password: s\n")
            .put("example.com/note", "The spec: see the wiki")
            .put("controlplane.cluster.x-k8s.io/remediation-for", "{\"machine\":\"a\"}");

    assertThat(Metas.annotations(annotations))
        .containsOnlyKeys("example.com/note", "controlplane.cluster.x-k8s.io/remediation-for");
  }
}
