package io.clusterapi.maas.cloud;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.clusterapi.loop.operation.OperationFailure;
import io.clusterapi.maas.planning.Params;
import io.clusterapi.maas.planning.PartKinds;
import io.clusterapi.model.Mapper;
import io.clusterapi.provider.driver.CloudException;
import io.clusterapi.provider.driver.CloudFailure.Category;
import io.clusterapi.provider.driver.DescribedDriver;
import io.clusterapi.provider.driver.PartTry;
import io.clusterapi.provider.part.Account;
import io.clusterapi.provider.part.PartOutcome;
import io.clusterapi.provider.part.PartRequest;
import io.clusterapi.provider.part.PartWatchRequest;
import io.clusterapi.provider.part.Sighting;
import io.clusterapi.provider.part.Sighting.Presence;
import io.smallrye.mutiny.Uni;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * A name in the DNS of MAAS. Such names have neither tags nor owners, so a TXT record beside the
 * addresses marks the owner. MAAS creates the name together with that record, in one call.
 */
final class DnsNameDriver extends DescribedDriver {
  private static final String MARK = "capi.clusterapi.io/owner-uid=";
  private static final String OWNER = "owner";

  private final MaasClient maas;
  private final DnsAddresses addresses;

  DnsNameDriver(MaasClient maas) {
    this.maas = maas;
    this.addresses = new DnsAddresses(maas);
  }

  @Override
  public String kind() {
    return PartKinds.DNS_NAME;
  }

  /** Adding a record to an existing name does not create a second name. */
  @Override
  public Uniqueness uniqueness() {
    return Uniqueness.NAME;
  }

  @Override
  public int batch() {
    return 1000;
  }

  @Override
  public Uni<Optional<String>> find(PartTry attempt) {
    String fqdn = attempt.parameters(Params.DnsName.class).fqdn();
    return maas.get(
            attempt.account(),
            "Listing the DNS name " + fqdn,
            "dnsresources/",
            Form.of("fqdn", fqdn))
        .onFailure(DnsNameDriver::hasNoDomain)
        .recoverWithUni(_ ->
            removes(attempt)
                ? Uni.createFrom().item(JsonNodeFactory.instance.arrayNode())
                : Uni.createFrom().failure(noDomain(fqdn)))
        .map(answer -> {
          if (answer.isEmpty()) {
            return Optional.empty();
          }
          JsonNode found = answer.get(0);
          if (!owners(found).contains(attempt.owner().mark())) {
            if (removes(attempt)) {
              return Optional.empty();
            }
            throw MaasFailures.exception(
                Category.ALREADY_EXISTS,
                "",
                ("The DNS name %s already exists in MAAS and does not belong to %s %s/%s: delete the name"
                        + " in MAAS, or create the cluster again and set spec.controlPlaneEndpoint to another name")
                    .formatted(
                        fqdn,
                        attempt.owner().kind(),
                        attempt.owner().namespace(),
                        attempt.owner().name()));
          }
          return Optional.of(found.path("id").asText());
        });
  }

  private static boolean removes(PartTry attempt) {
    return attempt.request().verb() == PartRequest.Verb.DELETE;
  }

  // If the domain of a name is missing, MAAS answers 404 instead of an empty list. Only its words
  // tell this 404 from others.
  private static boolean hasNoDomain(Throwable failure) {
    return CloudException.is(failure, Category.NOT_FOUND)
        && failure.getMessage().contains("No Domain matches");
  }

  /** A rejection that is retried, since somebody may still create the domain. */
  private static OperationFailure noDomain(String fqdn) {
    return OperationFailure.transientProblem(
        "InvalidRequest",
        "MAAS has no domain %s: create it there, or correct spec.dnsDomain"
            .formatted(fqdn.substring(fqdn.indexOf('.') + 1)),
        null);
  }

  @Override
  public Uni<String> create(PartTry attempt) {
    String fqdn = attempt.parameters(Params.DnsName.class).fqdn();
    return maas.post(
            attempt.account(),
            "Creating the DNS name " + fqdn,
            "dnsresourcerecords/",
            mark(fqdn, attempt))
        .flatMap(_ -> find(attempt))
        .map(found ->
            found.orElseThrow(() ->
                MaasFailures.exception(
                    Category.UNKNOWN_OUTCOME,
                    "",
                    "The DNS name " + fqdn + " was created, but MAAS does not list it yet")));
  }

  @Override
  public Uni<PartOutcome> configure(PartTry attempt, String id) {
    Params.DnsName wanted = attempt.parameters(Params.DnsName.class);
    return requireOurs(attempt, id)
        .flatMap(found -> addresses.write(attempt.account(), found, wanted))
        .map(found -> PartOutcome.ready(id, attributes(found)));
  }

  /** MAAS frees the name's reserved addresses with it. */
  @Override
  public Uni<PartOutcome> delete(PartTry attempt, String id) {
    return requireOurs(attempt, id)
        .chain(() ->
            maas.delete(
                attempt.account(),
                "Deleting the DNS name of " + attempt.owner().name(),
                "dnsresources/" + id + "/"))
        .map(_ -> PartOutcome.gone());
  }

  private Uni<JsonNode> requireOurs(PartTry attempt, String id) {
    return maas.get(
            attempt.account(),
            "Reading the DNS name of " + attempt.owner().name(),
            "dnsresources/" + id + "/",
            Form.NONE)
        .invoke(found -> {
          if (!owners(found).contains(attempt.owner().mark())) {
            throw MaasFailures.exception(
                Category.NOT_FOUND,
                "",
                ("The DNS name %s no longer has its ownership TXT record %s: add the record again in"
                        + " MAAS, or delete the DNS name")
                    .formatted(found.path("fqdn").asText(), MARK + attempt.owner().mark()));
          }
        });
  }

  @Override
  protected Uni<Map<String, Sighting>> describe(Account account, List<String> ids) {
    return maas.get(account, "Listing DNS names", "dnsresources/", Form.NONE)
        .map(answer -> {
          Map<String, Sighting> found = new HashMap<>();
          Set<String> wanted = Set.copyOf(ids);
          for (JsonNode name : answer) {
            String id = name.path("id").asText();
            if (wanted.contains(id)) {
              Map<String, String> attributes = new HashMap<>(attributes(name));
              attributes.put(OWNER, String.join(" ", owners(name)));
              found.put(id, Sighting.of(id, Presence.READY, attributes));
            }
          }
          return found;
        });
  }

  @Override
  protected Sighting judge(PartWatchRequest part, Sighting seen) {
    Map<String, String> attributes = new HashMap<>(seen.attributes());
    if (!List.of(attributes.remove(OWNER).split(" ")).contains(part.mark())) {
      return Sighting.of(part.id(), Presence.UNKNOWN, Map.of());
    }
    String wanted = String.join(",", wanted(part).addresses());
    String found = attributes.get("addresses");
    return found.equals(wanted)
        ? Sighting.of(part.id(), Presence.READY, attributes)
        : Sighting.drift(
            part.id(),
            attributes,
            "The DNS name points to %s, expected %s".formatted(found, wanted));
  }

  private static Params.DnsName wanted(PartWatchRequest part) {
    try {
      return Mapper.json().readValue(part.parameters(), Params.DnsName.class);
    } catch (JsonProcessingException e) {
      throw new IllegalStateException(
          "parameters of cloud resource " + part.key() + " are unreadable", e);
    }
  }

  static Map<String, String> attributes(JsonNode name) {
    return Map.of(
        "fqdn", name.path("fqdn").asText(), "addresses", String.join(",", DnsAddresses.of(name)));
  }

  /** The TXT record that marks a name as the owner's. */
  static Form mark(String fqdn, PartTry attempt) {
    return Form.of("fqdn", fqdn)
        .with("rrtype", "TXT")
        .with("rrdata", MARK + attempt.owner().mark());
  }

  /**
   * The UIDs in the provider's TXT records. A name that went to upstream and back has two. MAAS may
   * quote the text.
   */
  static List<String> owners(JsonNode name) {
    return name.path("resource_records")
        .valueStream()
        .filter(entry -> entry.path("rrtype").asText().equals("TXT"))
        .map(entry -> entry.path("rrdata").asText().replace("\"", ""))
        .filter(data -> data.startsWith(MARK))
        .map(data -> data.substring(MARK.length()))
        .toList();
  }

  /** They follow the hosts that a restore adopts. Wrong addresses still count as a drift. */
  @Override
  public Set<String> incidentalAttributes() {
    return Set.of("addresses");
  }
}
