package io.clusterapi.workload.kubeadm;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.workload.api.ApiConnection;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.apps.DaemonSet;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;

/**
 * The DaemonSet kube-system/kube-proxy that {@code kubeadm init} makes. Clusters whose network does
 * without it have none.
 */
public final class KubeProxy {
  private static final String NAME = "kube-proxy";

  private final ApiConnection connection;

  public KubeProxy(ApiConnection connection) {
    this.connection = connection;
  }

  /**
   * Gives it the image of a version of Kubernetes. Nothing is sent when it has that or is not
   * there.
   *
   * @param repository registry and path to take it from; empty for those it is taken from now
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

  static String image(String now, String repository, String version) {
    // A user who pinned the image by digest has to change it: nobody here knows the digest of
    // another version.
    if (now.contains("@")) {
      return now;
    }
    int name = now.lastIndexOf('/') + 1;
    int tag = now.indexOf(':', name);
    String untagged = tag < 0 ? now : now.substring(0, tag);
    // Versions may have a +, tags may not; kubeadm names its images so too.
    return (repository.isEmpty() ? untagged : repository + "/" + untagged.substring(name))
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
    // Strategic: the container of this name is changed, a merge would replace all of them by it.
    return resource().patch(PatchContext.of(PatchType.STRATEGIC_MERGE), patch.toString());
  }

  private Resource<DaemonSet> resource() {
    return connection.client().apps().daemonSets().inNamespace("kube-system").withName(NAME);
  }
}
