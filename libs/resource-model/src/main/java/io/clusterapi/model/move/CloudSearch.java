package io.clusterapi.model.move;

import java.util.List;

/**
 * The resources of one account that have the mark of an owner, of whichever management plane.
 *
 * @param failure why the cloud gave no list; empty if it did
 */
public record CloudSearch(List<Marked> resources, String failure) {
  /**
   * A host, a group of hosts or a network.
   *
   * @param id as the provider remembers it
   * @param title for people
   */
  public record Marked(ClusterName cluster, String mark, String id, String title) {}
}
