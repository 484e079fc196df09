package io.clusterapi.cluster.http;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.cluster.operation.TopologyThreads;
import io.clusterapi.http.ServiceClient;
import io.clusterapi.http.deletion.ProtectedHolds;
import io.clusterapi.http.protocol.ApiFailure;
import io.clusterapi.http.serving.ModelRules;
import io.clusterapi.http.serving.NamespaceQuota;
import io.clusterapi.loop.persistence.ResourceQuery;
import io.clusterapi.loop.persistence.ResourceStore;
import io.clusterapi.loop.persistence.StoredResource;
import io.clusterapi.model.Kind;
import io.clusterapi.model.Kinds;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.admission.AdmissionRefused;
import io.clusterapi.model.core.Cluster;
import io.clusterapi.model.core.ClusterClass;
import io.clusterapi.model.core.ClusterClassSpec;
import io.clusterapi.model.core.Machine;
import io.clusterapi.model.operations.MaintenanceWindow;
import io.clusterapi.model.operations.RolloutPolicy;
import io.clusterapi.model.operations.WorkloadCheck;
import io.clusterapi.model.rollout.RolloutAnnotations;
import io.clusterapi.model.schema.FieldError;
import io.clusterapi.model.schema.FieldValidation;
import io.clusterapi.topology.ClassCheck;
import io.clusterapi.topology.TopologyCheck;
import io.clusterapi.topology.extension.ClassVariables;
import io.clusterapi.topology.health.HealthExpressionRules;
import io.clusterapi.topology.health.ObjectExpression;
import io.clusterapi.topology.plan.ClassInUse;
import io.clusterapi.topology.plan.CurrentTopology;
import io.clusterapi.topology.variable.ObsoleteDefaults;
import io.smallrye.mutiny.Uni;
import jakarta.enterprise.context.ApplicationScoped;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.eclipse.microprofile.config.inject.ConfigProperty;

/**
 * Admits Clusters and ClusterClasses, which depend on each other. Variables get the defaults of the
 * class, and a class must keep the parts that its Clusters use. A Cluster may come before its
 * class.
 */
@ApplicationScoped
class TopologyAdmission extends ModelRules {
  private static final String QUOTA = "capi.quota.clusters-per-namespace";
  private static final String POLICY_QUOTA = "capi.quota.rollout-policies-per-namespace";
  private static final Duration RESTART = Duration.ofSeconds(30);
  private static final Kind POLICY = Kinds.of(RolloutPolicy.class);
  private static final Kind CLUSTER = Kinds.of(Cluster.class);
  private static final Kind CLASS = Kinds.of(ClusterClass.class);

  private final ResourceStore store;

  private final ServiceClient objects;
  private final TopologyThreads threads;
  private final Optional<NamespaceQuota> clusterQuota;

  /**
   * Each policy watches Clusters. It only bounds that work, so it need not be exact among replicas.
   */
  private final NamespaceQuota policyQuota;

  TopologyAdmission(
      ResourceStore store,
      ServiceClient objects,
      TopologyThreads threads,
      @ConfigProperty(name = QUOTA) Optional<Integer> maxClusters,
      @ConfigProperty(name = POLICY_QUOTA, defaultValue = "20") int maxPolicies) {
    this.policyQuota =
        new NamespaceQuota(store, POLICY_QUOTA, maxPolicies, List.of(POLICY), List::size);
    this.clusterQuota =
        maxClusters.map(
            limit -> new NamespaceQuota(store, QUOTA, limit, List.of(CLUSTER), List::size));
    this.store = store;
    this.objects = objects;
    this.threads = threads;
  }

  @Override
  public Uni<List<String>> awaitEffect(StoredResource written) {
    if (written.kind().type() == WorkloadCheck.class) {
      return WindowInForce.await(store, written, RolloutAnnotations.CLEARANCE);
    }
    return written.kind().type() == MaintenanceWindow.class
        ? WindowInForce.await(store, written, RolloutAnnotations.STATE)
        : PolicyInForce.await(store, written);
  }

  @Override
  public boolean hasQuota() {
    return clusterQuota.isPresent();
  }

  @Override
  public Optional<NamespaceQuota> quota(
      Kind kind, ObjectNode object, Optional<ObjectNode> existing) {
    if (kind.equals(POLICY) && existing.isEmpty()) {
      return Optional.of(policyQuota);
    }
    return clusterQuota.filter(_ -> kind.equals(CLUSTER) && existing.isEmpty());
  }

  @Override
  public Uni<ObjectNode> completed(Kind kind, ObjectNode object, Optional<ObjectNode> existing) {
    if (kind.type() == WorkloadCheck.class && isAdmitted(kind, object, existing)) {
      return threads
          .run(namespace(object), () -> ObjectExpression.problems(object))
          .invoke(errors -> refuseIfAny(kind, object, errors))
          .replaceWith(object);
    }
    return kind.equals(CLUSTER) && existing.isPresent()
        ? ProtectedHolds.checkLabels(store, existing.get(), object)
            .chain(() -> new UnverifiedEndpoint(objects, threads).check(object, existing.get()))
            .chain(() -> completeTopology(kind, object, existing))
        : completeTopology(kind, object, existing);
  }

  private Uni<ObjectNode> completeTopology(
      Kind kind, ObjectNode object, Optional<ObjectNode> existing) {
    boolean concernsTopology =
        kind.equals(CLASS)
            || (kind.equals(CLUSTER) && object.path("spec").path("topology").isObject());
    boolean deleting =
        existing.map(old -> old.path("metadata").has("deletionTimestamp")).orElse(false);
    if (!concernsTopology || deleting || !isAdmitted(kind, object, existing)) {
      return Uni.createFrom().item(object);
    }
    return checkExpressions(kind, object, existing)
        .chain(() ->
            kind.equals(CLASS) ? checkClass(object, existing) : completeCluster(object, existing));
  }

  private Uni<Void> checkExpressions(Kind kind, ObjectNode object, Optional<ObjectNode> existing) {
    Map<String, String> added = HealthExpressionRules.findAdded(object, existing);
    return added.isEmpty()
        ? Uni.createFrom().voidItem()
        : threads
            .run(namespace(object), () -> HealthExpressionRules.problems(added))
            .invoke(errors -> refuseIfAny(kind, object, errors))
            .replaceWithVoid();
  }

  /** The admission that follows reports the errors that the object has by itself. */
  private boolean isAdmitted(Kind kind, ObjectNode object, Optional<ObjectNode> existing) {
    try {
      return admit(kind, object, existing, FieldValidation.IGNORE) != null;
    } catch (AdmissionRefused _) {
      return false;
    }
  }

  private Uni<ObjectNode> completeCluster(ObjectNode cluster, Optional<ObjectNode> existing) {
    JsonNode reference = cluster.path("spec").path("topology").path("classRef");
    return store
        .find(
            CLASS,
            reference.path("namespace").asText(namespace(cluster)),
            reference.path("name").asText())
        .chain(found -> {
          if (found.isEmpty() || !ClassInUse.refersTo(cluster, found.get().object())) {
            return Uni.createFrom().item(cluster);
          }
          return readControlPlaneMachines(cluster, existing)
              .chain(machines ->
                  threads.run(
                      namespace(cluster),
                      () -> complete(cluster, existing, found.get().object(), machines)));
        });
  }

  private static ObjectNode complete(
      ObjectNode cluster,
      Optional<ObjectNode> existing,
      ObjectNode storedClass,
      List<Machine> machines) {
    ClusterClass clusterClass = Mapper.fromTree(storedClass, ClusterClass.class);
    ObjectNode completed = cluster.deepCopy();
    ClusterClassSpec spec = ClassVariables.completeSpec(clusterClass);
    boolean variablesKnown = ClassVariables.findObstacle(clusterClass).isEmpty();
    List<FieldError> errors =
        new ArrayList<>(TopologyCheck.complete(completed, existing, spec, machines));
    if (!errors.isEmpty() && variablesKnown && existing.isPresent()) {
      ObjectNode checked = cluster.deepCopy();
      if (ObsoleteDefaults.ignore(checked, spec)) {
        errors = new ArrayList<>(TopologyCheck.complete(checked, existing, spec, machines));
      }
    }
    if (!variablesKnown) {
      // The plan checks the variables once the extensions have defined them.
      errors.removeIf(error -> error.path().contains(".variables"));
    }
    refuseIfAny(CLUSTER, cluster, errors);
    return completed;
  }

  /** Only the correction of a version calls machine-svc. Other edits work while it is down. */
  private Uni<List<Machine>> readControlPlaneMachines(
      ObjectNode cluster, Optional<ObjectNode> existing) {
    if (!TopologyCheck.mayCorrectVersion(cluster, existing)) {
      return Uni.createFrom().item(List.of());
    }
    return objects
        .list(
            Kinds.of(Machine.class),
            namespace(cluster),
            CurrentTopology.controlPlaneSelector(cluster.at("/metadata/name").asText()))
        // machine-svc may be restarting. The gateway has waited only for this service.
        .onFailure(failure ->
            failure instanceof ServiceClient.Failure known
                && known.problem() == ServiceClient.Problem.OwnerAway)
        .retry()
        .withBackOff(Duration.ofMillis(200), Duration.ofSeconds(1))
        .expireIn(RESTART.toMillis())
        .map(machines ->
            machines.stream().map(machine -> Mapper.fromTree(machine, Machine.class)).toList())
        .onFailure()
        .transform(_ ->
            ApiFailure.unavailable(
                1,
                "cannot check spec.topology.version, because the control plane's Machines cannot be read; try again"));
  }

  /**
   * An unchanged spec is not checked again: an older release may have admitted it by looser rules.
   */
  private Uni<ObjectNode> checkClass(ObjectNode clusterClass, Optional<ObjectNode> existing) {
    if (existing.isPresent() && existing.get().path("spec").equals(clusterClass.path("spec"))) {
      return Uni.createFrom().item(clusterClass);
    }
    return threads
        .run(namespace(clusterClass), () -> ClassCheck.problems(spec(clusterClass)))
        .invoke(errors -> refuseIfAny(CLASS, clusterClass, errors))
        .chain(() ->
            existing.isEmpty()
                ? Uni.createFrom().item(List.<Cluster>of())
                : listUsers(clusterClass))
        .invoke(clusters ->
            refuseIfAny(
                CLASS, clusterClass, TopologyCheck.checkUsers(spec(clusterClass), clusters)))
        .replaceWith(clusterClass);
  }

  /** The Clusters of a class, except Clusters that are being deleted: a deletion needs no class. */
  private Uni<List<Cluster>> listUsers(ObjectNode clusterClass) {
    return store
        .list(new ResourceQuery(CLUSTER, Optional.empty(), 0, Optional.empty()))
        .map(page ->
            page.items().stream()
                .map(StoredResource::object)
                .filter(cluster -> ClassInUse.refersTo(cluster, clusterClass))
                .filter(cluster -> !cluster.path("metadata").has("deletionTimestamp"))
                .map(cluster -> Mapper.fromTree(cluster, Cluster.class))
                .toList());
  }

  private static String namespace(ObjectNode object) {
    return object.path("metadata").path("namespace").asText();
  }

  private static ClusterClassSpec spec(ObjectNode clusterClass) {
    return Mapper.value(clusterClass.path("spec"), ClusterClassSpec.class);
  }

  private static void refuseIfAny(Kind kind, ObjectNode object, List<FieldError> errors) {
    if (!errors.isEmpty()) {
      throw new AdmissionRefused(
          kind,
          object.path("metadata").path("name").asText(),
          AdmissionRefused.Reason.INVALID,
          errors);
    }
  }
}
