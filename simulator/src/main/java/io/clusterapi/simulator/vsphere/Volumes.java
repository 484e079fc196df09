package io.clusterapi.simulator.vsphere;

import static io.clusterapi.simulator.cloud.Documents.object;

import com.fasterxml.jackson.databind.JsonNode;
import io.clusterapi.simulator.cloud.LedgerEntry;
import io.clusterapi.simulator.cloud.Resource;
import io.clusterapi.simulator.cloud.Transaction;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/**
 * First class disks, which the CSI driver uses as volumes. The ledger names each by its file, and
 * has its ID as the token.
 */
final class Volumes {
  private static final String TYPE = "VStorageObject";
  private static final int FIRST_DISK = 2000;

  private final Inventory inventory;
  private final Tasks tasks;
  private final Duration delay;

  Volumes(Inventory inventory, Tasks tasks, Duration delay) {
    this.inventory = inventory;
    this.tasks = tasks;
    this.delay = delay;
  }

  /** CreateDisk_Task. A disk outlives its virtual machine unless its spec says otherwise. */
  String create(Transaction transaction, Element call) {
    Inventory.Item datastore =
        inventory.require("Datastore", call.at("spec.backingSpec.datastore"));
    if (!call.at("spec.capacityInMB").matches("[1-9]\\d{0,8}")) {
      throw VimFault.invalidArgument("spec.capacityInMB");
    }
    String id = "volume-" + Numbers.next(transaction, "volume", 1);
    Resource volume =
        transaction.create(
            VSphereCloud.SCOPE,
            TYPE,
            id,
            object(
                "name", call.at("spec.name"),
                "file", "[%s] fcd/%s.vmdk".formatted(datastore.name(), id),
                "capacityInKB", 1024 * Long.parseLong(call.at("spec.capacityInMB")),
                "keep", !call.at("spec.keepAfterDeleteVm").equals("false")),
            object());
    transaction.record(entry(volume, LedgerEntry.CREATE));
    return tasks.begin(transaction, "CreateDisk_Task", "", delay, (_, _) -> "", _ -> {});
  }

  /** AttachDisk_Task. */
  String attach(Transaction transaction, String moref, Element call) {
    Resource vm = VirtualMachines.require(transaction, moref);
    Resource volume =
        transaction
            .find(VSphereCloud.SCOPE, TYPE, call.at("diskId.id"))
            .orElseThrow(() -> VimFault.invalidArgument("diskId"));
    JsonNode disk =
        object(
            "key", nextKey(vm),
            "capacityInKB", volume.shown().path("capacityInKB").asLong(),
            "volume", volume.id(),
            "file", volume.text("file"));
    transaction.put(vm.with(shown -> shown.withArrayProperty("disks").add(disk)));
    return tasks.begin(transaction, "AttachDisk_Task", moref, delay, (_, _) -> "", _ -> {});
  }

  private static int nextKey(Resource vm) {
    return vm.shown()
        .path("disks")
        .valueStream()
        .mapToInt(disk -> disk.path("key").asInt() + 1)
        .max()
        .orElse(FIRST_DISK);
  }

  /** Deletes the volumes that go with a destroyed virtual machine. */
  static void release(Transaction transaction, Resource vm) {
    destroy(
        transaction, vm.shown().path("disks"), volume -> !volume.shown().path("keep").asBoolean());
  }

  /** Deletes the chosen volumes among these disks. */
  static void destroy(Transaction transaction, JsonNode disks, Predicate<Resource> chosen) {
    for (String id : disks.findValuesAsText("volume")) {
      transaction
          .find(VSphereCloud.SCOPE, TYPE, id)
          .filter(chosen)
          .ifPresent(volume -> {
            transaction.delete(volume.key());
            transaction.record(entry(volume, LedgerEntry.DELETE));
          });
    }
  }

  /** Adds the volume's ID to the device of a disk that is one. */
  static Element identify(Element device, JsonNode disk) {
    if (!disk.has("volume")) {
      return device;
    }
    List<Element> fields = new ArrayList<>(device.children());
    fields.add(Element.of("vDiskId", Element.text("id", disk.path("volume").asText())));
    return Element.of(device.name(), device.type(), fields);
  }

  private static LedgerEntry entry(Resource volume, String action) {
    return new LedgerEntry(
        0,
        null,
        VSphereCloud.CLOUD,
        VSphereCloud.SCOPE.account(),
        VSphereCloud.SCOPE.region(),
        "volume",
        volume.text("file"),
        volume.text("name"),
        Map.of(),
        volume.id(),
        action,
        Map.of());
  }
}
