package io.clusterapi.model.move;

import java.util.List;
import java.util.Optional;

/**
 * The steps that a backup and its restore add to those of a move (ADR 0061). Each may be repeated,
 * and blocks for some seconds at most. A <i>moment</i> is a snapshot of the database, in which
 * every service can read its tables.
 */
public interface BackupParticipant {
  /** Fixes a moment, and returns its id. It ends by itself unless it is kept. */
  String openMoment();

  /** Gives a moment of this service more time. Fails if it has ended. */
  void keepMoment(String moment);

  void closeMoment(String moment);

  /** The namespaces in which something was stored. Fails if a move was open. */
  List<String> namespacesAt(String moment);

  /**
   * @param cluster empty for the entries that belong to no cluster
   */
  record ClusterSize(String cluster, int entries) {}

  /** The clusters of a namespace, for listing it in batches. */
  List<ClusterSize> clustersAt(String moment, String namespace);

  /**
   * @param clusters empty for all
   */
  List<MoveEntry> listAt(String moment, String namespace, List<String> clusters);

  List<MoveItem> readAt(String moment, List<MoveEntry> entries);

  /** The objects that this service had deleted shortly before. */
  List<DeletedObject> deletedAt(String moment);

  /** The owners whose dependants this service had yet to collect, given the others' deletions. */
  List<DeletedObject> uncollectedAt(String moment, List<DeletedObject> deleted);

  /** Has the dependants of these owners collected when the move ends. */
  void collect(String id, List<DeletedObject> owners);

  /** Whether Kafka has records of these namespaces; empty if it has not answered yet. */
  Optional<Boolean> hasRecords(List<String> namespaces);

  /**
   * Compares a stored cluster with the cloud, and changes neither. Empty while that goes on.
   *
   * @param id new for each comparison of the plane
   * @param asksCloud false to learn only the cluster's accounts and resources
   */
  Optional<ClusterComparison> compare(String id, ClusterName cluster, boolean asksCloud);

  /** The accounts that follow from the provider's settings alone. */
  List<CloudAccount> ownAccounts();

  /** Lists the marked resources of an account. Empty while that goes on. */
  Optional<CloudSearch> search(String id, CloudAccount account);

  /**
   * Adds this service's findings, and changes nothing. Empty while that goes on.
   *
   * @param id new for each examination
   */
  Optional<HostAdoption> examine(String id, HostAdoption adoption);

  /** Stores this service's part of an examined adoption, during this undecided move. */
  void adopt(String id, HostAdoption adoption);

  /** Sets the clusters that stay behind the fence when this undecided move ends. */
  void keepHeld(String id, List<HeldCluster> clusters);

  List<HeldCluster> held();

  /**
   * Has cluster-svc pass the topology of a held Cluster on to its objects. Empty while that goes
   * on.
   *
   * @param id new for each comparison of the plane
   * @return the Machines that later plans of the topology delete, or why it cannot be applied
   */
  Optional<ClusterComparison> settle(String id, ClusterName cluster);

  /** Lets the service work on held clusters. */
  void resumeAll(List<ClusterName> clusters);
}
