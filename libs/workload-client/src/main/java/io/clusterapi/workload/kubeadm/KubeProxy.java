package io.clusterapi.workload.kubeadm;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.workload.api.ApiConnection;
import io.clusterapi.workload.api.WorkloadException;
import io.clusterapi.workload.apply.SystemObjects;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.apps.DaemonSet;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Upgrades the DaemonSet kube-system/kube-proxy, which {@code kubeadm init} creates. Some network
 * plug-ins replace it, so a cluster may have none.
 */
public final class KubeProxy {
  private static final String NAME = "kube-proxy";

  /** On the Pods' template. kube-proxy reads its kubeconfig only when it starts. */
  private static final String ENDPOINT = "operations.clusterapi.io/endpoint";

  private static final Pattern REPOSITORY = Pattern.compile("[\\w.:\\[\\]-]+(/[a-z0-9._/-]*)?");

  private static final Pattern SERVER =
      Pattern.compile(
          "(server\"?: *\"?)https://(?!localhost:|127\\.0\\.0\\.1:|\\[::1\\])[^\\s\",}]+");

  private final ApiConnection connection;

  public KubeProxy(ApiConnection connection) {
    this.connection = connection;
  }

  /**
   * Sets the image for a version of Kubernetes. Writes nothing if kube-proxy is up to date or
   * absent.
   *
   * @param repository the image's registry and path; empty keeps the current repository
   */
  public void upgrade(String repository, String version) {
    DaemonSet daemonSet =
        connection.call("get DaemonSet kube-system/kube-proxy", () -> resource().get());
    if (daemonSet == null) {
      return;
    }
    for (Container container : daemonSet.getSpec().getTemplate().getSpec().getContainers()) {
      if (!container.getName().equals(NAME)) {
        continue;
      }
      String image = image(container.getImage(), repository, version);
      if (!image.equals(container.getImage())) {
        connection.callIfPresent("patch DaemonSet kube-system/kube-proxy", () -> patch(image));
      }
    }
  }

  /**
   * Points kube-proxy at another API server, and restarts its Pods. A second call changes nothing.
   *
   * @param server the URL of the cluster's endpoint
   */
  public void followEndpoint(String server) {
    new SystemObjects(connection)
        .editConfigMap(
            NAME,
            map ->
                map.getData()
                    .computeIfPresent("kubeconfig.conf", (_, text) -> withServer(text, server)));
    ObjectNode patch = JsonNodeFactory.instance.objectNode();
    patch.withObject("/spec/template/metadata/annotations").put(ENDPOINT, server);
    connection.callIfPresent(
        "patch DaemonSet kube-system/kube-proxy",
        () -> resource().patch(PatchContext.of(PatchType.STRATEGIC_MERGE), patch.toString()));
  }

  /** A server on the loopback address is the user's own proxy on each Node, and stays. */
  static String withServer(String kubeconfig, String server) {
    return SERVER.matcher(kubeconfig).replaceAll("$1" + Matcher.quoteReplacement(server));
  }

  static String image(String current, String repository, String version) {
    // The digest of another version is unknown here, so the user has to change a pinned image.
    if (current.contains("@")) {
      return current;
    }
    if (!repository.isEmpty()
        && (repository.contains("//") || !REPOSITORY.matcher(repository).matches())) {
      throw new WorkloadException(
          WorkloadException.Problem.OTHER,
          ("clusterConfiguration.imageRepository is %s, which is not a valid repository for the"
                  + " kube-proxy image; write it as HOST[:PORT][/PATH]")
              .formatted(repository));
    }
    int name = current.lastIndexOf('/') + 1;
    int tag = current.indexOf(':', name);
    String untagged = tag < 0 ? current : current.substring(0, tag);
    // A version may contain a +, but a tag may not. kubeadm replaces it in the same way.
    return (repository.isEmpty()
            ? untagged
            : repository.replaceFirst("/$", "") + "/" + untagged.substring(name))
        + ":"
        + version.replace('+', '_');
  }

  private DaemonSet patch(String image) {
    ObjectNode patch = JsonNodeFactory.instance.objectNode();
    patch
        .putObject("spec")
        .putObject("template")
        .putObject("spec")
        .putArray("containers")
        .addObject()
        .put("name", NAME)
        .put("image", image);
    // A strategic merge changes the named container. A JSON merge would replace all containers.
    return resource().patch(PatchContext.of(PatchType.STRATEGIC_MERGE), patch.toString());
  }

  private Resource<DaemonSet> resource() {
    return connection.client().apps().daemonSets().inNamespace("kube-system").withName(NAME);
  }
}
