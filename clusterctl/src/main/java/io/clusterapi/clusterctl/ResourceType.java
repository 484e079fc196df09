package io.clusterapi.clusterctl;

import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.GenericKubernetesResourceList;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.NonNamespaceOperation;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.fabric8.kubernetes.client.dsl.base.ResourceDefinitionContext;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;

/**
 * A kind with its name in the API's paths.
 *
 * @param apiVersion {@code group/version}, or just the version for core kinds
 * @param plural for example {@code machinedeployments}
 */
public record ResourceType(String apiVersion, String kind, String plural, boolean namespaced) {

  /**
   * {@code /apis/cluster.x-k8s.io/v1beta2/namespaces/default/clusters}; all namespaces when
   * namespace is empty.
   */
  String collection(String namespace) {
    String base = (apiVersion.contains("/") ? "/apis/" : "/api/") + apiVersion;
    return namespaced && !namespace.isEmpty()
        ? base + "/namespaces/" + encode(namespace) + "/" + plural
        : base + "/" + plural;
  }

  /** fabric8's operations on the objects of a namespace; of all namespaces when it is empty. */
  NonNamespaceOperation<
          GenericKubernetesResource,
          GenericKubernetesResourceList,
          Resource<GenericKubernetesResource>>
      in(KubernetesClient client, String namespace) {
    boolean inOne = namespaced && !namespace.isEmpty();
    var all =
        client.genericKubernetesResources(
            new ResourceDefinitionContext.Builder()
                .withGroup(apiVersion.replaceFirst("/?[^/]*$", ""))
                .withVersion(apiVersion.substring(apiVersion.indexOf('/') + 1))
                .withKind(kind)
                .withPlural(plural)
                .withNamespaced(inOne)
                .build());
    return inOne ? all.inNamespace(encode(namespace)) : all;
  }

  static String encode(String text) {
    return URLEncoder.encode(text, StandardCharsets.UTF_8).replace("+", "%20");
  }
}
