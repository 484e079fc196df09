package io.clusterapi.model.infrastructure.aws.descriptor;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.model.admission.Cidrs;
import io.clusterapi.model.admission.Problems;
import io.clusterapi.model.admission.Trees;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Rules for the spec of an AWSManagedControlPlane, in the object and in its template. */
final class AWSManagedControlPlaneSpecRules {
  private static final Pattern NAME = Pattern.compile("[0-9A-Za-z][A-Za-z0-9_-]*");
  private static final Pattern PRINCIPAL =
      Pattern.compile("arn:[a-z-]+:iam::[0-9]{12}:(role|user)/[!-~]+");
  private static final String NO_ROLES = "create the IAM role yourself and set roleName";

  /** The fields that are refused, with the remedy. */
  private static final Map<String, String> UNSUPPORTED =
      new TreeMap<>(
          Map.of(
              "rolePath",
              NO_ROLES,
              "rolePermissionsBoundary",
              NO_ROLES,
              "network.additionalNodeIngressRules",
              "use additionalControlPlaneIngressRules, which also apply to EKS nodes",
              "network.nodePortIngressRuleCidrBlocks",
              "use additionalControlPlaneIngressRules, which also apply to EKS nodes"));

  private AWSManagedControlPlaneSpecRules() {}

  static void applyDefaults(ObjectNode object, String path) {
    ObjectNode spec = Trees.objectAt(object, path);
    if (spec != null) {
      AWSClusterSpecRules.applyNetworkDefaults(spec);
    }
  }

  static void check(JsonNode spec, String path, Problems problems) {
    AWSClusterSpecRules.check(spec, path, problems);
    UNSUPPORTED.forEach((field, remedy) -> {
      JsonNode value = Trees.at(spec, field);
      if (!value.isEmpty() || !value.asText().isEmpty()) {
        problems.forbidden(path + "." + field, "not supported: " + remedy);
      }
    });
    String name = spec.path("eksClusterName").asText();
    if (!name.isEmpty() && !NAME.matcher(name).matches()) {
      problems.invalid(
          path + ".eksClusterName",
          name,
          "must contain only letters, digits, - and _, and begin with a letter or digit");
    }
    JsonNode zones = Trees.at(spec, "network.vpc.availabilityZoneUsageLimit");
    if (zones.asInt() == 1) {
      problems.invalid(
          path + ".network.vpc.availabilityZoneUsageLimit", zones, "EKS needs at least 2 zones");
    }
    if (spec.has("encryptionConfig") && Trees.text(spec, "encryptionConfig.provider").isEmpty()) {
      problems.required(
          path + ".encryptionConfig.provider", "must be the ARN or alias of a KMS key");
    }
    if (Trees.at(spec, "encryptionConfig.resources")
        .valueStream()
        .anyMatch(resource -> !resource.asText().equals("secrets"))) {
      problems.forbidden(path + ".encryptionConfig.resources", "EKS encrypts only secrets");
    }
    checkEndpoint(spec.path("endpointAccess"), path + ".endpointAccess", problems);
    EksMemberRules.checkPolicies(
        spec.path("roleAdditionalPolicies"), path + ".roleAdditionalPolicies", problems);
    checkAddons(spec, path, problems);
    checkAccess(spec, path, problems);
    PodIdentityRules.check(spec, path, problems);
    checkIssuer(
        spec.path("oidcIdentityProviderConfig"), path + ".oidcIdentityProviderConfig", problems);
  }

  private static void checkIssuer(JsonNode config, String path, Problems problems) {
    if (config
        .valueStream()
        .allMatch(value -> value.isNull() || (value.isEmpty() && value.asText().isEmpty()))) {
      return;
    }
    Stream.of("identityProviderConfigName", "clientId")
        .filter(field -> Trees.text(config, field).isEmpty())
        .forEach(field ->
            problems.required(path + "." + field, "must be set for an OIDC identity provider"));
    String url = Trees.text(config, "issuerUrl");
    if (!url.startsWith("https://")) {
      problems.invalid(path + ".issuerUrl", url, "must begin with https://");
    }
    AWSFieldRules.tags(config.path("tags"), path + ".tags", problems);
  }

  private static void checkEndpoint(JsonNode access, String path, Problems problems) {
    Cidrs.checkAll(access.path("publicCIDRs"), path + ".publicCIDRs", problems);
    if (!access.path("public").asBoolean(true) && !access.path("private").asBoolean()) {
      problems.forbidden(
          path,
          "public and private are both false, so nobody could reach the API server: set one to true");
    }
  }

  private static void checkAddons(JsonNode spec, String path, Problems problems) {
    Set<String> names = new HashSet<>();
    for (int i = 0; i < spec.path("addons").size(); i++) {
      String name = spec.path("addons").get(i).path("name").asText();
      if (!names.add(name) || !NAME.matcher(name).matches()) {
        problems.invalid(
            path + ".addons[" + i + "].name",
            name,
            "an add-on name must be unique in the list, and must contain only letters, digits, - and _");
      }
    }
    if (names.contains("vpc-cni") && Trees.at(spec, "vpcCni.disable").asBoolean()) {
      problems.forbidden(path + ".vpcCni.disable", "cannot be true while addons lists vpc-cni");
    }
    if (names.contains("kube-proxy") && Trees.at(spec, "kubeProxy.disable").asBoolean()) {
      problems.forbidden(
          path + ".kubeProxy.disable", "cannot be true while addons lists kube-proxy");
    }
    if (Trees.at(spec, "network.vpc").has("ipv6") && names.isEmpty()) {
      problems.required(path + ".addons", "an IPv6 cluster must list its add-ons, such as vpc-cni");
    }
  }

  private static void checkAccess(JsonNode spec, String path, Problems problems) {
    String mode = Trees.at(spec, "accessConfig.authenticationMode").asText("config_map");
    if (!Trees.at(spec, "accessConfig.bootstrapClusterCreatorAdminPermissions").asBoolean(true)
        && spec.path("accessEntries").isEmpty()) {
      problems.forbidden(
          path + ".accessConfig.bootstrapClusterCreatorAdminPermissions",
          "the value false would lock the provider out of the cluster: add the provider's IAM"
              + " identity to accessEntries, or set this field to true");
    }
    if (mode.equals("config_map") && !spec.path("accessEntries").isEmpty()) {
      problems.forbidden(
          path + ".accessEntries",
          "requires accessConfig.authenticationMode to be api or api_and_config_map, but it is config_map");
    }
    if (mode.equals("api")
        && spec.path("iamAuthenticatorConfig").valueStream().anyMatch(list -> !list.isEmpty())) {
      problems.forbidden(
          path + ".iamAuthenticatorConfig",
          "EKS ignores the aws-auth ConfigMap when authenticationMode is api: use accessEntries");
    }
    Set<String> principals = new HashSet<>();
    for (int i = 0; i < spec.path("accessEntries").size(); i++) {
      JsonNode entry = spec.path("accessEntries").get(i);
      String at = path + ".accessEntries[" + i + "]";
      String principal = entry.path("principalARN").asText();
      if (!principals.add(principal) || !PRINCIPAL.matcher(principal).matches()) {
        problems.invalid(
            at + ".principalARN",
            principal,
            "must be the ARN of an IAM role or user, and be listed only once");
      }
      checkEntry(entry, at, problems);
    }
  }

  private static void checkEntry(JsonNode entry, String path, Problems problems) {
    String type = entry.path("type").asText("standard");
    if (!type.equals("standard") && !type.equals("ec2")) {
      Stream.of("kubernetesGroups", "accessPolicies")
          .filter(field -> !entry.path(field).isEmpty())
          .forEach(field ->
              problems.forbidden(
                  path + "." + field, "cannot be set for an access entry of type " + type));
    }
    for (int i = 0; i < entry.path("accessPolicies").size(); i++) {
      JsonNode scope = entry.path("accessPolicies").get(i).path("accessScope");
      if (scope.path("type").asText().equals("namespace") && scope.path("namespaces").isEmpty()) {
        problems.required(
            path + ".accessPolicies[" + i + "].accessScope.namespaces",
            "must be set when the scope's type is namespace");
      }
    }
  }
}
