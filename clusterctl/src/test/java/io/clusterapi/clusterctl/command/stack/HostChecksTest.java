package io.clusterapi.clusterctl.command.stack;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import org.junit.jupiter.api.Test;

/** What {@code init} and {@code delete} find out about the host cluster. */
class HostChecksTest extends HostClusterTest {
  private static final String NAMESPACE = "/api/v1/namespaces/capi-system";

  @Test
  void onlyAServedVersionOfOursConflicts() {
    serve("apiextensions.k8s.io/v1", "CustomResourceDefinition", false);
    define("hetznerclusters", "infrastructure.cluster.x-k8s.io", "v1beta1", true);
    showUnchanging("init");
    define("hetznerclusters", "infrastructure.cluster.x-k8s.io", "v1beta1", false);
    define("helmchartproxies", "addons.cluster.x-k8s.io", "v1alpha1", true);
    define("widgets", "example.org", "v1beta1", true);
    ok("init");
    assertThat(server.requests).noneMatch(request -> request.contains("widgets"));
    assertGolden("init-definitions.txt");
  }

  @Test
  void theKindsOfHelmAreServedOnRequestButNeverHideUpstreams() {
    String service = "/apis/apiregistration.k8s.io/v1/apiservices/v1alpha1.addons.cluster.x-k8s.io";
    serve("apiextensions.k8s.io/v1", "CustomResourceDefinition", false);
    ok("init --helm-addons");
    ok("init");
    assertThat(server.object(service).at("/spec/caBundle").asText()).isNotEmpty();
    ok("init --helm-addons=false");
    assertThat(server.all()).doesNotContainKey(service);

    define("helmchartproxies", "addons.cluster.x-k8s.io", "v1alpha1", true);
    showUnchanging("init --helm-addons");
    assertGolden("init-helm.txt");
  }

  @Test
  void volumesAreCheckedFirst() {
    server.remove(STORAGE_CLASS);
    server.put(clusterScoped("storage.k8s.io/v1", "StorageClass", "gp2"));
    showUnchanging("init");
    assertGolden("init-storage.txt");

    serve("v1", "PersistentVolume", false);
    ObjectNode volume = clusterScoped("v1", "PersistentVolume", "prepared");
    volume.putObject("status").put("phase", "Available");
    server.put(volume);
    ok("init");
    assertThat(out.toString()).doesNotContain("storage class");
  }

  @Test
  void aClusterWithoutAnyStorageClassGetsAWarning() {
    server.remove(STORAGE_CLASS);
    ok("init");
    assertThat(out.toString()).startsWith("Warning: the cluster has no storage class.");
  }

  @Test
  void servicesStartAfterTheServersAndAFailedWaitSaysWhy() {
    server.controller =
        object -> {
          giveStatus(object);
          if (object.path("kind").asText().equals("StatefulSet")) {
            object.withObjectProperty("status").put("readyReplicas", 0);
          }
        };
    ObjectNode crashed = pod("postgres").withArray("/status/containerStatuses").addObject();
    crashed
        .withObject("/state/waiting")
        .put("reason", "CrashLoopBackOff")
        .put("message", "back-off 10s");
    crashed
        .withObject("/lastState/terminated")
        .put("exitCode", 1)
        .put("message", "FATAL: the disk is full\n");
    pod("kafka").withArray("/status/containerStatuses").addObject().withObject("/state/running");
    server.logs.put("kafka-0", "Waiting for the controller\n");

    assertThat(run("init", "--wait-providers", "--wait-provider-timeout=1")).isOne();

    assertThat(err.toString())
        .contains(
            "CrashLoopBackOff",
            "exit code 1",
            "FATAL: the disk is full",
            "Waiting for the controller");
    assertThat(runningTags()).isEmpty();
  }

  @Test
  void clustersWhoseNamespaceIsGoneAreNamed() {
    server.put(object("cluster.x-k8s.io/v1beta2", "Cluster", "demo"));
    ok("init --wait-providers");
    assertThat(out.toString())
        .containsIgnoringWhitespaces("their namespace no longer exists: team/demo.");
    ok("init");
    assertThat(out.toString()).contains("team/demo");

    server.put(clusterScoped("v1", "Namespace", "team"));
    ok("init --wait-providers");
    assertThat(out.toString()).doesNotContain("Warning");
  }

  @Test
  void deleteFreesAHostWhoseNamespaceWasDeletedByHand() {
    ok("init");
    server
        .object(NAMESPACE)
        .withObjectProperty("metadata")
        .put("deletionTimestamp", "2026-01-01T00:00:00Z");
    server.all().keySet().stream()
        .filter(path -> path.contains("/capi-system/"))
        .forEach(server::remove);

    showUnchanging("init");
    show("delete --all");

    assertThat(server.all()).containsOnlyKeys(NAMESPACE, STORAGE_CLASS);
    assertGolden("delete-rescue.txt");
  }

  @Test
  void variablesReachTheServicesUnlessTheyAreSecret() {
    showUnchanging(
        "init --env AWS_SECRET_ACCESS_KEY=x",
        "init --env https_proxy=http://me:hunter2@proxy:3128",
        "init --env CAPI_LOG_LEVEL=DEBUG",
        "init --env 1a=b");
    assertGolden("init-variables.txt");

    ok("init --env AWS_EC2_METADATA_DISABLED=true --env HTTPS_PROXY=http://proxy:3128");
    ok("init --env HTTPS_PROXY= --wait-providers");
    assertThat(server.all().values())
        .filteredOn(object -> object.at("/metadata/name").asText().startsWith("capi-settings"))
        .singleElement()
        .asString()
        .contains("\"AWS_EC2_METADATA_DISABLED\":\"true\"")
        .doesNotContain("HTTPS_PROXY");
  }

  private void define(String plural, String group, String version, boolean served) {
    ObjectNode definition =
        clusterScoped("apiextensions.k8s.io/v1", "CustomResourceDefinition", plural + "." + group);
    definition.withArray("/spec/versions").addObject().put("name", version).put("served", served);
    server.put(definition);
  }

  /** Stores the Pod of a StatefulSet, and returns it without a status. */
  private ObjectNode pod(String workload) {
    ObjectNode pod = object("v1", "Pod", workload + "-0");
    pod.withObjectProperty("metadata")
        .put("namespace", "capi-system")
        .putObject("labels")
        .put("app.kubernetes.io/name", workload);
    server.put(pod);
    return pod.without("status");
  }
}
