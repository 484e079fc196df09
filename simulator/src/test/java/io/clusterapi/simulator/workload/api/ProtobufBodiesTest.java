package io.clusterapi.simulator.workload.api;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.clusterapi.simulator.workload.store.Json;
import java.util.Base64;
import org.junit.jupiter.api.Test;

/** The bodies are the output of the Go types of k8s.io/api 0.36, which write empty fields too. */
class ProtobufBodiesTest {
  @Test
  void aDeploymentIsRead() {
    String body =
        """
        azhzAAoVCgdhcHBzL3YxEgpEZXBsb3ltZW50EvoBChMKA3dlYhIAGgAiACoAMgA4AEIAEtQBCAMSDAoKCgNhcHAS
        A3dlYhq5AQonCgASABoAIgAqADIAOABCAFoKCgNhcHASA3dlYnIJYS5pby9ob2xkEo0BEi8KAWMSBXdlYjoxGgNy
        dW4qADIKCgAQABhQIgAqAEIAagByAIABAIgBAJABAKIBABoAMgA6CQoEcm9sZRIBeEIASgBSAFgAYABoAIIBAIoB
        AJIBHBoaChgKEBIOCgNhcHASAkluGgN3ZWIaBGhvc3SaAQCyARMKAWsSABoAIgpOb1NjaGVkdWxlwgEAIgIKACgA
        OAAaDAgAEAAYACAAKAA4ABoAIgA=
        """;
    assertThat(read(body))
        .isEqualTo(
            Json.template(
                """
                apiVersion: apps/v1
                kind: Deployment
                metadata: {name: web}
                spec:
                  replicas: 3
                  selector: {matchLabels: {app: web}}
                  strategy: {}
                  template:
                    metadata: {labels: {app: web}, finalizers: [a.io/hold]}
                    spec:
                      containers:
                      - {name: c, image: "web:1", command: [run], ports: [{containerPort: 80}]}
                      nodeSelector: {role: x}
                      tolerations: [{key: k, effect: NoSchedule}]
                      affinity:
                        podAntiAffinity:
                          requiredDuringSchedulingIgnoredDuringExecution:
                          - topologyKey: host
                            labelSelector:
                              matchExpressions: [{key: app, operator: In, values: [web]}]
                """));
  }

  @Test
  void aBudgetKeepsItsZeroAndItsPercentage() {
    String body =
        """
        azhzAAogCglwb2xpY3kvdjESE1BvZERpc3J1cHRpb25CdWRnZXQSRAoTCgN3ZWISABoAIgAqADIAOABCABIhCgkI
        ARAAGgM1MCUSDAoKCgNhcHASA3dlYhoGCAAQABoAGgoIABgAIAAoADAAGgAiAA==
        """;
    assertThat(read(body).path("spec"))
        .isEqualTo(
            Json.template(
                "{minAvailable: 50%, maxUnavailable: 0, selector: {matchLabels: {app: web}}}"));
  }

  /** An update sends back the creation time, the generation and the managed fields. */
  @Test
  void anUpdateIsReadWithoutTheFieldsThatTheServerKeeps() {
    String body =
        """
        azhzAAolChFzdG9yYWdlLms4cy5pby92MRIQVm9sdW1lQXR0YWNobWVudBJBCisKBGRpc2sSABoAIgAqADIBNzgB
        QggIgOLPqgYQAIoBCwoBbRIAGgAyAEIAEg4KA2NzaRIECgJwdhoBbhoCCAEaACIA
        """;
    assertThat(read(body))
        .isEqualTo(
            Json.template(
                """
                apiVersion: storage.k8s.io/v1
                kind: VolumeAttachment
                metadata: {name: disk, resourceVersion: "7"}
                spec: {attacher: csi, nodeName: "n", source: {persistentVolumeName: pv}}
                status: {attached: true}
                """));
  }

  private static JsonNode read(String base64) {
    return Json.object(Json.bytes(ProtobufBodies.read(Base64.getMimeDecoder().decode(base64))));
  }
}
