package io.clusterapi.model.move;

import java.util.List;

/**
 * The steps of a move in one service. Each may be repeated. They block, for some seconds at most.
 */
public interface MoveParticipant {
  /** Where the gateway takes the steps, as {@code POST PATH/service/step}. */
  String PATH = "/apis/clusterctl.cluster.x-k8s.io/v1alpha3/moves";

  /**
   * What a service says of itself.
   *
   * @param store identifies its tables
   * @param namespaces those in which it stores something
   * @param move null for none
   */
  record State(String store, String version, List<String> namespaces, Move move) {}

  /** The state, with the move of this id, or with the open one for an empty id. */
  State state(String id);

  /**
   * Stops planning, acting and taking writes in the move's namespaces, also after a restart.
   *
   * @return false while calls to the outside are still on their way
   */
  boolean hold(Move move);

  /** The last revision in the move's namespaces once Kafka has it; -1 until then. */
  long publish(String id);

  /** Whether the service has applied all that Kafka has for it in the move's namespaces. */
  boolean consume(String id);

  /** What the service stores in a namespace. The empty one has the cluster-scoped objects. */
  List<MoveEntry> list(String namespace);

  /** The contents of those entries that exist. */
  List<MoveItem> read(List<MoveEntry> entries);

  /** Stores the items that are missing. Only a target does, while the move is undecided. */
  void write(String id, List<MoveItem> items);

  /**
   * Tells what the planners would do with objects that upstream has made. A provider looks their
   * resources up, changes none, and remembers them. Only a target does, once it has all objects.
   *
   * @param entries objects of one cluster; an infrastructure cluster comes before its machines
   */
  List<Finding> survey(String id, List<MoveEntry> entries);

  /**
   * Sets the phase of an undecided move, if the stored one is as expected. A service that never
   * heard of the move stores it as ended, and so refuses a late {@link #hold}.
   *
   * @return the phase afterwards
   */
  Move.Phase advance(Move move, Move.Phase expected);

  /** Forgets entries without deleting what they stand for, see {@link Move#givesUp}. */
  void remove(String id, List<MoveEntry> entries);

  /** Ends a decided move: the service works in its namespaces again. */
  void release(String id);

  /** The further steps of backups and restores. */
  BackupParticipant backups();
}
