package io.clusterapi.azure.planning;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.model.infrastructure.azure.AzureMachineSpec;
import io.clusterapi.model.infrastructure.azure.AzureMachineSpec.SystemAssignedIdentityRole;
import io.clusterapi.planning.ChildNames;
import io.clusterapi.provider.part.PartSpec;
import io.clusterapi.provider.part.PartState;
import java.nio.charset.StandardCharsets;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;

/**
 * The parameters of the part that gives a role to the own identity of a virtual machine or a scale
 * set.
 *
 * @param role identifier of the role's definition
 */
public record RoleAssignment(String id, String principal, String role) {
  /** Attribute of a virtual machine or a scale set: its own identity; empty if it has none. */
  public static final String PRINCIPAL = "principal";

  private static final String AUTHORIZATION = "/providers/Microsoft.Authorization";
  private static final String CONTRIBUTOR = "b24988ac-6180-42a0-ab88-20f7382dd24c";

  /**
   * The part, with upstream's defaults: Contributor of the whole subscription. Azure cannot change
   * an assignment, so other values give a part with another key.
   *
   * @param host the virtual machine or the scale set
   * @return empty until Azure has named the identity
   */
  static Optional<PartSpec> part(AzureMachineSpec spec, Optional<PartState> host, Place place) {
    String principal = host.map(part -> part.attribute(PRINCIPAL)).orElse("");
    if (!isWanted(spec) || principal.isEmpty()) {
      return Optional.empty();
    }
    SystemAssignedIdentityRole declared =
        Objects.requireNonNullElseGet(
            spec.systemAssignedIdentityRole, SystemAssignedIdentityRole::new);
    String subscription = "/subscriptions/" + place.subscription();
    String scope = or(declared.scope, subscription).replaceFirst("/$", "");
    String role =
        or(declared.definitionID, subscription + AUTHORIZATION + "/roleDefinitions/" + CONTRIBUTOR);
    UUID derived =
        UUID.nameUUIDFromBytes((principal + scope + role).getBytes(StandardCharsets.UTF_8));
    String name = or(declared.name, or(spec.roleAssignmentName, derived.toString()));
    String id = scope + AUTHORIZATION + "/roleAssignments/" + name;
    return Optional.of(
        PartSpec.of(
                "role-assignment-" + ChildNames.suffix(6, id, principal, role),
                ArmType.ROLE_ASSIGNMENT.part(),
                new RoleAssignment(id, principal, role))
            .watched());
  }

  /** Whether the machine has an identity of its own. */
  static boolean isWanted(AzureMachineSpec spec) {
    return "SystemAssigned".equals(spec.identity);
  }

  private static String or(String value, String otherwise) {
    return value == null || value.isEmpty() ? otherwise : value;
  }

  /** The own identity in the document of a virtual machine or a scale set; empty for none. */
  public static String principalOf(JsonNode document) {
    return document.at("/identity/principalId").asText("");
  }

  /** Without the type, Azure refuses an identity that its directory does not show yet. */
  public ObjectNode document() {
    return Json.object(
        "properties",
        Json.object(
            "principalId", principal,
            "principalType", "ServicePrincipal",
            "roleDefinitionId", role));
  }

  /** Whether Azure's document is this assignment. Azure may put a subscription before the role. */
  public boolean matches(JsonNode found) {
    String uuid = role.substring(role.lastIndexOf('/'));
    return principal.equalsIgnoreCase(found.at("/properties/principalId").asText())
        && ArmType.key(found.at("/properties/roleDefinitionId").asText())
            .endsWith(ArmType.key(uuid));
  }
}
