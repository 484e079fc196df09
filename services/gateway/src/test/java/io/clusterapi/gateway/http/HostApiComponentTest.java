package io.clusterapi.gateway.http;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.MappingIterator;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.dataformat.yaml.YAMLFactory;
import io.clusterapi.gateway.host.HostGroups;
import io.clusterapi.model.Kind;
import io.clusterapi.model.Kinds;
import io.clusterapi.model.addons.HelmChartProxy;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** What is applied to a host cluster fits what the gateway serves. */
class HostApiComponentTest {
  private static final Path COMPONENT = Path.of("../../deploy/kubernetes/components/host-api");

  @Test
  void everyVersionOfEveryGroupHasItsApiService() throws IOException {
    Set<String> wanted = new LinkedHashSet<>();
    HostGroups.versions()
        .forEach((group, versions) -> versions.forEach(it -> wanted.add(it + "." + group)));
    List<JsonNode> services = documents("api-services.yaml");

    assertThat(services.stream().map(it -> it.at("/metadata/name").asText()))
        .as("APIServices in deploy/kubernetes/components/host-api/api-services.yaml")
        .containsExactlyInAnyOrderElementsOf(wanted);
    assertThat(services)
        .allSatisfy(it ->
            assertThat(it.at("/metadata/name").asText())
                .isEqualTo(it.at("/spec/version").asText() + "." + it.at("/spec/group").asText()));
  }

  @Test
  void aViewerMayReadAllGroups() throws IOException {
    assertThat(texts(role("capi-view").at("/rules/0/apiGroups")))
        .containsExactlyInAnyOrderElementsOf(HostGroups.NAMES);
  }

  @Test
  void anEditorMayWriteEveryNamespacedKindExceptIdentitiesAndNoStatus() throws IOException {
    Map<Boolean, List<String>> byIdentity =
        Kinds.all().stream()
            .filter(kind -> kind.namespaced() && !kind.ofKubernetes())
            .filter(kind -> !HelmChartProxy.isHelmKind(kind.kind()))
            .collect(
                Collectors.partitioningBy(
                    kind -> kind.kind().endsWith("Identity"),
                    Collectors.mapping(Kind::resourceName, Collectors.toList())));

    assertThat(writable("capi-edit"))
        .as("role capi-edit in deploy/kubernetes/components/host-api/user-roles.yaml")
        .containsAll(byIdentity.get(false))
        .noneMatch(resource ->
            resource.contains("identities")
                // That right would also reach upstream's provider, which reads Secrets of any
                // namespace.
                || resource.startsWith("helm")
                || resource.contains("status")
                || resource.startsWith("*."));
    assertThat(writable("capi-admin")).containsExactlyInAnyOrderElementsOf(byIdentity.get(true));
  }

  private static List<String> writable(String role) throws IOException {
    List<String> names = new ArrayList<>();
    for (JsonNode rule : role(role).path("rules")) {
      for (String group : texts(rule.path("apiGroups"))) {
        texts(rule.path("resources")).forEach(resource -> names.add(resource + "." + group));
      }
    }
    return names;
  }

  private static JsonNode role(String name) throws IOException {
    return documents("user-roles.yaml").stream()
        .filter(role -> role.at("/metadata/name").asText().equals(name))
        .findFirst()
        .orElseThrow();
  }

  private static List<String> texts(JsonNode list) {
    return list.valueStream().map(JsonNode::asText).toList();
  }

  private static List<JsonNode> documents(String file) throws IOException {
    ObjectMapper yaml = new ObjectMapper(new YAMLFactory());
    try (MappingIterator<JsonNode> all =
        yaml.readerFor(JsonNode.class).readValues(COMPONENT.resolve(file).toFile())) {
      return all.readAll();
    }
  }
}
