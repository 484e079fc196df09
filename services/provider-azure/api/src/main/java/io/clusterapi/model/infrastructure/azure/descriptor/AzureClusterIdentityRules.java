package io.clusterapi.model.infrastructure.azure.descriptor;

import static io.clusterapi.model.infrastructure.azure.AzureClusterIdentity.ALL_NAMESPACES;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.model.admission.ChangedPaths;
import io.clusterapi.model.admission.Problems;
import io.clusterapi.model.admission.Rules;
import io.clusterapi.model.admission.Selectors;
import io.clusterapi.model.admission.Trees;
import java.util.Optional;

/** Upstream's webhook for AzureClusterIdentity: the required fields of each type of credentials. */
final class AzureClusterIdentityRules implements Rules {

  /**
   * Whoever writes an empty {@code allowedNamespaces} consents to its meaning. Applying a stored
   * one again is no consent, since it may be older than that meaning.
   */
  @Override
  public void applyDefaults(ObjectNode object, Optional<ObjectNode> existing) {
    if (!isUnlimited(object) || !consent(object).isMissingNode()) {
      return;
    }
    JsonNode value =
        existing
            .filter(AzureClusterIdentityRules::isUnlimited)
            .map(AzureClusterIdentityRules::consent)
            .orElse(object.textNode("true"));
    if (value.isTextual()
        && object.path("metadata") instanceof ObjectNode metadata
        && (!metadata.hasNonNull("annotations") || metadata.get("annotations").isObject())) {
      metadata.withObjectProperty("annotations").set(ALL_NAMESPACES, value);
    }
  }

  private static boolean isUnlimited(JsonNode identity) {
    JsonNode allowed = identity.at("/spec/allowedNamespaces");
    return allowed.isObject() && !allowed.hasNonNull("list") && !allowed.hasNonNull("selector");
  }

  private static JsonNode consent(JsonNode identity) {
    return identity.at("/metadata/annotations").path(ALL_NAMESPACES);
  }

  private static void checkConsent(JsonNode identity, Problems problems) {
    String value = consent(identity).asText("false");
    if (!value.equals("true") && !value.equals("false")) {
      problems.invalid(
          "metadata.annotations[" + ALL_NAMESPACES + "]", value, "must be true or false");
    } else if (value.equals("true") && isUnlimited(identity)) {
      problems.warn(
          "spec.allowedNamespaces is empty, so clusters of all namespaces may use this identity: to limit it, set spec.allowedNamespaces.list");
    }
  }

  @Override
  public void validate(ObjectNode object, Optional<ObjectNode> existing, Problems problems) {
    JsonNode spec = object.path("spec");
    String type = spec.path("type").asText();
    boolean clientId = !spec.path("clientID").asText("").isEmpty();
    boolean secret = !Trees.text(spec, "clientSecret.name").isEmpty();
    boolean file = !spec.path("certPath").asText("").isEmpty();
    String path = "spec.userAssignedIdentityCredentialsPath";
    boolean credentials = !Trees.text(object, path).isEmpty();
    if (!clientId && !type.equals("UserAssignedIdentityCredential")) {
      problems.required("spec.clientID", "credentials of type " + type + " require a client ID");
    }
    boolean password = type.equals("ServicePrincipal") || type.equals("ManualServicePrincipal");
    if (password && !secret) {
      problems.required(
          "spec.clientSecret.name",
          "a service principal requires a Secret with its password in the key clientSecret");
    }
    if (type.equals("ServicePrincipalCertificate") && secret == file) {
      problems.required(
          "spec.certPath",
          "exactly one of certPath and clientSecret must be set to provide the certificate");
    }
    boolean byIdentity = type.equals("UserAssignedMSI") || type.equals("WorkloadIdentity");
    if (byIdentity && secret) {
      problems.forbidden(
          "spec.clientSecret", "credentials of type " + type + " do not use a password");
    }
    if (!type.equals("UserAssignedIdentityCredential") && credentials) {
      problems.forbidden(path, "can only be set when type is UserAssignedIdentityCredential");
    }
    // The type cannot change, so an identity that an earlier release stored stays writable.
    if (type.equals("UserAssignedIdentityCredential") && existing.isEmpty()) {
      problems.forbidden(
          "spec.type", type + " is not supported: use WorkloadIdentity or UserAssignedMSI");
    }
    checkConsent(object, problems);
    Selectors.check(
        Trees.at(spec, "allowedNamespaces.selector"), "spec.allowedNamespaces.selector", problems);
    existing.ifPresent(old -> ChangedPaths.refuse(object, old, "spec.type", problems));
  }
}
