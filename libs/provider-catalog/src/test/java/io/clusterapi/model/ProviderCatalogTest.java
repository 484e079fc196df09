package io.clusterapi.model;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.clusterapi.model.admission.ProviderRules;
import io.clusterapi.schemas.Topics;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Checks every descriptor, so a new provider is checked without a change here. */
class ProviderCatalogTest {
  private static final Path ROOT = Path.of("..", "..");

  private record Bare(String name, int port, String namespace, List<Kind> kinds)
      implements ProviderDescriptor {
    Bare(String name, int port) {
      this(name, port, "bare-system", List.of());
    }
  }

  record Services(List<Owner> services, Map<Owner, String> namespaces) {}

  static List<ProviderDescriptor> providers() {
    return ProviderCatalog.all();
  }

  @Test
  void theCatalogHasTheProviderOfEveryFolder() throws IOException {
    try (Stream<Path> folders = Files.list(ROOT.resolve("services"))) {
      assertThat(
              folders
                  .filter(folder -> Files.exists(folder.resolve("api/pom.xml")))
                  .map(folder -> folder.getFileName().toString()))
          .as("each provider's api is a dependency in libs/provider-catalog/pom.xml")
          .containsExactlyInAnyOrderElementsOf(
              providers().stream().map(provider -> provider.owner().service()).toList())
          .contains("provider-aws");
    }
  }

  @ParameterizedTest
  @MethodSource("providers")
  void theRegistriesKnowTheProvider(ProviderDescriptor provider) {
    assertThat(Kinds.ownedBy(provider.owner())).isEqualTo(provider.kinds());
    assertThat(provider.machineKinds()).isNotEmpty();
    assertThat(Topics.ALL).containsOnlyOnce(Topics.provisioning(provider.name()));
    assertThat(Owner.valueOf(provider.owner().name())).isSameAs(provider.owner());
  }

  @ParameterizedTest
  @MethodSource("providers")
  void aDescriptorNamesOnlyItsOwnKinds(ProviderDescriptor provider) {
    List<String> own = provider.kinds().stream().map(Kind::kind).toList();

    assertThat(provider.usedSecrets().keySet()).isSubsetOf(own);
    assertThat(provider.usedObjects().keySet()).isSubsetOf(own);
    if (provider instanceof ProviderRules admitting) {
      assertThat(admitting.rules().keySet()).isSubsetOf(own);
    }
  }

  @ParameterizedTest
  @MethodSource("providers")
  void everyFlavorHasATemplate(ProviderDescriptor provider) {
    for (String flavor : provider.flavors()) {
      String path =
          "/templates/%s/cluster-template%s.yaml"
              .formatted(provider.name(), flavor.isEmpty() ? "" : "-" + flavor);
      assertThat(provider.getClass().getResource(path)).as(path).isNotNull();
    }
  }

  @Test
  void noTwoKindsShareAName() {
    assertThat(Kinds.all()).extracting(Kind::kind).doesNotHaveDuplicates();
  }

  @Test
  void ownersKeepTheJsonOfReleasedGatewaysAndArchives() throws IOException {
    String json = "{\"services\":[\"CLUSTER\",\"AWS\"],\"namespaces\":{\"VSPHERE\":\"a\"}}";
    Services services =
        new Services(
            List.of(Owner.CLUSTER, Owner.provider("aws")), Map.of(Owner.provider("vsphere"), "a"));

    assertThat(new ObjectMapper().readValue(json, Services.class)).isEqualTo(services);
    assertThat(new ObjectMapper().writeValueAsString(services)).isEqualTo(json);
    assertThatThrownBy(() -> Owner.valueOf("MOON")).hasMessageContaining("unknown service MOON");
  }

  @Test
  void aTakenNameOrPortIsRefused() {
    assertThatThrownBy(() -> ProviderCatalog.check(List.of(new Bare("a", 1), new Bare("a", 2))))
        .hasMessageContaining("has the name \"a\"");
    assertThatThrownBy(() -> ProviderCatalog.check(List.of(new Bare("machine", 1))))
        .hasMessageContaining("has the name \"machine\"");
    assertThatThrownBy(() -> ProviderCatalog.check(List.of(new Bare("a", 1), new Bare("b", 1))))
        .hasMessageContaining("has the port 1");
  }
}
