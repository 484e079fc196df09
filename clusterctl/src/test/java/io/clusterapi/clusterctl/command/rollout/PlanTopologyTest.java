package io.clusterapi.clusterctl.command.rollout;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterapi.clusterctl.command.CommandTest;
import io.clusterapi.clusterctl.generate.BuiltInTemplates;
import io.clusterapi.clusterctl.template.Template;
import io.clusterapi.clusterctl.template.Variable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PlanTopologyTest extends CommandTest {
  @ParameterizedTest
  @ValueSource(strings = {"aws", "azure", "maas", "vsphere"})
  void theClassOfEachProviderMakesAWholeCluster(String provider) throws IOException {
    generate(provider);

    assertThat(run("alpha", "topology", "plan", "-f", "demo.yaml", "--offline", "-o", "plan"))
        .as("%s%s", out, err)
        .isZero();

    assertThat(out.toString()).contains("create KubeadmControlPlane demo-", "1 to change");
    assertThat(out.toString().lines()).allMatch(line -> line.length() <= 80);
    try (var files = Files.list(folder.resolve("plan/after"))) {
      assertThat(files)
          .hasSize(7)
          .allSatisfy(file -> assertThat(file).content().doesNotContain("patched", "v1.30.0"));
    }
  }

  @Test
  void aMistakeIsToldWithItsField() throws IOException {
    Path file = generate("aws");
    Files.writeString(file, Files.readString(file).replaceFirst("name: region", "name: regoin"));

    assertThat(run("topology", "plan", "-f", "demo.yaml", "--offline")).isOne();
    assertThat(out.toString()).contains("spec.topology.variables[regoin]", "1 failed");
  }

  @Test
  void filesThatConcernNothingAreRefused() {
    generate("aws");
    assertThat(run("topology", "plan", "-f", "-", "--offline")).isOne();
    assertThat(err.toString()).contains("no Cluster, ClusterClass or template");
    assertThat(run("topology", "plan", "-f", "demo.yaml", "--offline", "-c", "other")).isOne();
    assertThat(err.toString()).contains("do not affect the cluster other");
  }

  private Path generate(String provider) {
    Template.parse(BuiltInTemplates.read(provider, "topology")).variables().stream()
        .filter(Variable::required)
        .forEach(one ->
            environment.put(
                one.name(), one.name().matches(".*_(IMAGE|TEMPLATE)") ? "kube-v1.30.0" : "some"));
    assertThat(
            run(
                "generate",
                "cluster",
                "demo",
                "-i",
                provider,
                "--flavor",
                "topology",
                "--write-to",
                "demo.yaml"))
        .as("%s", err)
        .isZero();
    return folder.resolve("demo.yaml");
  }
}
