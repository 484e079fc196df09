package io.clusterapi.aws.lifecycle;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.aws.planning.EksKinds;
import io.clusterapi.aws.planning.EksNetwork;
import io.clusterapi.aws.planning.EksParams;
import io.clusterapi.aws.planning.EksParts;
import io.clusterapi.aws.planning.PartKinds;
import io.clusterapi.aws.planning.PoolParams;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.core.V1Beta1Condition;
import io.clusterapi.model.infrastructure.aws.AWSClusterSpec;
import io.clusterapi.model.infrastructure.aws.AWSClusterStatus;
import io.clusterapi.model.infrastructure.aws.AWSManagedControlPlane;
import io.clusterapi.model.infrastructure.aws.AWSManagedControlPlaneStatus;
import io.clusterapi.model.infrastructure.aws.AWSManagedControlPlaneStatus.AddonIssue;
import io.clusterapi.model.infrastructure.aws.AWSManagedControlPlaneStatus.AddonState;
import io.clusterapi.model.infrastructure.aws.AWSManagedControlPlaneStatus.OIDCProvider;
import io.clusterapi.model.infrastructure.aws.EksVersion;
import io.clusterapi.provider.lifecycle.V1Beta1Conditions;
import io.clusterapi.provider.lifecycle.V1Beta1Conditions.Severity;
import io.clusterapi.provider.managed.ManagedKind;
import io.clusterapi.provider.part.PartPlan;
import io.clusterapi.provider.part.PartState;
import io.clusterapi.provider.part.Parts;
import java.net.URI;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Writes the state of the parts into an AWSManagedControlPlane. */
final class EksReporting {
  static final String CONTROL_PLANE = "EKSControlPlaneReady";
  static final String UPDATING = "EKSControlPlaneUpdating";
  private static final String POD_IDENTITY = "EKSPodIdentityAssociationConfigured";
  private static final int HTTPS = 443;

  /** A condition that shows the parts of some kinds. */
  private record Step(String condition, String awaited, List<String> kinds) {}

  private static final List<Step> STEPS =
      List.of(
          new Step(
              "IAMControlPlaneRolesReady",
              "the IAM role",
              List.of(EksKinds.ROLE, EksKinds.OWN_ROLE)),
          new Step(
              CONTROL_PLANE, "the EKS cluster", List.of(EksKinds.CLUSTER, EksKinds.KUBECONFIG)),
          new Step(
              "EKSSettingsApplied", "an update of the EKS cluster", List.of(EksKinds.SETTINGS)),
          new Step("EKSAddonsConfigured", "add-ons", List.of(EksKinds.ADDON)),
          new Step(POD_IDENTITY, "Pod Identity associations", List.of(EksKinds.POD_IDENTITY)),
          new Step(
              "IAMAuthenticatorConfigured",
              "cluster access permissions",
              List.of(
                  EksKinds.ACCESS_ENTRY,
                  EksKinds.NODE_ROLE,
                  EksKinds.WORKLOAD,
                  EksKinds.IDENTITY_PROVIDER,
                  EksKinds.OIDC_PROVIDER)));

  private static final Set<String> KINDS =
      STEPS.stream().flatMap(step -> step.kinds().stream()).collect(Collectors.toSet());
  private static final List<String> COUNTED =
      Stream.concat(AwsConditions.STEPS.stream(), STEPS.stream().map(Step::condition)).toList();
  private static final List<String> SUMMED =
      Stream.concat(Stream.of(AwsConditions.PRINCIPAL, AwsConditions.CREDENTIALS), COUNTED.stream())
          .toList();

  private final AWSManagedControlPlane plane;
  private final AWSManagedControlPlaneStatus status;
  private final EksNetwork network;
  private final Instant now;

  EksReporting(AWSManagedControlPlane plane, Instant now) {
    if (plane.getStatus() == null) {
      plane.setStatus(new AWSManagedControlPlaneStatus());
      plane.getStatus().ready = false;
      plane.getStatus().initialized = false;
    }
    this.plane = plane;
    this.status = plane.getStatus();
    this.now = now;
    this.network = new EksNetwork(plane);
    network.getStatus().conditions = status.conditions;
    network.getStatus().networkStatus = status.networkStatus;
    status.externalManagedControlPlane = true;
    status.observedGeneration = plane.getMetadata().getGeneration();
  }

  /** Sets the conditions that an AWSCluster would get. */
  void reportAsNetwork(Consumer<ClusterReporting> report) {
    report.accept(new ClusterReporting(network, Parts.NONE, now));
    status.conditions = network.getStatus().conditions;
  }

  /**
   * @param cluster name of the Cluster
   */
  void report(Parts parts, String cluster) {
    V1Beta1Conditions conditions = reportNetwork(parts, cluster);
    STEPS.forEach(step -> setStep(conditions, step, parts));
    var associations = plane.getSpec().podIdentityAssociations;
    if ((associations == null || associations.isEmpty())
        && parts.ofKind(EksKinds.POD_IDENTITY).noneMatch(PartState::exists)) {
      conditions.remove(POD_IDENTITY);
    }
    if (parts
        .part(EksKinds.KEY_SETTINGS)
        .filter(part -> !part.attribute(EksParams.UPDATE).isEmpty())
        .isPresent()) {
      conditions.isTrue(UPDATING);
    } else {
      conditions.remove(UPDATING);
    }
    status.conditions = conditions.summarize(SUMMED, COUNTED).list();
    parts.ready(EksKinds.KEY_CLUSTER).ifPresent(this::writeCluster);
    EksParts.runningVersion(parts).ifPresent(running -> status.version = describe(running));
    List<AddonState> addons =
        parts
            .ofKind(EksKinds.ADDON)
            .filter(part -> part.id() != null)
            .map(EksReporting::addon)
            .toList();
    status.addons = addons.isEmpty() ? null : addons;
    status.oidcProvider =
        parts.ready(EksKinds.KEY_OIDC_PROVIDER).map(part -> oidcProvider(part.id())).orElse(null);
    if (parts.ready(EksKinds.KEY_KUBECONFIG).isPresent()) {
      status.initialized = true;
    }
    boolean networkReady =
        parts.parts().values().stream()
                .filter(part -> !KINDS.contains(part.kind()) && part.exists())
                .allMatch(PartState::ready)
            && parts.ofKind(PartKinds.ROUTE_TABLE).allMatch(PartState::ready);
    if (networkReady && Boolean.TRUE.equals(status.initialized)) {
      status.ready = true;
      new NetworkReport(network, cluster, parts).writeFailureDomains(network.getStatus());
      status.failureDomains = network.getStatus().failureDomains;
    }
  }

  /** Returns the conditions with those of the network, and with Ready as it was. */
  private V1Beta1Conditions reportNetwork(Parts parts, String cluster) {
    new ClusterReporting(network, parts, now)
        .report(new PartPlan(parts, List.of(), false, Optional.empty()), cluster, HTTPS);
    plane.getSpec().network = network.getSpec().network;
    status.networkStatus = network.getStatus().networkStatus;
    status.bastion = network.getStatus().bastion;
    Predicate<V1Beta1Condition> summary =
        condition -> condition.type.equals(V1Beta1Conditions.READY);
    return new V1Beta1Conditions(
        Stream.concat(
                Stream.ofNullable(status.conditions).flatMap(List::stream).filter(summary),
                network.getStatus().conditions.stream().filter(summary.negate()))
            .toList(),
        now);
  }

  private static void setStep(V1Beta1Conditions conditions, Step step, Parts parts) {
    // A part that was removed on purpose stays in the list, without a message and with a later
    // incarnation.
    List<PartState> all =
        parts.parts().values().stream()
            .filter(part -> step.kinds().contains(part.kind()))
            .filter(part -> part.exists() || part.message() != null || part.incarnation() == 0)
            .toList();
    Optional<PartState> problem =
        all.stream()
            .filter(part -> part.message() != null && !"Drifted".equals(part.reason()))
            .findFirst();
    boolean begun =
        parts.ready(EksKinds.KEY_KUBECONFIG).isPresent() || step.kinds().contains(EksKinds.ROLE);
    if (problem.isPresent()) {
      PartState part = problem.get();
      conditions.isFalse(
          step.condition(),
          part.ready() ? Severity.Warning : Severity.Error,
          "EKSControlPlaneReconciliationFailed",
          part.key() + ": " + part.message());
    } else if (!begun || !all.stream().allMatch(PartState::ready)) {
      conditions.isFalse(
          step.condition(), Severity.Info, "Provisioning", "waiting for " + step.awaited());
    } else {
      conditions.isTrue(step.condition());
    }
  }

  /** As upstream, the endpoint's host has the scheme. */
  private void writeCluster(PartState eks) {
    URI url = URI.create(eks.attribute(EksParams.ENDPOINT));
    AWSClusterSpec.ControlPlaneEndpoint endpoint = new AWSClusterSpec.ControlPlaneEndpoint();
    endpoint.host = url.getScheme() + "://" + url.getHost();
    endpoint.port = url.getPort() < 0 ? HTTPS : url.getPort();
    plane.getSpec().controlPlaneEndpoint = endpoint;
    if (status.networkStatus != null && status.networkStatus.securityGroups != null) {
      AWSClusterStatus.SecurityGroup group = new AWSClusterStatus.SecurityGroup();
      group.id = eks.attribute(EksParams.SECURITY_GROUP);
      group.name = "eks-cluster-sg-" + eks.id();
      status.networkStatus.securityGroups.put("cluster", group);
      status.networkStatus.securityGroups.put("node", group);
    }
  }

  /** EKS tells no patch number. The declared one lets a topology see that its upgrade is done. */
  private String describe(EksVersion running) {
    String declared = plane.getSpec().version;
    return EksVersion.parse(declared).filter(running::equals).isPresent()
        ? ManagedKind.normalize(declared)
        : "v" + running + ".0";
  }

  private static AddonState addon(PartState part) {
    AddonState state = new AddonState();
    state.name = part.id().substring(part.id().indexOf('/') + 1);
    state.version = part.attribute(EksParams.VERSION);
    state.arn = part.attribute(EksParams.ARN);
    state.status = part.attribute(EksParams.STATUS);
    state.serviceAccountRoleARN =
        PoolParams.read(part.parameters(), EksParams.Addon.class)
            .map(applied -> applied.declared().serviceAccountRoleARN)
            .orElse(null);
    List<AddonIssue> issues =
        part.attribute(EksParams.ISSUES)
            .lines()
            .map(line -> {
              AddonIssue issue = new AddonIssue();
              issue.message = line;
              return issue;
            })
            .toList();
    state.issues = issues.isEmpty() ? null : issues;
    return state;
  }

  private static OIDCProvider oidcProvider(String arn) {
    ObjectNode policy = Mapper.json().createObjectNode().put("Version", "2012-10-17");
    ObjectNode statement =
        policy
            .putArray("Statement")
            .addObject()
            .put("Effect", "Allow")
            .put("Action", "sts:AssumeRoleWithWebIdentity");
    statement.putObject("Principal").put("Federated", arn);
    statement
        .putObject("Condition")
        .putObject("StringEquals")
        .put(
            arn.substring(arn.indexOf('/') + 1) + ":sub",
            "system:serviceaccount:${SERVICE_ACCOUNT_NAMESPACE}:${SERVICE_ACCOUNT_NAME}");
    OIDCProvider provider = new OIDCProvider();
    provider.arn = arn;
    provider.trustPolicy = policy.toString();
    return provider;
  }
}
