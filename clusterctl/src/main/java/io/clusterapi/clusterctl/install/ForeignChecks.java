package io.clusterapi.clusterctl.install;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.clusterctl.foreign.Components;
import io.clusterapi.model.Groups;
import io.clusterapi.model.Kind;
import io.clusterapi.model.Kinds;
import io.clusterapi.model.LeftVersions;
import io.clusterapi.model.ProviderCatalog;
import io.clusterapi.model.ProviderDescriptor;
import io.clusterapi.model.addons.HelmChartProxy;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Whether foreign providers fit beside a release. These checks come before the first change. */
final class ForeignChecks {
  private static final ObjectId CERTIFICATES =
      new ObjectId("cert-manager.io/v1", "Certificate", "", "");

  private ForeignChecks() {}

  static void check(Host host, Release release, List<Components> providers) {
    Set<String> ours =
        release.ofKind("APIService").stream()
            .map(Release::readApiVersion)
            .collect(Collectors.toSet());
    SortedSet<String> colliding = new TreeSet<>();
    List<String> names = new ArrayList<>();
    for (Components provider : providers) {
      requireShape(provider, release);
      List<String> found =
          provider.ofKind(Components.DEFINITION).stream()
              .flatMap(definition -> Components.listServed(definition).stream())
              .filter(ours::contains)
              .toList();
      if (!found.isEmpty()) {
        colliding.addAll(found);
        names.add(provider.title());
      }
    }
    SortedSet<String> left = new TreeSet<>(release.choices().leftVersions().apiVersions());
    left.addAll(colliding);
    providers.forEach(provider -> refuseOwnKinds(provider, new LeftVersions(left)));
    if (!colliding.isEmpty()) {
      offerToLeave(names, colliding, new LeftVersions(left));
    }
    providers.forEach(provider -> requireKinds(host, provider));
  }

  private static void requireShape(Components provider, Release release) {
    if (provider.ofKind("Namespace").size() != 1) {
      throw Text.failure(
          "The components of %s contain %d Namespaces."
              .formatted(provider.title(), provider.ofKind("Namespace").size()),
          "A components file must contain exactly one Namespace. Specify the file from the provider's release.");
    }
    for (ObjectNode object : provider.objects()) {
      if (release.ids().stream().anyMatch(ObjectId.of(object)::sameObject)) {
        throw Text.failure(
            "The components of %s contain %s, which belongs to the management plane."
                .formatted(provider.title(), ObjectId.of(object)),
            "Rename the conflicting object in the provider's components file.");
      }
    }
    if (provider.request().type().needsBridge()
        && provider.ofKind(Components.DEFINITION).stream().noneMatch(ForeignChecks::hasContract)) {
      throw Text.failure(
          "No CRD of %s has the label cluster.x-k8s.io/v1beta1 or cluster.x-k8s.io/v1beta2."
              .formatted(provider.title()),
          "Choose a version of the provider that implements the Cluster API contract v1beta1 or v1beta2.");
    }
  }

  private static boolean hasContract(JsonNode definition) {
    JsonNode labels = definition.at("/metadata/labels");
    return labels.has(Groups.CLUSTER + "/" + Groups.V1BETA1)
        || labels.has(Groups.CLUSTER + "/" + Groups.V1BETA2);
  }

  private static void refuseOwnKinds(Components provider, LeftVersions left) {
    for (ObjectNode definition : provider.ofKind(Components.DEFINITION)) {
      left.findOwn(
              definition.at("/spec/group").asText(), definition.at("/spec/names/kind").asText())
          // The host's objects of these kinds stay apart from the plane's.
          .filter(kind -> !HelmChartProxy.isHelmKind(kind.kind()))
          .ifPresent(kind -> {
            throw Text.failure(
                "%s defines %s, but that kind belongs to the built-in service %s."
                    .formatted(provider.title(), kind, kind.owner().service()),
                "Use the built-in service instead of installing this provider.");
          });
    }
  }

  private static void offerToLeave(
      List<String> names, SortedSet<String> versions, LeftVersions left) {
    List<String> kept =
        versions.stream().filter(version -> !LeftVersions.leavable().contains(version)).toList();
    String collision =
        ("The CRDs of %s use %s, which the management plane's gateway also serves."
                + " An API version can be served by CRDs or by the gateway, but not by both.")
            .formatted(String.join(", ", names), String.join(" and ", versions));
    if (kept.contains(LeftVersions.HELM_VERSION)) {
      throw Text.failure(collision, "Use the built-in add-ons, or add --helm-addons=false.");
    }
    if (!kept.isEmpty()) {
      throw Text.failure(collision, "The gateway must serve " + kept.getFirst() + ".");
    }
    throw Text.failure(
        collision,
        "Nothing was changed. To let the CRDs serve it, add\n  --leave-to-host %s\n%s"
            .formatted(String.join(",", versions), describeLoss(left)));
  }

  /**
   * Describes the providers and API versions that users lose if these versions are left to the
   * host.
   */
  static String describeLoss(LeftVersions left) {
    List<String> displaced =
        ProviderCatalog.all().stream()
            .filter(left::displaces)
            .map(ProviderDescriptor::name)
            .sorted()
            .toList();
    List<Kind> affected =
        Kinds.all().stream()
            .filter(kind -> !left.displaces(kind))
            .filter(kind ->
                kind.servedVersions().stream()
                    .map(kind::apiVersion)
                    .anyMatch(left.apiVersions()::contains))
            .toList();
    List<String> hidden =
        affected.stream()
            .filter(kind ->
                kind.servedVersions().stream().map(kind::apiVersion).allMatch(left::contains))
            .map(Kind::kind)
            .toList();
    List<String> sentences = new ArrayList<>();
    if (!displaced.isEmpty()) {
      sentences.add(
          "With --leave-to-host, these built-in providers cannot run in this management plane: %s."
              .formatted(String.join(", ", displaced)));
    }
    if (!hidden.isEmpty()) {
      sentences.add(
          ("With --leave-to-host, you can access %s only at the gateway's own address, not through"
                  + " the Kubernetes cluster's API server.")
              .formatted(Text.some(hidden)));
    }
    if (affected.size() > hidden.size()) {
      sentences.add(
          "Manifests for the remaining built-in kinds of the same API group must use an API"
              + " version that is not listed in --leave-to-host.");
    }
    return String.join(" ", sentences);
  }

  /** The host must serve every kind that the provider does not define itself. */
  private static void requireKinds(Host host, Components provider) {
    if (provider.needsCertManager() && !host.serves(CERTIFICATES)) {
      throw Text.failure(
          provider.title()
              + " needs cert-manager for its webhooks, but cert-manager is not installed in the cluster.",
          "Install cert-manager (https://cert-manager.io), then run the command again."
              + " Unlike upstream's clusterctl, this clusterctl does not install cert-manager for you.");
    }
    Set<String> defined =
        provider.ofKind(Components.DEFINITION).stream()
            .map(definition -> definition.at("/spec/names/kind").asText())
            .collect(Collectors.toSet());
    for (ObjectNode object : provider.objects()) {
      ObjectId id = ObjectId.of(object);
      if (!defined.contains(id.kind()) && !ForeignProviders.isOfGateway(id) && !host.serves(id)) {
        throw Text.failure(
            "%s needs the kind %s (%s), but the host cluster has no CRD for it."
                .formatted(provider.title(), id.kind(), id.apiVersion()),
            "Install the program that defines this kind first.");
      }
    }
  }
}
