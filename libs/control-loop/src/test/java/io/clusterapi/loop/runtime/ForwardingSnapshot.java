package io.clusterapi.loop.runtime;

import io.clusterapi.loop.plan.ClusterSnapshot;
import io.clusterapi.loop.plan.Index;
import io.clusterapi.loop.plan.OperationState;
import io.clusterapi.loop.plan.Remains;
import io.clusterapi.loop.runtime.snapshot.WorkingSnapshot;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.avro.specific.SpecificRecord;

/** Answers each read from a new snapshot, so that a test always sees the current state. */
public abstract class ForwardingSnapshot implements ClusterSnapshot {
  abstract WorkingSnapshot working();

  @Override
  public <T extends HasMetadata> List<T> all(Class<T> type) {
    return working().all(type);
  }

  @Override
  public <T, K> Map<K, List<T>> groups(Index<T, K> index) {
    return working().groups(index);
  }

  @Override
  public <T extends HasMetadata> Optional<T> named(Class<T> type, String name) {
    return working().named(type, name);
  }

  @Override
  public <T extends HasMetadata> List<T> shared(Class<T> type) {
    return working().shared(type);
  }

  @Override
  public <T extends HasMetadata> Optional<T> sharedNamed(Class<T> type, String name) {
    return working().sharedNamed(type, name);
  }

  @Override
  public <T extends HasMetadata> List<T> clusterScoped(Class<T> type) {
    return working().clusterScoped(type);
  }

  @Override
  public <T extends HasMetadata> Optional<T> clusterScoped(Class<T> type, String name) {
    return working().clusterScoped(type, name);
  }

  @Override
  public <V extends SpecificRecord> List<V> views(Class<V> record) {
    return working().views(record);
  }

  @Override
  public <V extends SpecificRecord> Optional<V> view(Class<V> record, String kind, String name) {
    return working().view(record, kind, name);
  }

  @Override
  public <V extends SpecificRecord> List<V> sharedViews(Class<V> record) {
    return working().sharedViews(record);
  }

  @Override
  public <V extends SpecificRecord> Optional<V> sharedView(
      Class<V> record, String kind, String name) {
    return working().sharedView(record, kind, name);
  }

  @Override
  public <V extends SpecificRecord> Optional<V> sharedViewIn(
      String namespace, Class<V> record, String kind, String name) {
    return working().sharedViewIn(namespace, record, kind, name);
  }

  @Override
  public <T extends HasMetadata> List<Remains<T>> remains(Class<T> type) {
    return working().remains(type);
  }

  @Override
  public <M> Optional<M> memory(HasMetadata owner, Class<M> type) {
    return working().memory(owner, type);
  }

  @Override
  public List<OperationState> operations(String ownerUid) {
    return working().operations(ownerUid);
  }

  @Override
  public <F> Optional<F> observation(Class<F> type, String observationKey) {
    return working().observation(type, observationKey);
  }

  @Override
  public <F> List<F> observations(Class<F> type) {
    return working().observations(type);
  }
}
