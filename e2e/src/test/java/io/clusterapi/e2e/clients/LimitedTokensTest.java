package io.clusterapi.e2e.clients;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.clusterapi.e2e.stack.Commands;
import io.clusterapi.e2e.stack.Settings;
import io.clusterapi.local.Component;
import io.clusterapi.local.LocalStack;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Programs get limited tokens as the manual says, and use them with kubectl and Helm. */
@OnThePackage
@Tag("ci")
class LimitedTokensTest {
  private static final String WORKERS =
      """
      apiVersion: cluster.x-k8s.io/v1beta2
      kind: MachineDeployment
      metadata: {name: workers}
      spec:
        clusterName: shop
        replicas: 0
        selector: {}
        template:
          spec:
            clusterName: shop
            bootstrap: {configRef: {apiGroup: bootstrap.cluster.x-k8s.io, kind: KubeadmConfigTemplate, name: a}}
            infrastructureRef: {apiGroup: infrastructure.cluster.x-k8s.io, kind: AWSMachineTemplate, name: a}
      """;

  private final PackageShell shell;
  private final Path admin;
  @TempDir Path folder;

  LimitedTokensTest(PackageShell shell) {
    this.shell = shell;
    this.admin = shell.stack().local().kubeconfig();
  }

  @Test
  void aJobInstallsAChartUntilItsAccountIsDeleted() throws IOException {
    String command = "get account ci -n job --role edit --duration 2h";
    Path job = write("ci.kubeconfig", ok(admin, "bin/clusterctl " + command));
    write("chart/Chart.yaml", "{apiVersion: v2, name: shop, version: 1.0.0}");
    write(
        "chart/templates/workers.yaml",
        WORKERS.replace("replicas: 0", "replicas: {{ .Values.size }}"));
    String install =
        "capi-helm4 upgrade --install shop " + folder.resolve("chart") + " --set size=";

    assertThat(ok(job, install + 0)).contains("STATUS: deployed");
    assertThat(ok(job, install + 1)).contains("REVISION: 2");
    assertThat(ok(job, "kubectl get crds")).contains("clusters.cluster.x-k8s.io");
    for (String more : List.of("get secrets", "get clusters -n default", "create token ci")) {
      assertThat(refused(job, "kubectl " + more)).contains("forbidden");
    }
    ok(job, "capi-helm4 uninstall shop");

    assertThat(Commands.clusterctl(admin, 0, command)).doesNotContain("client-key");
    assertThat(Commands.clusterctl(admin, 1, command.replace("edit", "admin")))
        .contains("is not set up to grant the role");
    assertThat(Commands.clusterctl(admin, 1, "get account missing")).contains("Add --role");
    ok(admin, "kubectl -n job delete serviceaccount ci");
    assertThat(refused(job, "kubectl get clusters")).contains("ServiceAccount job/ci was deleted");
    assertThat(Commands.clusterctl(job, 1, "describe cluster shop"))
        .contains("ServiceAccount job/ci was deleted");
  }

  @Test
  void theAutoscalersRoleOfTheManualCanOnlyScale() throws IOException {
    String role =
        Files.readString(shell.folder().resolve("docs/guide/tools.md"))
            .replaceFirst("(?s).*?```yaml\n( *apiVersion: rbac.*?) *```.*", "$1");
    ok(
        admin,
        "kubectl -n scaled apply -f "
            + write("role.yaml", role)
            + " -f "
            + write("workers.yaml", WORKERS));
    Path scaler =
        write(
            "scaler",
            Commands.clusterctl(
                admin, 0, "get account autoscaler -n scaled --role autoscaler --duration 30d"));

    ok(scaler, "kubectl get machines,machinesets,machinepools,awsmachinetemplates");
    assertThat(ok(scaler, "kubectl scale md workers --replicas=2")).contains("scaled");
    assertThat(ok(scaler, "kubectl auth can-i --list"))
        .contains("machinedeployments.cluster.x-k8s.io/scale");
    for (String more :
        List.of(
            "delete md workers", "label md workers a=b", "get secrets", "delete cluster shop")) {
      assertThat(refused(scaler, "kubectl " + more)).contains("forbidden");
    }
  }

  /** These commands send protobuf. */
  @Test
  void kubectlMakesAnAccountWhoseTokenFailsWhileItCannotBeConfirmed() throws IOException {
    String create = "kubectl -n typed create ";
    ok(admin, create + "configmap signal");
    ok(admin, create + "serviceaccount node");
    ok(
        admin,
        create + "role node --verb=get,list,patch --resource=configmaps --resource-name=signal");
    ok(
        admin,
        create + "rolebinding node --role=node --serviceaccount=typed:node --user=a --group=b");
    String token = ok(admin, create + "token node --duration=2h").strip();
    String asNode = "kubectl -n typed --token=" + token;

    ok(admin, asNode + " patch configmap signal -p {\"data\":{\"a\":\"b\"}}");
    assertThat(refused(admin, asNode + " get configmaps")).contains("forbidden");
    assertThat(refused(admin, asNode + "A get configmaps")).contains("altered");
    assertThat(refused(admin, create + "token node --duration=1m")).contains("10 minutes");

    LocalStack local = shell.stack().local();
    local.kill(Component.CONTROL_PLANE);
    try {
      await()
          .atMost(Settings.patience())
          .until(() ->
              run(admin, asNode + " get --raw /version")
                  .output()
                  .contains("cannot read the current ServiceAccounts"));
      ok(admin, "kubectl get clusters");
    } finally {
      local.startService(Component.CONTROL_PLANE);
    }
    ok(admin, asNode + " get configmap signal");
  }

  @Test
  void aFileOfSeveralDocumentsWidensNoRights() throws IOException {
    Path owner =
        write("owner", Commands.clusterctl(admin, 0, "get account owner -n several --role admin"));
    Path file =
        write(
            "all.yaml",
            """
            apiVersion: rbac.authorization.k8s.io/v1
            kind: RoleBinding
            metadata: {name: all}
            roleRef: {kind: Role, name: all}
            subjects: [{kind: ServiceAccount, name: owner}]
            ---
            apiVersion: rbac.authorization.k8s.io/v1
            kind: Role
            metadata: {name: all}
            rules: [{apiGroups: ["*"], resources: ["*"], verbs: ["*"]}]
            """);

    for (String way : List.of("apply", "apply --server-side")) {
      assertThat(refused(owner, "kubectl " + way + " -f " + file))
          .contains("create it first", "a permission that the user does not have");
    }
    Commands.clusterctl(owner, 0, "get account reader --role view");
    ok(admin, "kubectl delete namespace several");
    assertThat(refused(owner, "kubectl get roles")).contains("was deleted");
  }

  private PackageShell.Ended run(Path kubeconfig, String line) {
    ProcessBuilder command = shell.command(line.split(" "));
    command
        .environment()
        .putAll(Map.of("KUBECONFIG", kubeconfig.toString(), "HELM_DRIVER", "configmap"));
    return shell.attempt(command);
  }

  private String ok(Path kubeconfig, String line) {
    PackageShell.Ended ended = run(kubeconfig, line);
    assertThat(ended.exitCode()).as(ended.output()).isZero();
    return ended.output();
  }

  private String refused(Path kubeconfig, String line) {
    PackageShell.Ended ended = run(kubeconfig, line);
    assertThat(ended.exitCode()).as(ended.output()).isNotZero();
    return ended.output();
  }

  private Path write(String name, String text) throws IOException {
    Files.createDirectories(folder.resolve(name).getParent());
    return Files.writeString(folder.resolve(name), text);
  }
}
