package io.clusterapi.simulator.azure;

import static io.clusterapi.simulator.cloud.Documents.object;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.simulator.cloud.Resource;
import io.clusterapi.simulator.cloud.ResourceKey;
import io.clusterapi.simulator.cloud.Scheduler;
import io.clusterapi.simulator.cloud.World;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;

/**
 * What Azure does after it has answered. A call that begins an operation is told where to ask how
 * far it is; the resource shows the same as its {@code provisioningState}. One that fails changes
 * nothing about how the resource works: a PUT with the tag {@link #FAILS} ends so.
 */
public final class Operations {
  public static final String TYPE = "operation";
  public static final String SUCCEEDED = "Succeeded";
  public static final String DELETING = "Deleting";
  public static final String FAILED = "Failed";

  /** Tag of a document that is taken on and fails then, once. */
  static final String FAILS = "simulator.fails";

  /** States in which nothing is under way. */
  private static final Set<String> AT_REST = Set.of(SUCCEEDED, FAILED);

  private final World world;
  private final Scheduler scheduler;
  private final AzureSettings settings;
  private final AzureMachines machines;
  private final ResourceProvider aks;

  Operations(
      World world,
      Scheduler scheduler,
      AzureSettings settings,
      AzureMachines machines,
      ResourceProvider aks) {
    this.aks = aks;
    this.world = world;
    this.scheduler = scheduler;
    this.settings = settings;
    this.machines = machines;
  }

  /** Begins one for the resource and answers its identifier. */
  String begin(ArmCall call, ResourceKey resource) {
    String id = UUID.randomUUID().toString();
    ObjectNode shown = object("name", id, "status", "InProgress");
    call.transaction().create(call.scope(), TYPE, id, shown, object("resource", resource.id()));
    call.transaction().afterCommit(() -> later(resource, id));
    return id;
  }

  /** Begins the deletion of the resource and answers the operation's identifier. */
  String beginDeletion(ArmCall call, Resource resource) {
    String operation = begin(call, resource.key());
    call.transaction()
        .put(
            resource
                .with(shown -> NetworkShapes.properties(shown).put("provisioningState", DELETING))
                .withHidden(inside -> inside.put("operation", operation)));
    return operation;
  }

  Instant now() {
    return world.clock().instant();
  }

  private void later(ResourceKey resource, String operation) {
    boolean machine = AzureType.boots(resource.type());
    Duration delay = machine ? settings.machineDelay() : settings.networkDelay();
    scheduler.after(delay, () -> finish(resource, operation));
  }

  private void finish(ResourceKey key, String operation) {
    world.write(transaction -> {
      Optional<Resource> resource = transaction.find(key);
      String outcome = resource.map(Operations::outcome).orElse(SUCCEEDED);
      transaction
          .find(key.scope(), TYPE, operation)
          .ifPresent(found -> transaction.put(found.with(shown -> shown.put("status", outcome))));
      if (resource.isEmpty() || !resource.get().secret("operation").equals(operation)) {
        return null; // a later operation has taken its place
      }
      ArmCall call = ArmCall.on(resource.get(), transaction);
      if (state(resource.get()).equals(DELETING)) {
        removed(call, resource.get());
      } else if (outcome.equals(FAILED)) {
        failed(call, resource.get());
      } else {
        succeeded(call, resource.get());
      }
      return null;
    });
  }

  private static String outcome(Resource resource) {
    boolean fails = !state(resource).equals(DELETING) && resource.shown().at("/tags").has(FAILS);
    return fails ? FAILED : SUCCEEDED;
  }

  private static void failed(ArmCall call, Resource resource) {
    call.transaction()
        .put(
            resource.with(shown -> {
              ((ObjectNode) shown.get("tags")).remove(FAILS);
              ((ObjectNode) shown.get("properties")).put("provisioningState", FAILED);
            }));
  }

  /** Whether nothing is under way with it. */
  public static boolean atRest(Resource resource) {
    return AT_REST.contains(state(resource));
  }

  /** A DNS record shows no state: it changes at once. */
  public static String state(Resource resource) {
    return resource.shown().at("/properties/provisioningState").asText(SUCCEEDED);
  }

  private void succeeded(ArmCall call, Resource resource) {
    Resource done =
        call.transaction()
            .put(
                resource.with(shown -> {
                  NetworkShapes.properties(shown).put("provisioningState", SUCCEEDED);
                  if (AzureType.of(call.id().type()).filter(AzureType::network).isPresent()) {
                    shown.put("etag", NetworkShapes.newEtag());
                  }
                }));
    boolean on = resource.secret("power").equals("on");
    if (AzureType.boots(call.id().type()) && on) {
      call.transaction().afterCommit(() -> machines.powerOn(done));
    }
  }

  private void removed(ArmCall call, Resource resource) {
    if (call.id().is(ArmId.GROUPS)) {
      aks.emptyGroup(call);
      for (AzureType type : AzureType.values()) {
        for (Resource inside :
            call.list(type.arm()).stream()
                .filter(one ->
                    one.id()
                        .startsWith(
                            ArmCall.groupPrefix(call.id().subscription(), call.id().group())))
                .toList()) {
          remove(call, inside);
        }
      }
    }
    remove(call, resource);
  }

  private void remove(ArmCall call, Resource resource) {
    if (resource.key().type().equalsIgnoreCase(AzureType.MACHINE.arm())) {
      ComputeShapes.removed(call, resource);
    }
    if (resource.key().type().equalsIgnoreCase(AzureType.SCALE_SET.arm())) {
      call.children(ArmId.parse(resource.text("id")), AzureType.SCALE_SET_MACHINE)
          .forEach(instance -> remove(call, instance));
    }
    if (AzureType.boots(resource.key().type())) {
      call.transaction().afterCommit(() -> machines.destroy(resource));
    }
    if (call.find(ArmId.parse(resource.text("id"))).isPresent()) {
      Records.delete(call, resource);
      Peerings.removed(call, resource);
      PrivateZones.removed(call, resource);
    }
  }

  /** Ends what was under way when the simulator stopped, and switches machines on. */
  void resume() {
    resume(ArmId.GROUPS);
    for (AzureType type : AzureType.values()) {
      if (!type.isOfAks()) {
        resume(type.arm());
      }
    }
    aks.resume();
  }

  private void resume(String type) {
    for (Resource resource : world.everywhere(AzureCloud.CLOUD, ArmCall.typeKey(type))) {
      if (!atRest(resource)) {
        later(resource.key(), resource.secret("operation"));
      }
      if (AzureType.boots(type)) {
        if (resource.secret("power").equals("on") && !state(resource).equals("Creating")) {
          machines.powerOn(resource);
        } else {
          machines.know(resource);
        }
      }
    }
  }
}
