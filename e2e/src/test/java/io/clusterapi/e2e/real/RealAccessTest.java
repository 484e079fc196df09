package io.clusterapi.e2e.real;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.clusterapi.e2e.stack.Commands;
import io.clusterapi.e2e.stack.EventTap;
import io.clusterapi.e2e.stack.Leaks;
import io.clusterapi.model.Mapper;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Real kubectl reaches a real API server through the credential plug-in. */
@Tag("long")
@Tag("real")
class RealAccessTest {
  private static final String AUDIT =
      """
      spec:
        kubeadmConfigSpec:
          files:
          - path: /etc/kubernetes/pki/audit.yaml
            content: |
              apiVersion: audit.k8s.io/v1
              kind: Policy
              rules: [{level: Metadata, userGroups: ["capi:role:view"]}]
          clusterConfiguration:
            apiServer:
              extraArgs:
              - {name: audit-policy-file, value: /etc/kubernetes/pki/audit.yaml}
              - {name: audit-log-path, value: '-'}
      """;

  @TempDir Path folder;

  @Test
  void aViewerGetsItsOwnNameAndRoleForAMinute() throws Exception {

    Files.writeString(
        folder.resolve("roles.yaml"),
        "grants: [{users: [viewer], namespaces: [default], access: [view]}, {users: [stranger], namespaces: [other], role: admin, access: [view]}]");
    Shell shell = Shell.in(folder);
    RealCluster cluster = new RealCluster("real-access-");

    cluster.setVariable("CAPI_GATEWAY_ROLES_FILE", folder.resolve("roles.yaml").toString());
    try (cluster) {
      cluster.quickstart();
      Files.writeString(
          cluster.state().apiTokens(),
          "\ntoken-of-the-viewer,viewer,1\ntoken-of-a-stranger,stranger,2\n",
          StandardOpenOption.APPEND);
      String first = RealCluster.name(cluster.controlPlane().getFirst());
      cluster.patch(RealCluster.CONTROL_PLANE, "KubeadmControlPlane", "demo-control-plane", AUDIT);
      cluster.until(
          "the API server has an audit log",
          () ->
              cluster.controlPlane().stream()
                  .noneMatch(machine -> RealCluster.name(machine).equals(first)));
      cluster.awaitReady(1, 1);
      signIn(shell, cluster, "viewer", "token-of-the-viewer");
      signIn(shell, cluster, "stranger", "token-of-a-stranger");

      shell.run("clusterctl get access demo --kubeconfig viewer --duration 1m > demo");
      shell.run("clusterctl credential demo --kubeconfig viewer --duration 1m > first.json");
      JsonNode credential =
          Mapper.json().readTree(folder.resolve("first.json").toFile()).path("status");
      Files.writeString(
          folder.resolve("first.pem"),
          credential.path("clientCertificateData").asText()
              + credential.path("clientKeyData").asText());
      String withFirst =
          "kubectl --kubeconfig demo --user none --client-certificate first.pem --client-key first.pem get pods";
      shell.run("kubectl --kubeconfig demo config set-credentials none; " + withFirst);

      assertThat(shell.run("kubectl --kubeconfig demo auth whoami"))
          .contains("capi:viewer", "capi:role:view")
          .doesNotContain("system:masters");
      assertThat(shell.run("kubectl --kubeconfig demo get pods -n kube-system")).contains("etcd-");
      assertThat(shell.run("! kubectl --kubeconfig demo get secrets -n kube-system"))
          .contains("Forbidden");
      assertThat(shell.run("! clusterctl get access demo --kubeconfig viewer --role admin"))
          .contains("cannot assume");
      assertThat(shell.run("! clusterctl get access demo --kubeconfig stranger -n default"))
          .contains("stranger", "cannot create");
      String apiServer =
          "kube-apiserver-" + cluster.controlPlane().getFirst().at("/status/nodeRef/name").asText();
      cluster.fetchKubeconfig();
      assertThat(cluster.readLog("kube-system", apiServer))
          .contains("\"username\":\"capi:viewer\"");

      Instant end = Instant.parse(credential.path("expirationTimestamp").asText());
      cluster.until(
          "the first credential has ended", () -> Instant.now().isAfter(end.plusSeconds(1)));
      assertThat(shell.run("! " + withFirst)).containsAnyOf("Unauthorized", "provide credentials");
      assertThat(shell.run("kubectl --kubeconfig demo get pods -n kube-system")).contains("etcd-");
      assertThat(
              Commands.clusterctl(cluster.adminKubeconfig(), 0, "describe cluster demo --history"))
          .contains("viewer has the role view");
      assertThat(Commands.clusterctl(cluster.adminKubeconfig(), 0, "get certificates"))
          .contains("Secret demo-ca", "Machine demo-control-plane");
      Leaks leaks =
          new Leaks(
              Map.of("the viewer's key", Leaks.keyPart(credential.path("clientKeyData").asText())));
      try (EventTap events = cluster.tapEvents()) {
        cluster.until(
            "the grant is on a topic",
            () ->
                !new Leaks(Map.of("note", "viewer has the role view"))
                    .inRecords(events.records())
                    .isEmpty());
        assertThat(leaks.inStack(cluster.state(), events)).isEmpty();
      }
    } finally {
      cluster.removeContainers();
    }
  }

  private static void signIn(Shell shell, RealCluster cluster, String user, String token) {
    shell.run(
        "cp '%s' %s; export KUBECONFIG=%2$s; kubectl config set-credentials %2$s --token=%3$s; kubectl config set-context --current --user=%2$s"
            .formatted(cluster.adminKubeconfig(), user, token));
  }
}
