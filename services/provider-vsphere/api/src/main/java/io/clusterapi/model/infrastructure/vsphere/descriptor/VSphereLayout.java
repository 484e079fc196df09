package io.clusterapi.model.infrastructure.vsphere.descriptor;

import static io.clusterapi.model.move.MovingObjects.annotate;
import static io.clusterapi.model.move.MovingObjects.annotation;
import static io.clusterapi.model.move.MovingObjects.name;
import static io.clusterapi.model.move.MovingObjects.namespace;
import static io.clusterapi.model.move.MovingObjects.owners;
import static io.clusterapi.model.move.MovingObjects.setOwner;
import static io.clusterapi.model.move.MovingObjects.uid;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.model.Groups;
import io.clusterapi.model.Kind;
import io.clusterapi.model.Kinds;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.NameTemplate;
import io.clusterapi.model.Schemas;
import io.clusterapi.model.infrastructure.vsphere.VSphereVM;
import io.clusterapi.model.move.MovingObjects;
import io.clusterapi.model.move.UpstreamLayout;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Upstream has a VSphereVM between each VSphereMachine and its virtual machine. We have none. */
final class VSphereLayout implements UpstreamLayout {
  private static final String MACHINE = "VSphereMachine";
  private static final String VM = "VSphereVM";

  /** A VSphereMachine deletes the claims that this annotation names after a time. */
  private static final String CLAIMS = "capi.clusterapi.io/address-claims";

  private static final int LONGEST_NAME = 63;

  @Override
  public String clusterKind() {
    return "VSphereCluster";
  }

  @Override
  public void arrive(MovingObjects objects) {
    for (ObjectNode claim : objects.ofKind("IPAddressClaim")) {
      objects
          .owner(claim, MACHINE)
          .or(() -> objects.owner(claim, VM).flatMap(vm -> objects.owner(vm, MACHINE)))
          .ifPresent(machine -> handOver(claim, machine, objects));
    }
    objects.ofKind(VM).forEach(objects::remove);
  }

  private static void handOver(ObjectNode claim, ObjectNode machine, MovingObjects objects) {
    if (!name(claim).matches(Pattern.quote(name(machine)) + "-\\d+-\\d+")) {
      objects.refuse(
          claim,
          ("is not named after its %s %s, so that machine would lose its IP address in the"
                  + " move.\nReplace the Machine with one that does not set spec.naming.")
              .formatted(MACHINE, name(machine)));
    }
    setOwner(claim, machine).put("controller", true);
    String before = annotation(machine, CLAIMS);
    annotate(machine, CLAIMS, (before.isEmpty() ? "0" : before) + " " + name(claim));
  }

  /**
   * Without a BIOS UUID, upstream searches by folder and name, and clones if the machine was moved.
   */
  @Override
  public void depart(MovingObjects objects) {
    for (ObjectNode host : objects.ofKind(MACHINE)) {
      objects
          .owner(host, "Machine")
          .ifPresent(machine -> objects.add(describeVm(host, machine, objects)));
    }
  }

  private static ObjectNode describeVm(ObjectNode host, ObjectNode machine, MovingObjects objects) {
    Kind type = Kinds.of(VSphereVM.class);
    ObjectNode vm =
        Mapper.json().createObjectNode().put("apiVersion", type.apiVersion()).put("kind", VM);
    ObjectNode metadata =
        vm.putObject("metadata")
            .put("name", nameVm(host, machine))
            .put("namespace", namespace(host))
            .put("creationTimestamp", host.at("/metadata/creationTimestamp").asText())
            .put(
                "uid",
                UUID.nameUUIDFromBytes((VM + uid(host)).getBytes(StandardCharsets.UTF_8))
                    .toString());
    if (machine.at("/metadata/labels") instanceof ObjectNode labels) {
      metadata.set(
          "labels",
          labels.deepCopy().retain(Groups.CLUSTER_NAME_LABEL, Groups.CONTROL_PLANE_LABEL));
    }
    setOwner(vm, host);
    ObjectNode spec = host.path("spec").deepCopy();
    vm.set("spec", spec);
    spec.put("biosUUID", spec.path("providerID").asText().replaceFirst(".*/", ""));
    spec.putObject("bootstrapRef")
        .put("name", machine.at("/spec/bootstrap/dataSecretName").asText());
    place(spec, machine, objects);
    Schemas.of(type).prune(vm);
    if (!name(vm).equals(name(host))
        && objects.ofKind("IPAddressClaim").stream()
            .anyMatch(claim ->
                owners(claim).anyMatch(owner -> owner.path("uid").asText().equals(uid(host))))) {
      objects.refuse(
          host,
          ("has addresses from IP pools, and after the move the upstream provider would claim new"
                  + " ones for %s.\nReplace the Machine with one that does not set spec.naming.")
              .formatted(name(vm)));
    }
    return vm;
  }

  /** Upstream writes these fields of the zone and the cluster, and refuses to change them later. */
  private static void place(ObjectNode spec, ObjectNode machine, MovingObjects objects) {
    objects
        .find("VSphereDeploymentZone", "", machine.at("/spec/failureDomain").asText())
        .ifPresent(zone -> {
          copy(zone.path("spec"), spec, "server");
          copy(zone.at("/spec/placementConstraint"), spec, "folder", "resourcePool");
          objects
              .find("VSphereFailureDomain", "", zone.at("/spec/failureDomain").asText())
              .ifPresent(
                  domain -> copy(domain.at("/spec/topology"), spec, "datacenter", "datastore"));
        });
    objects
        .beside(machine, "Cluster", machine.at("/spec/clusterName").asText())
        .flatMap(cluster -> objects.referredTo(cluster, "/spec/infrastructureRef"))
        .ifPresent(cluster ->
            Stream.of("server", "thumbprint")
                .filter(field -> spec.path(field).asText().isEmpty())
                .forEach(field -> copy(cluster.path("spec"), spec, field)));
  }

  private static void copy(JsonNode from, ObjectNode to, String... fields) {
    Stream.of(fields)
        .filter(field -> !from.path(field).asText().isEmpty())
        .forEach(field -> to.set(field, from.get(field)));
  }

  private static String nameVm(ObjectNode host, ObjectNode machine) {
    String template = host.at("/spec/naming/template").asText();
    if (template.isEmpty()) {
      return name(machine);
    }
    String rendered =
        NameTemplate.parse(template, Set.of("machine.name"))
            .render(Map.of("machine.name", name(machine)));
    return rendered.substring(0, Math.min(rendered.length(), LONGEST_NAME));
  }
}
