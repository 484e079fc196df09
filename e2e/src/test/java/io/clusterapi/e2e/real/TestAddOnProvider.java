package io.clusterapi.e2e.real;

import com.fasterxml.jackson.databind.JsonNode;
import io.clusterapi.model.Mapper;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.fabric8.kubernetes.client.informers.ResourceEventHandler;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/**
 * An add-on provider that asks of the host what the Helm add-on provider asks. A Greeting selects
 * Clusters by a label, and each gets a ConfigMap with values of its infrastructure and control
 * plane.
 */
final class TestAddOnProvider implements AutoCloseable {
  /** Its definition, and a service account with the rights that the Helm add-on provider has. */
  static final String COMPONENTS =
      """
      apiVersion: apiextensions.k8s.io/v1
      kind: CustomResourceDefinition
      metadata: {name: greetings.addons.cluster.x-k8s.io}
      spec:
        group: addons.cluster.x-k8s.io
        scope: Namespaced
        names: {kind: Greeting, plural: greetings}
        versions:
        - name: v1alpha1
          served: true
          storage: true
          schema: {openAPIV3Schema: {type: object, properties: {clusterLabel: {type: string}}}}
      ---
      apiVersion: v1
      kind: ServiceAccount
      metadata: {name: greeter, namespace: capi-system}
      ---
      apiVersion: rbac.authorization.k8s.io/v1
      kind: ClusterRole
      metadata: {name: greeter}
      rules:
      - {apiGroups: [""], resources: [secrets], verbs: [get]}
      - {apiGroups: [apiextensions.k8s.io], resources: [customresourcedefinitions], verbs: [get]}
      - apiGroups: [cluster.x-k8s.io, addons.cluster.x-k8s.io, controlplane.cluster.x-k8s.io, infrastructure.cluster.x-k8s.io]
        resources: ["*"]
        verbs: [get, list, watch]
      ---
      apiVersion: rbac.authorization.k8s.io/v1
      kind: ClusterRoleBinding
      metadata: {name: greeter}
      roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: greeter}
      subjects: [{kind: ServiceAccount, name: greeter, namespace: capi-system}]
      """;

  private static final String CLUSTERS = "cluster.x-k8s.io/v1beta2";

  private final KubernetesClient host;
  private final String namespace;
  private final ScheduledExecutorService worker = Executors.newSingleThreadScheduledExecutor();
  private volatile String problem = "no Cluster is selected and initialized";

  /** Serves the Greetings that exist, whenever a Cluster changes. */
  TestAddOnProvider(Config config, String namespace) {
    this.host = new KubernetesClientBuilder().withConfig(config).build();
    this.namespace = namespace;
    host.genericKubernetesResources(CLUSTERS, "Cluster")
        .inNamespace(namespace)
        .inform(
            new ResourceEventHandler<GenericKubernetesResource>() {
              @Override
              public void onAdd(GenericKubernetesResource cluster) {
                worker.execute(() -> reconcile(Mapper.valueToTree(cluster)));
              }

              @Override
              public void onUpdate(
                  GenericKubernetesResource old, GenericKubernetesResource cluster) {
                if (!isInitialized(Mapper.valueToTree(old))) {
                  onAdd(cluster);
                }
              }

              @Override
              public void onDelete(GenericKubernetesResource cluster, boolean unknown) {}
            });
  }

  /** Why the last try failed; empty after a success. */
  String problem() {
    return problem;
  }

  private static boolean isInitialized(JsonNode cluster) {
    return cluster.at("/status/initialization/controlPlaneInitialized").asBoolean();
  }

  private void reconcile(JsonNode cluster) {
    try {
      for (JsonNode greeting :
          get("/apis/addons.cluster.x-k8s.io/v1alpha1/namespaces/" + namespace + "/greetings")
              .path("items")) {
        if (isInitialized(cluster)
            && cluster.at("/metadata/labels").has(greeting.path("clusterLabel").asText())) {
          install(greeting.at("/metadata/name").asText(), cluster);
          problem = "";
        }
      }
    } catch (RuntimeException e) {
      problem = e.toString();
      var unused = worker.schedule(() -> reconcile(cluster), 500, TimeUnit.MILLISECONDS);
    }
  }

  private void install(String name, JsonNode cluster) {
    Map<String, String> values =
        Map.of(
            "region", follow(cluster.at("/spec/infrastructureRef")).at("/spec/region").asText(),
            "replicas", follow(cluster.at("/spec/controlPlaneRef")).at("/spec/replicas").asText());
    JsonNode secret =
        get(
            "/api/v1/namespaces/%s/secrets/%s-kubeconfig"
                .formatted(namespace, cluster.at("/metadata/name").asText()));
    String kubeconfig =
        new String(
            Base64.getDecoder().decode(secret.at("/data/value").asText()), StandardCharsets.UTF_8);
    try (KubernetesClient workload =
        new KubernetesClientBuilder().withConfig(Config.fromKubeconfig(kubeconfig)).build()) {
      workload
          .resource(
              new ConfigMapBuilder()
                  .withNewMetadata()
                  .withName(name)
                  .withNamespace("default")
                  .endMetadata()
                  .withData(values)
                  .build())
          .serverSideApply();
    }
  }

  /** A reference has no version. Upstream's library reads it from the labels of the definition. */
  private JsonNode follow(JsonNode reference) {
    String group = reference.path("apiGroup").asText();
    String plural = reference.path("kind").asText().toLowerCase(Locale.ROOT) + "s";
    JsonNode labels =
        get("/apis/apiextensions.k8s.io/v1/customresourcedefinitions/" + plural + "." + group)
            .at("/metadata/labels");
    String versions =
        labels.path(CLUSTERS).asText(labels.path("cluster.x-k8s.io/v1beta1").asText());
    return get(
        "/apis/%s/%s/namespaces/%s/%s/%s"
            .formatted(
                group,
                versions.replaceFirst(".*_", ""),
                namespace,
                plural,
                reference.path("name").asText()));
  }

  private JsonNode get(String path) {
    String body = host.raw(path);
    if (body == null) {
      throw new IllegalStateException("the host has no " + path);
    }
    return host.getKubernetesSerialization().unmarshal(body, JsonNode.class);
  }

  @Override
  public void close() {
    host.close();
    worker.shutdownNow();
  }
}
