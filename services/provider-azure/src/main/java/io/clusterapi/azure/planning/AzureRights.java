package io.clusterapi.azure.planning;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.model.check.FieldRef;
import io.clusterapi.model.check.Subjects;
import io.clusterapi.model.infrastructure.azure.AzureCluster;
import io.clusterapi.model.infrastructure.azure.descriptor.RoleDefinition;
import io.clusterapi.provider.check.planning.CheckRules;
import io.clusterapi.provider.check.planning.Complaints;
import io.clusterapi.provider.check.planning.Probe;
import io.clusterapi.provider.check.planning.Query;
import io.clusterapi.provider.check.planning.Question;
import io.clusterapi.provider.check.planning.Site;
import io.clusterapi.provider.part.Account;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Compares the caller's roles with the actions that a cluster needs. */
public final class AzureRights {
  /** These features use resources of others, and a role on those resources is enough. */
  private static final Set<String> ELSEWHERE =
      Set.of(
          "identities",
          "own-images",
          "disk-keys",
          "reservations",
          "aks-routes",
          "aks-addresses",
          "aks-placement",
          "aks-monitoring");

  private static final String ASSIGN =
      "Assign the role printed by: clusterctl generate policy -f FILE";

  private static final String NETWORKS = "Microsoft.Network/virtualNetworks/";

  /**
   * The caller's permissions in a resource group, or in the subscription if there is no such group.
   *
   * @param resource the ID of a resource that takes the place of the group if it exists; may be
   *     empty
   */
  public record Permissions(String group, String resource) implements Query<List<ObjectNode>> {}

  private AzureRights() {}

  static List<Probe<?>> probes(Site cluster, CheckRules.NeededRights needed) {
    Place place = new Place((AzureCluster) cluster.object());
    return probes(
        cluster.field("spec.identityRef"),
        cluster.account(),
        place.group(),
        List.of(place.networkGroup()),
        needed);
  }

  /**
   * @param login the field with the credentials
   * @param networkGroups the resource groups with the cluster's networks
   */
  public static List<Probe<?>> probes(
      FieldRef login,
      Account account,
      String group,
      List<String> networkGroups,
      CheckRules.NeededRights needed) {
    Set<String> actions = new TreeSet<>(RoleDefinition.actions(needed.apply(_ -> true)));
    Set<String> certain =
        RoleDefinition.actions(needed.apply(feature -> !ELSEWHERE.contains(feature)));
    // A network in another group may have roles of its own, and may need no change.
    List<String> ofNetwork = actions.stream().filter(one -> one.startsWith(NETWORKS)).toList();
    if (networkGroups.stream().noneMatch(group::equalsIgnoreCase)) {
      ofNetwork.forEach(actions::remove);
    }
    return Stream.<Probe<?>>concat(
            Stream.of(probe(login, account, group, actions, certain)),
            networkGroups.stream()
                .filter(other -> !other.equalsIgnoreCase(group))
                .map(other -> probe(login, account, other, ofNetwork, Set.of())))
        .toList();
  }

  /** Whether the caller administers the Kubernetes API of an AKS cluster with Azure RBAC. */
  public static Probe<List<ObjectNode>> ofData(
      FieldRef field,
      Account account,
      String group,
      String cluster,
      CheckRules.NeededRights needed) {
    Question question = new Question(Subjects.RIGHTS, field, ASSIGN);
    Set<String> actions = RoleDefinition.dataActions(needed.apply(_ -> true));
    return Probe.of(
        question,
        account,
        new Permissions(group, cluster),
        permissions ->
            actions.stream()
                    .allMatch(action ->
                        permissions.stream()
                            .anyMatch(one ->
                                covers(one.path("dataActions"), action)
                                    && one.path("notDataActions").isEmpty()))
                ? question.passed(
                    "The identity's Azure roles allow it to administer the cluster's Kubernetes API")
                : question.failed(
                    "Local accounts are disabled, so the cluster's Azure identity needs the data action %s. None of its roles allows that"
                        .formatted(Complaints.list(actions))));
  }

  /**
   * @param certain the actions that the caller needs in this very group
   */
  private static Probe<?> probe(
      FieldRef login,
      Account account,
      String group,
      Collection<String> actions,
      Set<String> certain) {
    Question question = new Question(Subjects.RIGHTS, login, ASSIGN);
    return Probe.of(
        question,
        account,
        new Permissions(group, ""),
        permissions -> {
          List<String> lacking =
              actions.stream().filter(action -> !allows(permissions, action)).toList();
          if (lacking.isEmpty()) {
            return question.passed(
                "The identity's Azure roles allow the %d required actions in the resource group %s"
                    .formatted(actions.size(), group));
          }
          String found =
              "In the resource group %s, none of the identity's roles allows %s"
                  .formatted(group, Complaints.list(lacking));
          return lacking.stream().anyMatch(certain::contains)
              ? question.failed(found)
              : question.unknown(
                  found, "Check the roles on the existing resources that the manifests reference");
        });
  }

  /** The notActions of one role take nothing from another. */
  static boolean allows(List<? extends JsonNode> permissions, String action) {
    return permissions.stream()
        .anyMatch(
            one -> covers(one.path("actions"), action) && !covers(one.path("notActions"), action));
  }

  private static boolean covers(JsonNode patterns, String action) {
    return patterns
        .valueStream()
        .map(pattern ->
            Stream.of(pattern.asText().split("\\*+", -1))
                .map(Pattern::quote)
                .collect(Collectors.joining(".*", "(?i)", "")))
        .anyMatch(action::matches);
  }
}
