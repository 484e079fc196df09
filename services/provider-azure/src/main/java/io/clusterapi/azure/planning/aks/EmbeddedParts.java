package io.clusterapi.azure.planning.aks;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.azure.planning.ArmType;
import io.clusterapi.azure.planning.AzureTags;
import io.clusterapi.azure.planning.CredentialSecret;
import io.clusterapi.model.infrastructure.azure.embedded.EmbeddedResource;
import io.clusterapi.model.infrastructure.azure.embedded.EmbeddedResource.Policy;
import io.clusterapi.provider.part.DesiredParts;
import io.clusterapi.provider.part.PartPhase;
import io.clusterapi.provider.part.PartSpec;
import io.clusterapi.provider.part.PartState;
import io.clusterapi.provider.part.Parts;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The parts of an object's embedded resources, and the hindrances of each resource. */
public final class EmbeddedParts {
  private final Declaration declaration;
  private final References references;
  private final String cluster;
  private final Parts parts;
  private final List<PartSpec> specs = new ArrayList<>();
  private final Map<String, Hindrance> hindrances = new HashMap<>();
  private final List<String> tolerated = new ArrayList<>();

  /** False while a resource has no identifier. Its part must not be taken for unwanted. */
  private boolean complete = true;

  /**
   * @param cluster name of the Cluster
   * @param managed empty for an infrastructure cluster
   */
  public EmbeddedParts(
      Declaration declaration,
      References references,
      String cluster,
      Optional<ManagedClusterPart> managed) {
    this.declaration = declaration;
    this.references = references;
    this.cluster = cluster;
    this.parts = declaration.parts();
    if (readsSecret()) {
      specs.add(
          PartSpec.of(declaration.subscriptionKey(), AksParams.SUBSCRIPTION_KIND, Map.of())
              .lookedUp()
              .watched());
    }
    for (EmbeddedResource resource : declaration.resources()) {
      Optional<Hindrance> hindrance;
      try {
        hindrance = add(resource, managed);
      } catch (References.Unresolved unknown) {
        complete = false;
        hindrance =
            Optional.of(
                unknown.isMistake()
                    ? Hindrance.mistake(unknown.getMessage())
                    : Hindrance.waiting(unknown.getMessage()));
      }
      hindrance.ifPresent(found -> hindrances.put(resource.toString(), found.about(resource)));
    }
  }

  public DesiredParts desired() {
    return new DesiredParts(specs, complete);
  }

  public Optional<Hindrance> findHindrance(EmbeddedResource resource) {
    return Optional.ofNullable(hindrances.get(resource.toString()));
  }

  /** All hindrances, causes first. */
  public List<Hindrance> hindrances() {
    List<Hindrance> all = new ArrayList<>();
    if (readsSecret()) {
      Hindrance.of(parts.part(declaration.subscriptionKey()), declaration.login().identity())
          .or(this::findOtherSubscription)
          .ifPresent(all::add);
    }
    declaration.resources().stream()
        .sorted(Comparator.comparing(EmbeddedResource::kind))
        .forEach(resource -> findHindrance(resource).ifPresent(all::add));
    parts.parts().values().stream()
        .filter(part -> part.phase() == PartPhase.DELETING && part.message() != null)
        .forEach(
            part -> all.add(new Hindrance("Deleting", part.message(), false).about(part.key())));
    return all;
  }

  /** Each resource with the fields that Azure has accepted, but shows otherwise. */
  public List<String> tolerated() {
    return List.copyOf(tolerated);
  }

  private boolean readsSecret() {
    return !declaration.resources().isEmpty()
        && CredentialSecret.of(declaration.login()).isPresent();
  }

  private Optional<Hindrance> findOtherSubscription() {
    return Optional.of(declaration.subscriptionOfSecret())
        .filter(named -> !named.equalsIgnoreCase(declaration.subscription()))
        .map(named ->
            Hindrance.mistake(
                ("%s specifies subscription %s, but the cluster's resources already exist in subscription"
                        + " %s and cannot be moved: restore the subscription ID in the Secret")
                    .formatted(declaration.login().identity(), named, declaration.subscription())));
  }

  private Optional<Hindrance> add(EmbeddedResource resource, Optional<ManagedClusterPart> managed) {
    ArmType type = AksParams.armType(resource.kind());
    String id = references.id(resource);
    String key = References.partKey(resource.kind(), id);
    Optional<PartState> part = parts.part(key);
    boolean begun = part.filter(PartState::exists).isPresent();
    ObjectNode body = references.document(resource);
    if (desired().part(key).isPresent()) {
      return Optional.of(
          Hindrance.mistake(
              "%s declares %s a second time: remove one of the two entries"
                  .formatted(resource.field(), id)));
    }
    Optional<String> awaited = begun ? Optional.empty() : references.findAwaited(resource);
    if (awaited.isPresent()) {
      return awaited.map(Hindrance::waiting);
    }

    boolean usesExisting = type == ArmType.GROUP || resource.policyIfExists().isPresent();
    Optional<PartState> parent = references.findParent(resource);
    Optional<PartState> vacancy = parts.part("vacancy/" + key);
    boolean inOwnParent =
        parent.filter(found -> AksParams.isTrue(found, AksParams.MANAGED)).isPresent();
    boolean made = part.filter(found -> AksParams.isTrue(found, AksParams.MANAGED)).isPresent();
    Policy policy = resource.policy();
    if (type.tagged()) {
      AzureTags.mark(body.withObjectProperty("tags"), cluster, declaration.mark());
    } else if (vacancy.filter(PartState::ready).isPresent()
        || !(inOwnParent || made || policy == Policy.SKIP)) {
      // Nothing in Azure tells who has made it. So the store must know first that its name is free.
      specs.add(
          PartSpec.of(
                  "vacancy/" + key,
                  AksParams.VACANCY_KIND,
                  new AksParams.Vacancy(id, type, usesExisting))
              .lookedUp());
      Optional<Hindrance> unknown =
          Hindrance.of(
              vacancy, "the result of checking that the resource's name is available in Azure");
      if (unknown.isPresent()) {
        complete = false;
        return unknown;
      }
      policy = AksParams.isTrue(vacancy.get(), AksParams.VACANT) ? policy : Policy.SKIP;
    }
    String left = part.map(found -> found.attribute(AksParams.TOLERATED)).orElse("");
    if (!left.isEmpty()) {
      tolerated.add(resource + ": " + ArmDifferences.pathsOf(left));
    }
    AksParams.Resource wanted =
        new AksParams.Resource(
            id,
            body,
            policy,
            usesExisting,
            vacancy.filter(found -> AksParams.isTrue(found, AksParams.VACANT)).isPresent(),
            left,
            declaration.login().identity(),
            null,
            null);
    if (type == ArmType.MANAGED_CLUSTER) {
      specs.add(managed.orElseThrow().spec(resource, wanted));
      return judge(part, wanted).or(managed.get()::findLagging);
    }
    specs.add(
        PartSpec.of(key, AksParams.partKind(type), wanted)
            .watched()
            .dependsOn(parent.stream().map(PartState::key).toArray(String[]::new)));
    return judge(part, wanted);
  }

  private Optional<Hindrance> judge(Optional<PartState> known, AksParams.Resource wanted) {
    Optional<Hindrance> plain = Hindrance.of(known, "Azure");
    if (known.isEmpty() || known.get().id() == null) {
      return plain;
    }
    PartState part = known.get();
    if (!AksParams.isTrue(part, AksParams.MANAGED)
        && !wanted.usesExisting()
        && wanted.policy() != Policy.SKIP) {
      return Optional.of(
          Hindrance.mistake(
              ("%s lacks the ownership tag %s=%s, so the provider neither changes nor deletes it."
                      + " If it belongs to this cluster, set the tag")
                  .formatted(part.id(), AzureTags.OWNER_UID, declaration.mark())));
    }
    if (AksParams.isTrue(part, AksParams.STOPPED)) {
      return Optional.of(
          new Hindrance(
              "ManagedClusterStopped", "the AKS cluster was stopped: run az aks start", true));
    }
    String cause = part.attribute(AksParams.FAILURE);
    if (plain.filter(Hindrance::failure).isEmpty()
        && (!cause.isEmpty() || part.attribute(AksParams.STATE).equals("Failed"))) {
      return Optional.of(
          new Hindrance(
              "ProvisioningFailed",
              cause.isEmpty()
                  ? "an operation that Azure or another client started on this resource has failed: see the"
                      + " Azure activity log"
                  : "the Azure operation failed, and the provider will retry it: " + cause,
              true));
    }
    // A resource serves while it is updated.
    return plain.filter(found -> found.failure() || !AksParams.isTrue(part, AksParams.WORKED));
  }
}
