package io.clusterapi.simulator.maas;

import com.fasterxml.jackson.databind.JsonNode;
import io.clusterapi.simulator.cloud.Documents;
import io.clusterapi.simulator.cloud.Faults;
import io.clusterapi.simulator.cloud.LedgerEntry;
import io.clusterapi.simulator.cloud.Resource;
import io.clusterapi.simulator.cloud.Transaction;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;

/** Picks a machine for {@code op=allocate}: the smallest that meets every constraint. */
final class Allocation {
  private final Faults faults;

  Allocation(Faults faults) {
    this.faults = faults;
  }

  JsonNode allocate(Call call) {
    Form form = call.form();
    checkConstraints(call);
    List<Resource> machines =
        call.view().list(Inventory.SCOPE, Inventory.MACHINE, _ -> true).stream().toList();
    long inUse = machines.stream().filter(Allocation::isInUse).count();
    if (inUse >= faults.quota(Inventory.MACHINE).orElse(Integer.MAX_VALUE)) {
      throw none(form);
    }
    Resource chosen =
        machines.stream()
            .filter(machine -> Status.of(machine) == Status.READY)
            .filter(machine -> fits(machine, form))
            .min(Comparator.comparingDouble(Allocation::size))
            .or(() -> VmHosts.compose(call, machines.size(), disk(form.text("storage"))))
            .orElseThrow(() -> none(form));
    return Machines.show(acquire(call, chosen));
  }

  static Resource acquire(Call call, Resource chosen) {
    Resource allocated =
        Machines.set(chosen, Status.ALLOCATED, "")
            .with(shown -> shown.put("owner", call.user()))
            .withHidden(hidden -> hidden.put("agentName", call.form().text("agent_name")));
    call.transaction().put(allocated);
    record(call.transaction(), LedgerEntry.CREATE, allocated);
    return allocated;
  }

  static void record(Transaction transaction, String action, Resource machine) {
    Call.record(
        transaction,
        action,
        Inventory.MACHINE,
        machine.id(),
        machine.text("hostname"),
        ledgerTags(machine));
  }

  /** A broken machine may still show its last owner. */
  static boolean isInUse(Resource machine) {
    return !machine.text("owner").isEmpty() && Status.of(machine) != Status.BROKEN;
  }

  private static double size(Resource machine) {
    return machine.shown().path("cpu_count").asInt()
        + machine.shown().path("memory").asInt() / 1024.0;
  }

  /** Rejects an allocation or a list that names an unknown zone, pool or tag. */
  static void checkConstraints(Call call) {
    Form form = call.form();
    known("zone", form.text("zone"), Inventory.ZONES, "No such zone(s): %s.");
    known("pool", form.text("pool"), Inventory.POOLS, "No such pool(s): %s.");
    form.list("tags")
        .forEach(tag -> known("tags", tag, Tags.names(call.view()), "No such tag(s): '%s'."));
  }

  /** The allocation's marks, as the ledger tells whose a machine is. */
  private static Map<String, String> ledgerTags(Resource machine) {
    return Map.of("agent_name", machine.secret("agentName"), "owner", machine.text("owner"));
  }

  static boolean fits(Resource machine, Form form) {
    JsonNode shown = machine.shown();
    return shown.path("cpu_count").asInt() >= form.number("cpu_count")
        && shown.path("memory").asInt() >= form.number("mem")
        && shown.at("/blockdevice_set/0/size").asLong(Inventory.ROOT_DISK_BYTES)
            >= 1e9 * disk(form.text("storage"))
        && matches(form.text("zone"), shown.path("zone").path("name").asText())
        && matches(form.text("pool"), shown.path("pool").path("name").asText())
        && matches(form.text("system_id"), machine.id())
        && matches(form.text("name"), machine.text("hostname"))
        && (!form.has("arch")
            || form.all("arch").stream().anyMatch(arch -> Machines.hasArchitecture(machine, arch)))
        && form.list("tags").stream().allMatch(tag -> has(shown.path("tag_names"), tag));
  }

  private static boolean has(JsonNode names, String name) {
    return Documents.items(names).anyMatch(item -> item.asText().equals(name));
  }

  /** {@code label:size} in GB; the first one is that of the disk with the root. */
  private static int disk(String constraint) {
    if (constraint.isEmpty()) {
      return 0;
    }
    String size = constraint.split(",")[0].replaceFirst("^[^:]*:", "").replaceFirst("\\(.*", "");
    try {
      return Integer.parseInt(size);
    } catch (NumberFormatException _) {
      throw MaasError.field("storage", "Malformed storage constraint");
    }
  }

  private static boolean matches(String wanted, String found) {
    return wanted.isEmpty() || wanted.equals(found);
  }

  private static void known(String field, String name, List<String> all, String message) {
    if (!name.isEmpty() && !all.contains(name)) {
      throw MaasError.field(field, message.formatted(name));
    }
  }

  private static MaasError none(Form form) {
    List<String> sent = new ArrayList<>();
    StringBuilder constraints = new StringBuilder();
    form.values()
        .forEach((name, values) -> {
          sent.add("('%s', ['%s'])".formatted(name, String.join("', '", values)));
          if (!name.equals("op") && !name.equals("agent_name") && !name.equals("comment")) {
            constraints.append(name).append('=').append(String.join(",", values)).append(' ');
          }
        });
    return new MaasError(
        409,
        "No available machine matches constraints: "
            + sent
            + " (resolved to \""
            + constraints.toString().trim()
            + "\")");
  }
}
