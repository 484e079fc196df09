package io.clusterapi.simulator.maas;

import static io.clusterapi.simulator.cloud.Documents.array;
import static io.clusterapi.simulator.cloud.Documents.object;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.clusterapi.simulator.cloud.LedgerEntry;
import io.clusterapi.simulator.cloud.Resource;
import io.clusterapi.simulator.cloud.Transaction;
import io.clusterapi.simulator.cloud.View;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The address records to which DNS names link. A machine keeps its record when it is released, so a
 * name follows the machine to its next user. Any other address in a name becomes a reservation.
 */
final class Addresses {
  private static final String RESERVATION = "reserved-address";
  private static final int AUTOMATIC = 0;
  private static final int USER_RESERVED = 4;

  private Addresses() {}

  /** The record for an address that the caller puts into a name. */
  static JsonNode link(Call call, String ip) {
    for (Resource machine : call.view().list(Inventory.SCOPE, Inventory.MACHINE)) {
      if (ip.equals(addressOf(machine))) {
        return recordOf(machine, ip);
      }
    }
    return findReservation(call.view(), ip).orElseGet(() -> reserve(call, ip)).shown().deepCopy();
  }

  private static Resource reserve(Call call, String ip) {
    Call.record(call.transaction(), LedgerEntry.CREATE, RESERVATION, ip, ip, Map.of());
    return call.transaction()
        .create(
            Inventory.SCOPE,
            RESERVATION,
            ip,
            object(
                "ip",
                ip,
                "alloc_type",
                USER_RESERVED,
                "owner",
                Users.describe(call.user()),
                "interface_set",
                array()),
            object());
  }

  /** Chooses the address of a machine that is being deployed. */
  static String assign(Transaction transaction, Resource machine) {
    String usual = Inventory.address(machine.text("hostname"));
    String ip =
        Stream.iterate(31, network -> network + 1)
            .map(network -> usual.replace("10.31.", "10." + network + "."))
            .filter(free -> findReservation(transaction, free).isEmpty())
            .findFirst()
            .orElseThrow();
    replace(
        transaction,
        entry -> entry.at("/interface_set/0/system_id").asText().equals(machine.id()),
        List.of(recordOf(machine, ip)));
    return ip;
  }

  static void unassign(Transaction transaction, Resource machine) {
    replace(transaction, hasIp(addressOf(machine)), List.of(recordOf(machine, null)));
  }

  static JsonNode release(Call call) {
    String ip = call.form().text("ip");
    delete(
        call.transaction(),
        findReservation(call.view(), ip)
            .filter(found -> found.shown().at("/owner/username").asText().equals(call.user()))
            .orElseThrow(() ->
                new MaasError(
                    400,
                    "IP address %s does not exist, or is not reserved by this user."
                        .formatted(ip))));
    return JsonNodeFactory.instance.textNode("");
  }

  /** Frees the reservations of a deleted name, unless another name has them. */
  static void releaseUnshared(Transaction transaction, Resource deleted) {
    for (JsonNode entry : deleted.shown().path("ip_addresses")) {
      String ip = entry.path("ip").asText("");
      findReservation(transaction, ip)
          .filter(_ -> namesWith(transaction, hasIp(ip)).isEmpty())
          .ifPresent(found -> delete(transaction, found));
    }
  }

  private static void delete(Transaction transaction, Resource reservation) {
    String ip = reservation.id();
    transaction.delete(reservation.key());
    Call.record(transaction, LedgerEntry.DELETE, RESERVATION, ip, ip, Map.of());
    replace(transaction, hasIp(ip), List.of());
  }

  private static void replace(
      Transaction transaction, Predicate<JsonNode> old, List<JsonNode> replacement) {
    for (Resource name : namesWith(transaction, old)) {
      List<JsonNode> kept =
          name.shown().path("ip_addresses").valueStream().filter(old.negate()).toList();
      transaction.put(
          name.with(shown -> shown.putArray("ip_addresses").addAll(kept).addAll(replacement)));
    }
  }

  private static List<Resource> namesWith(View view, Predicate<JsonNode> entry) {
    return view.list(Inventory.SCOPE, DnsResources.TYPE).stream()
        .filter(name -> name.shown().path("ip_addresses").valueStream().anyMatch(entry))
        .toList();
  }

  private static Predicate<JsonNode> hasIp(String ip) {
    return entry -> ip.equals(entry.path("ip").textValue());
  }

  private static Optional<Resource> findReservation(View view, String ip) {
    return view.find(Inventory.SCOPE, RESERVATION, ip);
  }

  private static String addressOf(Resource machine) {
    return machine.shown().path("ip_addresses").path(0).asText();
  }

  private static JsonNode recordOf(Resource machine, String ip) {
    return object(
            "alloc_type", AUTOMATIC, "interface_set", array(object("system_id", machine.id())))
        .put("ip", ip);
  }
}
