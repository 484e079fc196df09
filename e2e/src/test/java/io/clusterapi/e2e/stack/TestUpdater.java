package io.clusterapi.e2e.stack;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.clusterctl.ApiClient;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.runtime.InPlaceMarks;
import io.clusterapi.topology.plan.CurrentTopology;
import java.io.IOException;
import java.util.Collections;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.awaitility.Awaitility;

/** The parts of an extension that updates in place, and a change for it to make. */
public final class TestUpdater {
  public static final String RUNTIME = "runtime.cluster.x-k8s.io/v1beta2";
  public static final String FILE = "/etc/greeting/text";

  private TestUpdater() {}

  /** An extension that covers these fields of any spec. It has no handler of UpdateMachine yet. */
  public static TestExtension covering(String... fields) throws IOException {
    return cover(new TestExtension(), "", fields);
  }

  /**
   * Lets an extension cover these fields.
   *
   * @param terms further fields of its responses, such as {@code retryAfterSeconds: 1}
   */
  public static TestExtension cover(TestExtension extension, String terms, String... fields) {
    ObjectNode further = ClassCluster.yaml("{status: Success, %s}".formatted(terms));
    return extension
        .on("CanUpdateMachine", addPatches("/spec/", further, fields))
        .on("CanUpdateMachineSet", addPatches("/spec/template/spec/", further, fields));
  }

  /** Registers it for a namespace, and waits until the Clusters there have learnt of it. */
  public static void register(
      ApiClient api, String name, TestExtension extension, String namespace) {
    Supplier<List<String>> marks =
        () ->
            api.list(TestCluster.CORE, "Cluster", namespace).items().stream()
                .map(cluster ->
                    cluster.at("/metadata/annotations").path(InPlaceMarks.UPDATER).asText())
                .toList();
    List<String> before = marks.get();
    api.apply(config(name, extension, namespace));
    Awaitility.await("the mark of " + name)
        .atMost(Settings.patience())
        .until(() -> Collections.disjoint(before, marks.get()));
  }

  /** The ExtensionConfig for one namespace. */
  public static ObjectNode config(String name, TestExtension extension, String namespace) {
    return ClassCluster.yaml(
"""
apiVersion: %s
kind: ExtensionConfig
metadata: {name: %s}
spec:
  clientConfig: {url: "%s", caBundle: %s}
  namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: %s}}
"""
            .formatted(RUNTIME, name, extension.url(), extension.caBundle(), namespace));
  }

  /** Gives a MachineDeployment copies of its templates, with {@link #FILE} as the only change. */
  public static void addFile(ApiClient api, String namespace, String deployment, String text) {
    ObjectNode patch =
        ClassCluster.yaml(
            "spec: {rollout: {strategy: {type: RollingUpdate, rollingUpdate: {maxSurge: 1, maxUnavailable: 1}}}}");
    JsonNode stored =
        api.get(TestCluster.CORE, "MachineDeployment", namespace, deployment).orElseThrow();
    for (String field : List.of("bootstrap/configRef", "infrastructureRef")) {
      String path = "/spec/template/spec/" + field;
      String kind = stored.at(path + "/kind").asText();
      ObjectNode template =
          api.get(
                  CurrentTopology.kind(kind).apiVersion(),
                  kind,
                  namespace,
                  stored.at(path + "/name").asText())
              .orElseThrow()
              .without("status");
      template
          .putObject("metadata")
          .put("namespace", namespace)
          .put("name", deployment + "-greeting");
      if (kind.equals("KubeadmConfigTemplate")) {
        template
            .withArray("/spec/template/spec/files")
            .addObject()
            .put("path", FILE)
            .put("content", text);
      }
      api.apply(template);
      patch.withObject(path).put("name", deployment + "-greeting");
    }
    api.patch(TestCluster.CORE, "MachineDeployment", namespace, deployment, patch);
  }

  /** The content of {@link #FILE} in a request of UpdateMachine. */
  public static String readFile(JsonNode request) {
    return request
        .at("/desired/bootstrapConfig/spec/files")
        .valueStream()
        .filter(file -> file.path("path").asText().equals(FILE))
        .map(file -> file.path("content").asText())
        .findFirst()
        .orElse("");
  }

  private static TestExtension.Behaviour addPatches(
      String spec, ObjectNode further, String... fields) {
    return (request, answer) ->
        request
            .path("desired")
            .forEachEntry((object, desired) -> {
              ArrayNode patch = answer.arrayNode();
              Stream.of(fields)
                  .map(field -> spec + field)
                  .filter(path -> !desired.at(path).isMissingNode())
                  .forEach(path ->
                      patch
                          .addObject()
                          .put("op", "add")
                          .put("path", path)
                          .set("value", desired.at(path)));
              answer
                  .<ObjectNode>setAll(further)
                  .putObject(object + "Patch")
                  .put("patchType", "JSONPatch")
                  .put("patch", Mapper.toBytes(patch));
            });
  }
}
