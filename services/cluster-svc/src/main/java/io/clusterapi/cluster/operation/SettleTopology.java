package io.clusterapi.cluster.operation;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.cluster.planning.state.Clusters;
import io.clusterapi.cluster.planning.topology.TopologyStep;
import io.clusterapi.http.ServiceClient;
import io.clusterapi.loop.move.HeldTopologies;
import io.clusterapi.loop.operation.OperationFailure;
import io.clusterapi.model.Groups;
import io.clusterapi.model.Kinds;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.core.Cluster;
import io.clusterapi.model.core.ClusterClass;
import io.clusterapi.model.core.Machine;
import io.clusterapi.model.move.ClusterName;
import io.clusterapi.model.move.Difference;
import io.clusterapi.model.redaction.TextRedaction;
import io.clusterapi.topology.plan.TemplateKey;
import io.clusterapi.topology.plan.TopologyCatchUp;
import io.clusterapi.topology.plan.TopologyFailure;
import io.clusterapi.topology.plan.TopologyPlan;
import io.smallrye.mutiny.TimeoutException;
import io.smallrye.mutiny.Uni;
import jakarta.enterprise.context.ApplicationScoped;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Applies the topology of a held Cluster, so that its groups do not act on the backup's replicas
 * and versions when they are released. Deletions wait for the release, since nobody can undo them.
 */
@ApplicationScoped
class SettleTopology implements HeldTopologies {
  private static final Duration STEP = Duration.ofSeconds(60);

  /** Each step raises a control plane by one minor version. */
  private static final int MOST_STEPS = 10;

  private final ApplyTopology topology;
  private final ExtendedPlanning planning;
  private final ServiceClient objects;

  SettleTopology(ApplyTopology topology, ExtendedPlanning planning, ServiceClient services) {
    this.topology = topology;
    this.planning = planning;
    this.objects = services.as("system:capi:topology");
  }

  @Override
  public List<Difference> settle(ClusterName name) {
    Optional<Cluster> found =
        get(topology.findOwn(Cluster.class, name.namespace(), name.name()))
            .filter(cluster -> cluster.getSpec().topology != null)
            .filter(cluster -> cluster.getSpec().controlPlaneRef != null)
            .filter(cluster -> !cluster.isMarkedForDeletion());
    if (found.isEmpty()) {
      return List.of();
    }
    if (Clusters.isPaused(found.get())) {
      return notApplied("the Cluster is paused");
    }
    try {
      ClusterClass clusterClass = get(topology.readClass(found.get()));
      return TopologyStep.isHeldBack(clusterClass)
          ? notApplied(
              "the Cluster's ClusterClass is paused, and has changes that are not in effect yet")
          : apply(found.get(), clusterClass);
    } catch (TopologyFailure | OperationFailure | ServiceClient.Failure failure) {
      return notApplied(TextRedaction.redact(String.valueOf(failure.getMessage())));
    } catch (TimeoutException _) {
      return notApplied("a service of the management plane does not respond");
    }
  }

  private List<Difference> apply(Cluster cluster, ClusterClass clusterClass) {
    String namespace = cluster.getMetadata().getNamespace();
    Map<TemplateKey, ObjectNode> templates =
        get(topology.readTemplates(cluster, clusterClass.getSpec()));
    List<ObjectNode> inputs = new ArrayList<>(templates.values());
    inputs.addAll(0, List.of(Mapper.toTree(cluster), Mapper.toTree(clusterClass)));
    Cluster undeferred = TopologyCatchUp.withoutDeferrals(cluster);
    for (int step = 0; step < MOST_STEPS; step++) {
      TopologyCatchUp catchUp = read(undeferred, clusterClass, templates);
      get(topology.checkWriters(catchUp.plan(), inputs, catchUp.stored()));
      get(topology.applyPlan(catchUp.plan(), namespace, List.of()));
      if (!catchUp.advances()) {
        break;
      }
    }
    List<ObjectNode> stored = get(topology.readStoredObjects(cluster, clusterClass.getSpec()));
    TopologyPlan next = get(topology.decide(cluster, clusterClass, templates, stored)).plan();
    get(
        topology.applyPlan(
            new TopologyPlan(next.apply(), List.of(), next.upgrade(), true, next.sources()),
            namespace,
            List.of()));
    return read(cluster, clusterClass, templates).findLosses().stream()
        .map(SettleTopology::describe)
        .toList();
  }

  private TopologyCatchUp read(
      Cluster cluster, ClusterClass clusterClass, Map<TemplateKey, ObjectNode> templates) {
    List<ObjectNode> stored = get(topology.readStoredObjects(cluster, clusterClass.getSpec()));
    return new TopologyCatchUp(
        get(planning.planFinalState(cluster, clusterClass, templates, stored)),
        stored,
        get(
            objects.list(
                Kinds.of(Machine.class),
                cluster.getMetadata().getNamespace(),
                Groups.CLUSTER_NAME_LABEL + "=" + cluster.getMetadata().getName())));
  }

  private static Difference describe(TopologyCatchUp.Loss loss) {
    return new Difference(
        Difference.Type.PENDING,
        "%s would %s Machine %s (%s)"
            .formatted(
                loss.group(),
                loss.replaced() ? "replace" : "delete",
                loss.machine(),
                loss.reason()));
  }

  private static List<Difference> notApplied(String why) {
    return List.of(
        new Difference(Difference.Type.UNCHECKED, "its topology cannot be applied: " + why));
  }

  private static <T> T get(Uni<T> answer) {
    return answer.await().atMost(STEP);
  }
}
