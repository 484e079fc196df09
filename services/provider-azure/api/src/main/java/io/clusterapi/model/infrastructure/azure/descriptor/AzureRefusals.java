package io.clusterapi.model.infrastructure.azure.descriptor;

import com.fasterxml.jackson.databind.JsonNode;
import io.clusterapi.model.admission.Problems;
import io.clusterapi.model.admission.Trees;
import io.clusterapi.model.schema.FieldError;
import java.util.List;

/**
 * The values of clusters and machines that the provider does not support. The API refuses them. The
 * provider asks too, since earlier releases stored such objects.
 */
public final class AzureRefusals {
  private static final String LEAVE_OUT = "not supported; leave it out";

  private static final String GUID = "\\p{XDigit}{8}(-\\p{XDigit}{4}){3}-\\p{XDigit}{12}";

  private record Form(String path, String pattern, String form) {}

  private static final List<Form> ROLE_FIELDS =
      List.of(
          new Form("roleAssignmentName", GUID, "a UUID"),
          new Form("systemAssignedIdentityRole.name", GUID, "a UUID"),
          new Form(
              "systemAssignedIdentityRole.scope",
              "(?i)/(subscriptions|providers)(/\\.*[\\w()-][\\w.()-]*){1,20}/?",
              "an identifier such as /subscriptions/ID/resourceGroups/NAME"),
          new Form(
              "systemAssignedIdentityRole.definitionID",
              "(?i)(/[\\w./()-]*)?/providers/Microsoft\\.Authorization/roleDefinitions/" + GUID,
              "an identifier that ends in /providers/Microsoft.Authorization/roleDefinitions/UUID"));

  private AzureRefusals() {}

  /** The refusals of the spec of an AzureCluster, which is at this path of its object. */
  public static List<FieldError> ofCluster(JsonNode spec, String path) {
    Problems problems = new Problems();
    if (Trees.text(spec, "azureEnvironment").equals("AzureStackCloud")) {
      problems.forbidden(path + ".azureEnvironment", "AzureStackCloud is not supported");
    }
    if (!spec.path("controlPlaneEnabled").asBoolean(true)) {
      problems.forbidden(
          path + ".controlPlaneEnabled", "a cluster without a control plane is not supported");
    }
    String bastion = ".bastionSpec.azureBastion.subnet";
    JsonNode ofBastion = Trees.at(spec, bastion.substring(1));
    // Upstream writes the unused ones with empty names.
    for (String field : List.of("securityGroup", "routeTable", "natGateway")) {
      if (!Trees.text(ofBastion, field + ".name").isEmpty()) {
        problems.forbidden(path + bastion + "." + field, LEAVE_OUT);
      }
    }
    refuseElements(ofBastion, path + bastion, "privateEndpoints", problems);
    JsonNode subnets = Trees.at(spec, "networkSpec.subnets");
    for (int i = 0; i < subnets.size(); i++) {
      subnet(subnets.path(i), "%s.networkSpec.subnets[%d]".formatted(path, i), problems);
    }
    return problems.errors();
  }

  private static void subnet(JsonNode subnet, String path, Problems problems) {
    refuseElements(subnet, path, "privateEndpoints", problems);
    JsonNode ranges = subnet.path("cidrBlocks");
    if (!ranges.isEmpty() && ranges.valueStream().allMatch(range -> range.asText().contains(":"))) {
      problems.invalid(
          path + ".cidrBlocks",
          ranges,
          "a subnet without IPv4 is not supported by Azure: add an IPv4 range");
    }
  }

  /** The refusals of the spec of an AzureMachine, which is at this path of its object. */
  public static List<FieldError> ofMachine(JsonNode spec, String path) {
    Problems problems = new Problems();
    refuseElements(spec, path, "vmExtensions", problems);
    if (!Trees.text(spec, "virtualMachineScaleSetID").isEmpty()) {
      problems.forbidden(path + ".virtualMachineScaleSetID", LEAVE_OUT);
    }
    disk(spec.path("osDisk"), path + ".osDisk", problems);
    for (int i = 0; i < spec.path("dataDisks").size(); i++) {
      disk(spec.path("dataDisks").path(i), "%s.dataDisks[%d]".formatted(path, i), problems);
    }
    role(spec, path, problems);
    return problems.errors();
  }

  /** Name and scope of a role assignment become the path of a call. */
  static void role(JsonNode spec, String path, Problems problems) {
    if (!Trees.text(spec, "identity").equals("SystemAssigned")) {
      return;
    }
    ROLE_FIELDS.forEach(field -> {
      String value = Trees.text(spec, field.path());
      if (!value.isEmpty() && !value.matches(field.pattern())) {
        problems.invalid(path + "." + field.path(), value, "must be " + field.form());
      }
    });
  }

  private static void disk(JsonNode disk, String path, Problems problems) {
    if (!disk.at("/managedDisk/securityProfile").isEmpty()) {
      problems.forbidden(path + ".managedDisk.securityProfile", LEAVE_OUT);
    }
  }

  private static void refuseElements(JsonNode node, String path, String list, Problems problems) {
    if (!node.path(list).isEmpty()) {
      problems.forbidden(path + "." + list, LEAVE_OUT);
    }
  }
}
