package io.clusterapi.model;

import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * The API versions that an installation leaves to its host cluster, so that the host can serve the
 * CRDs of foreign providers in them. The gateway has no APIService for such a version.
 *
 * <p>A provider of ours whose machines are stored in such a version is displaced: it cannot run,
 * and the names of its kinds are free for foreign providers. All other kinds stay ours.
 *
 * @param apiVersions each as {@code group/version}
 * @param helm whether the gateway also has an APIService for the kinds of Helm add-ons
 */
public record LeftVersions(SortedSet<String> apiVersions, boolean helm) {
  public static final String HELM_KEY = "capi.host.helm-addons";
  public static final String HELM_VERSION = Groups.ADDONS + "/" + Groups.V1ALPHA1;
  public static final String KEY = "capi.host.left-versions";
  public static final LeftVersions NONE = new LeftVersions(new TreeSet<>());

  /** The gateway keeps these groups: every provider needs them, or no provider has them. */
  private static final Set<String> KEPT =
      Set.of(Groups.CORE, Groups.RBAC, Groups.CLUSTER, Groups.OPERATIONS);

  /**
   * Other IPAM providers and upstream's Helm provider have CRDs here. An APIService would hide
   * them.
   */
  private static final Set<String> BY_DEFAULT =
      Set.of(Groups.IPAM + "/" + Groups.V1ALPHA1, HELM_VERSION);

  private static volatile LeftVersions ofProcess = NONE;

  public LeftVersions {
    apiVersions = Collections.unmodifiableSortedSet(new TreeSet<>(apiVersions));
  }

  public LeftVersions(SortedSet<String> apiVersions) {
    this(apiVersions, false);
  }

  public LeftVersions withHelm(boolean served) {
    return new LeftVersions(apiVersions, served);
  }

  /**
   * Reads the setting: groups or {@code group/version}s, separated by commas.
   *
   * @throws IllegalArgumentException with the entry that cannot be left
   */
  public static LeftVersions parse(String setting) {
    SortedSet<String> left = new TreeSet<>();
    for (String entry : Arrays.stream(setting.split(",")).map(String::strip).toList()) {
      List<String> matches =
          leavable().stream()
              .filter(version -> version.equals(entry) || version.startsWith(entry + "/"))
              .toList();
      if (matches.isEmpty() && !entry.isEmpty()) {
        throw new IllegalArgumentException(
            ("%s: \"%s\" is not one of the APIs that the host Kubernetes cluster can serve instead of"
                    + " the management plane; choose from %s, with or without the version")
                .formatted(KEY, entry, String.join(", ", leavable())));
      }
      left.addAll(matches);
    }
    return new LeftVersions(left);
  }

  /** The versions that the gateway serves and can do without. */
  public static SortedSet<String> leavable() {
    return Kinds.all().stream()
        .filter(kind -> !KEPT.contains(kind.group()))
        .flatMap(kind -> kind.servedVersions().stream().map(kind::apiVersion))
        .filter(version -> !BY_DEFAULT.contains(version))
        .collect(Collectors.toCollection(TreeSet::new));
  }

  /** The setting of this process. It does not change after the start, so planners may read it. */
  public static LeftVersions ofProcess() {
    return ofProcess;
  }

  /** Makes this the setting of the process. Only its start calls this, and tests. */
  public void install() {
    ofProcess = this;
  }

  public boolean contains(String apiVersion) {
    return apiVersions.contains(apiVersion)
        || (BY_DEFAULT.contains(apiVersion) && !(helm && apiVersion.equals(HELM_VERSION)));
  }

  public boolean displaces(ProviderDescriptor provider) {
    return !apiVersions.isEmpty()
        && provider.kinds().stream()
            .anyMatch(kind ->
                provider.machineKinds().contains(kind.kind()) && contains(kind.apiVersion()));
  }

  /** Whether the kind belongs to a displaced provider. */
  public boolean displaces(Kind kind) {
    return !apiVersions.isEmpty()
        && ProviderCatalog.of(kind.owner()).filter(this::displaces).isPresent();
  }

  /** Our kind of this group and name; empty if the name is foreign in this installation. */
  public Optional<Kind> findOwn(String group, String kindName) {
    return Kinds.find(group, kindName)
        .filter(kind -> kind.kind().equals(kindName) && !displaces(kind));
  }

  /** Whether only a foreign provider in the host cluster can serve the kind. */
  public boolean isForeign(String group, String kindName) {
    return findOwn(group, kindName).isEmpty();
  }

  /** The value of the setting. */
  @Override
  public String toString() {
    return String.join(",", apiVersions);
  }
}
