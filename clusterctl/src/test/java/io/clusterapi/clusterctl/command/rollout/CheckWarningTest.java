package io.clusterapi.clusterctl.command.rollout;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterapi.clusterctl.FakeApi;
import io.clusterapi.clusterctl.command.CommandTest;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.check.CheckReport;
import io.clusterapi.model.check.FieldRef;
import io.clusterapi.model.check.Subjects;
import io.clusterapi.model.check.Warnings;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import org.junit.jupiter.api.Test;

class CheckWarningTest extends CommandTest {
  @Test
  void aWarningShowsItsFieldAndRemedyAndKeepsTheExitCode() throws IOException {
    Files.writeString(
        folder.resolve("cluster.yaml"),
        "{apiVersion: cluster.x-k8s.io/v1beta2, kind: Cluster, metadata: {name: a, namespace: b}}");
    FieldRef field = new FieldRef("AWSMachineTemplate", "plane", "spec.profile");
    CheckReport report =
        CheckReport.of(
            List.of(
                field.passed(Subjects.ROLE, "Found it"),
                Warnings.of(field, Subjects.ROLE, "Too powerful", "Detach the policy")));
    server.next = new FakeApi.Answer(200, Mapper.valueToTree(report).toString());

    assertThat(run("check", "-f", "cluster.yaml")).as(err.toString()).isZero();
    assertThat(out.toString())
        .containsPattern("warning +role +AWSMachineTemplate plane, spec.profile")
        .contains("Too powerful", "Detach the policy", "1 passed, 0 failed, 0 unknown.");
  }
}
