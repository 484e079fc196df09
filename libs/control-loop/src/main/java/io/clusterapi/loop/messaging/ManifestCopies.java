package io.clusterapi.loop.messaging;

import java.util.Set;
import java.util.regex.Pattern;

/**
 * Recognizes annotations in which a tool keeps a copy of the manifest. Such a copy repeats inline
 * secrets, such as the files of a KubeadmConfig, so it must not reach a topic.
 */
final class ManifestCopies {
  /** These tools may compress the copy, so only the key tells. */
  private static final Set<String> KEYS =
      Set.of(
          "kubectl.kubernetes.io/last-applied-configuration",
          "objectset.rio.cattle.io/applied",
          "banzaicloud.com/last-applied",
          "kapp.k14s.io/original-diff");

  /** The body of an object, as a key in JSON or at the start of a line of YAML. */
  private static final Pattern BODY =
      Pattern.compile("\"(spec|data|stringData)\" ?:|^(spec|data|stringData):", Pattern.MULTILINE);

  private ManifestCopies() {}

  static boolean isCopy(String key, String value) {
    return KEYS.contains(key) || BODY.matcher(value).find();
  }
}
