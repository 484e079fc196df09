package io.clusterapi.aws.planning;

import io.clusterapi.events.ClusterDesired;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.infrastructure.aws.AWSManagedControlPlane;
import io.clusterapi.model.infrastructure.aws.AWSManagedControlPlaneSpec;
import io.clusterapi.model.infrastructure.aws.EksVersion;
import io.clusterapi.planning.ChildNames;
import io.clusterapi.provider.managed.KubeconfigRenewal;
import io.clusterapi.provider.part.DesiredParts;
import io.clusterapi.provider.part.PartSpec;
import io.clusterapi.provider.part.PartState;
import io.clusterapi.provider.part.Parts;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The parts of an AWSManagedControlPlane: its network, the EKS cluster, and all that needs the
 * cluster.
 */
public final class EksParts {
  private static final String CONFIG_MAP = "CONFIG_MAP";
  private static final String STANDARD_TIER = "standard";
  private static final Duration TOKEN_LIFE = Duration.ofMinutes(15);

  private final AWSManagedControlPlaneSpec spec;
  private final EksNetwork network;
  private final ClusterDesired cluster;
  private final Parts known;
  private final AwsTags tags;

  public EksParts(AWSManagedControlPlane plane, ClusterDesired cluster, Parts known) {
    this.spec = plane.getSpec();
    this.network = new EksNetwork(plane);
    this.cluster = cluster;
    this.known = known;
    this.tags =
        new AwsTags(cluster.getMeta().getName(), plane.getMetadata().getUid(), spec.additionalTags)
            .in(network);
  }

  /** The security groups of an EKS cluster's nodes; none for another cluster. */
  public static List<String> nodeGroups(Parts clusterParts) {
    return Stream.concat(
            clusterParts
                .part(EksKinds.KEY_CLUSTER)
                .map(part -> part.attribute(EksParams.SECURITY_GROUP))
                .filter(id -> !id.isEmpty())
                .stream(),
            clusterParts.id(PartKinds.group(SecurityRules.EKS_NODE)).stream())
        .toList();
  }

  /** The version that EKS runs; empty without a cluster. */
  public static Optional<EksVersion> runningVersion(Parts clusterParts) {
    return Stream.of(EksKinds.KEY_CLUSTER, EksKinds.KEY_SETTINGS)
        .flatMap(key -> clusterParts.part(key).stream())
        .flatMap(part -> EksVersion.parse(part.attribute(EksParams.VERSION)).stream())
        .reduce((one, other) -> one.isBefore(other) ? other : one);
  }

  public DesiredParts desired(EksWorkers workers, Instant now) {
    DesiredParts ofNetwork =
        new ClusterParts(network, cluster.getMeta().getName(), 0, known).desired();
    List<PartSpec> specs = new ArrayList<>(ofNetwork.parts());
    PartSpec role =
        EksRole.CONTROL_PLANE.part(
            spec.roleName, spec.roleAdditionalPolicies, tagsOf(EksKinds.KEY_OWN_ROLE), known);
    specs.add(role);
    List<String> subnets =
        specs.stream()
            .filter(part -> part.kind().equals(PartKinds.SUBNET))
            .filter(part ->
                PoolParams.read(part.parameters(), Params.Subnet.class)
                    .filter(subnet -> Regions.isEdgeZone(subnet.zone()))
                    .isEmpty())
            .map(PartSpec::key)
            .filter(key ->
                !isTrue(spec.restrictPrivateSubnets) || key.startsWith(PartKinds.subnet(false, "")))
            .sorted()
            .toList();
    Optional<PartState> made =
        known
            .part(EksKinds.KEY_CLUSTER)
            .filter(part -> !part.attribute(EksParams.ENDPOINT).isEmpty());
    if (ofNetwork.complete() || !subnets.isEmpty()) {
      specs.add(EksRole.assumedBy(eksCluster(subnets), role));
    }
    if (made.isEmpty()) {
      return DesiredParts.soFar(specs);
    }
    specs.add(
        PartSpec.of(EksKinds.KEY_SETTINGS, EksKinds.SETTINGS, settings())
            .dependsOn(EksKinds.KEY_CLUSTER)
            .watched());
    specs.add(
        kubeconfig(
            EksKinds.KEY_KUBECONFIG,
            made.get(),
            null,
            KubeconfigRenewal.current(known, now, TOKEN_LIFE)));
    specs.add(
        kubeconfig(
            EksKinds.KEY_USER_KUBECONFIG,
            made.get(),
            Objects.requireNonNullElse(spec.tokenMethod, "iam-authenticator"),
            0));
    orNone(spec.addons).forEach(addon -> specs.add(addon(addon)));
    orNone(spec.accessEntries).stream()
        .filter(entry -> !mustBeReplaced(entry, workers))
        .forEach(entry -> specs.add(accessEntry(entry)));
    workers
        .keepEntries(known, orNone(spec.accessEntries))
        .forEach(entry -> specs.add(accessEntry(entry)));
    orNone(spec.podIdentityAssociations).forEach(one -> specs.add(podIdentity(one)));
    List<String> leaving = workers.findLeaving(known);
    workers.profiles().forEach(profile -> specs.add(nodeRole(profile, leaving)));
    workload(workers).ifPresent(specs::add);
    identityProvider().ifPresent(specs::add);
    if (isTrue(spec.associateOIDCProvider)) {
      specs.add(
          PartSpec.of(
              EksKinds.KEY_OIDC_PROVIDER,
              EksKinds.OIDC_PROVIDER,
              new EksParams.OidcProvider(
                  made.get().attribute(EksParams.ISSUER), tagsOf(EksKinds.KEY_OIDC_PROVIDER))));
    }
    return new DesiredParts(specs, ofNetwork.complete());
  }

  private PartSpec eksCluster(List<String> subnets) {
    String group = PartKinds.group(SecurityRules.EKS_NODE);
    boolean ipv6 =
        spec.network != null && spec.network.vpc != null && spec.network.vpc.ipv6 != null;
    EksParams.Cluster wanted =
        new EksParams.Cluster(
            spec.eksClusterName,
            subnets,
            group,
            ipv6,
            ipv6
                ? null
                : cluster.getServiceCidrs().stream()
                    .filter(range -> !range.contains(":"))
                    .findFirst()
                    .orElse(null),
            !Boolean.FALSE.equals(spec.bootstrapSelfManagedAddons),
            spec.accessConfig == null
                || !Boolean.FALSE.equals(spec.accessConfig.bootstrapClusterCreatorAdminPermissions),
            settings(),
            tagsOf(EksKinds.KEY_CLUSTER));
    PartSpec part =
        PartSpec.of(EksKinds.KEY_CLUSTER, EksKinds.CLUSTER, wanted)
            .dependsOn(subnets.toArray(String[]::new))
            .dependsOn(group)
            .watched();
    // A second cluster would have another endpoint and CA, and none of the first one's objects.
    return network.getStatus().ready ? part.irreplaceable() : part;
  }

  private EksParams.Settings settings() {
    var access =
        Objects.requireNonNullElseGet(
            spec.endpointAccess, AWSManagedControlPlaneSpec.EndpointAccess::new);
    boolean open = !Boolean.FALSE.equals(access.publicAccess);
    return new EksParams.Settings(
        EksVersion.parse(spec.version).map(EksVersion::toString).orElse(null),
        open,
        isTrue(access.privateAccess),
        open ? orNone(access.publicCIDRs).stream().sorted().toList() : List.of(),
        spec.logging == null ? null : logs(spec.logging),
        spec.encryptionConfig == null ? null : spec.encryptionConfig.provider,
        mode(),
        spec.upgradePolicy == null ? null : spec.upgradePolicy.toUpperCase(Locale.ROOT),
        tier());
  }

  /** A tier that has left the spec returns to standard. One that was never declared stays. */
  private String tier() {
    if (spec.controlPlaneScalingConfig != null) {
      return Objects.requireNonNullElse(spec.controlPlaneScalingConfig.tier, STANDARD_TIER);
    }
    return Stream.concat(
                applied(EksKinds.KEY_SETTINGS, EksParams.Settings.class).stream(),
                applied(EksKinds.KEY_CLUSTER, EksParams.Cluster.class).stream()
                    .map(EksParams.Cluster::settings))
            .anyMatch(earlier -> earlier.tier() != null)
        ? STANDARD_TIER
        : null;
  }

  private String mode() {
    return Optional.ofNullable(spec.accessConfig)
        .map(config -> config.authenticationMode)
        .map(mode -> mode.toUpperCase(Locale.ROOT))
        .orElse(CONFIG_MAP);
  }

  private static List<String> logs(AWSManagedControlPlaneSpec.Logging logging) {
    return Map.of(
            "api",
            isTrue(logging.apiServer),
            "audit",
            isTrue(logging.audit),
            "authenticator",
            isTrue(logging.authenticator),
            "controllerManager",
            isTrue(logging.controllerManager),
            "scheduler",
            isTrue(logging.scheduler))
        .entrySet()
        .stream()
        .filter(Map.Entry::getValue)
        .map(Map.Entry::getKey)
        .sorted()
        .toList();
  }

  /** It depends on no other part, so that no update of the cluster delays a new token. */
  private PartSpec kubeconfig(String key, PartState eks, String program, long renewal) {
    return PartSpec.of(
        key,
        EksKinds.KUBECONFIG,
        new EksParams.Kubeconfig(
            cluster.getMeta().getName() + "-" + key,
            spec.eksClusterName,
            eks.attribute(EksParams.ENDPOINT),
            eks.attribute(EksParams.AUTHORITY),
            program,
            renewal));
  }

  private static String addonKey(String name) {
    return "addon-" + name;
  }

  private PartSpec addon(AWSManagedControlPlaneSpec.Addon addon) {
    String key = addonKey(addon.name);
    boolean roleRemoved =
        addon.serviceAccountRoleARN == null
            && applied(key, EksParams.Addon.class)
                .filter(old -> old.roleRemoved() || old.declared().serviceAccountRoleARN != null)
                .isPresent();
    return PartSpec.of(key, EksKinds.ADDON, new EksParams.Addon(addon, tagsOf(key), roleRemoved))
        .dependsOn(EksKinds.KEY_CLUSTER)
        .watched();
  }

  private <P> Optional<P> applied(String key, Class<P> type) {
    return known
        .part(key)
        .filter(PartState::exists)
        .flatMap(part -> PoolParams.read(part.parameters(), type));
  }

  private static String entryKey(AWSManagedControlPlaneSpec.AccessEntry entry) {
    return "access-entry-" + ChildNames.suffix(10, entry.principalARN, "");
  }

  /**
   * EKS neither changes the type of an entry nor removes its username, so such an entry is left out
   * until it is gone. That of workers stays, or their Nodes would lose access.
   */
  private boolean mustBeReplaced(AWSManagedControlPlaneSpec.AccessEntry entry, EksWorkers workers) {
    return applied(entryKey(entry), EksParams.AccessEntry.class)
            .map(EksParams.AccessEntry::declared)
            .filter(old ->
                !Objects.equals(old.type, entry.type)
                    || (old.username != null && entry.username == null))
            .isPresent()
        && !workers.haveRole(known, entry.principalARN);
  }

  /** The settings come first, because they switch the authentication mode. */
  private PartSpec accessEntry(AWSManagedControlPlaneSpec.AccessEntry entry) {
    String key = entryKey(entry);
    return PartSpec.of(key, EksKinds.ACCESS_ENTRY, new EksParams.AccessEntry(entry, tagsOf(key)))
        .dependsOn(EksKinds.KEY_CLUSTER)
        .after(EksKinds.KEY_SETTINGS);
  }

  private PartSpec podIdentity(AWSManagedControlPlaneSpec.PodIdentityAssociation declared) {
    String key =
        "pod-identity-"
            + ChildNames.suffix(10, declared.serviceAccountNamespace, declared.serviceAccountName);
    EksParams.PodIdentity wanted =
        new EksParams.PodIdentity(
            declared.serviceAccountNamespace,
            declared.serviceAccountName,
            declared.roleARN,
            Objects.toString(declared.targetRoleARN, ""),
            tagsOf(key));
    return PartSpec.of(key, EksKinds.POD_IDENTITY, wanted)
        .dependsOn(EksKinds.KEY_CLUSTER)
        .watched();
  }

  private PartSpec nodeRole(String profile, List<String> leaving) {
    String key = "node-role-" + ChildNames.suffix(10, profile, "");
    return PartSpec.of(
            key,
            EksKinds.NODE_ROLE,
            new EksParams.NodeRole(profile, !mode().equals(CONFIG_MAP), tagsOf(key), leaving))
        .dependsOn(EksKinds.KEY_CLUSTER)
        .after(EksKinds.KEY_KUBECONFIG)
        .watched();
  }

  /**
   * EKS takes one issuer and cannot change it. So changed settings are another part, which waits
   * until the former one is gone.
   */
  private Optional<PartSpec> identityProvider() {
    var declared = spec.oidcIdentityProviderConfig;
    if (declared == null || declared.issuerUrl == null || declared.issuerUrl.isEmpty()) {
      return Optional.empty();
    }
    String settings =
        Stream.of(
                declared.identityProviderConfigName,
                declared.issuerUrl,
                declared.clientId,
                declared.usernameClaim,
                declared.usernamePrefix,
                declared.groupsClaim,
                declared.groupsPrefix)
            .map(text -> Objects.toString(text, ""))
            .collect(Collectors.joining("\n"));
    Map<String, String> claims =
        new TreeMap<>(Objects.requireNonNullElse(declared.requiredClaims, Map.of()));
    String key =
        "identity-provider-"
            + ChildNames.suffix(10, settings, Mapper.valueToTree(claims).toString());
    if (known
        .ofKind(EksKinds.IDENTITY_PROVIDER)
        .anyMatch(part -> part.exists() && !part.key().equals(key))) {
      return Optional.empty();
    }
    Map<String, String> all = tagsOf(key);
    Objects.requireNonNullElse(declared.tags, Map.<String, String>of())
        .forEach((name, value) ->
            all.merge(name, value, (own, given) -> AwsTags.isOfProvider(name) ? own : given));
    return Optional.of(
        PartSpec.of(key, EksKinds.IDENTITY_PROVIDER, new EksParams.IdentityProvider(declared, all))
            .dependsOn(EksKinds.KEY_CLUSTER)
            .after(EksKinds.KEY_SETTINGS)
            .watched());
  }

  /** The part stays once it exists, so that it removes mappings that are no longer declared. */
  private Optional<PartSpec> workload(EksWorkers workers) {
    var cni = Objects.requireNonNullElseGet(spec.vpcCni, AWSManagedControlPlaneSpec.VpcCni::new);
    Optional<String> cniVersion =
        orNone(spec.addons).stream()
            .filter(addon -> addon.name.equals("vpc-cni"))
            .map(addon -> addon.version)
            .findFirst();
    EksParams.Workload wanted =
        new EksParams.Workload(
            workers.keepMappings(known, spec.iamAuthenticatorConfig),
            orNone(cni.env),
            cniVersion.orElse(null),
            isTrue(cni.disable),
            spec.kubeProxy != null && isTrue(spec.kubeProxy.disable));
    boolean needed =
        wanted.mappings() != null
            || !wanted.cniEnvironment().isEmpty()
            || wanted.withoutCni()
            || wanted.withoutProxy()
            || known.part(EksKinds.KEY_WORKLOAD).isPresent();
    PartSpec part =
        PartSpec.of(EksKinds.KEY_WORKLOAD, EksKinds.WORKLOAD, wanted)
            .dependsOn(EksKinds.KEY_CLUSTER)
            .after(EksKinds.KEY_KUBECONFIG);
    return Optional.of(cniVersion.isPresent() ? part.after(addonKey("vpc-cni")) : part)
        .filter(_ -> needed);
  }

  private Map<String, String> tagsOf(String key) {
    return tags.of(key, "common", spec.eksClusterName, tags.kubernetesCluster());
  }

  private static boolean isTrue(Boolean flag) {
    return Boolean.TRUE.equals(flag);
  }

  private static <T> List<T> orNone(List<T> list) {
    return list == null ? List.of() : list;
  }
}
