package io.clusterapi.model.infrastructure.azure.descriptor;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.ProviderPolicy;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** Writes a custom role, as {@code az role definition create} takes it. */
public final class RoleDefinition {
  private static final String DATA = "data";

  /** A field of a cluster, and a variable of the built-in ClusterClasses. */
  private static final String SUBSCRIPTION = "subscriptionID";

  private RoleDefinition() {}

  /** The actions at Resource Manager. */
  public static Set<String> actions(List<ProviderPolicy.Right> rights) {
    return ProviderPolicy.actions(
        rights.stream().filter(one -> !one.resource().equals(DATA)).toList());
  }

  /** The actions inside a resource, such as those at the Kubernetes API of an AKS cluster. */
  public static Set<String> dataActions(List<ProviderPolicy.Right> rights) {
    return ProviderPolicy.actions(
        rights.stream().filter(one -> one.resource().equals(DATA)).toList());
  }

  static String write(List<ProviderPolicy.Right> rights, List<? extends JsonNode> objects) {
    return writeRole(
        "Cluster API provider",
        "Creates, changes and deletes Kubernetes clusters.",
        rights,
        objects);
  }

  static String writeForAddons(
      List<ProviderPolicy.Right> rights, List<? extends JsonNode> objects) {
    return writeRole(
        "Cluster API add-ons", "Makes the load balancers and disks of a cluster.", rights, objects);
  }

  /** Without a cluster's subscription, the scope has the variable of the built-in templates. */
  private static String writeRole(
      String name,
      String description,
      List<ProviderPolicy.Right> rights,
      List<? extends JsonNode> objects) {
    ObjectNode role =
        Mapper.json()
            .createObjectNode()
            .put("Name", name)
            .put("IsCustom", true)
            .put("Description", description);
    actions(rights).forEach(role.putArray("Actions")::add);
    dataActions(rights).forEach(action -> role.withArrayProperty("DataActions").add(action));
    ArrayNode scopes = role.putArray("AssignableScopes");
    objects.stream()
        .flatMap(object -> findSubscriptions(object, objects))
        .filter(subscription -> !subscription.isEmpty())
        .distinct()
        .forEach(subscription -> scopes.add("/subscriptions/" + subscription));
    if (scopes.isEmpty()) {
      scopes.add("/subscriptions/${AZURE_SUBSCRIPTION_ID}");
    }
    return ProviderPolicy.print(role);
  }

  private static Stream<String> findSubscriptions(JsonNode object, List<? extends JsonNode> all) {
    if (object.path("kind").asText().matches("Azure(Cluster|ManagedControlPlane).*")) {
      return Stream.of(object.path("spec").findPath(SUBSCRIPTION).asText(""));
    }
    if (!object.path("spec").has("topology")) {
      return Stream.empty();
    }
    Stream<JsonNode> defaults =
        all.stream()
            .flatMap(other -> findVariable(other.at("/spec/variables")))
            .map(variable -> variable.at("/schema/openAPIV3Schema/default"));
    return Stream.concat(
            findVariable(object.at("/spec/topology/variables")).map(own -> own.path("value")),
            defaults)
        .limit(1)
        .map(value -> value.asText(""));
  }

  private static Stream<JsonNode> findVariable(JsonNode variables) {
    return variables.valueStream().filter(one -> one.path("name").asText().equals(SUBSCRIPTION));
  }
}
