package io.clusterapi.clusterctl.install;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;

/**
 * Names an object of the host cluster.
 *
 * @param namespace empty for an object outside namespaces
 */
public record ObjectId(String apiVersion, String kind, String namespace, String name) {

  public static ObjectId of(JsonNode object) {
    return new ObjectId(
        object.path("apiVersion").asText(),
        object.path("kind").asText(),
        object.at("/metadata/namespace").asText(),
        object.at("/metadata/name").asText());
  }

  /** An object in the installation's namespace. */
  static ObjectId own(String apiVersion, String kind, String name) {
    return new ObjectId(apiVersion, kind, Release.NAMESPACE, name);
  }

  ObjectNode manifest() {
    ObjectNode object =
        JsonNodeFactory.instance.objectNode().put("apiVersion", apiVersion).put("kind", kind);
    object.putObject("metadata").put("name", name).put("namespace", namespace);
    return object;
  }

  String group() {
    return apiVersion.replaceFirst("/?[^/]*$", "");
  }

  /** Whether both name one object, in whichever version of its API. */
  boolean sameObject(ObjectId other) {
    return group().equals(other.group())
        && kind.equals(other.kind)
        && namespace.equals(other.namespace)
        && name.equals(other.name);
  }

  boolean runsPods() {
    return group().equals("apps");
  }

  /** Whether stored data goes when the object is deleted. */
  boolean holdsData() {
    return kind.equals("Namespace")
        || group().equals("kafka.strimzi.io")
        || group().equals("postgresql.cnpg.io");
  }

  @Override
  public String toString() {
    return kind + " " + name;
  }
}
