package io.clusterapi.simulator.aws.eks;

import static io.clusterapi.simulator.cloud.Documents.array;
import static io.clusterapi.simulator.cloud.Documents.object;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.simulator.aws.call.Actions;
import io.clusterapi.simulator.aws.call.AwsSettings;
import io.clusterapi.simulator.aws.call.Call;
import io.clusterapi.simulator.aws.call.Ids;
import io.clusterapi.simulator.aws.call.Later;
import io.clusterapi.simulator.aws.call.Records;
import io.clusterapi.simulator.aws.call.ResourceType;
import io.clusterapi.simulator.cloud.Resource;
import io.clusterapi.simulator.cloud.World;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.BiConsumer;
import java.util.function.Supplier;

/** The updates of EKS: one at a time for each resource, in force after a delay. */
public final class EksUpdates {
  private final Later later;
  private final AwsSettings settings;
  private final BiConsumer<Call, Resource> updated;

  /**
   * @param updated hears of each target after its update
   */
  public EksUpdates(Later later, AwsSettings settings, BiConsumer<Call, Resource> updated) {
    this.updated = updated;
    this.later = later;
    this.settings = settings;
  }

  public void addTo(Actions actions) {
    actions.read(
        "DescribeUpdate",
        call ->
            object(
                "update",
                call.require(ResourceType.EKS_UPDATE, call.json().path("updateId").asText())
                    .shown()));
  }

  /**
   * Begins an update, or answers with the one that has the call's token.
   *
   * @param type such as VersionUpdate
   * @param change checks the call, and returns the fields of the target that the update replaces
   */
  ObjectNode begin(Call call, Resource target, String type, Supplier<ObjectNode> change) {
    String given = EksProtocol.readToken(call);
    String token = given.isEmpty() ? Ids.hex(32) : given;
    String id =
        UUID.nameUUIDFromBytes((target.sequence() + "/" + token).getBytes(StandardCharsets.UTF_8))
            .toString();
    Optional<Resource> earlier = call.find(ResourceType.EKS_UPDATE, id);
    if (earlier.isPresent()) {
      return object("update", earlier.get().shown());
    }
    if (!Set.of("ACTIVE", "DEGRADED").contains(target.text("status"))) {
      throw EksProtocol.inUse(
          "Cannot " + type + " because " + target.id() + " is " + target.text("status"));
    }
    ObjectNode facts =
        object("type", target.key().type(), "id", target.id(), "change", change.get());
    ObjectNode shown =
        object(
            "id",
            id,
            "clusterName",
            call.json().path("clusterName"),
            "type",
            type,
            "status",
            "InProgress",
            "createdAt",
            call.now().getEpochSecond(),
            "errors",
            array());
    call.transaction()
        .put(
            Records.createPart(call, ResourceType.EKS_UPDATE, id, shown)
                .withHidden(hidden -> hidden.setAll(facts)));
    call.transaction().put(target.with(document -> document.put("status", "UPDATING")));
    later.after(call, settings.loadBalancerDelay(), next -> finish(next, id));
    return object("update", shown);
  }

  private void finish(Call call, String id) {
    call.find(ResourceType.EKS_UPDATE, id)
        .filter(EksUpdates::isOpen)
        .ifPresent(update -> {
          call.transaction().put(update.with(shown -> shown.put("status", "Successful")));
          call.view()
              .find(call.scope(), update.secret("type"), update.secret("id"))
              .filter(target -> target.text("status").equals("UPDATING"))
              .map(target ->
                  call.transaction()
                      .put(
                          target.with(shown ->
                              shown
                                  .put("status", "ACTIVE")
                                  .setAll((ObjectNode) update.hidden().get("change")))))
              .ifPresent(target -> updated.accept(call, target));
        });
  }

  private static boolean isOpen(Resource update) {
    return update.text("status").equals("InProgress");
  }

  public void resume(World world) {
    world.everywhere(Call.CLOUD, ResourceType.EKS_UPDATE.type()).stream()
        .filter(EksUpdates::isOpen)
        .forEach(update ->
            later.resume(
                update.key(), settings.loadBalancerDelay(), next -> finish(next, update.id())));
  }
}
