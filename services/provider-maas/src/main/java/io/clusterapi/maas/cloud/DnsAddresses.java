package io.clusterapi.maas.cloud;

import com.fasterxml.jackson.databind.JsonNode;
import io.clusterapi.maas.planning.Params;
import io.clusterapi.provider.driver.CloudException;
import io.clusterapi.provider.driver.CloudFailure.Category;
import io.clusterapi.provider.part.Account;
import io.smallrye.mutiny.Multi;
import io.smallrye.mutiny.Uni;
import java.util.List;
import java.util.stream.Stream;

/**
 * Writes the addresses of a DNS name. MAAS links a name to a machine's address record, which has no
 * address after a release and then gets that of the next user. It reserves an address that no
 * machine has, and keeps the reservation when the address leaves the name.
 */
final class DnsAddresses {
  /** As upstream: clients stop using a removed machine after this time. */
  private static final int TTL_SECONDS = 10;

  private static final int USER_RESERVED = 4;

  private final MaasClient maas;
  private final HostOwnership ownership;
  private final CurrentUser user;

  DnsAddresses(MaasClient maas) {
    this.maas = maas;
    this.ownership = new HostOwnership(maas);
    this.user = new CurrentUser(maas);
  }

  /** The addresses to which the name resolves, sorted. */
  static List<String> of(JsonNode name) {
    return records(name)
        .filter(entry -> entry.hasNonNull("ip"))
        .map(DnsAddresses::ip)
        .sorted()
        .toList();
  }

  /** Returns the name as MAAS shows it afterwards. */
  Uni<JsonNode> write(Account account, JsonNode name, Params.DnsName wanted) {
    if (hasExactly(name, wanted.addresses())) {
      return Uni.createFrom().item(name);
    }
    // A reservation is freed while the name still leads to it, so that a crash loses none.
    return freeReservations(account, name)
        .chain(() -> findHeld(account, name, wanted))
        .map(held -> wanted.addresses().stream().filter(held::contains).toList())
        .flatMap(addresses -> put(account, name, addresses));
  }

  private Uni<List<String>> findHeld(Account account, JsonNode name, Params.DnsName wanted) {
    if (wanted.hosts().isEmpty()) {
      return Uni.createFrom().item(ofMachines(name));
    }
    return new MachinesApi(maas)
        .list(account, Form.all("id", wanted.hosts()))
        .flatMap(hosts -> ownership.selectHeld(account, hosts))
        .map(hosts ->
            hosts.stream()
                .filter(host -> !host.leaving() && !HostView.free(host.state()))
                .flatMap(host -> host.addresses().stream())
                .toList());
  }

  /** Each write reloads all zones of MAAS, so an unchanged name is not written. */
  private Uni<JsonNode> put(Account account, JsonNode name, List<String> addresses) {
    if (hasExactly(name, addresses)) {
      return Uni.createFrom().item(name);
    }
    return maas.put(
            account,
            "Pointing the DNS name " + name.path("fqdn").asText() + " to " + addresses,
            "dnsresources/" + name.path("id").asText() + "/",
            Form.of("ip_addresses", String.join(" ", addresses)).with("address_ttl", TTL_SECONDS))
        // A machine may have been released since it was read.
        .call(written -> freeReservations(account, written));
  }

  private Uni<Void> freeReservations(Account account, JsonNode name) {
    return Multi.createFrom()
        .items(() -> records(name).filter(DnsAddresses::isReservation))
        .select()
        .when(entry -> user.hasName(account, entry.at("/owner/username").asText("")))
        .map(DnsAddresses::ip)
        .select()
        .when(ip -> isOnlyIn(account, name, ip))
        .onItem()
        .transformToUniAndConcatenate(ip -> free(account, ip))
        .onItem()
        .ignoreAsUni();
  }

  private Uni<Boolean> isOnlyIn(Account account, JsonNode name, String ip) {
    return maas.get(account, "Listing DNS names", "dnsresources/", Form.NONE)
        .map(all ->
            all.valueStream()
                .filter(other -> of(other).contains(ip))
                .allMatch(other -> other.path("id").equals(name.path("id"))));
  }

  /** Without {@code force}, MAAS frees only the caller's reservation, and otherwise answers 400. */
  private Uni<JsonNode> free(Account account, String ip) {
    return maas.post(
            account,
            "Freeing the reserved address " + ip,
            "ipaddresses/?op=release",
            Form.of("ip", ip))
        .onFailure(failure -> CloudException.is(failure, Category.INVALID))
        .recoverWithNull();
  }

  private static boolean hasExactly(JsonNode name, List<String> addresses) {
    return ofMachines(name).equals(addresses)
        && name.path("ip_addresses").size() == addresses.size()
        && name.path("address_ttl").asInt() == TTL_SECONDS;
  }

  private static List<String> ofMachines(JsonNode name) {
    return records(name)
        .filter(entry -> entry.hasNonNull("ip") && !isReservation(entry))
        .map(DnsAddresses::ip)
        .sorted()
        .toList();
  }

  private static boolean isReservation(JsonNode entry) {
    return entry.path("alloc_type").asInt() == USER_RESERVED
        && entry.path("interface_set").isEmpty();
  }

  private static Stream<JsonNode> records(JsonNode name) {
    return name.path("ip_addresses").valueStream();
  }

  private static String ip(JsonNode entry) {
    return entry.path("ip").asText();
  }
}
