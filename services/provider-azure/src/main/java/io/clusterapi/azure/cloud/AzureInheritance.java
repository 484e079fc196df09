package io.clusterapi.azure.cloud;

import static io.clusterapi.provider.driver.Inheritance.await;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.azure.planning.ArmType;
import io.clusterapi.azure.planning.AzureTags;
import io.clusterapi.azure.planning.PartKeys;
import io.clusterapi.azure.planning.RoleAssignment;
import io.clusterapi.model.Mapper;
import io.clusterapi.provider.driver.Inheritance;
import io.clusterapi.provider.driver.PartDriver;
import io.clusterapi.provider.driver.PartTry;
import io.clusterapi.provider.part.PartOutcome;
import io.clusterapi.provider.part.Parts;
import io.clusterapi.provider.part.UpstreamObject;
import io.smallrye.mutiny.Uni;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Finds what upstream's provider has made in Azure. The names follow from the defaulted spec, as
 * ours do. Upstream's tag tells its resources from the user's.
 */
public final class AzureInheritance implements Inheritance {
  private static final String SCHEME = "azure://";

  private final ArmCalls calls;

  public AzureInheritance(ArmCalls calls) {
    this.calls = calls;
  }

  @Override
  public List<Named> findNamed(UpstreamObject upstreamObject) {
    if (upstreamObject.providerId().isEmpty()) {
      return List.of();
    }
    String id =
        read(upstreamObject
                .desired()
                .apply(Parts.NONE)
                .part(PartKeys.KEY_MACHINE)
                .orElseThrow()
                .parameters())
            .path("id")
            .asText();
    ObjectNode found =
        upstreamObject.providerId().equalsIgnoreCase(SCHEME + id)
            ? await(calls.find(upstreamObject.account(), ArmType.MACHINE, id))
            : null;
    if (found == null || !AzureTags.isOwned(found, upstreamObject.owner().cluster())) {
      throw Inheritance.refusal(
          ("spec.providerID is %s, but either Azure has no virtual machine with that ID, or the"
                  + " virtual machine does not belong to cluster %s, or its name differs from this object's name."
                  + " Check the cluster's AzureClusterIdentity, or delete the Machine")
              .formatted(upstreamObject.providerId(), upstreamObject.owner().cluster()));
    }
    List<Named> named = new ArrayList<>();
    String principal = RoleAssignment.principalOf(found);
    Map<String, String> known =
        principal.isEmpty() ? Map.of() : Map.of(RoleAssignment.PRINCIPAL, principal);
    named.add(Named.of(PartKeys.KEY_MACHINE, ArmType.MACHINE.part(), PartOutcome.ready(id, known)));
    JsonNode storage = found.at("/properties/storageProfile");
    // Other disks are volumes of the workload cluster.
    Stream.concat(Stream.of(storage.path("osDisk")), storage.path("dataDisks").valueStream())
        .filter(disk -> disk.path("name").asText().startsWith(found.path("name").asText() + "_"))
        .filter(disk ->
            !disk.path("deleteOption").asText().equals("Delete")
                && disk.path("managedDisk").has("id"))
        .forEach(disk ->
            named.add(
                Named.of(
                    "disk-" + disk.path("name").asText(),
                    ArmType.DISK.part(),
                    PartOutcome.ready(disk.at("/managedDisk/id").asText(), Map.of()))));
    return Collections.unmodifiableList(named);
  }

  @Override
  public Optional<PartOutcome> find(
      UpstreamObject upstreamObject, PartTry attempt, PartDriver driver) {
    if (!(driver instanceof ArmDriver arm)) {
      return Inheritance.findAsUsual(attempt, driver);
    }
    String id = arm.id(attempt);
    ObjectNode found = await(calls.find(attempt.account(), arm.type, id));
    if (found == null) {
      return Optional.empty();
    }
    boolean owned =
        arm.type.tagged()
            ? AzureTags.isOwned(found, upstreamObject.owner().cluster())
            : arm.ours(attempt, found);
    if (!owned && !arm.mayUse(attempt, found)) {
      throw Inheritance.refusal(
          ("%s cannot be migrated: the provider supports a resource of this type only if the"
                  + " cluster owns it, and this resource lacks the upstream provider's ownership tag for cluster %s")
              .formatted(id, upstreamObject.owner().cluster()));
    }
    Map<String, String> attributes = new HashMap<>(arm.attributes(found));
    attributes.put(ArmDriver.MANAGED, Boolean.toString(owned));
    return Optional.of(PartOutcome.ready(id, attributes));
  }

  @Override
  public boolean mayBeMade(String kind) {
    return kind.equals(PartKeys.CONFIG);
  }

  /** Sets all wanted tags, so that the driver has no reason to write a virtual machine. */
  @Override
  public Uni<Void> claim(PartTry attempt, String id) {
    Optional<ArmType> tagged =
        Stream.of(ArmType.values())
            .filter(type -> type.part().equals(attempt.request().kind()) && type.tagged())
            .findFirst();
    if (tagged.isEmpty()) {
      return Uni.createFrom().voidItem();
    }
    JsonNode tags = read(attempt.request().parameters()).at("/body/tags");
    return calls
        .get(attempt.account(), tagged.get(), id)
        .flatMap(found -> {
          boolean owned =
              tagged.get() == ArmType.DISK || AzureTags.isOwned(found, attempt.owner().cluster());
          return owned && tags.isObject() && !Documents.covers(found.path("tags"), tags)
              ? calls.mergeTags(attempt.account(), id, tags).replaceWithVoid()
              : Uni.createFrom().voidItem();
        });
  }

  private static JsonNode read(String parameters) {
    try {
      return Mapper.json().readTree(parameters);
    } catch (JsonProcessingException e) {
      throw new IllegalStateException(
          "the stored parameters of a cloud resource cannot be parsed", e);
    }
  }
}
