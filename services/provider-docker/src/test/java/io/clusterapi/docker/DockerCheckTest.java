package io.clusterapi.docker;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterapi.docker.cloud.DockerReader;
import io.clusterapi.docker.cloud.DockerSettings;
import io.clusterapi.docker.cloud.Subnet;
import io.clusterapi.docker.planning.DockerCheck;
import io.clusterapi.model.check.Subjects;
import io.clusterapi.provider.check.CloudCheck;
import io.clusterapi.provider.contract.CheckContract;
import io.clusterapi.provider.contract.Surroundings;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DockerCheckTest extends CheckContract<DockerFixture> {
  private boolean pull;

  DockerCheckTest() {
    super(new DockerFixture(), "docker:Read.*");
  }

  @Override
  protected CloudCheck cloudCheck(Surroundings around) {
    DockerSettings settings =
        new DockerSettings(
            pull, "node:{version}", "haproxy:2", Subnet.parse("10.213.0.0/16").orElseThrow());
    return new CloudCheck(
        new DockerCheck(), (_, _) -> new DockerReader(fixture.engine(around), settings));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
"""
DevCluster | backend: {docker: {loadBalancer: {imageTag: missing}}} | spec.backend.docker.loadBalancer | missing
DevMachineTemplate | backend: {docker: {customImage: missing}} | spec.template.spec.backend.docker.customImage | no image missing
DevMachinePool | backend: {docker: {customImage: missing}} | spec.backend.docker.customImage | no image missing
DevMachinePool | backend: {docker: {extraMounts: [{hostPath: /srv/other, containerPath: /data}]}} | spec.backend.docker.extraMounts | /srv/other
""")
  void aWrongValueIsNamed(String kind, String patch, String field, String words) {
    assertFailed(check(kind, patch), kind + " " + field, words);
  }

  @Test
  void anImageIsNotPulled() {
    pull = true;
    assertUnknown(
        check("DevMachinePool", "backend: {docker: {customImage: remote}}"),
        Subjects.IMAGE,
        "does not have the image remote");
  }

  @Test
  void withoutAnEngineTheCheckEnds() {
    fixture.credentials(null, false);
    assertThat(check())
        .map(one -> one.result().word() + " " + one.subject())
        .containsExactly("failed engine", "unknown cloud");
  }
}
