package io.clusterapi.loop.move;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.loop.persistence.Fence;
import io.clusterapi.loop.persistence.Transition;
import io.clusterapi.loop.plan.ClusterKey;
import io.clusterapi.loop.plan.ClusterSnapshot;
import io.clusterapi.loop.plan.HostAdopter;
import io.clusterapi.loop.plan.MachineForecast;
import io.clusterapi.loop.plan.ServiceDefinition;
import io.clusterapi.loop.runtime.snapshot.StoredSnapshots;
import io.clusterapi.model.Kinds;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.move.ClusterComparison;
import io.clusterapi.model.move.ClusterName;
import io.clusterapi.model.move.Difference;
import io.clusterapi.model.move.Finding;
import io.clusterapi.model.move.HostAdoption;
import io.clusterapi.model.move.MoveEntry;
import io.clusterapi.model.move.MoveItem;
import io.clusterapi.planning.MachineChange;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.quarkus.arc.All;
import jakarta.enterprise.context.ApplicationScoped;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Asks the service's forecasts and its {@link Surveyor} about objects that have just arrived. */
@ApplicationScoped
class Surveys {
  private static final Duration DATABASE = Duration.ofSeconds(60);
  private static final String LET_UPSTREAM =
      ".\nWait for upstream Cluster API to finish this change, or revert the change.";

  private final ServiceDefinition definition;
  private final StoredSnapshots snapshots;
  private final List<Surveyor> surveyors;
  private final List<HostAdopter> adopters;
  private final List<HeldTopologies> topologies;
  private final Fence fence;

  /** The findings, and the memories to store. */
  record Result(List<Finding> findings, List<Transition.MemoryWrite> memories) {}

  Surveys(
      ServiceDefinition definition,
      StoredSnapshots snapshots,
      @All List<Surveyor> surveyors,
      @All List<HostAdopter> adopters,
      @All List<HeldTopologies> topologies,
      Fence fence) {
    this.definition = definition;
    this.snapshots = snapshots;
    this.surveyors = surveyors;
    this.adopters = adopters;
    this.topologies = topologies;
    this.fence = fence;
  }

  Result survey(List<MoveItem> items) {
    Result result = new Result(new ArrayList<>(), new ArrayList<>());
    Map<ClusterKey, ClusterSnapshot> read = new HashMap<>();
    for (MoveItem item : items) {
      ClusterKey key = new ClusterKey(item.entry().namespace(), item.entry().cluster());
      survey(
          item,
          read.computeIfAbsent(key, one -> snapshots.read(one).await().atMost(DATABASE)),
          result);
    }
    return result;
  }

  Optional<Surveyor> surveyor() {
    return surveyors.stream().findFirst();
  }

  /** How a restored cluster differs from the cloud, and which Machines its planners would end. */
  ClusterComparison compare(ClusterKey key, boolean asksCloud) {
    ClusterSnapshot snapshot = snapshots.read(key).await().atMost(DATABASE);
    ClusterComparison cloud =
        surveyor().map(one -> one.compare(snapshot, asksCloud)).orElse(ClusterComparison.NOTHING);
    List<Difference> differences = new ArrayList<>(cloud.differences());
    List<String> creations = new ArrayList<>();
    for (MachineForecast<?> forecast : definition.forecasts()) {
      for (HasMetadata object : snapshot.all(forecast.type())) {
        for (MachineChange change : run(forecast, object, snapshot)) {
          String text =
              String.join(" ", object.getKind(), object.getMetadata().getName(), describe(change));
          if (change.action() == MachineChange.Action.Create) {
            creations.add(text);
          } else {
            differences.add(new Difference(Difference.Type.PENDING, text));
          }
        }
      }
    }
    return new ClusterComparison(
        differences, cloud.accounts(), cloud.known(), cloud.hosts(), creations);
  }

  /** A cluster that is reconciled applies its topology itself, and two writers would race. */
  ClusterComparison settle(ClusterName cluster) {
    return fence.stopsActs(new ClusterKey(cluster.namespace(), cluster.name()))
        ? ClusterComparison.of(
            topologies.stream().flatMap(one -> one.settle(cluster).stream()).toList())
        : ClusterComparison.NOTHING;
  }

  HostAdoption examine(HostAdoption adoption) {
    return adopter().examine(adoption, read(adoption.cluster()));
  }

  List<HostAdopter.Write> plan(HostAdoption adoption) {
    return adopter().plan(adoption, read(adoption.cluster()));
  }

  private HostAdopter adopter() {
    return adopters.stream()
        .findFirst()
        .orElseThrow(() -> new MoveRefused("this service cannot adopt instances"));
  }

  private ClusterSnapshot read(ClusterName cluster) {
    return snapshots
        .read(new ClusterKey(cluster.namespace(), cluster.name()))
        .await()
        .atMost(DATABASE);
  }

  private void survey(MoveItem item, ClusterSnapshot snapshot, Result result) {
    MoveEntry entry = item.entry();
    HasMetadata object =
        Mapper.fromTree(
            (ObjectNode) item.content(), Kinds.findByArgument(entry.kind()).orElseThrow().type());
    for (MachineForecast<?> forecast : definition.forecasts()) {
      run(forecast, object, snapshot)
          .forEach(change ->
              result
                  .findings()
                  .add(new Finding(entry.key(), true, describe(change) + LET_UPSTREAM)));
    }
    for (Surveyor surveyor : surveyors) {
      Surveyor.Survey survey = surveyor.survey(object, snapshot);
      survey.found().forEach(text -> result.findings().add(new Finding(entry.key(), false, text)));
      survey
          .problems()
          .forEach(text -> result.findings().add(new Finding(entry.key(), true, text)));
      if (survey.memory() != null) {
        result
            .memories()
            .add(
                new Transition.MemoryWrite(
                    entry.uid(),
                    item.content().at("/metadata/resourceVersion").asLong(),
                    Mapper.json().valueToTree(survey.memory())));
      }
    }
  }

  private static <T extends HasMetadata> List<MachineChange> run(
      MachineForecast<T> forecast, HasMetadata object, ClusterSnapshot snapshot) {
    return forecast.type().isInstance(object)
        ? forecast.forecast(forecast.type().cast(object), snapshot)
        : List.of();
  }

  private static String describe(MachineChange change) {
    String act =
        switch (change.action()) {
          case Create ->
              "create " + change.count() + (change.count() == 1 ? " Machine" : " Machines");
          case Replace -> "replace Machine " + change.name();
          case Delete -> "delete Machine " + change.name();
        };
    return "would %s (%s)".formatted(act, change.reason());
  }
}
