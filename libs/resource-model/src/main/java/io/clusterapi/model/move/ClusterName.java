package io.clusterapi.model.move;

/**
 * The name of a cluster.
 *
 * @param namespace {@link #ANY} if the marks in the cloud do not tell it
 */
public record ClusterName(String namespace, String name) implements Comparable<ClusterName> {
  public static final String ANY = "*";

  /** Reads {@code namespace/name}, or a name in any namespace. */
  public static ClusterName parse(String text) {
    int slash = text.indexOf('/');
    return new ClusterName(slash < 1 ? ANY : text.substring(0, slash), text.substring(slash + 1));
  }

  /** Whether this name may mean that cluster. */
  public boolean covers(ClusterName other) {
    return name.equals(other.name) && (namespace.equals(ANY) || namespace.equals(other.namespace));
  }

  @Override
  public int compareTo(ClusterName other) {
    return toString().compareTo(other.toString());
  }

  @Override
  public String toString() {
    return namespace.equals(ANY) ? name : namespace + "/" + name;
  }
}
