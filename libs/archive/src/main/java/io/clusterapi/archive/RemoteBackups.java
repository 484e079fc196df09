package io.clusterapi.archive;

import com.fasterxml.jackson.databind.JsonNode;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.move.BackupParticipant;
import io.clusterapi.model.move.CloudAccount;
import io.clusterapi.model.move.CloudSearch;
import io.clusterapi.model.move.ClusterComparison;
import io.clusterapi.model.move.ClusterName;
import io.clusterapi.model.move.DeletedObject;
import io.clusterapi.model.move.HeldCluster;
import io.clusterapi.model.move.HostAdoption;
import io.clusterapi.model.move.MoveEntry;
import io.clusterapi.model.move.MoveItem;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The steps of backups in a service of another process. */
public record RemoteBackups(Transport transport) implements BackupParticipant {
  /** Sends steps to one service. */
  public interface Transport {
    /** The step's result. */
    JsonNode take(String step, Map<String, Object> arguments);
  }

  @Override
  public String openMoment() {
    return take("openmoment", Map.of()).asText();
  }

  @Override
  public void keepMoment(String moment) {
    take("keepmoment", Map.of("id", moment));
  }

  @Override
  public void closeMoment(String moment) {
    take("closemoment", Map.of("id", moment));
  }

  @Override
  public List<String> namespacesAt(String moment) {
    return list("namespacesat", Map.of("id", moment), String[].class);
  }

  @Override
  public List<ClusterSize> clustersAt(String moment, String namespace) {
    return list("clustersat", Map.of("id", moment, "namespace", namespace), ClusterSize[].class);
  }

  @Override
  public List<MoveEntry> listAt(String moment, String namespace, List<String> clusters) {
    return list(
        "listat",
        Map.of("id", moment, "namespace", namespace, "clusters", clusters),
        MoveEntry[].class);
  }

  @Override
  public List<MoveItem> readAt(String moment, List<MoveEntry> entries) {
    return list("readat", Map.of("id", moment, "entries", entries), MoveItem[].class);
  }

  @Override
  public List<DeletedObject> deletedAt(String moment) {
    return list("deletedat", Map.of("id", moment), DeletedObject[].class);
  }

  @Override
  public List<DeletedObject> uncollectedAt(String moment, List<DeletedObject> deleted) {
    return list("uncollectedat", Map.of("id", moment, "deleted", deleted), DeletedObject[].class);
  }

  @Override
  public void collect(String id, List<DeletedObject> owners) {
    take("collect", Map.of("id", id, "deleted", owners));
  }

  @Override
  public Optional<Boolean> hasRecords(List<String> namespaces) {
    return first("hasrecords", Map.of("namespaces", namespaces), Boolean[].class);
  }

  @Override
  public Optional<ClusterComparison> compare(String id, ClusterName cluster, boolean asksCloud) {
    return first(
        "compare",
        Map.of("id", id, "cluster", cluster, "asksCloud", asksCloud),
        ClusterComparison[].class);
  }

  @Override
  public List<CloudAccount> ownAccounts() {
    return list("ownaccounts", Map.of(), CloudAccount[].class);
  }

  @Override
  public Optional<CloudSearch> search(String id, CloudAccount account) {
    return first("search", Map.of("id", id, "account", account), CloudSearch[].class);
  }

  @Override
  public Optional<HostAdoption> examine(String id, HostAdoption adoption) {
    return first("examine", Map.of("id", id, "adoption", adoption), HostAdoption[].class);
  }

  @Override
  public void adopt(String id, HostAdoption adoption) {
    take("adopt", Map.of("id", id, "adoption", adoption));
  }

  @Override
  public void keepHeld(String id, List<HeldCluster> clusters) {
    take("keepheld", Map.of("id", id, "held", clusters));
  }

  @Override
  public List<HeldCluster> held() {
    return list("held", Map.of(), HeldCluster[].class);
  }

  @Override
  public Optional<ClusterComparison> settle(String id, ClusterName cluster) {
    return first("settle", Map.of("id", id, "cluster", cluster), ClusterComparison[].class);
  }

  @Override
  public void resumeAll(List<ClusterName> clusters) {
    List<String> names = clusters.stream().map(ClusterName::toString).toList();
    take("resumeall", Map.of("clusters", names));
  }

  private <T> Optional<T> first(String step, Map<String, Object> arguments, Class<T[]> type) {
    return list(step, arguments, type).stream().findFirst();
  }

  private <T> List<T> list(String step, Map<String, Object> arguments, Class<T[]> type) {
    return List.of(Mapper.value(take(step, arguments), type));
  }

  private JsonNode take(String step, Map<String, Object> arguments) {
    return transport.take(step, arguments);
  }
}
