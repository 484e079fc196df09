package io.clusterapi.gateway.http;

import static io.clusterapi.embedded.test.Patience.await;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.protobuf.ByteString;
import com.google.protobuf.UnknownFieldSet;
import io.clusterapi.gateway.http.GatewayClient.Reply;
import io.clusterapi.model.Kind;
import io.clusterapi.model.Kinds;
import io.clusterapi.model.Owner;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Requests as they were seen from unmodified clients of Kubernetes, answered as those need it. */
class ClientRequestsTest {
  private static final List<Owner> OWNERS =
      List.of(Owner.CLUSTER, Owner.MACHINE, Owner.CONTROLPLANE, Owner.provider("aws"));

  @TempDir private Path folder;
  private GatewayServer gateway;
  private GatewayClient client;

  @BeforeEach
  void start() {
    gateway = new GatewayServer(folder, OWNERS);
    client = new GatewayClient(gateway);
  }

  @AfterEach
  void stop() {
    client.close();
    gateway.close();
  }

  /** Argo CD reads it before it compares anything; kubectl before it sends a List. */
  @Test
  void aLargeAnswerIsCompressedForClientsThatAcceptIt() throws IOException {
    String clusters = "/apis/cluster.x-k8s.io/v1beta2/namespaces/large/clusters";
    client.post(
        clusters,
        """
        {"apiVersion":"cluster.x-k8s.io/v1beta2","kind":"Cluster","metadata":{"name":"large","annotations":{"a":"%s"}},
         "spec":{"infrastructureRef":{"apiGroup":"infrastructure.cluster.x-k8s.io","kind":"AWSCluster","name":"large"}}}
        """
            .formatted("text ".repeat(40_000)));

    byte[] plain = client.get(clusters + "/large").bytes().getBytes();
    GatewayClient.Reply packed = client.get(clusters + "/large", "Accept-Encoding", "gzip");
    client.send("DELETE", clusters + "/large", GatewayClient.ADMIN, null);

    assertThat(packed.response().getHeader("Content-Encoding")).isEqualTo("gzip");
    assertThat(packed.bytes().length()).isLessThan(plain.length / 10);
    assertThat(new GZIPInputStream(new ByteArrayInputStream(packed.bytes().getBytes())))
        .hasBinaryContent(plain);
    assertThat(client.get(clusters, "Accept-Encoding", "gzip").body().has("items")).isTrue();
  }

  @Test
  void clientGoReadsTheSchemasOfAllKinds() throws Exception {
    Reply reply =
        client.get(
            "/openapi/v2",
            "Accept",
            "application/com.github.proto-openapi.spec.v2@v1.0+protobuf",
            "User-Agent",
            "argocd-application-controller/v3.0.0");

    assertThat(reply.code()).isEqualTo(200);
    assertThat(reply.response().getHeader("Content-Type"))
        .isEqualTo("application/com.github.proto-openapi.spec.v2.v1.0+protobuf");
    UnknownFieldSet document = UnknownFieldSet.parseFrom(reply.bytes().getBytes());
    assertThat(text(document, 1)).isEqualTo("2.0");
    Set<String> described = new TreeSet<>();
    for (UnknownFieldSet definition : messages(messages(document, 9).getFirst(), 1)) {
      for (UnknownFieldSet extension : messages(messages(definition, 2).getFirst(), 31)) {
        if (text(extension, 1).equals("x-kubernetes-group-version-kind")) {
          described.add(text(messages(extension, 2).getFirst(), 2));
        }
      }
    }
    for (Kind kind : Kinds.all()) {
      if (OWNERS.contains(kind.owner())) {
        for (String version : kind.servedVersions()) {
          assertThat(described)
              .contains(
                  "[{\"group\":\"%s\",\"kind\":\"%s\",\"version\":\"%s\"}]"
                      .formatted(kind.group(), kind.kind(), version));
        }
      }
    }
  }

  @Test
  void theSameDocumentIsReadAsJson() {
    JsonNode document = client.get("/openapi/v2", "Accept", "application/json").body();

    JsonNode cluster = document.path("definitions").path("io.x-k8s.cluster.v1beta2.Cluster");
    assertThat(cluster.at("/properties/spec/properties/paused/type").asText()).isEqualTo("boolean");
    assertThat(document.findValuesAsText("$ref"))
        .isNotEmpty()
        .allSatisfy(reference ->
            assertThat(document.at(reference.substring(1)).isObject()).as(reference).isTrue());
    assertThat(client.get("/openapi/v2", "Accept", "text/html").code()).isEqualTo(406);
  }

  /** kustomize-controller applies a tenant's manifests as the service account of the tenant. */
  @Test
  void fluxAppliesAsTheServiceAccountOfATenant() {
    String path = "/api/v1/namespaces/default/configmaps/tenant";
    String[] headers = {
      "Accept", "application/json",
      "Content-Type", "application/apply-patch+yaml",
      "User-Agent", "kustomize-controller/v1.6.0",
      "Impersonate-User", "system:serviceaccount:default:deployer"
    };
    String body =
        "{\"apiVersion\":\"v1\",\"data\":{\"a\":\"b\"},\"kind\":\"ConfigMap\",\"metadata\":"
            + "{\"name\":\"tenant\",\"namespace\":\"default\"}}";
    String apply = "?fieldManager=kustomize-controller&force=true";

    Reply applied = client.send("PATCH", path + apply, GatewayClient.FLUX, body, headers);
    Reply itself =
        client.send(
            "PATCH",
            path + apply,
            GatewayClient.FLUX,
            body,
            "Content-Type",
            "application/apply-patch+yaml");
    headers[7] = "system:serviceaccount:default:root";
    Reply another = client.send("PATCH", path + apply, GatewayClient.FLUX, body, headers);

    assertThat(applied.code()).as(applied.message()).isEqualTo(201);
    assertThat(itself.code()).isEqualTo(403);
    assertThat(another.code()).isEqualTo(403);
    assertThat(another.message())
        .contains(
            "serviceaccounts \"root\" is forbidden",
            "kustomize-controller\" cannot impersonate resource \"serviceaccounts\"");
    await()
        .untilAsserted(() ->
            assertThat(gateway.audited)
                .contains(
                    "system:serviceaccount:flux-system:kustomize-controller impersonate serviceaccounts"
                        + " 201",
                    "system:serviceaccount:default:deployer patch configmaps 201"));
  }

  /** The reads of upstream's clusterctl 1.14 for its verbs; discovery comes before each. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "/apis/apiextensions.k8s.io/v1/customresourcedefinitions/clusters.cluster.x-k8s.io"
            + " | application/json, */*"
            + " | {\"cluster.x-k8s.io/v1beta1\":\"v1beta1\",\"cluster.x-k8s.io/v1beta2\":\"v1beta2\"",
        "/apis/apiextensions.k8s.io/v1/customresourcedefinitions/awsclusters.infrastructure.cluster.x-k8s.io"
            + " | application/vnd.kubernetes.protobuf;as=PartialObjectMetadata;g=meta.k8s.io;v=v1,application/json;as=PartialObjectMetadata;g=meta.k8s.io;v=v1,application/json"
            + " | \"kind\":\"PartialObjectMetadata\"",
        "/apis/apiextensions.k8s.io/v1/customresourcedefinitions/providers.clusterctl.cluster.x-k8s.io"
            + " | application/json, */* | \"name\":\"v1alpha3\"",
        "/apis/apiextensions.k8s.io/v1/customresourcedefinitions?labelSelector=clusterctl.cluster.x-k8s.io"
            + " | application/json, */* | \"clusterctl.cluster.x-k8s.io/move-hierarchy\"",
        "/apis/clusterctl.cluster.x-k8s.io/v1alpha3/providers | application/json, */*"
            + " | \"type\":\"InfrastructureProvider\"",
        "/apis/cluster.x-k8s.io/v1beta2/namespaces/team/machinepools?labelSelector=cluster.x-k8s.io%2Fcluster-name%3Ddemo"
            + " | application/json, */* | \"items\":[]",
        "/api/v1/namespaces?labelSelector=cluster.x-k8s.io%2Fprovider%3Dcluster-api%2Cclusterctl.cluster.x-k8s.io%3D"
            + " | application/json | \"items\":[]",
        "/api/v1/namespaces/capa-system/secrets?timeout=30s | application/json | \"items\":[]"
      })
  void clusterctlFindsWhatItsVerbsNeed(String path, String accept, String found) {
    Reply reply = client.get(path, "Accept", accept, "User-Agent", "clusterctl/ (linux/amd64)");

    assertThat(reply.code()).as(reply.message()).isEqualTo(200);
    assertThat(reply.body().toString()).contains(found);
  }

  /** An informer lists, watches from there, and hears that it has to list again. */
  @Test
  void definitionsAreWatchedFromTheirList() {
    String definitions = "/apis/apiextensions.k8s.io/v1/customresourcedefinitions";
    String version = client.get(definitions).body().at("/metadata/resourceVersion").asText();

    assertThat(version).matches("[1-9][0-9]*");
    assertThat(client.watch(definitions + "?watch=1&timeoutSeconds=1&resourceVersion=" + version))
        .isEmpty();
    List<JsonNode> others = client.watch(definitions + "?watch=1&resourceVersion=5");
    await().untilAsserted(() -> assertThat(others).hasSize(1));
    assertThat(others.getFirst().at("/object/code").asInt()).isEqualTo(410);
    List<JsonNode> all =
        client.watch(
            definitions
                + "?watch=1&sendInitialEvents=true&resourceVersionMatch=NotOlderThan"
                + "&allowWatchBookmarks=true&fieldSelector=metadata.name%3Dclusters.cluster.x-k8s.io");
    await().untilAsserted(() -> assertThat(all).hasSize(2));
    assertThat(all)
        .extracting(line -> line.path("type").asText())
        .containsExactly("ADDED", "BOOKMARK");
  }

  private static List<UnknownFieldSet> messages(UnknownFieldSet message, int number)
      throws Exception {
    List<UnknownFieldSet> found = new ArrayList<>();
    for (ByteString bytes : message.getField(number).getLengthDelimitedList()) {
      found.add(UnknownFieldSet.parseFrom(bytes));
    }
    return found;
  }

  private static String text(UnknownFieldSet message, int number) {
    return message.getField(number).getLengthDelimitedList().getFirst().toStringUtf8();
  }

  /** Python's typed client sends only the fields that its caller has set. */
  @Test
  void thePathTellsTheVersionAndKindOfABody() {
    String body = "{\"metadata\":{\"name\":\"typed\"}}";
    String inside = "/api/v1/namespaces/typed/";
    assertThat(client.post("/api/v1/namespaces", body).code()).isEqualTo(201);
    Map.of(
            inside + "secrets",
            "Secret",
            inside + "configmaps",
            "ConfigMap",
            "/apis/authorization.k8s.io/v1/selfsubjectaccessreviews",
            "SelfSubjectAccessReview",
            "/apis/authorization.k8s.io/v1/selfsubjectrulesreviews",
            "SelfSubjectRulesReview",
            "/apis/authentication.k8s.io/v1/selfsubjectreviews",
            "SelfSubjectReview")
        .forEach((path, kind) -> {
          assertThat(client.post(path, body).body().path("kind").asText()).isEqualTo(kind);
          assertThat(client.post(path, "{\"kind\":\"Pod\"}").message()).contains("Pod", kind);
        });
    String secret = inside + "secrets/typed";

    assertThat(client.send("PUT", secret, GatewayClient.ADMIN, body).code()).isEqualTo(200);
    assertThat(client.send("PUT", secret, GatewayClient.ADMIN, "{}").message())
        .as("an empty body must not empty the Secret")
        .contains("metadata.name");
    assertThat(
            client
                .send(
                    "DELETE",
                    secret,
                    GatewayClient.ADMIN,
                    "dryRun: [All]",
                    "Content-Type",
                    "application/yaml")
                .code())
        .isEqualTo(200);
    assertThat(client.get(secret).code()).isEqualTo(200);
  }

  @Test
  void aListOfSeveralPartsPassesInBothVersionsOfHttpWithAndWithoutGzip() throws IOException {
    String clusters = "/apis/cluster.x-k8s.io/v1beta2/namespaces/parts/clusters";
    for (int i = 0; i < 5; i++) {
      client.post(
          clusters,
          """
          {"metadata":{"name":"c%d","annotations":{"a":"%s"}},
           "spec":{"infrastructureRef":{"apiGroup":"infrastructure.cluster.x-k8s.io","kind":"AWSCluster","name":"a"}}}
          """
              .formatted(i, "text ".repeat(20_000)));
    }

    try (GatewayClient http2 = GatewayClient.overHttp2(gateway.url())) {
      for (GatewayClient one : List.of(client, http2)) {
        Reply plain = one.get(clusters);
        byte[] packed = one.get(clusters, "Accept-Encoding", "gzip").bytes().getBytes();

        assertThat(plain.body().get("items").size()).isEqualTo(5);
        assertThat(plain.response().getHeader("Content-Length")).isNull();
        assertThat(new GZIPInputStream(new ByteArrayInputStream(packed)).readAllBytes())
            .isEqualTo(plain.bytes().getBytes());
      }
      assertThat(http2.get(clusters).response().getHeader("Transfer-Encoding")).isNull();
    }
  }

  @Test
  void aPingByHeadGetsNoBodyOverHttp2() {
    try (GatewayClient flux = GatewayClient.overHttp2(gateway.url())) {
      assertThat(flux.head("/livez/ping", null).body().toString()).isEmpty();
    }
  }
}
