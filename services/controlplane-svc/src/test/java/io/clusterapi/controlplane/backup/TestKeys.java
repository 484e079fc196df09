package io.clusterapi.controlplane.backup;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.loop.persistence.StoredResource;
import io.clusterapi.model.Kinds;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.controlplane.KubeadmControlPlane;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Secret;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/** A store of Secrets and control planes in memory. */
final class TestKeys implements BackupJob.Keys {
  private final Map<String, StoredResource> objects = new HashMap<>();
  private final Set<UnsavedKeys> followers = new HashSet<>();
  private long revision;

  void putSecret(String cluster, String name, Instant createdAt) {
    ObjectNode secret = Mapper.json().createObjectNode();
    secret.putObject("metadata").put("creationTimestamp", createdAt.toString());
    secret.withArray("/metadata/ownerReferences").addObject().put("uid", "owner");
    put(Secret.class, cluster, name, secret);
  }

  void putControlPlane(String cluster, String initialized, Instant since) {
    ObjectNode plane = Mapper.json().createObjectNode();
    plane
        .withArray("/status/conditions")
        .addObject()
        .put("type", "Initialized")
        .put("status", initialized)
        .put("lastTransitionTime", since.toString());
    put(KubeadmControlPlane.class, cluster, cluster, plane);
  }

  private void put(
      Class<? extends HasMetadata> type, String cluster, String name, ObjectNode json) {
    StoredResource object =
        new StoredResource(Kinds.of(type), name, "fleet", name, cluster, ++revision, json);
    objects.put(name, object);
    followers.forEach(follower -> follower.see(object));
  }

  @Override
  public long revision() {
    return revision;
  }

  @Override
  public void follow(UnsavedKeys unsaved) {
    followers.add(unsaved);
    objects.values().forEach(unsaved::see);
  }
}
