package io.clusterapi.model.move;

import java.util.List;
import java.util.Locale;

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
   * @param host null unless it may be the host of a single Machine
   */
  public record Marked(ClusterName cluster, String mark, String id, String title, Host host) {}

  /**
   * What a host tells of its Machine and its Node.
   *
   * @param namespace {@link ClusterName#ANY} if no mark tells it
   * @param providerIdEnd the end of its providerID
   * @param hostname of a Node that gets its providerID from the provider; else empty
   */
  public record Host(String namespace, String machine, String providerIdEnd, String hostname) {}

  /** A providerID ends with its host's identifier. Azure changes the case of identifiers. */
  public static boolean names(String providerId, String id) {
    String ending = (id.startsWith("/") ? id : "/" + id).toLowerCase(Locale.ROOT);
    return !id.isEmpty() && ("/" + providerId.toLowerCase(Locale.ROOT)).endsWith(ending);
  }
}
