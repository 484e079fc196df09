package io.clusterapi.gateway.http;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.clusterapi.gateway.api.ApiCall;
import io.clusterapi.model.Owner;
import io.clusterapi.model.UsedSecrets;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The further permissions that a write needs are checked with the host cluster's RBAC. */
class HostWritesTest {
  private static final String CLUSTERS =
      "/apis/cluster.x-k8s.io/v1beta2/namespaces/default/clusters";

  @TempDir static Path folder;
  private static HostServer host;
  private static GatewayServer gateway;
  private static GatewayClient aggregator;
  private static GatewayClient nobody;

  @BeforeAll
  static void start() throws IOException {
    TestCertificates ca = new TestCertificates(folder);
    ca.issue("aggregator", "CN=front-proxy-client");
    host = new HostServer(folder);
    host.trusts(HostServer.trust(ca.ca(), ca.ca()));
    host.send(
        "POST", "/api/v1/namespaces", "apiVersion: v1\nkind: Namespace\nmetadata: {name: default}");
    gateway =
        new GatewayServer(
            Files.createDirectories(folder.resolve("gateway")),
            List.of(Owner.CLUSTER, Owner.CONTROLPLANE),
            Optional.empty(),
            Optional.of(host.settings()));
    gateway.awaitHost();
    aggregator = GatewayClient.showing(gateway.url(), folder, "aggregator");
    nobody = new GatewayClient(gateway);
  }

  @AfterAll
  static void stop() {
    aggregator.close();
    nobody.close();
    gateway.close();
    host.close();
  }

  @Test
  void onlyAReaderOfSecretsRemovesTheMarkOfARestrictedWriter() {
    host.allowed.addAll(
        List.of(
            "eve create clusters default",
            "eve patch clusters default",
            "ada patch clusters default",
            "ada get secrets default"));
    String cluster =
        """
        apiVersion: cluster.x-k8s.io/v1beta2
        kind: Cluster
        metadata: {name: marked}
        spec: {topology: {classRef: {name: c}, version: v1.34.6, controlPlane: {replicas: 1}}}
        """;
    String unmark = "{'metadata':{'annotations':null}}";
    aggregator.send("POST", CLUSTERS, null, cluster, "X-Remote-User", "eve");

    assertThat(patchAndReadMark("eve", unmark)).isEqualTo("eve");
    assertThat(patchAndReadMark("ada", unmark)).isEmpty();
    assertThat(patchAndReadMark("eve", "{'spec':{'topology':{'controlPlane':{'replicas':3}}}}"))
        .isEmpty();
    assertThat(patchAndReadMark("eve", "{'metadata':{'labels':{'a':'b'}}}")).isEqualTo("eve");
    assertThat(patchAndReadMark("ada", unmark)).isEmpty();
    assertThat(patchAndReadMark("eve", "{'spec':{'topology':{'version':'v1.34.7'}}}"))
        .isEqualTo("eve");
  }

  private String patchAndReadMark(String user, String patch) {
    GatewayClient.Reply reply =
        aggregator.send(
            "PATCH",
            CLUSTERS + "/marked",
            null,
            patch.replace('\'', '"'),
            "X-Remote-User",
            user,
            "Content-Type",
            ApiCall.MERGE_PATCH);
    assertThat(reply.code()).as(reply.message()).isEqualTo(200);
    return reply.body().at("/metadata/annotations").path(UsedSecrets.RESTRICTED_BY).asText();
  }

  @Test
  void aUserCannotNameASecretThatTheHostKeepsFromThem() {
    host.allowed.addAll(
        List.of(
            "eve create kubeadmconfigs default",
            "ada create kubeadmconfigs default",
            "ada get secrets default"));
    String configs = "/apis/bootstrap.cluster.x-k8s.io/v1beta1/namespaces/default/kubeadmconfigs";
    String config =
        """
        apiVersion: bootstrap.cluster.x-k8s.io/v1beta1
        kind: KubeadmConfig
        metadata: {name: leak}
        spec: {files: [{path: /leak, contentFrom: {secret: {name: private, key: k}}}]}
        """;

    GatewayClient.Reply refused =
        aggregator.send("POST", configs, null, config, "X-Remote-User", "eve");

    assertThat(refused.message())
        .contains("\"leak\" is forbidden: spec refers to Secret default/private");
    assertThat(aggregator.send("POST", configs, null, config, "X-Remote-User", "ada").code())
        .isEqualTo(201);
  }

  @Test
  void anApplyNeedsTheRightToCreateOnlyIfItCreates() {
    host.allowed.add("patcher patch clusters default");
    String cluster =
        "---\n{apiVersion: cluster.x-k8s.io/v1beta2, kind: Cluster, metadata: {name: applied}, spec: {paused: %s, infrastructureRef: {apiGroup: infrastructure.cluster.x-k8s.io, kind: AWSCluster, name: x}}}";
    String path = CLUSTERS + "/applied?fieldManager=m";
    String[] headers = {"X-Remote-User", "patcher", "Content-Type", ApiCall.APPLY};

    GatewayClient.Reply refused =
        aggregator.send("PATCH", path, null, cluster.formatted(false), headers);

    assertThat(refused.code()).isEqualTo(403);
    assertThat(refused.message()).contains("User \"patcher\" cannot create resource \"clusters\"");
    assertThat(
            nobody
                .send(
                    "PATCH",
                    path,
                    GatewayClient.ADMIN,
                    cluster.formatted(false),
                    "Content-Type",
                    ApiCall.APPLY)
                .code())
        .isEqualTo(201);
    JsonNode changed =
        aggregator.send("PATCH", path, null, cluster.formatted(true), headers).body();
    assertThat(changed.at("/spec/paused").asBoolean()).isTrue();
    assertThat(changed.at("/metadata/managedFields").findValuesAsText("operation"))
        .containsExactly("Apply");
  }
}
