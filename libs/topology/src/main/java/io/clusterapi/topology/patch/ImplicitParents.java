package io.clusterapi.topology.patch;

import com.fasterxml.jackson.core.JsonPointer;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Upstream's v1beta1 types of kubeadm write some objects even when they are empty, so classes patch
 * below them without adding them first. The v1beta1 view of a stored template lacks these objects.
 */
final class ImplicitParents {
  private static final Pattern PARENT =
      Pattern.compile(
          "(/spec/template/spec(?:/kubeadmConfigSpec)?/(?:"
              + "clusterConfiguration/(?:etcd|networking|apiServer|controllerManager|scheduler|dns)"
              + "|initConfiguration/(?:nodeRegistration|localAPIEndpoint)"
              + "|joinConfiguration/(?:nodeRegistration|discovery)))(/.*)?");

  private ImplicitParents() {}

  /** Returns the template, or a copy with the empty object that this operation needs. */
  static ObjectNode addFor(ObjectNode template, String op, String path) {
    Matcher parent = PARENT.matcher(path);
    if (!template.path("kind").asText().startsWith("Kubeadm")
        || !template.path("apiVersion").asText().endsWith("/v1beta1")
        || !parent.matches()
        || (op.equals("add") && parent.group(2) == null)) {
      return template;
    }
    JsonPointer pointer = JsonPointer.compile(parent.group(1));
    if (!template.at(pointer.head()).isObject() || !template.at(pointer).isMissingNode()) {
      return template;
    }
    ObjectNode copy = template.deepCopy();
    copy.withObject(pointer);
    return copy;
  }
}
