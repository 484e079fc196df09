package io.clusterapi.gateway.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import io.clusterapi.embedded.test.DescribedAnswers.Exchange;
import io.clusterapi.gateway.api.ApiPaths;
import io.clusterapi.gateway.api.Endpoint;
import io.clusterapi.gateway.host.HostGroups;
import io.clusterapi.gateway.routing.Owners;
import io.clusterapi.http.protocol.ApiPath;
import io.clusterapi.http.protocol.OpenApi;
import io.clusterapi.model.Kind;
import io.clusterapi.model.Kinds;
import io.vertx.core.Vertx;
import java.lang.reflect.Constructor;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** No route lacks its description. {@link GatewayClient} checks the answers of all other tests. */
class OpenApiTest {
  private static final Owners ALL_OWNERS =
      new Owners(
          Kinds.all().stream()
              .map(Kind::owner)
              .distinct()
              .collect(Collectors.toMap(owner -> owner, _ -> "http://unused.invalid:1")));
  private static final OpenApi API = GatewayClient.OPEN_API;
  private static final JsonNode WHOLE = API.whole();
  private static final List<String> PATHS =
      WHOLE.get("paths").properties().stream().map(Map.Entry::getKey).toList();

  @Test
  void everyMountedPathIsDescribed() {

    assertThat(Gateway.PATHS)
        .allSatisfy(mounted ->
            assertThat(PATHS.stream().anyMatch(path -> path.matches(mounted.replace("*", ".+"))))
                .isTrue());
  }

  /** Offers each endpoint every known resource in every group, version and scope. */
  @Test
  void everyPathOfEveryEndpointIsDescribed() throws Exception {
    List<ApiPath> known = PATHS.stream().flatMap(path -> ApiPath.parse(path).stream()).toList();
    Set<ApiPath> offered = new HashSet<>(known);
    for (String root : API.discovery().groupVersions()) {
      for (String resource : known.stream().map(ApiPath::resource).distinct().toList()) {
        Stream.of("/%s/%s", "/%s/%s/a", "/%s/namespaces/a/%s", "/%s/namespaces/a/%s/a")
            .forEach(
                form -> offered.add(ApiPath.parse(form.formatted(root, resource)).orElseThrow()));
      }
    }

    assertThat(findEndpoints())
        .isNotEmpty()
        .allSatisfy(endpoint ->
            assertThat(offered.stream().filter(endpoint::serves).map(ApiPaths::format))
                .as("the paths of %s in discovery or openapi/routes.yaml", endpoint.getClass())
                .isNotEmpty()
                .allMatch(path ->
                    GatewayClient.DESCRIBED.findOperation(endpoint.method(), path).isPresent()));
  }

  @Test
  void generatedClientsKeepTheNamesOfTheirFunctions() {
    assertThat(WHOLE.get("paths").findValuesAsText("operationId"))
        .doesNotHaveDuplicates()
        .contains(
            "listClusterv1beta2ForAllNamespaces", "postSecretv1", "deletecollectionMachinev1beta1");
  }

  @Test
  void kubectlIsOfferedNoStrategicPatchAndAHostNoPathOrKindOfItsOwn() {
    JsonNode forHost =
        Documents.aggregated(null, ALL_OWNERS, HostGroups.NAMES).openApi().version2();

    assertThat(API.of("api/v1").toString()).doesNotContain("strategic-merge-patch");
    assertThat(forHost.get("paths").fieldNames())
        .toIterable()
        .allMatch(path -> HostGroups.NAMES.contains(path.split("/")[2]));
    assertThat(forHost.get("definitions").findValues("x-kubernetes-group-version-kind"))
        .doesNotHaveDuplicates()
        .allMatch(type -> HostGroups.NAMES.contains(type.at("/0/group").asText()));
  }

  @Test
  void theCheckFindsEachKindOfUntruth() {
    Map.of(
            "route", answer("/api/v1/pods", 200, "{}"),
            "parameter", answer("/api/v1/secrets?colour=red", 200, "{}"),
            "code", answer("/api/v1/secrets", 202, "{}"),
            "items", answer("/api/v1/secrets", 200, "{}"),
            "surplus", answer("/api/v1/secrets", 200, "{\"items\":[{\"surplus\":1}]}"))
        .forEach((fault, exchange) ->
            assertThatThrownBy(() -> GatewayClient.DESCRIBED.check(exchange))
                .hasMessageContaining(fault));
  }

  private static Exchange answer(String address, int code, String body) {
    return new Exchange("GET", address, null, code, "application/json", body);
  }

  /** Makes each class of endpoints without its collaborators, which its paths do not depend on. */
  private static List<Endpoint> findEndpoints() throws Exception {
    Path sources = Path.of("src/main/java");
    List<Endpoint> endpoints = new ArrayList<>();
    Vertx vertx = Vertx.vertx();
    Map<Class<?>, Object> arguments =
        Map.of(Vertx.class, vertx, int.class, 0, boolean.class, false);
    try (Stream<Path> files = Files.walk(sources)) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        if (Pattern.compile("implements [^{]*\\bEndpoint\\b")
            .matcher(Files.readString(file))
            .find()) {
          String name = sources.relativize(file).toString().replace(".java", "").replace('/', '.');
          Constructor<?> constructor = Class.forName(name).getDeclaredConstructors()[0];
          constructor.setAccessible(true);
          endpoints.add(
              (Endpoint)
                  constructor.newInstance(
                      Stream.of(constructor.getParameterTypes()).map(arguments::get).toArray()));
        }
      }
    } finally {
      vertx.close();
    }
    return endpoints;
  }
}
