package io.clusterapi.provider.check.planning;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.events.ClusterDesired;
import io.clusterapi.events.ControlPlaneDesired;
import io.clusterapi.events.Meta;
import io.clusterapi.events.Reference;
import io.clusterapi.events.ResourceChanged;
import io.clusterapi.loop.plan.ClusterKey;
import io.clusterapi.loop.plan.ClusterSnapshot;
import io.clusterapi.loop.plan.OperationState;
import io.clusterapi.model.Kinds;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.check.CheckRequest;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Stream;
import org.apache.avro.specific.SpecificRecord;

/** The objects of a check's request, laid over the stored ones. Any thread may read it. */
public final class ProposedSnapshot implements ClusterSnapshot {
  private final ClusterSnapshot stored;
  private final CheckRequest request;
  private final ClusterDesired cluster;

  public ProposedSnapshot(CheckRequest request, ClusterSnapshot stored) {
    this.stored = stored;
    this.request = request;
    JsonNode spec = request.cluster().path("spec");
    JsonNode port = spec.at("/clusterNetwork/apiServerPort");
    this.cluster =
        ClusterDesired.newBuilder()
            .setMeta(meta(request.cluster()))
            .setApiServerPort(port.isInt() ? port.asInt() : null)
            .setPodCidrs(texts(spec.at("/clusterNetwork/pods/cidrBlocks")))
            .setServiceCidrs(texts(spec.at("/clusterNetwork/services/cidrBlocks")))
            .setInfrastructureRef(reference(spec.path("infrastructureRef")))
            .setControlPlaneRef(reference(spec.path("controlPlaneRef")))
            .build();
  }

  private Meta meta(JsonNode object) {
    Map<String, String> labels = new HashMap<>();
    object
        .at("/metadata/labels")
        .properties()
        .forEach(label -> labels.put(label.getKey(), label.getValue().asText()));
    return Meta.newBuilder()
        .setApiVersion(object.path("apiVersion").asText())
        .setKind(object.path("kind").asText())
        .setNamespace(object.at("/metadata/namespace").asText())
        .setName(object.at("/metadata/name").asText())
        .setUid(uid(object))
        .setCluster(stored.cluster())
        .setResourceVersion(0)
        .setCreatedAt(stored.now())
        .setLabels(labels)
        .build();
  }

  /** Names in the cloud derive from the UID, which a planned object lacks. */
  private static String uid(JsonNode object) {
    String name = object.path("kind").asText() + object.path("metadata");
    return object
        .at("/metadata/uid")
        .asText(UUID.nameUUIDFromBytes(name.getBytes(StandardCharsets.UTF_8)).toString());
  }

  private static List<String> texts(JsonNode list) {
    return list.valueStream().map(JsonNode::asText).toList();
  }

  private static Reference reference(JsonNode reference) {
    return reference.isEmpty()
        ? null
        : Reference.newBuilder()
            .setApiGroup(reference.path("apiGroup").asText())
            .setKind(reference.path("kind").asText())
            .setName(reference.path("name").asText())
            .build();
  }

  /** The objects of the request that have this kind, in this namespace. */
  public Stream<ObjectNode> proposed(String kind, String namespace) {
    return request.objects().stream()
        .filter(object -> object.path("kind").asText().equals(kind))
        .filter(object -> object.at("/metadata/namespace").asText().equals(namespace));
  }

  private synchronized <T extends HasMetadata> List<T> overlay(Class<T> type, List<T> others) {
    Map<String, T> all = new TreeMap<>();
    others.forEach(object -> all.put(object.getMetadata().getName(), object));
    proposed(Kinds.of(type).kind(), Kinds.of(type).namespaced() ? namespace() : "")
        .forEach(tree -> {
          T object = Mapper.fromTree(tree, type);
          object.getMetadata().setUid(uid(tree));
          all.put(object.getMetadata().getName(), object);
        });
    return List.copyOf(all.values());
  }

  private <T extends HasMetadata> Optional<T> overlay(
      Class<T> type, String name, Optional<T> other) {
    return overlay(type, other.stream().toList()).stream()
        .filter(object -> object.getMetadata().getName().equals(name))
        .findFirst();
  }

  @Override
  public ClusterKey key() {
    return stored.key();
  }

  @Override
  public Instant now() {
    return stored.now();
  }

  @Override
  public synchronized <T extends HasMetadata> List<T> all(Class<T> type) {
    return overlay(type, stored.all(type));
  }

  @Override
  public synchronized <T extends HasMetadata> Optional<T> named(Class<T> type, String name) {
    return sharedNamed(type, name);
  }

  @Override
  public synchronized <T extends HasMetadata> List<T> shared(Class<T> type) {
    return overlay(type, stored.shared(type));
  }

  @Override
  public synchronized <T extends HasMetadata> Optional<T> sharedNamed(Class<T> type, String name) {
    return overlay(type, name, stored.sharedNamed(type, name));
  }

  @Override
  public synchronized <T extends HasMetadata> Optional<T> sharedIn(
      String namespace, Class<T> type, String name) {
    if (namespace.equals(namespace())) {
      return sharedNamed(type, name);
    }
    return proposed(Kinds.of(type).kind(), namespace)
        .filter(object -> object.at("/metadata/name").asText().equals(name))
        .findFirst()
        .map(object -> Mapper.fromTree(object, type))
        .or(() -> stored.sharedIn(namespace, type, name));
  }

  @Override
  public synchronized <T extends HasMetadata> List<T> clusterScoped(Class<T> type) {
    return overlay(type, stored.clusterScoped(type));
  }

  @Override
  public synchronized <T extends HasMetadata> Optional<T> clusterScoped(
      Class<T> type, String name) {
    return overlay(type, name, stored.clusterScoped(type, name));
  }

  @Override
  public <V extends SpecificRecord> List<V> views(Class<V> record) {
    return record == ClusterDesired.class ? List.of(record.cast(cluster)) : List.of();
  }

  @Override
  public <V extends SpecificRecord> Optional<V> view(Class<V> record, String kind, String name) {
    return record == ControlPlaneDesired.class
        ? Optional.of(record.cast(controlPlane(kind, name)))
        : view(record);
  }

  /** A request describes only the machines of a control plane. No part may wait for the rest. */
  private ControlPlaneDesired controlPlane(String kind, String name) {
    return ControlPlaneDesired.newBuilder()
        .setMeta(Meta.newBuilder(cluster.getMeta()).setKind(kind).setName(name).build())
        .setReplicas(0)
        .setVersion("")
        .build();
  }

  @Override
  public <V extends SpecificRecord> List<V> sharedViews(Class<V> record) {
    return List.of();
  }

  @Override
  public <V extends SpecificRecord> Optional<V> sharedView(
      Class<V> record, String kind, String name) {
    return sharedViewIn(namespace(), record, kind, name);
  }

  /** Identities select a Namespace by its labels, and it may be among the proposed objects. */
  @Override
  public synchronized <V extends SpecificRecord> Optional<V> sharedViewIn(
      String namespace, Class<V> record, String kind, String name) {
    return proposed(kind, namespace)
        .filter(_ -> record == ResourceChanged.class)
        .filter(object -> object.at("/metadata/name").asText().equals(name))
        .findFirst()
        .map(object -> record.cast(ResourceChanged.newBuilder().setMeta(meta(object)).build()))
        .or(() -> stored.sharedViewIn(namespace, record, kind, name));
  }

  /** The memory of the cluster's stored object of this kind and name. */
  @Override
  public synchronized <M> Optional<M> memory(HasMetadata owner, Class<M> type) {
    return stored
        .named(Kinds.of(owner.getClass()).type(), owner.getMetadata().getName())
        .flatMap(object -> stored.memory(object, type));
  }

  @Override
  public List<OperationState> operations(String ownerUid) {
    return List.of();
  }

  @Override
  public <F> Optional<F> observation(Class<F> type, String key) {
    return Optional.empty();
  }

  @Override
  public <F> List<F> observations(Class<F> type) {
    return List.of();
  }
}
