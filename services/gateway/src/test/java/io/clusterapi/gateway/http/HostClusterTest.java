package io.clusterapi.gateway.http;

import static io.clusterapi.embedded.test.Patience.await;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.dataformat.yaml.YAMLFactory;
import io.clusterapi.host.HostSettings;
import io.clusterapi.model.Owner;
import io.clusterapi.simulator.workload.HostCluster;
import io.clusterapi.simulator.workload.WorkloadSettings;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * kubectl at a cluster whose API server passes on requests to the gateway, with the rights that the
 * component host-api gives.
 */
@Tag("ci")
class HostClusterTest {
  private static final Path COMPONENT =
      Path.of("../../deploy/kubernetes/components/host-api").toAbsolutePath();

  @TempDir private Path folder;
  private HostCluster host;
  private GatewayServer gateway;
  private Kubectl kubectl;

  @BeforeEach
  void start() throws Exception {
    Kubectl.assumeInstalled();
    host = HostCluster.start(folder.resolve("host"), WorkloadSettings.defaults());
    kubectl = new Kubectl(folder, host.kubeconfig());
    kubectl.apply(
        """
        apiVersion: v1
        kind: Namespace
        metadata: {name: capi-system}
        ---
        apiVersion: v1
        kind: ServiceAccount
        metadata: {name: gateway, namespace: capi-system}
        ---
        apiVersion: v1
        kind: Service
        metadata: {name: gateway, namespace: capi-system}
        spec: {ports: [{name: api, port: 443}]}
        """);
    kubectl.ok("apply", "-f", COMPONENT.resolve("gateway-rights.yaml").toString());
    kubectl.ok("apply", "-f", COMPONENT.resolve("user-roles.yaml").toString());
    gateway =
        new GatewayServer(
            Files.createDirectories(folder.resolve("gateway")),
            List.of(Owner.CLUSTER, Owner.MACHINE, Owner.CONTROLPLANE),
            Optional.empty(),
            Optional.of(settings()));
    gateway.namespaces.start();
    gateway.awaitHost();
    kubectl.apply(
        """
        apiVersion: discovery.k8s.io/v1
        kind: EndpointSlice
        metadata: {name: gateway-1, namespace: capi-system, labels: {kubernetes.io/service-name: gateway}}
        addressType: IPv4
        endpoints: [{addresses: [127.0.0.1]}]
        ports: [{name: api, port: %d, protocol: TCP}]
        """
            .formatted(URI.create(gateway.url()).getPort()));
    register();
  }

  /** As the gateway's Pod has them. */
  private HostSettings settings() throws Exception {
    JsonNode cluster =
        new ObjectMapper(new YAMLFactory())
            .readTree(host.kubeconfig().toFile())
            .at("/clusters/0/cluster");
    Path authority = folder.resolve("host-ca.crt");
    Files.write(
        authority, Base64.getDecoder().decode(cluster.path("certificate-authority-data").asText()));
    Path token = folder.resolve("gateway.token");
    Files.writeString(
        folder.resolve("request.json"),
        "{\"apiVersion\": \"authentication.k8s.io/v1\", \"kind\": \"TokenRequest\"}");
    String requested =
        kubectl.ok(
            "create",
            "--raw=/api/v1/namespaces/capi-system/serviceaccounts/gateway/token",
            "-f",
            "request.json");
    Files.writeString(token, new ObjectMapper().readTree(requested).at("/status/token").asText());
    return new HostSettings(URI.create(cluster.path("server").asText()), token, authority);
  }

  /** As the setup Job does. */
  private void register() throws Exception {
    String authority =
        Base64.getEncoder().encodeToString(Files.readAllBytes(gateway.folder().resolve("ca.crt")));
    String services = Files.readString(COMPONENT.resolve("api-services.yaml"));
    kubectl.apply(services.replace("\nspec:\n", "\nspec:\n  caBundle: " + authority + "\n"));
    for (String group : List.of("cluster.x-k8s.io", "infrastructure.cluster.x-k8s.io")) {
      await()
          .untilAsserted(() ->
              assertThat(
                      kubectl.ok(
                          "get",
                          "apiservice",
                          "v1beta2." + group,
                          "-o",
                          "jsonpath={.status.conditions}"))
                  .contains("\"Passed\""));
    }
  }

  @AfterEach
  void stop() {
    if (gateway != null) {
      gateway.close();
    }
    if (host != null) {
      host.close();
    }
  }

  private static final String MACHINES =
      """
      apiVersion: cluster.x-k8s.io/v1beta2
      kind: MachineDeployment
      metadata: {name: md, namespace: default}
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

  @Test
  void kubectlAtTheHostDrivesTheApi() throws Exception {
    assertThat(kubectl.ok("api-resources", "--api-group=cluster.x-k8s.io"))
        .contains("clusters", "machinedeployments");
    apply(2);
    assertThat(kubectl.ok("get", "md")).contains("DESIRED", "demo", "v1.35.0");
    kubectl.ok("scale", "md/md", "--replicas=4");
    assertThat(replicas()).isEqualTo("4");
    apply(5, "--server-side", "--force-conflicts");
    assertThat(replicas()).isEqualTo("5");
    assertThat(kubectl.ok("describe", "md", "md")).contains("Cluster Name:");

    kubectl.apply(
        """
        apiVersion: rbac.authorization.k8s.io/v1
        kind: RoleBinding
        metadata: {name: vera, namespace: default}
        roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: view}
        subjects: [{apiGroup: rbac.authorization.k8s.io, kind: User, name: vera}]
        """);
    assertThat(kubectl.ok("get", "md", "--as=vera", "-o", "name")).contains("/md");
    assertThat(kubectl.run("delete", "md", "md", "--as=vera").output())
        .contains("User \"vera\" cannot delete resource \"machinedeployments\"");
    assertThat(kubectl.run("get", "md", "-A", "--as=vera").output()).contains("Forbidden");

    kubectl.ok("delete", "md", "--all");
    assertThat(kubectl.ok("get", "md")).contains("No resources found");
  }

  @Test
  void secretsAreThoseOfTheHostAndKubeconfigsAppearThere() throws Exception {
    kubectl.ok("create", "secret", "generic", "data", "--from-literal=value=boot");
    apply(1);
    String secrets = "/api/v1/namespaces/default/secrets";
    await().until(() -> gateway.store("GET", secrets + "/data", null).ok());

    gateway.store(
        "POST",
        secrets,
        """
        {"apiVersion": "v1", "kind": "Secret", "type": "cluster.x-k8s.io/secret",
         "metadata": {"name": "demo-kubeconfig", "labels": {"cluster.x-k8s.io/cluster-name": "demo"},
           "ownerReferences": [{"apiVersion": "cluster.x-k8s.io/v1beta2",
             "kind": "Cluster", "name": "demo", "uid": "uid-of-demo"}]},
         "data": {"value": "YQ=="}}
        """);
    await()
        .untilAsserted(() ->
            assertThat(
                    kubectl
                        .run("get", "secret", "demo-kubeconfig", "-o", "jsonpath={.data.value}")
                        .output())
                .isEqualTo("YQ=="));
  }

  private void apply(int replicas, String... options) throws IOException, InterruptedException {
    Files.writeString(folder.resolve("md.yaml"), MACHINES.formatted(replicas));
    List<String> arguments = new ArrayList<>(List.of("apply", "-f", "md.yaml"));
    arguments.addAll(List.of(options));
    kubectl.ok(arguments.toArray(String[]::new));
  }

  private String replicas() throws IOException, InterruptedException {
    return kubectl.ok("get", "md", "md", "-o", "jsonpath={.spec.replicas}");
  }
}
