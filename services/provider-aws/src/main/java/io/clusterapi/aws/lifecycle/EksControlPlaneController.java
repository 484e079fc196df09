package io.clusterapi.aws.lifecycle;

import io.clusterapi.aws.planning.EksKinds;
import io.clusterapi.aws.planning.EksNetwork;
import io.clusterapi.aws.planning.EksParts;
import io.clusterapi.aws.planning.EksWorkers;
import io.clusterapi.aws.planning.cleanup.ServiceCleanup;
import io.clusterapi.events.ClusterDesired;
import io.clusterapi.loop.plan.ClusterSnapshot;
import io.clusterapi.loop.plan.Index;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.infrastructure.aws.AWSFargateProfile;
import io.clusterapi.model.infrastructure.aws.AWSMachine;
import io.clusterapi.model.infrastructure.aws.AWSMachinePool;
import io.clusterapi.model.infrastructure.aws.AWSManagedControlPlane;
import io.clusterapi.model.infrastructure.aws.AWSManagedMachinePool;
import io.clusterapi.model.infrastructure.aws.EksVersion;
import io.clusterapi.model.infrastructure.aws.NodeadmConfig;
import io.clusterapi.provider.lifecycle.InfraClusterController.Refusal;
import io.clusterapi.provider.lifecycle.TemplateCapacities;
import io.clusterapi.provider.managed.ManagedControlPlaneController;
import io.clusterapi.provider.managed.ManagedKind;
import io.clusterapi.provider.part.Account;
import io.clusterapi.provider.part.DesiredParts;
import io.clusterapi.provider.part.PartPlan;
import io.clusterapi.provider.part.PartState;
import io.clusterapi.provider.part.Parts;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Builds and removes an EKS cluster with its network. */
public final class EksControlPlaneController
    extends ManagedControlPlaneController<AWSManagedControlPlane> {
  static final ManagedKind<AWSManagedControlPlane> KIND =
      new ManagedKind<>(
          AWSManagedControlPlane.class, EksReporting.CONTROL_PLANE, EksReporting.UPDATING);

  private static final Index<AWSMachine, String> BY_PROFILE =
      Index.of(
          AWSMachine.class,
          host -> host.getSpec() == null ? null : host.getSpec().iamInstanceProfile);

  private final AwsClusterController networks = new AwsClusterController();

  public EksControlPlaneController() {
    super(KIND);
  }

  @Override
  protected Optional<String> denial(
      AWSManagedControlPlane plane, Parts parts, ClusterSnapshot snapshot) {
    return PrincipalUsage.denial(new EksNetwork(plane), parts, snapshot);
  }

  @Override
  protected String finalizer() {
    return "awsmanagedcontrolplane.controlplane.cluster.x-k8s.io";
  }

  @Override
  protected Class<? extends HasMetadata> machineType() {
    return AWSMachine.class;
  }

  @Override
  protected List<Class<? extends HasMetadata>> poolTypes() {
    return List.of(AWSMachinePool.class, AWSManagedMachinePool.class, AWSFargateProfile.class);
  }

  @Override
  protected String nameInCloud(AWSManagedControlPlane plane, ClusterSnapshot snapshot) {
    return plane.getSpec().eksClusterName;
  }

  @Override
  protected Account account(AWSManagedControlPlane plane, ClusterSnapshot snapshot) {
    return AwsClusterController.accountOf(new EksNetwork(plane));
  }

  @Override
  protected Optional<Refusal> refusal(
      AWSManagedControlPlane plane, Parts parts, ClusterSnapshot snapshot) {
    return networks.refusal(new EksNetwork(plane), parts, snapshot);
  }

  @Override
  protected DesiredParts desiredAt(
      String version,
      AWSManagedControlPlane plane,
      ClusterDesired cluster,
      Parts parts,
      ClusterSnapshot snapshot) {
    Set<String> profiles =
        Stream.concat(
                snapshot.groups(BY_PROFILE).keySet().stream(),
                snapshot.all(AWSMachinePool.class).stream()
                    .map(pool -> pool.getSpec().awsLaunchTemplate.iamInstanceProfile))
            .filter(profile -> profile != null && !profile.isEmpty())
            .collect(Collectors.toSet());
    List<Parts> members =
        Stream.<HasMetadata>concat(
                snapshot.all(AWSManagedMachinePool.class).stream(),
                snapshot.all(AWSFargateProfile.class).stream())
            .flatMap(member -> snapshot.memory(member, Parts.class).stream())
            .toList();
    AWSManagedControlPlane permitted = plane;
    if (!Objects.equals(version, plane.getSpec().version)) {
      permitted = Mapper.copy(plane, AWSManagedControlPlane.class);
      permitted.getSpec().version = version;
    }
    return new EksParts(permitted, cluster, parts)
        .desired(new EksWorkers(profiles, members), snapshot.now());
  }

  @Override
  protected Optional<String> runningVersion(Parts parts) {
    return EksParts.runningVersion(parts).map(EksVersion::toString);
  }

  @Override
  protected Optional<TemplateCapacities<?>> capacities(AWSManagedControlPlane plane) {
    return networks.capacities(new EksNetwork(plane));
  }

  /** EKS deletes add-ons, access entries and Pod Identity associations with the cluster. */
  @Override
  protected Optional<String> whole(AWSManagedControlPlane plane, Parts parts) {
    return parts.part(EksKinds.KEY_CLUSTER).map(PartState::key);
  }

  @Override
  protected void reportParts(
      AWSManagedControlPlane plane,
      ClusterDesired cluster,
      PartPlan plan,
      ClusterSnapshot snapshot) {
    new EksReporting(plane, snapshot.now()).report(plan.parts(), snapshot.cluster());
  }

  @Override
  protected Optional<String> resourcesCondition() {
    return networks.resourcesCondition();
  }

  @Override
  protected Optional<String> credentialsCondition() {
    return Optional.of(AwsConditions.CREDENTIALS);
  }

  @Override
  protected void reportRefusal(
      AWSManagedControlPlane plane, Refusal refusal, ClusterSnapshot snapshot) {
    new EksReporting(plane, snapshot.now())
        .reportAsNetwork(reporting ->
            reporting.refused(refusal.condition(), refusal.reason(), refusal.message()));
  }

  @Override
  protected void reportRemoval(
      AWSManagedControlPlane plane, String waitingFor, ClusterSnapshot snapshot) {
    new EksReporting(plane, snapshot.now())
        .reportAsNetwork(reporting -> reporting.removing(waitingFor, !waitingFor.isEmpty()));
  }

  @Override
  protected void reportAwaitedMachines(
      AWSManagedControlPlane plane, String message, ClusterSnapshot snapshot) {
    new EksReporting(plane, snapshot.now())
        .reportAsNetwork(reporting -> reporting.removing(message, false));
  }

  @Override
  public boolean isAffectedBy(AWSManagedControlPlane plane, Object change) {
    return !(change instanceof NodeadmConfig) && super.isAffectedBy(plane, change);
  }

  @Override
  protected boolean isMain(PartState part) {
    return part.key().equals(EksKinds.KEY_CLUSTER);
  }

  @Override
  protected Parts withoutKept(AWSManagedControlPlane plane, Parts parts, ClusterSnapshot snapshot) {
    return ServiceCleanup.addTo(parts, plane);
  }
}
