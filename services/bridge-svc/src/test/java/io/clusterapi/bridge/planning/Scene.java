package io.clusterapi.bridge.planning;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import io.clusterapi.events.ClusterDesired;
import io.clusterapi.events.Meta;
import io.clusterapi.events.Reference;
import io.clusterapi.loop.plan.ClusterPlanner;
import io.clusterapi.loop.plan.Controller;
import io.clusterapi.loop.plan.OperationState;
import io.clusterapi.loop.plan.Published;
import io.clusterapi.loop.plan.ServiceDefinition;
import io.clusterapi.loop.runtime.TestCluster;
import io.clusterapi.model.Groups;
import io.clusterapi.model.LeftVersions;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.Owner;
import io.clusterapi.schemas.Topic;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The Cluster team/demo in the bridge, with a host that the test fills. */
final class Scene implements ServiceDefinition {
  /** By kind and name. Every other object is absent. */
  final Map<String, Lookup> host = new HashMap<>();

  final TestCluster cluster;
  private final List<Role> roles;

  Scene(Role... roles) {
    this.roles = List.of(roles);
    this.cluster = new TestCluster(this, "team", "demo");
    cluster.publish(desiredCluster().build());
  }

  static ClusterDesired.Builder desiredCluster() {
    return ClusterDesired.newBuilder()
        .setMeta(meta("Cluster", "demo").build())
        .setInfrastructureRef(new Reference(Groups.INFRASTRUCTURE, "ToyCluster", "net"));
  }

  static Meta.Builder meta(String kind, String name) {
    return Meta.newBuilder()
        .setApiVersion("cluster.x-k8s.io/v1beta2")
        .setKind(kind)
        .setNamespace("team")
        .setName(name)
        .setUid("uid-" + name)
        .setCluster("demo")
        .setResourceVersion(1)
        .setCreatedAt(Instant.EPOCH);
  }

  /** Reads JSON with single quotes. */
  static JsonNode json(String text) {
    try {
      return Mapper.json().readTree(text.replace('\'', '"'));
    } catch (JsonProcessingException e) {
      throw new IllegalArgumentException(text, e);
    }
  }

  HostObject put(String kindAndName, Contract contract, String text) {
    HostObject object = new HostObject(json(text), contract);
    host.put(kindAndName, Lookup.found(object));
    return object;
  }

  /** Plans, and returns the writes that are under way afterwards. */
  List<HostWrite> plan() {
    cluster.advance(Duration.ofMillis(1));
    assertThat(cluster.reconcile().faults()).isEmpty();
    assertThat(cluster.reconcile().isIdle()).as("a second plan changes nothing").isTrue();
    return operations().stream()
        .map(state -> Mapper.value(json(state.intent().request()), HostWrite.class))
        .toList();
  }

  List<OperationState> operations() {
    return cluster.operations("team/demo");
  }

  void finishWrites() {
    operations().forEach(state -> cluster.succeed(state.id(), "{}"));
  }

  @Override
  public List<ClusterPlanner> clusterPlanners() {
    HostView view = name -> host.getOrDefault(name.toString(), Lookup.ABSENT);
    return List.of(snapshot -> BridgePlanner.plan(roles, LeftVersions.NONE, snapshot, view));
  }

  @Override
  public String name() {
    return "bridge-svc";
  }

  @Override
  public Owner owner() {
    return Owner.BRIDGE;
  }

  @Override
  public List<Controller<?>> controllers() {
    return List.of();
  }

  @Override
  public List<Published<?>> published() {
    return List.of();
  }

  @Override
  public Set<Topic> subscriptions() {
    return Set.of();
  }
}
