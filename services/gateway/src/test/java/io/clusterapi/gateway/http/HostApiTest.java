package io.clusterapi.gateway.http;

import static io.clusterapi.embedded.test.Patience.await;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.embedded.test.Patience;
import io.clusterapi.gateway.host.HostGroups;
import io.clusterapi.gateway.routing.Owners;
import io.clusterapi.http.protocol.Discovery;
import io.clusterapi.model.LeftVersions;
import io.clusterapi.model.Owner;
import io.clusterapi.model.StandIns;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The gateway behind the API server of a host cluster, which passes on its users' requests. */
class HostApiTest {

  private static final String CLUSTERS =
      "/apis/cluster.x-k8s.io/v1beta2/namespaces/default/clusters";

  @TempDir static Path folder;
  private static HostServer host;
  private static GatewayServer gateway;

  /** The host's API server. */
  private static GatewayClient aggregator;

  private static GatewayClient nobody;

  @BeforeAll
  static void start() throws IOException {
    authority("front-proxy").issue("aggregator", "CN=front-proxy-client");
    TestCertificates cluster = authority("cluster");
    cluster.issue("carol", "CN=carol,O=capi:admins");
    host = new HostServer(folder);
    host.trusts(trust("front-proxy"));
    host.allowed.addAll(
        List.of("alice list clusters default", "alice get /apis", "system:aggregator get /apis"));
    host.tokens.put("a-service-account", "system:serviceaccount:flux-system:flux");
    gateway =
        new GatewayServer(
            Files.createDirectories(folder.resolve("gateway")),
            List.of(Owner.CLUSTER, Owner.CONTROLPLANE),
            Optional.empty(),
            Optional.of(host.settings()));
    gateway.awaitHost();
    aggregator = client("front-proxy", "aggregator");
    nobody = new GatewayClient(gateway);
  }

  private static TestCertificates authority(String name) throws IOException {
    return new TestCertificates(Files.createDirectories(folder.resolve(name)));
  }

  private static GatewayClient client(String authority, String name) {
    return GatewayClient.showing(gateway.url(), folder.resolve(authority), name);
  }

  private static ObjectNode trust(String proxies) throws IOException {
    return HostServer.trust(folder.resolve("cluster/ca.crt"), folder.resolve(proxies + "/ca.crt"));
  }

  @AfterAll
  static void stop() {
    aggregator.close();
    nobody.close();
    gateway.close();
    host.close();
  }

  private static GatewayClient.Reply as(String user, String method, String path, String... more) {
    List<String> headers = new ArrayList<>(List.of("X-Remote-User", user));
    headers.addAll(List.of(more));
    return aggregator.send(method, path, null, null, headers.toArray(String[]::new));
  }

  @Test
  void accountsAndRolesStayThoseOfTheHost() {
    assertThat(nobody.get("/apis").bytes().toString())
        .contains("cluster.x-k8s.io")
        .doesNotContain("rbac");
    assertThat(nobody.get("/api/v1").bytes().toString())
        .contains("secrets")
        .doesNotContain("serviceaccounts");
    for (String path :
        List.of(
            "/api/v1/namespaces/a/serviceaccounts/b/token",
            "/apis/rbac.authorization.k8s.io/v1/namespaces/a/rolebindings")) {
      assertThat(nobody.post(path, "{}").message()).contains("managed by the host cluster");
    }
  }

  @Test
  void aWatchEndsWhenTheHostRevokesItsAccessOrCannotConfirmIt() {
    String watch = CLUSTERS + "?watch=true";
    host.allowed.addAll(List.of("walt watch clusters default", "wendy watch clusters default"));
    host.tokens.put("revoked", "wendy");
    CompletableFuture<?> ofRole = aggregator.openWatch(watch, null, "X-Remote-User", "walt");
    CompletableFuture<?> ofToken = nobody.openWatch(watch, "Bearer revoked");
    CompletableFuture<?> kept = aggregator.openWatch(watch, null, "X-Remote-User", "wendy");
    Duration limit = Patience.limit(Duration.ofSeconds(10));
    assertThat(List.of(ofRole, ofToken)).noneMatch(CompletableFuture::isDone);

    host.allowed.remove("walt watch clusters default");
    host.tokens.remove("revoked");

    assertThat(CompletableFuture.allOf(ofRole, ofToken)).succeedsWithin(limit);
    assertThat(kept).isNotDone();
    host.confused = true;
    try {
      assertThat(kept).succeedsWithin(limit);
    } finally {
      host.confused = false;
    }
  }

  @Test
  void theRbacOfTheHostDecidesWhatItsUsersMayDo() {
    GatewayClient.Reply list =
        as(
            "alice",
            "GET",
            CLUSTERS,
            "X-Remote-Group",
            "dev",
            "X-Remote-Uid",
            "17",
            "X-Remote-Extra-Example.com%2Fscope",
            "all");

    assertThat(list.code()).isEqualTo(200);
    JsonNode spec = host.reviewed.stream().filter(it -> it.has("extra")).findFirst().orElseThrow();
    assertThat(spec.toString())
        .isEqualTo(
            "{\"user\":\"alice\",\"uid\":\"17\",\"groups\":[\"dev\",\"system:authenticated\"],"
                + "\"extra\":{\"example.com/scope\":[\"all\"]},\"resourceAttributes\":{"
                + "\"namespace\":\"default\",\"verb\":\"list\",\"group\":\"cluster.x-k8s.io\","
                + "\"version\":\"v1beta2\",\"resource\":\"clusters\",\"subresource\":\"\","
                + "\"name\":\"\"}}");
    GatewayClient.Reply refused = as("alice", "DELETE", CLUSTERS + "/demo");
    assertThat(refused.code()).isEqualTo(403);
    assertThat(refused.message())
        .contains("User \"alice\" cannot delete resource \"clusters\"", "no RoleBinding");
  }

  @Test
  void theNameOfAnAdministratorsGroupGivesNoRightInTheHost() {
    assertThat(as("mallory", "GET", CLUSTERS, "X-Remote-Group", "capi:admins").code())
        .isEqualTo(403);
    try (GatewayClient carol = client("cluster", "carol")) {
      assertThat(carol.send("GET", CLUSTERS, null, null).message())
          .contains("User \"carol\" cannot list");
    }
    assertThat(as("root", "GET", CLUSTERS, "X-Remote-Group", "system:masters").code())
        .isEqualTo(200);
  }

  @Test
  void onlyTheApiServerNamesUsersInHeaders() throws IOException {
    assertThat(nobody.send("GET", CLUSTERS, null, null, "X-Remote-User", "alice").code())
        .isEqualTo(401);
    assertThat(
            nobody
                .send("GET", CLUSTERS, GatewayClient.VIEWER, null, "X-Remote-User", "alice")
                .code())
        .as("the token counts")
        .isEqualTo(200);
    try (GatewayClient carol = client("cluster", "carol")) {
      assertThat(carol.send("GET", CLUSTERS, null, null, "X-Remote-User", "alice").message())
          .contains("carol");
    }
  }

  @Test
  void anotherCertificateOfTheSameAuthorityIsNotTheApiServer() throws IOException {
    TestCertificates other = authority("other");
    other.issue("aggregator", "CN=front-proxy-client");
    other.issue("kubelet", "CN=kubelet");
    try (GatewayClient renewed = client("other", "aggregator");
        GatewayClient kubelet = client("other", "kubelet")) {
      assertThat(renewed.send("GET", CLUSTERS, null, null, "X-Remote-User", "alice").code())
          .isEqualTo(401);

      host.trusts(trust("other"));
      try {
        await()
            .untilAsserted(() ->
                assertThat(
                        renewed.send("GET", CLUSTERS, null, null, "X-Remote-User", "alice").code())
                    .isEqualTo(200));
        assertThat(kubelet.send("GET", CLUSTERS, null, null, "X-Remote-User", "alice").code())
            .isEqualTo(401);
      } finally {
        host.trusts(trust("front-proxy"));
        await().until(() -> as("alice", "GET", CLUSTERS).code() == 200);
      }
    }
  }

  @Test
  void aTokenOfTheHostIsReviewedThere() {
    GatewayClient.Reply known = nobody.send("GET", CLUSTERS, "Bearer a-service-account", null);

    assertThat(known.code()).isEqualTo(403);
    assertThat(known.message()).contains("system:serviceaccount:flux-system:flux");
    assertThat(nobody.send("GET", CLUSTERS, "Bearer an-old-one", null).code()).isEqualTo(401);
  }

  @Test
  void nobodyOfTheHostIsAllowedAnythingWhileItDoesNotAnswer() {
    host.confused = true;
    try {
      GatewayClient.Reply refused = as("bob", "GET", CLUSTERS);

      assertThat(refused.code()).isEqualTo(503);
      assertThat(refused.message()).contains("cannot authorize \"bob\"");
      assertThat(nobody.send("GET", CLUSTERS, "Bearer unheard-of", null).code()).isEqualTo(503);
      assertThat(nobody.get(CLUSTERS).code()).as("the gateway's own").isEqualTo(200);
    } finally {
      host.confused = false;
    }
  }

  @Test
  void theApiServerLearnsOfTheGroupsItPassesOnAndNoOthers() {
    String[] masters = {"X-Remote-Group", "system:masters"};

    JsonNode openApi = as("system:aggregator", "GET", "/openapi/v3", masters).body();
    List<String> described = new ArrayList<>();
    openApi.path("paths").fieldNames().forEachRemaining(described::add);
    assertThat(described).contains("apis/cluster.x-k8s.io/v1beta2");
    assertThat(described)
        .allSatisfy(path -> assertThat(HostGroups.NAMES).contains(path.split("/")[1]));
    JsonNode without =
        as("a", "GET", "/apis/infrastructure.cluster.x-k8s.io/v1beta2", masters).body();
    assertThat(without.path("resources"))
        .as("an empty version would fail the discovery of the whole cluster")
        .isNotEmpty()
        .allSatisfy(it -> assertThat(it.path("verbs").toString()).doesNotContain("delete"));
    assertThat(
            as("a", "GET", "/apis/infrastructure.cluster.x-k8s.io/v1beta2/awsclusters", masters)
                .body()
                .path("items"))
        .isEmpty();
    for (String version : List.of("v2", "v2beta1")) {
      GatewayClient.Reply groups =
          as(
              "system:kube-aggregator",
              "GET",
              "/apis",
              "X-Remote-Group",
              "system:masters",
              "Accept",
              "application/json;g=apidiscovery.k8s.io;v=" + version + ";as=APIGroupDiscoveryList");
      assertThat(groups.body().path("apiVersion").asText())
          .isEqualTo("apidiscovery.k8s.io/" + version);
      assertThat(groups.response().getHeader("Content-Type")).contains("v=" + version);
    }
    assertThat(
            as(
                    "system:serviceaccount:kube-system:generic-garbage-collector",
                    "GET",
                    "/apis/infrastructure.cluster.x-k8s.io/v1beta2/namespaces/a/awsclusters/demo",
                    masters)
                .code())
        .as("404 would delete what it owns")
        .isEqualTo(503);
    GatewayClient.Reply first = as("a", "GET", "/openapi/v2", masters);
    assertThat(
            as(
                    "a",
                    "GET",
                    "/openapi/v2",
                    "X-Remote-Group",
                    "system:masters",
                    "If-None-Match",
                    first.response().getHeader("ETag"))
                .code())
        .isEqualTo(304);
    assertThat(as("alice", "GET", "/apis").code()).isEqualTo(200);
    assertThat(as("mallory", "GET", "/apis").message()).contains("cannot get path \"/apis\"");
  }

  @Test
  void aVersionThatIsLeftToTheHostIsNeitherDescribedNorAnswered() {
    String left = "infrastructure.cluster.x-k8s.io/v1beta2";
    LeftVersions.parse(left).install();
    try {
      Discovery discovery =
          Documents.aggregated(null, new Owners(Map.of()), HostGroups.NAMES).discovery();
      GatewayClient.Reply asked =
          as("a", "GET", "/apis/" + left + "/devclusters", "X-Remote-Group", "system:masters");

      assertThat(discovery.groupVersions())
          .doesNotContain("apis/" + left)
          .as("every other APIService needs kinds")
          .hasSize(HostGroups.versions().values().stream().mapToInt(Set::size).sum() - 1);
      assertThat(discovery.resources("infrastructure.cluster.x-k8s.io", "v1beta1").toString())
          .contains("AzureCluster")
          .doesNotContain("AWSCluster");
      assertThat(asked.code()).as("404 would delete dependants").isEqualTo(503);
      assertThat(asked.message()).contains("APIService v1beta2.infrastructure.cluster.x-k8s.io");
    } finally {
      LeftVersions.NONE.install();
    }
  }

  @Test
  void theKindsOfHelmPassTheHostOnRequestUntilUpstreamsProviderComes() {
    String charts = "/apis/addons.cluster.x-k8s.io/v1alpha1/namespaces/default/helmchartproxies";
    String[] masters = {"X-Remote-Group", "system:masters"};
    assertThat(as("a", "GET", charts, masters).code()).isEqualTo(503);
    LeftVersions.NONE.withHelm(true).install();
    try {
      assertThat(
              Documents.aggregated(null, new Owners(Map.of()), HostGroups.NAMES)
                  .discovery()
                  .groupVersions())
          .contains("apis/" + LeftVersions.HELM_VERSION);
      assertThat(as("a", "GET", charts, masters).code()).isEqualTo(200);

      host.define("helmreleaseproxies.addons.cluster.x-k8s.io", "v1alpha1");

      await().until(() -> as("a", "GET", charts, masters).code() == 503);
      assertThat(as("a", "GET", charts, masters).message()).contains(LeftVersions.HELM_KEY);
      host.define("helmreleaseproxies.addons.cluster.x-k8s.io", "v1alpha9");
      await().until(() -> as("a", "GET", charts, masters).code() == 200);
    } finally {
      LeftVersions.NONE.install();
    }
  }

  @Test
  void aForeignDefinitionConflictsOnlyInItsOwnGroupAndVersion() {
    String[] masters = {"X-Remote-Group", "system:masters"};
    String sets = "/apis/addons.cluster.x-k8s.io/%s/namespaces/default/clusterresourcesets";
    host.define("helmchartproxies.addons.cluster.x-k8s.io", "v1alpha1");
    host.define("certificates.cert-manager.io", "v1beta1");
    host.define("fleets.addons.cluster.x-k8s.io", "v1beta1");

    await().until(() -> as("a", "GET", sets.formatted("v1beta1"), masters).code() == 503);

    GatewayClient.Reply hidden =
        as("a", "GET", "/apis/addons.cluster.x-k8s.io/v1beta1/namespaces/a/fleets/x", masters);
    assertThat(hidden.code()).as("a 404 would delete its dependants").isEqualTo(503);
    assertThat(hidden.message())
        .contains(
            "CustomResourceDefinition fleets.addons.cluster.x-k8s.io serves addons.cluster.x-k8s.io/v1beta1");
    assertThat(hidden.response().getHeader("Retry-After")).isNull();
    assertThat(as("a", "GET", "/apis/addons.cluster.x-k8s.io/v1beta1", masters).code())
        .as("discovery")
        .isEqualTo(200);
    GatewayClient.Reply otherVersion = as("a", "GET", sets.formatted("v1beta2"), masters);
    assertThat(otherVersion.code()).isEqualTo(200);
    assertThat(otherVersion.response().getHeader("Warning")).contains("fleets");
    assertThat(as("a", "GET", CLUSTERS, masters).code()).isEqualTo(200);

    host.define("fleets.addons.cluster.x-k8s.io", "v1alpha3");

    await().until(() -> as("a", "GET", sets.formatted("v1beta1"), masters).code() == 200);
  }

  @Test
  void eachKindOfAConfiguredServiceGetsAStandInThatServesNoVersion() {
    String definitions = "/apis/apiextensions.k8s.io/v1/customresourcedefinitions/";

    JsonNode clusters =
        await().until(() -> host.get(definitions + "clusters.cluster.x-k8s.io"), Objects::nonNull);

    assertThat(StandIns.isStandIn(clusters)).isTrue();
    assertThat(clusters.at("/metadata/labels/cluster.x-k8s.io~1v1beta2").asText())
        .isEqualTo("v1beta2");
    assertThat(host.get(definitions + "maasclusters.infrastructure.cluster.x-k8s.io")).isNull();
  }
}
