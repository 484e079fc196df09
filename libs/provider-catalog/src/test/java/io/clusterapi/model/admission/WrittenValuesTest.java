package io.clusterapi.model.admission;

import static io.clusterapi.model.admission.Objects.create;
import static io.clusterapi.model.admission.Objects.refusals;
import static io.clusterapi.model.admission.Objects.with;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.model.conversion.Conversion;
import io.clusterapi.model.conversion.Durations;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Values as people and their tools write them. They come back as written, so Git sees no drift. */
class WrittenValuesTest {
  @ParameterizedTest
  @CsvSource({
    "1d, 86400",
    "1d12h, 129600",
    "1.5d, 129600",
    "30m1d, 88200",
    "0d, 0",
    "99999d, 2147483647"
  })
  void aDayHas24Hours(String text, int seconds) {
    assertThat(Durations.parse(text)).contains(seconds);
  }

  @ParameterizedTest
  @CsvSource({"d", "1dd", "1 d", "1day", "1D", "1d12", "1w"})
  void otherUnitsAreNoDuration(String text) {
    assertThat(Durations.parse(text)).isEmpty();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          DeletionRequest        | spec.gracePeriod      | 7d
          EtcdSnapshotSchedule   | spec.every            | 1d12h
          RolloutPolicy          | spec.progressDeadline | 1d
          RolloutPolicy          | spec.stages           | [{name: a, clusterSelector: {}, soak: 2d}]
          MaintenanceWindow      | spec.windows          | [{start: '02:00', duration: 7d}]
          MaintenanceWindow      | spec.windows          | [{start: '2:00', duration: 1h}]
          VSphereMachine         | spec.os               | linux
          VSphereVM              | spec.os               | ubuntu
          VSphereMachineTemplate | spec.template.spec.os | linux
          """)
  void aNewSpellingIsStoredAsWritten(String kind, String path, String value) {
    ObjectNode manifest = with(kind, path, value);
    ObjectNode stored = create(manifest).object();

    assertThat(Trees.at(stored, path)).isEqualTo(Trees.at(manifest, path));
  }

  @Test
  void valuesBeyondTheirRangeStayRefused() {
    assertThat(
            refusals(with("MaintenanceWindow", "spec.windows", "[{start: '24:00', duration: 8d}]")))
        .satisfiesExactly(
            start -> assertThat(start).contains("from 0:00 to 23:59"),
            duration -> assertThat(duration).contains("from 1m to 7d"));
    assertThat(refusals(with("VSphereMachine", "spec.os", "windows")))
        .singleElement()
        .asString()
        .contains("Windows is not supported");
    assertThat(refusals(with("AWSMachinePool", "spec.defaultCoolDown", "1d")))
        .anyMatch(why -> why.contains("without days, such as 24h"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          KubeadmConfig       | spec.initConfiguration.localAPIEndpoint | {bindPort: 0, advertiseAddress: ''}
          KubeadmControlPlane | spec.kubeadmConfigSpec.initConfiguration.localAPIEndpoint.bindPort | 0
          KubeadmControlPlane | spec.rolloutBefore.certificatesExpiryDays | 0
          MachineDeployment   | spec.template.spec.failureDomain | ''
          Cluster             | spec.clusterNetwork.apiServerPort | 0
          Cluster             | spec.controlPlaneEndpoint | {host: '', port: 0}
          VSphereMachine      | spec.resources.shares | {cpu: 0, memory: 0}
          """)
  void aZeroValueOfV1beta1MeansNotSet(String kind, String path, String value) {
    ObjectNode valid = Objects.valid(kind);
    String older = Objects.kind(valid).apiVersion("v1beta1");
    ObjectNode manifest = with(Conversion.to(valid, older), path, value);
    ObjectNode stored = create(Conversion.toStorage(manifest)).object();
    ObjectNode unset = create(Conversion.toStorage(with(manifest, path, null))).object();

    assertThat(stored.path("spec")).isEqualTo(unset.path("spec"));
    assertThat(Trees.at(Conversion.to(stored, older), path)).isEqualTo(Trees.at(manifest, path));
  }

  @Test
  void v1beta2AndFieldsWithADefaultStillRefuseZero() {
    String limit = "spec.network.vpc.availabilityZoneUsageLimit";
    ObjectNode cluster = Objects.valid("AWSCluster");
    ObjectNode older = Conversion.to(cluster, Objects.kind(cluster).apiVersion("v1beta1"));

    assertThat(refusals(Conversion.toStorage(with(older, limit, "0"))))
        .anyMatch(why -> why.contains(limit));
    assertThat(refusals(with("Cluster", "spec.clusterNetwork.apiServerPort", "0")))
        .anyMatch(why -> why.contains("must be at least 1"));
  }
}
