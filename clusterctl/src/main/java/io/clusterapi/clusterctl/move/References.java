package io.clusterapi.clusterctl.move;

import com.fasterxml.jackson.databind.JsonNode;
import io.clusterapi.model.Owner;
import io.clusterapi.model.move.MoveEntry;
import io.clusterapi.model.move.MoveItem;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** What an object uses that may be outside its namespace. Pure. */
final class References {
  /** The kinds that have such references. */
  static final Set<String> KINDS =
      Set.of(
          "Cluster",
          "ClusterClass",
          "AWSCluster",
          "AWSClusterTemplate",
          "AWSClusterRoleIdentity",
          "AWSClusterStaticIdentity",
          "AzureClusterIdentity",
          "VSphereCluster",
          "VSphereClusterTemplate",
          "VSphereClusterIdentity",
          "VSphereDeploymentZone");

  /** Stands for all zones: a VSphereCluster chooses them by labels, and may choose others later. */
  static final String ZONES = "VSphereDeploymentZone";

  private References() {}

  /** The keys of the objects that an object uses. They need not exist. */
  static Set<String> of(MoveItem item, Map<Owner, String> identityNamespaces) {
    MoveEntry entry = item.entry();
    JsonNode spec =
        item.content().at(entry.kind().endsWith("Template") ? "/spec/template/spec" : "/spec");
    String secrets = identityNamespaces.getOrDefault(entry.service(), "");
    return switch (entry.kind()) {
      case "Cluster" -> Set.of(named("ClusterClass", spec.at("/topology/classRef"), entry));
      case "ClusterClass" ->
          spec.findValues("templateRef").stream()
              .map(template -> named(template.path("kind").asText(), template, entry))
              .collect(Collectors.toSet());
      case "AWSCluster", "AWSClusterTemplate" -> Set.of(awsIdentity(spec.path("identityRef")));
      case "AWSClusterRoleIdentity" -> Set.of(awsIdentity(spec.path("sourceIdentityRef")));
      case "AWSClusterStaticIdentity" ->
          Set.of(MoveEntry.key("Secret", secrets, spec.path("secretRef").asText()));
      case "AzureClusterIdentity" -> Set.of(named("Secret", spec.path("clientSecret"), entry));
      case "VSphereCluster", "VSphereClusterTemplate" ->
          Set.of(ZONES, clusterScoped(spec.path("identityRef")));
      case "VSphereClusterIdentity" ->
          Set.of(MoveEntry.key("Secret", secrets, spec.path("secretName").asText()));
      case "VSphereDeploymentZone" ->
          Set.of(MoveEntry.key("VSphereFailureDomain", "", spec.path("failureDomain").asText()));
      default -> Set.of();
    };
  }

  private static String named(String kind, JsonNode reference, MoveEntry user) {
    String namespace = reference.path("namespace").asText();
    return MoveEntry.key(
        kind, namespace.isEmpty() ? user.namespace() : namespace, reference.path("name").asText());
  }

  private static String awsIdentity(JsonNode reference) {
    return reference.has("name")
        ? clusterScoped(reference)
        : MoveEntry.key("AWSClusterControllerIdentity", "", "default");
  }

  private static String clusterScoped(JsonNode reference) {
    return MoveEntry.key(reference.path("kind").asText(), "", reference.path("name").asText());
  }
}
