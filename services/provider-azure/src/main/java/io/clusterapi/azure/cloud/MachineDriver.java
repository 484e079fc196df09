package io.clusterapi.azure.cloud;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.azure.planning.ArmType;
import io.clusterapi.azure.planning.ImageName;
import io.clusterapi.azure.planning.Params;
import io.clusterapi.azure.planning.RoleAssignment;
import io.clusterapi.azure.planning.aks.AksParams;
import io.clusterapi.model.Mapper;
import io.clusterapi.provider.driver.CloudFailure.Category;
import io.clusterapi.provider.driver.CloudResource;
import io.clusterapi.provider.driver.Collateral;
import io.clusterapi.provider.driver.PartTry;
import io.clusterapi.provider.image.ImageUse;
import io.clusterapi.provider.part.PartOutcome;
import io.clusterapi.provider.part.PartRequest.Verb;
import io.clusterapi.provider.secret.BootstrapData;
import io.smallrye.mutiny.Uni;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Creates a virtual machine. It gets the bootstrap data as custom data, and its disks are deleted
 * with it.
 */
final class MachineDriver extends ArmDriver {
  private static final int MOST_CUSTOM_DATA = 64 * 1024;

  private final BootstrapData bootstrap;

  MachineDriver(ArmCalls calls, BootstrapData bootstrap) {
    super(calls, ArmType.MACHINE);
    this.bootstrap = bootstrap;
  }

  @Override
  protected String id(PartTry attempt) {
    return attempt.parameters(Params.Machine.class).id();
  }

  @Override
  protected Uni<ObjectNode> document(PartTry attempt) {
    Params.Machine machine = attempt.parameters(Params.Machine.class);
    return bootstrap
        .read(machine.namespace(), machine.secret())
        .map(data -> {
          ObjectNode body = machine.body();
          ObjectNode os = body.withObject("/properties/osProfile");
          addDataAndKey(os, data, machine.sshKey());
          WindowsSetup.addPassword(os);
          return body;
        });
  }

  /** Completes the osProfile of a virtual machine or a scale set. */
  static void addDataAndKey(ObjectNode os, byte[] data, String sshKey) {
    if (data.length > MOST_CUSTOM_DATA) {
      throw AzureFailures.exception(
          Category.INVALID,
          "",
          ("The bootstrap data is %d bytes, but Azure accepts at most %d as custom data: move large"
                  + " files into the image, or download them in a command")
              .formatted(data.length, MOST_CUSTOM_DATA));
    }
    os.put("customData", Base64.getEncoder().encodeToString(data));
    if (WindowsSetup.appliesTo(os)) {
      WindowsSetup.check(data);
      return;
    }
    ((ObjectNode) os.path("linuxConfiguration"))
        .putObject("ssh")
        .putArray("publicKeys")
        .addObject()
        .put("path", "/home/capi/.ssh/authorized_keys")
        .put("keyData", key(sshKey));
  }

  private static String key(String encoded) {
    return encoded.isEmpty()
        ? SshKeys.random()
        : new String(Base64.getDecoder().decode(encoded), StandardCharsets.UTF_8).trim();
  }

  /** Only the tags of a running machine can be changed. */
  @Override
  protected ObjectNode kept(PartTry attempt) {
    ObjectNode kept = Mapper.json().createObjectNode();
    kept.set("tags", attempt.parameters(Params.Machine.class).body().path("tags"));
    return kept;
  }

  // Creating it again would collide with the disks of the first attempt, so its owner replaces it.
  // A running machine also shows "Failed" after a failed change, but accepts new tags.
  @Override
  protected Uni<PartOutcome> failed(PartTry attempt, String id, ObjectNode found) {
    if (attempt.request().verb() == Verb.UPDATE) {
      return write(attempt, id, found, kept(attempt));
    }
    return reason(attempt.account(), null)
        .flatMap(why -> Uni.createFrom().failure(broken(id, why)));
  }

  @Override
  protected Map<String, String> attributes(ObjectNode found) {
    Map<String, String> attributes = new HashMap<>();
    String zone = found.path("zones").path(0).asText("");
    if (!zone.isEmpty()) {
      attributes.put("zone", zone);
    }
    String principal = RoleAssignment.principalOf(found);
    if (!principal.isEmpty()) {
      attributes.put(RoleAssignment.PRINCIPAL, principal);
    }
    ImageName.findBooted(found).ifPresent(image -> attributes.put(ImageUse.ATTRIBUTE, image));
    return attributes;
  }

  /** Azure deletes the disks that the machine was created with, and detaches those of workloads. */
  @Override
  public Uni<Collateral> collateral(PartTry attempt, String id) {
    String disks = id.substring(0, ArmType.listOf(id).lastIndexOf('/')) + "/disks/";
    JsonNode storage =
        AksParams.read(attempt.request().parameters(), Params.Machine.class)
            .map(machine -> machine.body().at("/properties/storageProfile"))
            .orElseGet(MissingNode::getInstance);
    return Uni.createFrom()
        .item(
            Collateral.of(
                Stream.concat(
                        Stream.of(storage.path("osDisk")), storage.path("dataDisks").valueStream())
                    .filter(disk ->
                        disk.path("deleteOption").asText().equals("Delete")
                            && !disk.has("diffDiskSettings"))
                    .map(disk ->
                        new CloudResource(
                            "Microsoft.Compute/disks", disks + disk.path("name").asText(), ""))
                    .toList(),
                List.of()));
  }
}
