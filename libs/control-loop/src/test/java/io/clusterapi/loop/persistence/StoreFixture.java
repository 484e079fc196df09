package io.clusterapi.loop.persistence;

import static io.clusterapi.embedded.test.Patience.PATIENCE;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.loop.ConfigMapService;
import io.clusterapi.model.Kind;
import io.clusterapi.model.Kinds;
import io.clusterapi.model.Mapper;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.smallrye.mutiny.Uni;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

/** Objects of a cluster that only one test has, in the store of a Quarkus test. */
abstract class StoreFixture {
  static final Kind MAP = Kinds.of(ConfigMap.class);

  @Inject ResourceStore store;

  final String cluster = "c-" + UUID.randomUUID();

  ObjectNode secret(String name, String encoded) {
    return Mapper.toTree(
        new SecretBuilder()
            .withNewMetadata()
            .withName(name(name))
            .withNamespace("default")
            .endMetadata()
            .addToData("key", encoded)
            .build());
  }

  Transition taking(String id, String name) {
    ObjectNode born =
        SystemMetadata.born(
            tree(name, Map.of()), UUID.randomUUID().toString(), java.time.Instant.now());
    return new Transition(
        List.of(
            new Transition.ResourceWrite(
                ResourceChange.Type.ADDED,
                MAP,
                born.at("/metadata/uid").asText(),
                born,
                null,
                null,
                List.of())),
        List.of(),
        List.of(),
        List.of(),
        List.of(),
        List.of(),
        List.of(id));
  }

  Optional<StoredResource> find(String name) {
    return await(store.find(MAP, "default", name(name)));
  }

  StoredResource create(String name, Map<String, String> data) {
    return await(store.create(MAP, tree(name, data), List.of(ConfigMapService.BECAUSE)));
  }

  StoredResource replace(StoredResource before, Map<String, String> data) {
    ObjectNode next = before.object().deepCopy();
    next.set("data", Mapper.json().valueToTree(data));
    return await(store.replace(before, next, List.of(ConfigMapService.BECAUSE)));
  }

  ObjectNode tree(String name, Map<String, String> data) {
    return Mapper.toTree(ConfigMapService.map(cluster, name(name), data));
  }

  String name(String name) {
    return name + "." + cluster;
  }

  static <T> T await(Uni<T> uni) {
    return uni.await().atMost(PATIENCE);
  }
}
