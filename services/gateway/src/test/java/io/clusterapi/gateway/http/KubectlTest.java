package io.clusterapi.gateway.http;

import static io.clusterapi.embedded.test.Patience.CALL_TIMEOUT;
import static io.clusterapi.embedded.test.Patience.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.clusterapi.model.Owner;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Drives the gateway with the unmodified kubectl of the machine; skipped where there is none. */
class KubectlTest {
  private static final String MANIFEST =
      """
      apiVersion: cluster.x-k8s.io/v1beta2
      kind: MachineDeployment
      metadata: {name: md, labels: {team: red}}
      spec:
        clusterName: demo
        replicas: %d
        template:
          spec:
            clusterName: demo
            version: v1.35.0
            bootstrap: {dataSecretName: data}
            infrastructureRef:
              apiGroup: infrastructure.cluster.x-k8s.io
              kind: AWSMachineTemplate
              name: t
      """;

  @TempDir private Path folder;
  private GatewayServer gateway;
  private Kubectl kubectl;

  @BeforeEach
  void start() throws IOException {
    Kubectl.assumeInstalled();
    gateway =
        new GatewayServer(
            folder,
            List.of(Owner.CLUSTER, Owner.MACHINE, Owner.CONTROLPLANE, Owner.provider("aws")));
    kubectl = new Kubectl(folder, gateway.kubeconfig());
    Files.writeString(folder.resolve("md.yaml"), MANIFEST.formatted(2));
    Files.writeString(folder.resolve("md5.yaml"), MANIFEST.formatted(5));
  }

  @AfterEach
  void stop() {
    if (gateway != null) {
      gateway.close();
    }
  }

  @Test
  void kubectlDrivesTheApi() throws Exception {
    assertThat(ok("api-resources", "--categories=cluster-api"))
        .contains("machinedeployments", "md", "kubeadmcontrolplanes");
    assertThat(ok("auth", "can-i", "create", "clusters")).contains("yes");
    assertThat(ok("auth", "whoami")).contains("admin", "capi:admins");
    assertThat(ok("explain", "machinedeployment.spec.replicas")).contains("replicas <integer>");

    assertThat(ok("apply", "-f", "md.yaml")).contains("md created");
    assertThat(ok("apply", "-f", "md.yaml")).contains("md unchanged");
    assertThat(ok("get", "md", "-o", "wide")).contains("DESIRED", "demo", "v1.35.0");
    assertThat(ok("get", "cluster-api")).contains("machinedeployment.cluster.x-k8s.io/md");
    assertThat(ok("get", "machinedeployments.v1beta1.cluster.x-k8s.io", "md", "-o", "yaml"))
        .contains("apiVersion: cluster.x-k8s.io/v1beta1");
    assertThat(ok("describe", "md", "md")).contains("Cluster Name:", "Created", "test-svc");
    assertThat(ok("get", "events")).contains("LAST SEEN", "machinedeployment/md", "Created");
    assertThat(ok("events", "--for", "machinedeployment/md")).contains("Created");
    assertThat(ok("get", "events.v1.events.k8s.io", "-o", "yaml")).contains("regarding:");
    assertThat(kubectl("delete", "events", "--all").output()).contains("the services record them");
    assertThat(ok("diff", "-f", "md.yaml")).isEmpty();

    ok("scale", "md/md", "--replicas=4");
    assertThat(replicas()).isEqualTo("4");
    ok(
        "patch",
        "md",
        "md",
        "--type=json",
        "-p",
        "[{\"op\":\"replace\",\"path\":\"/spec/replicas\",\"value\":3}]");
    assertThat(replicas()).isEqualTo("3");
    ok("patch", "md", "md", "--type=merge", "-p", "{\"spec\":{\"replicas\":1}}");
    assertThat(replicas()).isEqualTo("1");
    ok("label", "md", "md", "team=blue", "--overwrite");
    ok("annotate", "md", "md", "note=x");
    assertThat(ok("get", "md", "-l", "team in (blue)", "-o", "name")).contains("/md");
    assertThat(ok("get", "md", "-l", "team=red", "-o", "name")).isEmpty();

    Kubectl.Run conflict =
        kubectl("apply", "--server-side", "--field-manager=other", "-f", "md5.yaml");
    assertThat(conflict.code()).isNotZero();
    assertThat(conflict.output()).contains("conflict with \"kubectl-patch\"", ".spec.replicas");
    ok("apply", "--server-side", "--field-manager=other", "--force-conflicts", "-f", "md5.yaml");
    assertThat(replicas()).isEqualTo("5");
    assertThat(ok("apply", "--dry-run=server", "-f", "md.yaml")).contains("server dry run");
    assertThat(replicas()).isEqualTo("5");

    ok(
        "patch",
        "md",
        "md",
        "--subresource=status",
        "--type=merge",
        "-p",
        "{\"status\":{\"conditions\":[{\"type\":\"Available\",\"status\":\"True\",\"reason\":\"Ok\",\"message\":\"\",\"lastTransitionTime\":\"2026-01-01T00:00:00Z\"}]}}");
    assertThat(
            ok(
                "wait",
                "md/md",
                "--for=condition=Available",
                "--timeout=" + CALL_TIMEOUT.toSeconds() + "s"))
        .contains("condition met");

    assertThat(ok("create", "secret", "generic", "s", "--from-literal=a=b")).contains("created");
    assertThat(ok("get", "secrets")).contains("Opaque");
    assertThat(ok("get", "ns")).contains("default");

    assertThat(ok("delete", "md", "md", "--cascade=foreground")).contains("deleted");
    assertThat(kubectl("get", "md", "md").output()).contains("not found");
  }

  @Test
  void anUnknownFieldIsRefusedWithItsPath() throws Exception {
    Files.writeString(
        folder.resolve("bad.yaml"), MANIFEST.formatted(2).replace("replicas", "replicaz"));

    Kubectl.Run refused = kubectl("apply", "-f", "bad.yaml");

    assertThat(refused.code()).isNotZero();
    assertThat(refused.output()).contains("spec.replicaz");
  }

  @Test
  void aListIsAppliedAndAKindThatIsNotServedIsNamed() throws Exception {
    Files.writeString(folder.resolve("list.yaml"), LIST);
    Files.writeString(folder.resolve("claim.yaml"), ADDRESS_CLAIM);

    assertThat(ok("apply", "-f", "list.yaml")).contains("configmap/kept created");
    assertThat(ok("diff", "-f", "list.yaml")).isEmpty();
    assertThat(ok("create", "-f", "list.yaml", "--dry-run=server", "-n", "other"))
        .contains("configmap/kept created");
    Kubectl.Run refused = kubectl("apply", "-f", "claim.yaml");

    assertThat(refused.code()).isNotZero();
    assertThat(refused.output()).contains("no matches for kind \"IPAddressClaim\"");
  }

  @Test
  void aBundleWithItsNamespaceComesAndGoes() throws Exception {
    gateway.namespaces.start();
    Files.writeString(
        folder.resolve("kustomization.yaml"), "resources: [namespace.yaml, config.yaml]\n");
    Files.writeString(
        folder.resolve("namespace.yaml"),
        "apiVersion: v1\nkind: Namespace\nmetadata: {name: team, labels: {team: a}}\n");
    Files.writeString(
        folder.resolve("config.yaml"),
        "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: c, namespace: team}\ndata: {a: b}\n");

    assertThat(ok("apply", "-k", ".")).contains("namespace/team created", "configmap/c created");
    assertThat(ok("apply", "-k", ".")).contains("namespace/team unchanged");
    assertThat(ok("diff", "-k", ".")).isEmpty();
    assertThat(ok("get", "ns", "-l", "team=a", "-o", "name")).isEqualTo("namespace/team");
    // On a busy machine, the watch may end before its first line.
    await()
        .pollDelay(Duration.ZERO)
        .pollInSameThread()
        .untilAsserted(() ->
            assertThat(
                    kubectl("get", "-f", "namespace.yaml", "-w", "--request-timeout=3s").output())
                .contains("Active"));
    assertThat(ok("delete", "-k", ".")).contains("namespace \"team\" deleted");
    assertThat(kubectl("get", "ns", "team").output()).contains("not found");
  }

  @Test
  void definitionsAndProvidersAreRead() throws Exception {
    assertThat(ok("get", "crd", "-l", "clusterctl.cluster.x-k8s.io"))
        .contains("CREATED AT", "clusters.cluster.x-k8s.io", "awsclusters.infrastructure")
        .doesNotContain("azureclusters");
    assertThat(
            ok(
                "get",
                "crd",
                "clusters.cluster.x-k8s.io",
                "-o",
                "jsonpath={.metadata.labels.cluster\\.x-k8s\\.io/v1beta2}"))
        .isEqualTo("v1beta2");
    assertThat(ok("wait", "--for=condition=Established", "crd/clusters.cluster.x-k8s.io"))
        .contains("condition met");
    assertThat(ok("get", "providers", "-n", "capi-system"))
        .contains("infrastructure-aws", "CoreProvider");
    assertThat(ok("get", "machinepools", "-A")).contains("No resources found");
    assertThat(kubectl("delete", "crd", "clusters.cluster.x-k8s.io").output())
        .contains("they show which services are installed");
  }

  @Test
  void aUserActsAsAnotherOneWithHisRights() throws Exception {
    String account = "--as=system:serviceaccount:default:deployer";

    assertThat(ok("auth", "whoami", account)).contains("system:serviceaccounts:default");
    assertThat(ok("auth", "can-i", "create", "configmaps", account)).contains("yes");
    assertThat(kubectl("auth", "can-i", "get", "secrets", account).output()).contains("no");
    assertThat(ok("auth", "can-i", "--list", account))
        .contains("clusters.cluster.x-k8s.io", "configmaps")
        .doesNotContain("*.*", "secrets");
    assertThat(kubectl("get", "secrets", account).output()).contains("Forbidden");
  }

  private static final String LIST =
      """
      apiVersion: v1
      kind: List
      items:
      - apiVersion: v1
        kind: ConfigMap
        metadata: {name: kept}
        data: {a: "1"}
      """;

  private static final String ADDRESS_CLAIM =
      """
      apiVersion: ipam.cluster.x-k8s.io/v1beta2
      kind: IPAddressClaim
      metadata: {name: workers}
      spec: {clusterName: shop}
      """;

  private String replicas() throws Exception {
    return ok("get", "md", "md", "-o", "jsonpath={.spec.replicas}");
  }

  private String ok(String... arguments) throws Exception {
    return kubectl.ok(arguments);
  }

  private Kubectl.Run kubectl(String... arguments) throws Exception {
    return kubectl.run(arguments);
  }
}
