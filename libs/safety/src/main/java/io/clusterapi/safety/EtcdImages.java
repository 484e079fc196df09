package io.clusterapi.safety;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Optional;
import org.semver4j.Semver;

/** Tells whether the image of etcd that a KubeadmControlPlane names can restore a snapshot. */
public final class EtcdImages {
  private static final String IMAGE_TAG =
      "spec.kubeadmConfigSpec.clusterConfiguration.etcd.local.imageTag";

  private EtcdImages() {}

  /**
   * The problem and its remedy, as sentences. etcdctl cannot restore since etcd 3.6, and
   * Kubernetes' image has etcdutl only since 3.6.5. kubeadm takes 3.6.4 in v1.34.0 and v1.34.1.
   */
  public static Optional<String> findMissingEtcdutl(JsonNode controlPlane) {
    String version = controlPlane.at("/spec/version").asText();
    String tag = controlPlane.at("/" + IMAGE_TAG.replace('.', '/')).asText();
    boolean missing = tag.isEmpty() ? isEarly(version, 1, 34, 2) : isEarly(tag, 3, 6, 5);
    if (!missing) {
      return Optional.empty();
    }
    return Optional.of(
        ("KubeadmControlPlane %s would run %s, whose image lacks etcdutl and cannot restore a"
                + " snapshot. Set %s to 3.6.5-0 or newer, or use a machine image that includes"
                + " etcdutl.")
            .formatted(
                ClusterGuards.name(controlPlane),
                tag.isEmpty() ? "the etcd of Kubernetes " + version : "etcd " + tag,
                IMAGE_TAG));
  }

  /** Whether the version is an earlier patch of the same minor version. */
  private static boolean isEarly(String version, int major, int minor, int patch) {
    Semver found = Semver.coerce(version);
    return found != null
        && found.getMajor() == major
        && found.getMinor() == minor
        && found.getPatch() < patch;
  }
}
