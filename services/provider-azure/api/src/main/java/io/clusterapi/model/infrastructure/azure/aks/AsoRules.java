package io.clusterapi.model.infrastructure.azure.aks;

import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import io.clusterapi.model.NotCreated;
import io.clusterapi.model.admission.Problems;
import io.clusterapi.model.admission.Rules;
import io.clusterapi.model.admission.Trees;
import io.clusterapi.model.infrastructure.azure.embedded.EmbeddedKind;
import io.clusterapi.model.infrastructure.azure.embedded.EmbeddedResource;
import io.clusterapi.model.infrastructure.azure.embedded.EmbeddedSchema;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The rules of an object that embeds resources. The controllers check what spans objects. */
public final class AsoRules implements Rules {
  private static final String RESOURCES = "spec.resources";

  private final AsoKind holder;

  private AsoRules(AsoKind holder) {
    this.holder = holder;
  }

  /** The rules of the three kinds and of their templates. */
  public static Map<String, Rules> byKind() {
    Map<String, Rules> rules = new HashMap<>();
    for (AsoKind kind : AsoKind.values()) {
      rules.put(kind.kind(), new AsoRules(kind));
      rules.put(kind.template(), new AsoTemplateRules(kind));
    }
    return rules;
  }

  @Override
  public void validate(ObjectNode object, Optional<ObjectNode> existing, Problems problems) {
    if (existing.filter(old -> old.path("spec").equals(object.path("spec"))).isPresent()) {
      return;
    }
    List<EmbeddedResource> resources =
        new EntryRules(holder, true, problems).check(object, RESOURCES);
    if (problems.hasWrongTypes() || resources.size() < Trees.at(object, RESOURCES).size()) {
      return;
    }
    List<EmbeddedResource> stored =
        existing
            .map(old -> EmbeddedResource.listOf(Trees.at(old, RESOURCES), RESOURCES))
            .orElse(List.of());
    holder.main().ifPresent(kind -> requireOne(kind, resources, problems));
    for (int i = 0; i < resources.size(); i++) {
      checkAgainstEarlier(resources.get(i), resources.subList(0, i), problems);
      checkParent(resources.get(i), resources, problems);
      new SpecRules(resources.get(i), problems).check();
    }
    stored.stream()
        .filter(before -> isFixed(before, resources, existing.orElseThrow()))
        .forEach(before -> checkChange(before, resources, problems));
    if (holder == AsoKind.CONTROL_PLANE) {
      VersionRules.checkControlPlane(object, existing, resources, problems);
    }
    List<String> told = OwnUpgrades.warnings(stored);
    OwnUpgrades.warnings(resources).stream()
        .filter(warning -> !told.contains(warning))
        .forEach(problems::warn);
  }

  private void requireOne(EmbeddedKind kind, List<EmbeddedResource> resources, Problems problems) {
    List<EmbeddedResource> found = resources.stream().filter(one -> one.kind() == kind).toList();
    if (found.isEmpty()) {
      problems.required(RESOURCES, "found no " + kind.kind() + ": add one");
    } else if (found.size() > 1) {
      problems.forbidden(
          found.get(1).field(),
          "found a second %s: move it to a separate %s".formatted(kind.kind(), holder.kind()));
    }
  }

  private static void checkAgainstEarlier(
      EmbeddedResource resource, List<EmbeddedResource> earlier, Problems problems) {
    earlier.stream()
        .filter(other -> isSameObject(resource, other) || isSameInAzure(resource, other))
        .findFirst()
        .ifPresent(other -> {
          String advice = other.field() + " has the same name: rename or remove one of them";
          if (isSameObject(resource, other)) {
            problems.invalid(resource.field("metadata.name"), resource.name(), advice);
          } else {
            problems.invalid(resource.azureNameField(), resource.azureName(), advice);
          }
        });
    if (!earlier.isEmpty()
        && !earlier.getFirst().credentialSecret().equals(resource.credentialSecret())) {
      problems.invalid(
          EntryRules.annotationField(resource, EmbeddedResource.CREDENTIAL_FROM),
          resource.credentialSecret(),
          "all entries must use the same credential Secret: specify the same Secret as "
              + earlier.getFirst().field());
    }
  }

  private static void checkParent(
      EmbeddedResource resource, List<EmbeddedResource> resources, Problems problems) {
    Optional<EmbeddedResource> parent =
        resource
            .owner()
            .flatMap(owner ->
                resources.stream()
                    .filter(other ->
                        owner.kind().equals(Optional.of(other.kind()))
                            && owner.name().equals(other.name()))
                    .findFirst());
    if (parent.isEmpty() && resource.kind() == EmbeddedKind.MAINTENANCE_CONFIGURATION) {
      problems.invalid(
          resource.field("spec.owner"),
          resource.spec().path("owner"),
          "must refer by name to the ManagedCluster in spec.resources");
    }
    if (isKept(resource) && parent.filter(found -> !isKept(found)).isPresent()) {
      problems.invalid(
          EntryRules.annotationField(resource, EmbeddedResource.POLICY),
          resource.policy().text(),
          ("this reconcile policy cannot prevent the resource's deletion, because Azure deletes the"
                  + " resource together with its owner: set the same policy on the owner, %s")
              .formatted(parent.get().field()));
    }
  }

  /** A resource that does not exist yet keeps only its name, which a running call may use. */
  private static boolean isFixed(
      EmbeddedResource before, List<EmbeddedResource> resources, ObjectNode stored) {
    boolean keepsName = resources.stream().anyMatch(one -> isSameInAzure(before, one));
    return keepsName && before.kind() != EmbeddedKind.RESOURCE_GROUP
        ? NotCreated.mayHaveMain(stored)
        : NotCreated.mayHaveAny(stored);
  }

  private void checkChange(
      EmbeddedResource before, List<EmbeddedResource> resources, Problems problems) {
    boolean main = holder.main().equals(Optional.of(before.kind()));
    Optional<EmbeddedResource> same =
        resources.stream().filter(one -> isSameObject(before, one)).findFirst();
    Optional<EmbeddedResource> renamed =
        resources.stream()
            .filter(one -> main ? one.kind() == before.kind() : isSameInAzure(before, one))
            .findFirst();
    if (same.isPresent()) {
      EmbeddedSchema.checkChange(before, same.get(), problems);
      new SpecRules(same.get(), problems).checkChange(before.spec());
    } else if (renamed.isPresent()) {
      problems.immutable(
          renamed.get().field("metadata.name"),
          TextNode.valueOf(renamed.get().name()),
          TextNode.valueOf(before.name()),
          "keep the previous name");
    } else if (before.kind() == EmbeddedKind.RESOURCE_GROUP && !isKept(before)) {
      problems.forbidden(
          RESOURCES,
          ("%s cannot be removed from the list, because that would delete the resource group, which"
                  + " may contain the cluster: restore the entry."
                  + " To remove it safely, first apply the entry with the annotation %s: detach-on-delete")
              .formatted(before, EmbeddedResource.POLICY));
    }
  }

  private static boolean isKept(EmbeddedResource resource) {
    return resource.policy() != EmbeddedResource.Policy.MANAGE;
  }

  private static boolean isSameObject(EmbeddedResource one, EmbeddedResource other) {
    return one.kind() == other.kind() && one.name().equals(other.name());
  }

  private static boolean isSameInAzure(EmbeddedResource one, EmbeddedResource other) {
    return one.kind() == other.kind()
        && one.azureName().equalsIgnoreCase(other.azureName())
        && one.spec()
            .path("owner")
            .toString()
            .equalsIgnoreCase(other.spec().path("owner").toString());
  }
}
