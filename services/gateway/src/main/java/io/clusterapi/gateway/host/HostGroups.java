package io.clusterapi.gateway.host;

import io.clusterapi.gateway.installation.InstallationKinds;
import io.clusterapi.gateway.routing.Owners;
import io.clusterapi.model.Kind;
import io.clusterapi.model.Kinds;
import io.clusterapi.model.LeftVersions;
import io.clusterapi.model.ProviderCatalog;
import io.clusterapi.model.ProviderDescriptor;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The API groups that the host cluster's API server passes on to the gateway: each version has an
 * APIService in {@code deploy/kubernetes/components/host-api}. The host serves all other groups
 * itself.
 */
public final class HostGroups {
  private static final Map<String, Set<String>> VERSIONS = new LinkedHashMap<>();

  static {
    Stream.concat(Kinds.all().stream(), Stream.of(InstallationKinds.PROVIDER))
        .filter(kind -> !kind.ofKubernetes())
        .forEach(HostGroups::add);
  }

  public static final Set<String> NAMES = VERSIONS.keySet();

  private HostGroups() {}

  private static void add(Kind kind) {
    VERSIONS
        .computeIfAbsent(kind.group(), _ -> new LinkedHashSet<>())
        .addAll(
            kind.servedVersions().stream()
                .filter(version -> !LeftVersions.NONE.contains(kind.apiVersion(version)))
                .toList());
  }

  /**
   * @throws IllegalStateException if the installation has a provider that the setting displaces
   */
  static void refuseDisplaced(LeftVersions left, Owners owners) {
    for (ProviderDescriptor provider : ProviderCatalog.all()) {
      if (left.displaces(provider) && owners.present().contains(provider.owner())) {
        throw new IllegalStateException(
            ("%s specifies that the host cluster serves the kinds of %s (%s), but %s is also set:"
                    + " remove one of the two settings")
                .formatted(
                    LeftVersions.KEY,
                    provider.owner().service(),
                    left,
                    Owners.key(provider.owner())));
      }
    }
  }

  /** The versions of each group, the preferred version first. */
  public static Map<String, Set<String>> versions() {
    return VERSIONS;
  }
}
