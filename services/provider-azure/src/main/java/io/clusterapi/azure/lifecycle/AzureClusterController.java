package io.clusterapi.azure.lifecycle;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.azure.planning.ArmType;
import io.clusterapi.azure.planning.CloudConfig;
import io.clusterapi.azure.planning.ClusterParts;
import io.clusterapi.azure.planning.PartKeys;
import io.clusterapi.azure.planning.Place;
import io.clusterapi.azure.planning.PoolParts;
import io.clusterapi.azure.planning.Volumes;
import io.clusterapi.events.ClusterDesired;
import io.clusterapi.events.MachineDesired;
import io.clusterapi.loop.plan.ClusterSnapshot;
import io.clusterapi.loop.plan.Index;
import io.clusterapi.model.infrastructure.azure.AzureCluster;
import io.clusterapi.model.infrastructure.azure.AzureClusterIdentity;
import io.clusterapi.model.infrastructure.azure.AzureMachine;
import io.clusterapi.model.infrastructure.azure.AzureMachinePool;
import io.clusterapi.model.infrastructure.azure.AzureMachineTemplate;
import io.clusterapi.provider.lifecycle.InfraClusterController;
import io.clusterapi.provider.lifecycle.InfraContract;
import io.clusterapi.provider.lifecycle.Marks;
import io.clusterapi.provider.lifecycle.TemplateCapacities;
import io.clusterapi.provider.part.Account;
import io.clusterapi.provider.part.DesiredParts;
import io.clusterapi.provider.part.PartPlan;
import io.clusterapi.provider.part.PartState;
import io.clusterapi.provider.part.Parts;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Builds and removes the resource group, network and load balancer of a cluster. */
public final class AzureClusterController extends InfraClusterController<AzureCluster> {
  public static final String FINALIZER = "azurecluster.infrastructure.cluster.x-k8s.io";

  /**
   * Annotation of a Machine that names the template of its AzureMachine as {@code Kind.group/name}.
   */
  private static final String TEMPLATE = "machine.cluster.x-k8s.io/infrastructure-template";

  /** By the name of their template. */
  private static final Index<AzureMachine, String> HOSTS =
      Index.of(
          AzureMachine.class,
          host ->
              host.getSpec() == null
                  ? null
                  : Marks.annotation(host, Marks.CLONED_FROM_NAME).orElse(null));

  /** By the name of their host's template. */
  private static final Index<MachineDesired, String> MACHINES =
      Index.of(
          MachineDesired.class,
          machine -> {
            String template = machine.getMeta().getAnnotations().getOrDefault(TEMPLATE, "");
            return template.substring(template.indexOf('/') + 1);
          });

  @Override
  public Class<AzureCluster> type() {
    return AzureCluster.class;
  }

  @Override
  protected String finalizer() {
    return FINALIZER;
  }

  @Override
  protected Class<? extends HasMetadata> machineType() {
    return AzureMachine.class;
  }

  @Override
  protected List<Class<? extends HasMetadata>> poolTypes() {
    return List.of(AzureMachinePool.class);
  }

  @Override
  protected Account account(AzureCluster object, ClusterSnapshot snapshot) {
    return accountOf(object);
  }

  static Account accountOf(AzureCluster object) {
    String environment = object.getSpec().azureEnvironment;
    return new Account(
        (environment == null ? "AzurePublicCloud" : environment)
            + "/"
            + object.getSpec().subscriptionID,
        Identities.path(object));
  }

  @Override
  protected Optional<Refusal> refusal(AzureCluster object, Parts parts, ClusterSnapshot snapshot) {
    return Unsupported.in(object.getSpec()).or(() -> Identities.refusal(object, snapshot));
  }

  @Override
  protected Optional<String> denial(AzureCluster cluster, Parts parts, ClusterSnapshot snapshot) {
    return Identities.denial(cluster, snapshot);
  }

  @Override
  protected DesiredParts desired(
      AzureCluster object, ClusterDesired cluster, Parts parts, ClusterSnapshot snapshot) {
    return desired(object, cluster, parts, configs(object, parts, snapshot));
  }

  private static DesiredParts desired(
      AzureCluster object, ClusterDesired cluster, Parts parts, Map<String, ObjectNode> configs) {
    return new ClusterParts(object, cluster.getMeta().getName(), port(cluster), parts)
        .desired(configs);
  }

  /** The azure.json for every pool, and every template that machines of this cluster use. */
  private static Map<String, ObjectNode> configs(
      AzureCluster object, Parts parts, ClusterSnapshot snapshot) {
    Optional<AzureClusterIdentity> identity = Identities.find(object, snapshot);
    Map<String, ObjectNode> configs = new TreeMap<>();
    snapshot
        .groups(HOSTS)
        .forEach((template, hosts) ->
            configs.put(
                template, CloudConfig.of(object, identity, hosts.getFirst().getSpec(), parts)));
    for (AzureMachineTemplate template : templates(snapshot)) {
      configs.putIfAbsent(
          template.getMetadata().getName(),
          CloudConfig.of(object, identity, template.getSpec().template.spec, parts));
    }
    for (AzureMachinePool pool : snapshot.all(AzureMachinePool.class)) {
      configs.putIfAbsent(
          pool.getMetadata().getName(),
          CloudConfig.of(object, identity, PoolParts.asMachine(pool.getSpec()), parts));
    }
    return configs;
  }

  /**
   * The templates that the Cluster owns or its Machines name. The bootstrap data of a template's
   * first machine waits for azure.json, and the template has no owner before that machine exists.
   * The template's name does not help: those of a cluster demo-2 begin like those of demo.
   */
  private static List<AzureMachineTemplate> templates(ClusterSnapshot snapshot) {
    Set<String> wanted = snapshot.groups(MACHINES).keySet();
    return Stream.concat(
            snapshot.all(AzureMachineTemplate.class).stream(),
            snapshot.shared(AzureMachineTemplate.class).stream())
        .filter(template -> !Marks.deleting(template))
        .filter(template ->
            wanted.contains(template.getMetadata().getName())
                || Marks.owner(template, "Cluster")
                    .map(owner -> owner.getName().equals(snapshot.cluster()))
                    .orElse(false))
        .toList();
  }

  // The resource group also contains the load balancers of Services, whose addresses are in the
  // subnets. Subnets of a network in another group keep resources of this group in use.
  @Override
  protected Optional<String> whole(AzureCluster object, Parts parts) {
    Place place = new Place(object);
    return parts
        .part(PartKeys.KEY_GROUP)
        .filter(group -> group.attribute("managed").equals("true"))
        .filter(_ -> place.networkGroup().equalsIgnoreCase(place.group()))
        .map(PartState::key);
  }

  @Override
  protected Parts withoutKept(AzureCluster object, Parts parts, ClusterSnapshot snapshot) {
    return Volumes.addConsent(parts, ArmType.GROUP.part(), object);
  }

  @Override
  protected Optional<TemplateCapacities<?>> capacities(AzureCluster object) {
    return Optional.of(AzureCapacities.of(object));
  }

  private static int port(ClusterDesired cluster) {
    return cluster.getApiServerPort() == null
        ? InfraContract.DEFAULT_PORT
        : cluster.getApiServerPort();
  }

  @Override
  protected void report(
      AzureCluster object, ClusterDesired cluster, PartPlan plan, ClusterSnapshot snapshot) {
    new ClusterReporting(object, plan.parts(), snapshot.now())
        .report(cluster.getMeta().getName(), port(cluster));
  }

  @Override
  protected Optional<String> resourcesCondition() {
    return Optional.of(AzureConditions.NETWORK);
  }

  @Override
  protected void reportRefusal(AzureCluster object, Refusal refusal, ClusterSnapshot snapshot) {
    new ClusterReporting(object, Parts.NONE, snapshot.now())
        .refused(refusal.condition(), refusal.reason(), refusal.message());
  }

  @Override
  protected void reportRemoval(AzureCluster object, String waitingFor, ClusterSnapshot snapshot) {
    new ClusterReporting(object, Parts.NONE, snapshot.now())
        .removing(waitingFor, !waitingFor.isEmpty());
  }

  @Override
  protected void reportAwaitedMachines(
      AzureCluster object, String message, ClusterSnapshot snapshot) {
    new ClusterReporting(object, Parts.NONE, snapshot.now()).removing(message, false);
  }

  // A new machine's bootstrap data waits for the azure.json of its template.
  @Override
  public boolean isAffectedBy(AzureCluster object, Object change) {
    return super.isAffectedBy(object, change)
        || (change instanceof MachineDesired machine && machine.getDataSecretName().isEmpty())
        || (change instanceof AzureMachine machine && !InfraContract.isMachineProvisioned(machine))
        || change instanceof AzureClusterIdentity;
  }

  /** The Secrets with azure.json are not in Azure, and follow any edit. */
  @Override
  protected boolean isMain(PartState part) {
    return !part.kind().equals(PartKeys.CONFIG);
  }
}
