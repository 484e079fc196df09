package io.clusterapi.e2e.gitops;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterapi.clusterctl.generate.BuiltInTemplates;
import io.clusterapi.e2e.stack.Settings;
import io.clusterapi.model.Kind;
import io.clusterapi.model.ProviderCatalog;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

class HealthFilesTest {
  private static final Pattern REASON = Pattern.compile("reason == '(\\w+)'");

  @Test
  void theShippedRulesAreThoseOfTheTable() throws IOException {
    check(HealthFiles.ARGO, HealthFiles.renderArgo());
    check(HealthFiles.FLUX, HealthFiles.renderFlux());
  }

  /** The services' enums are not on this class path, and their tests keep to KnownConditions. */
  @Test
  void eachReasonOfTheTableIsOneThatAServiceSets() throws IOException {
    String planning = "services/cluster-svc/src/main/java/io/clusterapi/cluster/planning/";
    for (Kind kind : HealthTable.kinds()) {
      String vocabulary =
          switch (kind.kind()) {
            case "HelmChartProxy" -> planning + "addon/AddonReason.java";
            case "DeletionRequest" -> planning + "state/ClusterReason.java";
            default ->
                "libs/control-loop/src/test/java/io/clusterapi/loop/testing/KnownConditions.java";
          };
      assertThat(
              HealthTable.rows(kind.kind()).stream()
                  .flatMap(row -> REASON.matcher(row.lua()).results())
                  .map(found -> found.group(1)))
          .as(kind.kind())
          .isSubsetOf(Files.readString(Settings.root().resolve(vocabulary)).split("\\W+"));
    }
  }

  private static void check(Path file, String wanted) throws IOException {
    if (Boolean.getBoolean("golden.write")) {
      Files.writeString(file, wanted);
    }
    assertThat(file)
        .as("run: mvn -pl e2e test -Dtest=HealthFilesTest -Dgolden.write=true")
        .hasContent(wanted);
  }

  @Test
  void eachKindOfTheBuiltInFlavorsHasARuleOrOnlyHoldsData() {
    Pattern kind = Pattern.compile("(?m)^kind: (\\w+)");
    // A class creates the health checks of its clusters.
    Set<String> kinds = new TreeSet<>(Set.of("MachineHealthCheck"));
    for (String provider : ProviderCatalog.names()) {
      for (String flavor : ProviderCatalog.named(provider).orElseThrow().flavors()) {
        kind.matcher(BuiltInTemplates.read(provider, flavor))
            .results()
            .forEach(found -> kinds.add(found.group(1)));
      }
    }
    kinds.removeIf(name -> name.matches(".*Template|AzureClusterIdentity|Secret|ConfigMap"));

    assertThat(kinds)
        .contains("HelmChartProxy")
        .isSubsetOf(HealthTable.kinds().stream().map(Kind::kind).toList());
  }
}
