package io.clusterapi.cluster.planning.resourceset;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.cluster.planning.state.ClusterReason;
import io.clusterapi.cluster.planning.state.Clusters;
import io.clusterapi.events.ControlPlaneDesired;
import io.clusterapi.events.ResourceChanged;
import io.clusterapi.events.WorkloadObserved;
import io.clusterapi.loop.plan.ClusterPlanner;
import io.clusterapi.loop.plan.ClusterSnapshot;
import io.clusterapi.loop.plan.Effect;
import io.clusterapi.loop.plan.Operation;
import io.clusterapi.loop.plan.OperationState;
import io.clusterapi.loop.plan.PlanningScope;
import io.clusterapi.loop.plan.RestoreCount;
import io.clusterapi.model.LabelSelectors;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.addons.ClusterResourceSet;
import io.clusterapi.model.addons.ClusterResourceSetBinding;
import io.clusterapi.model.addons.ClusterResourceSetBindingSpec;
import io.clusterapi.model.addons.ClusterResourceSetBindingSpec.ResourceBinding;
import io.clusterapi.model.addons.ClusterResourceSetBindingSpec.ResourceSetBinding;
import io.clusterapi.model.addons.ClusterResourceSetSpec.ResourceRef;
import io.clusterapi.model.core.Cluster;
import io.clusterapi.model.operations.EtcdRestore;
import io.clusterapi.planning.Note;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.OwnerReference;
import io.fabric8.kubernetes.api.model.OwnerReferenceBuilder;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.avro.specific.SpecificRecord;

/**
 * Applies the ConfigMaps and Secrets of matching ClusterResourceSets to a cluster once its API
 * answers, and records them in the cluster's ClusterResourceSetBinding. ApplyOnce creates absent
 * objects once. Reconcile applies them again when the contents change, and removes the fields that
 * the contents no longer have. A restore of etcd may undo both; see {@link #renewAfterRestore}.
 */
public final class ResourceSetPlanner implements ClusterPlanner {
  public static final String OPERATION = "apply-resource";
  private static final Set<String> SOURCES = Set.of("Secret", "ConfigMap");
  private static final String SECRET_TYPE = "addons.cluster.x-k8s.io/resource-set";

  @Override
  public boolean isAffectedBy(Object change) {
    if (change instanceof ResourceChanged changed) {
      return SOURCES.contains(changed.getMeta().getKind());
    }
    if (change instanceof ControlPlaneDesired controlPlane) {
      return controlPlane.getMeta().getAnnotations().containsKey(EtcdRestore.COUNT);
    }
    return !(change instanceof SpecificRecord) || change instanceof WorkloadObserved;
  }

  @Override
  public List<Effect> plan(ClusterSnapshot snapshot) {
    Optional<Cluster> found = snapshot.all(Cluster.class).stream().findFirst();
    if (found.isEmpty()) {
      // The binding is deleted with its Cluster, although the sets also own it and still exist.
      return snapshot.all(ClusterResourceSetBinding.class).stream()
          .<Effect>map(binding ->
              new Effect.Delete(
                  binding, new Note(ClusterReason.DeletionCompleted, "the Cluster is gone")))
          .toList();
    }
    Cluster cluster = found.get();
    PlanningScope<Cluster, Void> scope = new PlanningScope<>(cluster, snapshot, Void.class, null);
    // Upstream's vSphere template labels its set with the cluster's name. Such a set belongs to the
    // cluster's own objects, not to the shared objects of the namespace.
    List<ClusterResourceSet> all =
        Stream.concat(
                snapshot.shared(ClusterResourceSet.class).stream(),
                snapshot.all(ClusterResourceSet.class).stream())
            .filter(set -> set.getMetadata().getDeletionTimestamp() == null)
            .toList();
    ResourceSetConditions conditions = new ResourceSetConditions(cluster, snapshot.now());
    if (cluster.getMetadata().getDeletionTimestamp() != null) {
      all.forEach(set -> conditions.clearProblem(set).ifPresent(scope::effect));
      return scope.build().effects();
    }
    List<ClusterResourceSet> sets = all.stream().filter(set -> matches(set, cluster)).toList();
    Optional<ClusterResourceSetBinding> before =
        snapshot.named(ClusterResourceSetBinding.class, cluster.getMetadata().getName());
    if (sets.isEmpty() && before.isEmpty()) {
      return List.of();
    }
    ClusterResourceSetBinding binding =
        before
            .map(known -> Mapper.copy(known, ClusterResourceSetBinding.class))
            .orElseGet(() -> newBinding(cluster));
    // A set keeps its row while it does not match, or ApplyOnce would apply it a second time.
    List<ClusterResourceSet> bound =
        all.stream().filter(set -> sets.contains(set) || hasApplied(binding, set)).toList();
    List<ResourceSetBinding> rows = rows(binding, bound);
    binding.getSpec().bindings = rows;
    renewAfterRestore(binding, bound, snapshot);
    Map<String, String> failures = recordOutcomes(rows, sets, scope);
    all.stream()
        .filter(set -> !sets.contains(set))
        .forEach(set -> conditions.clearProblem(set).ifPresent(scope::effect));
    for (ClusterResourceSet set : sets) {
      ResourceSetBinding row = row(rows, set);
      addMissingRows(row, set);
      conditions.report(set, outcome(set, row, failures, snapshot)).ifPresent(scope::effect);
    }
    if (isReachable(cluster, snapshot) && !Clusters.isPaused(cluster)) {
      sets.stream()
          .filter(set -> !ResourceSetConditions.isPaused(set))
          .forEach(set -> applyOutdated(set, rows, scope));
    }
    setOwners(binding, cluster, bound);
    Note because =
        new Note(ClusterReason.ResourcesApplied, "recording which resources were applied");
    scope.effect(
        before.isPresent()
            ? new Effect.Update(binding, because)
            : new Effect.Create(binding, because));
    return scope.build().effects();
  }

  /** An empty selector selects nothing, unlike elsewhere: nobody should get add-ons by accident. */
  private static boolean matches(ClusterResourceSet set, Cluster cluster) {
    Map<String, String> labels = cluster.getMetadata().getLabels();
    return !LabelSelectors.isEmpty(set.getSpec().clusterSelector)
        && LabelSelectors.matches(
            set.getSpec().clusterSelector, labels == null ? Map.of() : labels);
  }

  private static boolean isReachable(Cluster cluster, ClusterSnapshot snapshot) {
    return cluster.getStatus() != null
        && cluster.getStatus().initialization != null
        && Boolean.TRUE.equals(cluster.getStatus().initialization.controlPlaneInitialized)
        && snapshot.view(WorkloadObserved.class).map(WorkloadObserved::getConnected).orElse(false);
  }

  private static ClusterResourceSetBinding newBinding(Cluster cluster) {
    ClusterResourceSetBinding binding = new ClusterResourceSetBinding();
    binding.setMetadata(
        new ObjectMetaBuilder()
            .withName(cluster.getMetadata().getName())
            .withNamespace(cluster.getMetadata().getNamespace())
            .build());
    ClusterResourceSetBindingSpec spec = new ClusterResourceSetBindingSpec();
    spec.clusterName = cluster.getMetadata().getName();
    binding.setSpec(spec);
    return binding;
  }

  private static boolean hasApplied(ClusterResourceSetBinding binding, ClusterResourceSet set) {
    return isOnce(set)
        && Stream.ofNullable(binding.getSpec().bindings)
            .flatMap(List::stream)
            .filter(row -> row.clusterResourceSetName.equals(set.getMetadata().getName()))
            .flatMap(row -> Stream.ofNullable(row.resources).flatMap(List::stream))
            .anyMatch(entry -> Boolean.TRUE.equals(entry.applied));
  }

  /** One row for each of these sets. Other rows are dropped. */
  private static List<ResourceSetBinding> rows(
      ClusterResourceSetBinding binding, List<ClusterResourceSet> sets) {
    List<ResourceSetBinding> rows = new ArrayList<>();
    for (ClusterResourceSet set : sets) {
      String name = set.getMetadata().getName();
      List<ResourceSetBinding> known =
          binding.getSpec().bindings == null ? List.of() : binding.getSpec().bindings;
      rows.add(
          known.stream()
              .filter(row -> row.clusterResourceSetName.equals(name))
              .findFirst()
              .orElseGet(() -> {
                ResourceSetBinding row = new ResourceSetBinding();
                row.clusterResourceSetName = name;
                return row;
              }));
    }
    return rows;
  }

  /**
   * Marks as not applied what a restore may have undone. For ApplyOnce that is only what was
   * applied after the snapshot: the user may since have deleted the objects of an earlier resource.
   */
  private static void renewAfterRestore(
      ClusterResourceSetBinding binding, List<ClusterResourceSet> sets, ClusterSnapshot snapshot) {
    Map<String, String> annotations =
        new HashMap<>(Objects.requireNonNullElse(binding.getMetadata().getAnnotations(), Map.of()));
    int count = RestoreCount.of(snapshot);
    int known = RestoreCount.parse(annotations.put(EtcdRestore.COUNT, Integer.toString(count)));
    if (count == known || snapshot.view(ControlPlaneDesired.class).isEmpty()) {
      return;
    }
    binding.getMetadata().setAnnotations(annotations);
    Optional<Instant> taken = RestoreCount.findSnapshotTime(snapshot);
    if (count < known || taken.isEmpty()) {
      return;
    }
    for (ClusterResourceSet set : sets) {
      Stream.ofNullable(row(binding.getSpec().bindings, set).resources)
          .flatMap(List::stream)
          .filter(entry -> !isOnce(set) || isAppliedSince(taken.get(), entry))
          .forEach(entry -> entry.applied = false);
    }
  }

  private static boolean isAppliedSince(Instant time, ResourceBinding entry) {
    return entry.lastAppliedTime != null
        && !OffsetDateTime.parse(entry.lastAppliedTime)
            .toInstant()
            .isBefore(time.truncatedTo(ChronoUnit.SECONDS));
  }

  private static boolean isOnce(ClusterResourceSet set) {
    return !"Reconcile".equals(set.getSpec().strategy);
  }

  /**
   * Records the outcomes of operations.
   *
   * @return the first failure of each set, by the set's name
   */
  private static Map<String, String> recordOutcomes(
      List<ResourceSetBinding> rows,
      List<ClusterResourceSet> sets,
      PlanningScope<Cluster, Void> scope) {
    ClusterSnapshot snapshot = scope.snapshot();
    Map<String, String> failures = new HashMap<>();
    for (Operation operation : scope.operations(OPERATION)) {
      OperationState state = operation.state().orElseThrow();
      ObjectNode request = parseRequest(state.intent().request());
      String set = request.path("set").asText();
      switch (state.phase()) {
        case SUCCEEDED -> {
          rows.stream()
              .filter(entry -> entry.clusterResourceSetName.equals(set))
              .forEach(entry -> markApplied(entry, request, snapshot));
          operation.forget();
        }
        case FAILED, RETRYING -> {
          // A failed operation is kept while it is wanted, or it would begin again at once. It is
          // dropped when the set no longer names its resource, which must not reach a cluster that
          // comes back later.
          if (isNamed(request, sets, snapshot) && isCurrent(request, snapshot)) {
            failures.putIfAbsent(set, operation.problem().orElseThrow());
          } else {
            operation.forget();
          }
        }
        case RUNNING -> {
          // It has no outcome yet.
        }
      }
    }
    return failures;
  }

  private static ResourceSetBinding row(List<ResourceSetBinding> rows, ClusterResourceSet set) {
    return rows.stream()
        .filter(entry -> entry.clusterResourceSetName.equals(set.getMetadata().getName()))
        .findFirst()
        .orElseThrow();
  }

  /** Adds a row for each resource that the set names and that is not applied yet. */
  private static void addMissingRows(ResourceSetBinding row, ClusterResourceSet set) {
    List<ResourceBinding> resources =
        new ArrayList<>(row.resources == null ? List.of() : row.resources);
    resources.removeIf(entry ->
        !Boolean.TRUE.equals(entry.applied)
            && set.getSpec().resources.stream().noneMatch(reference -> isOf(entry, reference)));
    for (ResourceRef reference : set.getSpec().resources) {
      if (resources.stream().noneMatch(entry -> isOf(entry, reference))) {
        ResourceBinding missing = new ResourceBinding();
        missing.kind = reference.kind;
        missing.name = reference.name;
        missing.applied = false;
        resources.add(missing);
      }
    }
    row.resources = resources;
  }

  private static boolean isOf(ResourceBinding row, ResourceRef reference) {
    return row.kind.equals(reference.kind) && row.name.equals(reference.name);
  }

  /** The outcome of one set. The first problem counts, in upstream's order of checks. */
  private static ResourceSetConditions.Outcome outcome(
      ClusterResourceSet set,
      ResourceSetBinding row,
      Map<String, String> failures,
      ClusterSnapshot snapshot) {
    for (ResourceRef reference : set.getSpec().resources) {
      Optional<ResourceChanged> source = source(reference.kind, reference.name, snapshot);
      if (source.isEmpty()) {
        return new ResourceSetConditions.Outcome(
            ClusterReason.InternalError,
            reference.kind
                + " "
                + reference.name
                + " does not exist in the namespace of the Cluster");
      }
      if (isOfWrongType(reference, source.get())) {
        return new ResourceSetConditions.Outcome(
            ClusterReason.WrongSecretType,
            "Secret %s has type \"%s\", expected %s"
                .formatted(reference.name, source.get().getType(), SECRET_TYPE));
      }
    }
    String failure = failures.get(set.getMetadata().getName());
    if (failure != null) {
      return new ResourceSetConditions.Outcome(ClusterReason.NotApplied, failure);
    }
    return row.resources.stream().allMatch(entry -> Boolean.TRUE.equals(entry.applied))
        ? new ResourceSetConditions.Outcome(ClusterReason.Applied, "")
        : ResourceSetConditions.Outcome.UNDER_WAY;
  }

  private static boolean isOfWrongType(ResourceRef reference, ResourceChanged source) {
    return reference.kind.equals("Secret") && !source.getType().equals(SECRET_TYPE);
  }

  /** Whether a matching set still names the operation's resource, and the resource exists. */
  private static boolean isNamed(
      ObjectNode request, List<ClusterResourceSet> sets, ClusterSnapshot snapshot) {
    String kind = request.path("kind").asText();
    String name = request.path("name").asText();
    return sets.stream()
            .filter(set -> set.getMetadata().getName().equals(request.path("set").asText()))
            .flatMap(set -> set.getSpec().resources.stream())
            .anyMatch(resource -> resource.kind.equals(kind) && resource.name.equals(name))
        && source(kind, name, snapshot).isPresent();
  }

  /**
   * Finds a set's resource. A chart may put the cluster's label on all its objects, so the resource
   * may be among the cluster's own records or the shared records.
   */
  private static Optional<ResourceChanged> source(
      String kind, String name, ClusterSnapshot snapshot) {
    return snapshot
        .view(ResourceChanged.class, kind, name)
        .or(() -> snapshot.sharedView(ResourceChanged.class, kind, name));
  }

  private static boolean isCurrent(ObjectNode request, ClusterSnapshot snapshot) {
    return source(request.path("kind").asText(), request.path("name").asText(), snapshot)
        .map(source -> source.getDigest().equals(request.path("digest").asText()))
        .orElse(false);
  }

  private static void markApplied(
      ResourceSetBinding row, ObjectNode request, ClusterSnapshot snapshot) {
    List<ResourceBinding> resources =
        new ArrayList<>(row.resources == null ? List.of() : row.resources);
    resources.removeIf(entry ->
        entry.kind.equals(request.path("kind").asText())
            && entry.name.equals(request.path("name").asText()));
    ResourceBinding done = new ResourceBinding();
    done.kind = request.path("kind").asText();
    done.name = request.path("name").asText();
    done.hash = "sha256:" + request.path("digest").asText();
    done.applied = true;
    done.lastAppliedTime = snapshot.now().truncatedTo(ChronoUnit.SECONDS).toString();
    resources.add(done);
    row.resources = resources;
  }

  private static void applyOutdated(
      ClusterResourceSet set, List<ResourceSetBinding> rows, PlanningScope<Cluster, Void> scope) {
    ResourceSetBinding row = row(rows, set);
    boolean once = isOnce(set);
    for (ResourceRef resource : set.getSpec().resources) {
      Optional<ResourceChanged> source = source(resource.kind, resource.name, scope.snapshot());
      if (source.isEmpty() || isOfWrongType(resource, source.get())) {
        continue;
      }
      String digest = source.get().getDigest();
      Optional<ResourceBinding> done =
          row.resources.stream().filter(entry -> isOf(entry, resource)).findFirst();
      boolean current =
          done.filter(entry -> Boolean.TRUE.equals(entry.applied))
              .map(entry -> once || ("sha256:" + digest).equals(entry.hash))
              .orElse(false);
      if (!current) {
        boolean again =
            done.filter(entry -> Boolean.TRUE.equals(entry.applied) || entry.hash != null)
                .isPresent();
        Operation apply = beginApply(set, resource, digest, once, again, scope);
        if (apply
            .state()
            .map(state -> state.phase() == OperationState.Phase.RUNNING)
            .orElse(true)) {
          // A later resource may need or replace these objects, so it waits for the first try.
          return;
        }
      }
    }
  }

  private static Operation beginApply(
      ClusterResourceSet set,
      ResourceRef resource,
      String digest,
      boolean once,
      boolean again,
      PlanningScope<Cluster, Void> scope) {
    String name = set.getMetadata().getName();
    ObjectNode request = Mapper.json().createObjectNode();
    request.put("namespace", scope.snapshot().namespace());
    request.put("cluster", scope.snapshot().cluster());
    request.put("set", name);
    request.put("kind", resource.kind);
    request.put("name", resource.name);
    request.put("digest", digest);
    request.put("once", once);
    request.put("again", again);
    Operation apply = scope.operation(OPERATION, name, resource.kind, resource.name, digest);
    apply.begin(
        request.toString(),
        Note.of(
            ClusterReason.ResourcesApplied,
            "%s %s of ClusterResourceSet %s is applied",
            resource.kind,
            resource.name,
            name));
    return apply;
  }

  private static void setOwners(
      ClusterResourceSetBinding binding, Cluster cluster, List<ClusterResourceSet> sets) {
    List<OwnerReference> owners = new ArrayList<>();
    owners.add(
        new OwnerReferenceBuilder()
            .withApiVersion(cluster.getApiVersion())
            .withKind("Cluster")
            .withName(cluster.getMetadata().getName())
            .withUid(cluster.getMetadata().getUid())
            .build());
    for (ClusterResourceSet set : sets) {
      owners.add(
          new OwnerReferenceBuilder()
              .withApiVersion(set.getApiVersion())
              .withKind("ClusterResourceSet")
              .withName(set.getMetadata().getName())
              .withUid(set.getMetadata().getUid())
              .build());
    }
    binding.getMetadata().setOwnerReferences(owners);
  }

  private static ObjectNode parseRequest(String text) {
    try {
      return (ObjectNode) Mapper.json().readTree(text);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
