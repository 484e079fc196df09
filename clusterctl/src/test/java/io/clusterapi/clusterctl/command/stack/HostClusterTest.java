package io.clusterapi.clusterctl.command.stack;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.clusterctl.TestObjects;
import io.clusterapi.clusterctl.command.CommandTest;
import io.clusterapi.clusterctl.install.Choices;
import io.clusterapi.clusterctl.install.ObjectId;
import io.clusterapi.clusterctl.install.Release;
import io.clusterapi.model.Kinds;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeEach;

/** Runs commands against a Kubernetes cluster in memory, whose Pods are ready at once. */
public abstract class HostClusterTest extends CommandTest {
  public static final String CORE = "/api/v1/namespaces/capi-system/";
  public static final String DEPLOYMENTS = "/apis/apps/v1/namespaces/capi-system/deployments/";
  static final String STORAGE_CLASS = "/apis/storage.k8s.io/v1/storageclasss/standard";

  /** The tag of images that cannot be pulled. */
  static final String MISSING = "missing";

  /** The tag of images that pass their trial, and fail when they lead. */
  static final String FAULTY = "faulty";

  private final StringBuilder transcript = new StringBuilder();

  @BeforeEach
  void serveKubernetes() {
    server.deletesAtOnce = true;
    server.created = terminal(folder).clock().instant();
    server.controller = HostClusterTest::giveStatus;
    Release.render(Version.read(), Choices.DEFAULT).objects().stream()
        .map(ObjectId::of)
        .forEach(id -> serve(id.apiVersion(), id.kind(), !id.namespace().isEmpty()));
    Kinds.all().forEach(kind -> serve(kind.apiVersion(), kind.kind(), kind.namespaced()));
    serve("v1", "Pod", true);
    serve("v1", "PersistentVolumeClaim", true);
    serve("storage.k8s.io/v1", "StorageClass", false);
    ObjectNode standard = clusterScoped("storage.k8s.io/v1", "StorageClass", "standard");
    standard
        .withObject("/metadata/annotations")
        .put("storageclass.kubernetes.io/is-default-class", "true");
    server.put(standard);
  }

  static ObjectNode clusterScoped(String apiVersion, String kind, String name) {
    ObjectNode object = object(apiVersion, kind, name);
    object.withObjectProperty("metadata").remove("namespace");
    return object;
  }

  public void serve(String apiVersion, String kind, boolean namespaced) {
    List<String> kinds = new ArrayList<>(server.served.getOrDefault(apiVersion, List.of()));
    kinds.add(kind + ":" + kind.toLowerCase(Locale.ROOT) + "s:" + namespaced);
    server.served.put(apiVersion, kinds);
  }

  public static void giveStatus(ObjectNode object) {
    String image = object.findPath("image").asText();
    String kind = object.path("kind").asText();
    if (kind.equals("Deployment") || kind.equals("StatefulSet")) {
      int replicas = object.at("/spec/replicas").asInt(1);
      object
          .putObject("status")
          .put("replicas", replicas)
          .put("updatedReplicas", replicas)
          .put("readyReplicas", image.endsWith("machine-svc:" + FAULTY) ? 0 : replicas);
    } else if (kind.equals("Pod") && image.endsWith(MISSING)) {
      object
          .withArray("/status/containerStatuses")
          .addObject()
          .put("image", image)
          .withObject("/state/waiting")
          .put("reason", "ImagePullBackOff");
    } else if (kind.equals("Pod") || kind.equals("APIService")) {
      object
          .putObject("status")
          .putArray("conditions")
          .addObject()
          .put("type", kind.equals("Pod") ? "Ready" : "Available")
          .put("status", "True");
    }
  }

  public void ok(String line) {
    assertThat(run(line.split(" "))).as("%s: %s", line, err).isZero();
  }

  /** Runs the commands and adds what they print to the transcript. */
  public void show(String... lines) {
    for (String line : lines) {
      int code = run(line.split(" "));
      String printed = out.toString() + err;
      assertThat(printed.lines()).allMatch(one -> one.length() <= 80);
      transcript.append("$ clusterctl %s\n%sexit code %d\n\n".formatted(line, printed, code));
    }
  }

  public void showUnchanging(String... lines) {
    Map<String, ObjectNode> before = server.all();
    show(lines);
    assertThat(server.all()).isEqualTo(before);
  }

  public void assertGolden(String name) {
    // The name of the settings' ConfigMap changes with every default setting.
    String actual =
        transcript
            .toString()
            .replace(server.url(), "SERVER")
            .replaceAll("capi-settings-\\p{XDigit}{10}", "capi-settings-HASH");
    assertThat(actual).isEqualTo(TestObjects.golden(name, actual));
  }

  /** The tags of the services that are scaled up. */
  Set<String> runningTags() {
    return server.all().values().stream()
        .filter(object ->
            object.path("kind").asText().equals("Deployment")
                && object.at("/spec/replicas").asInt() > 0)
        .map(object -> object.findPath("image").asText().replaceFirst(".*:", ""))
        .collect(Collectors.toSet());
  }

  void editInventory(UnaryOperator<String> edit) {
    ObjectNode data = server.object(CORE + "configmaps/capi-inventory").withObjectProperty("data");
    data.put("inventory.json", edit.apply(data.path("inventory.json").asText()));
  }

  /**
   * Runs a command whose writes fail from the given one on, which leaves what a kill would.
   *
   * @return whether that interrupted it
   */
  public boolean interrupted(int write, String line) {
    AtomicInteger writes = new AtomicInteger();
    server.unavailable = request -> !request.startsWith("GET") && writes.incrementAndGet() >= write;
    run(line.split(" "));
    server.unavailable = _ -> false;
    return writes.get() >= write;
  }
}
