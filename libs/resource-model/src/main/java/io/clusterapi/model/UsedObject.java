package io.clusterapi.model;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;

/**
 * An object that another object names. It need not exist.
 *
 * @param namespace empty for a cluster-scoped object
 * @param name empty when the user left the reference out
 */
public record UsedObject(String kind, String namespace, String name) {
  private static final String EVERY = "*";

  /** Finds the objects that one object names. */
  @FunctionalInterface
  public interface Reader {
    /**
     * @param spec the object's spec; for a template, the spec inside it
     * @param namespace the object's namespace
     * @param identityNamespace holds the Secrets of the provider's cluster-scoped identities
     */
    List<UsedObject> read(JsonNode spec, String namespace, String identityNamespace);
  }

  public static UsedObject secret(String namespace, JsonNode name) {
    return new UsedObject("Secret", namespace, name.asText());
  }

  public static UsedObject clusterScoped(String kind, JsonNode name) {
    return new UsedObject(kind, "", name.asText());
  }

  /** Stands for all objects of a cluster-scoped kind, as when labels choose among them. */
  public static UsedObject every(String kind) {
    return new UsedObject(kind, "", EVERY);
  }
}
