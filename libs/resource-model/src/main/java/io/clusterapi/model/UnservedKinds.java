package io.clusterapi.model;

import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Upstream's kinds that this API leaves out on purpose, so that a refusal can say why. */
public final class UnservedKinds {
  /**
   * @param names matches {@code group/name}, where the name is a kind or its plural
   */
  public record Family(Pattern names, String feature, String remedy) {
    /**
     * @param kinds a regular expression for kinds of the groups of infrastructure, control planes
     *     and bootstrap
     */
    public static Family of(String kinds, String feature, String remedy) {
      return new Family(GROUPS + kinds + "s?", feature, remedy);
    }

    private Family(String names, String feature, String remedy) {
      this(Pattern.compile(names, Pattern.CASE_INSENSITIVE), feature, remedy);
    }
  }

  private static final String GROUPS =
      "(infrastructure|controlplane|bootstrap)\\.cluster\\.x-k8s\\.io/";

  private static final List<Family> FAMILIES =
      Stream.concat(
              ProviderCatalog.all().stream().flatMap(provider -> provider.unservedKinds().stream()),
              Stream.of(
                  new Family(
                      GROUPS + "RKE2(ControlPlane|Config)(Template)?s?",
                      "RKE2",
                      "use a KubeadmControlPlane and KubeadmConfigTemplates"),
                  new Family(
                      "vmware\\." + GROUPS + "[a-z]{1,63}",
                      "the supervisor mode of vSphere",
                      "use the kinds in the API group " + Groups.INFRASTRUCTURE)))
          .toList();

  private UnservedKinds() {}

  /**
   * The refusal of such a kind, without a full stop; empty for any other.
   *
   * @param groupOrApiVersion with or without a version
   * @param name the kind or its plural
   */
  public static Optional<String> refusal(String groupOrApiVersion, String name) {
    String key = groupOrApiVersion.replaceFirst("/.*", "") + "/" + name;
    return FAMILIES.stream()
        .filter(family -> family.names().matcher(key).matches())
        .findFirst()
        .map(family ->
            "%s belongs to %s, which is not supported: %s"
                .formatted(name, family.feature(), family.remedy()));
  }

  /** The message about a foreign kind for which bridge-svc has published nothing. */
  public static String explain(String group, String kind) {
    return refusal(group, kind)
            .map(advice -> advice + ", or ")
            .orElse("no provider serves " + kind + "; ")
        + "run the kind's provider and bridge-svc in a Kubernetes cluster (the host cluster)";
  }
}
