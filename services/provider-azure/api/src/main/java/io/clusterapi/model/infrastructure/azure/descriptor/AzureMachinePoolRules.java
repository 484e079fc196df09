package io.clusterapi.model.infrastructure.azure.descriptor;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.model.NotCreated;
import io.clusterapi.model.admission.ChangedPaths;
import io.clusterapi.model.admission.Problems;
import io.clusterapi.model.admission.Rules;
import io.clusterapi.model.admission.Trees;
import io.clusterapi.model.conditions.ConditionCause;
import io.clusterapi.model.infrastructure.azure.AzureFieldRules;
import java.util.List;
import java.util.Optional;

/** Upstream's webhook for AzureMachinePool, and the fields that this provider does not support. */
final class AzureMachinePoolRules implements Rules {
  private static final String TEMPLATE = "spec.template";
  private static final String LOCATION = "spec.location";
  private static final String ROLLING = "spec.strategy.rollingUpdate";

  private static final List<String> UNSUPPORTED =
      List.of(TEMPLATE + ".vmExtensions", TEMPLATE + ".osDisk.managedDisk.securityProfile");

  /** A scale set keeps these for life, so a change would block all others. */
  private static final List<String> IMMUTABLE =
      List.of(
          "spec.platformFaultDomainCount",
          "spec.zoneBalance",
          TEMPLATE + ".osDisk.osType",
          TEMPLATE + ".osDisk.managedDisk",
          TEMPLATE + ".osDisk.diffDiskSettings",
          TEMPLATE + ".spotVMOptions",
          TEMPLATE + ".subnetName",
          TEMPLATE + ".networkInterfaces");

  @Override
  public void refuseUnsupported(ObjectNode object, Problems problems) {
    refuse(object, "spec.orchestrationMode", "Flexible", "Uniform", problems);
    refuse(object, ROLLING + ".deletePolicy", "Newest", "Oldest", problems);
    refuse(object, ROLLING + ".deletePolicy", "Random", "Oldest", problems);
    UNSUPPORTED.forEach(path -> refuseAny(Trees.at(object, path), path, problems));
    JsonNode disks = Trees.at(object, TEMPLATE + ".dataDisks");
    for (int i = 0; disks.isArray() && i < disks.size(); i++) {
      refuseAny(
          disks.get(i).at("/managedDisk/securityProfile"),
          "%s.dataDisks[%d].managedDisk.securityProfile".formatted(TEMPLATE, i),
          problems);
    }
  }

  private static void refuse(
      ObjectNode object, String path, String value, String instead, Problems problems) {
    if (Trees.text(object, path).equals(value)) {
      problems.forbidden(path, value + " is not supported: use " + instead);
    }
  }

  private static void refuseAny(JsonNode value, String path, Problems problems) {
    if (!value.isMissingNode() && !value.isNull()) {
      problems.forbidden(path, "not supported in a pool; leave it out");
    }
  }

  @Override
  public void applyDefaults(ObjectNode object, Optional<ObjectNode> existing) {
    if (Trees.at(object, TEMPLATE) instanceof ObjectNode template) {
      AzureMachineSpecRules.applyHostDefaults(template);
    }
  }

  @Override
  public void validate(ObjectNode object, Optional<ObjectNode> existing, Problems problems) {
    JsonNode spec = object.path("spec");
    AzureFieldRules.tags(spec.path("additionalTags"), "spec.additionalTags", problems);
    AzureMachineSpecRules.identity(spec, "spec", problems);
    AzureRefusals.role(spec, "spec", problems);
    AzureMachineSpecRules.check(spec.path("template"), TEMPLATE, problems);
    WindowsRules.check(object, existing, "", TEMPLATE, problems);
    boolean noSurge = isZero(object, ROLLING + ".maxSurge", "1", problems);
    if (isZero(object, ROLLING + ".maxUnavailable", "0", problems) && noSurge) {
      problems.forbidden(
          ROLLING,
          "maxSurge and maxUnavailable cannot both be 0: no instance could ever be replaced");
    }
    existing.filter(NotCreated::mayHaveMain).ifPresent(old -> checkUpdate(object, old, problems));
  }

  private static void checkUpdate(ObjectNode object, ObjectNode old, Problems problems) {
    IMMUTABLE.forEach(path -> ChangedPaths.refuse(object, old, path, problems));
    WindowsRules.keepServer(object, old, problems);
    // The deprecated field may leave, since the first interface has its value.
    if (Trees.at(object, TEMPLATE).has("acceleratedNetworking")) {
      ChangedPaths.refuse(
          object, old, TEMPLATE + ".acceleratedNetworking", "create another pool", problems);
    }
    // Released builds stored another region, which the user must be able to take back.
    boolean misplaced =
        ConditionCause.findAll(old, ConditionCause.Code.FieldRejected)
            .anyMatch(cause -> cause.subject().equals(LOCATION));
    if (!Trees.text(old, "spec.providerID").isEmpty()
        && !misplaced
        && !region(object).equalsIgnoreCase(region(old))) {
      ChangedPaths.refuse(
          object, old, LOCATION, "the scale set must stay in its cluster's region", problems);
    }
  }

  private static String region(ObjectNode object) {
    return Trees.text(object, LOCATION).replace(" ", "");
  }

  /** Also refuses a limit that is neither a number nor a percentage. */
  private static boolean isZero(ObjectNode object, String path, String usual, Problems problems) {
    String limit = Trees.at(object, path).asText(usual);
    if (!limit.matches("[0-9]{1,4}%?")) {
      problems.invalid(
          path,
          Trees.at(object, path),
          "must be a number from 0 to 9999, or a percentage such as 25%");
    }
    return limit.matches("0+%?");
  }
}
