package io.clusterapi.maas.cloud;

import static io.clusterapi.provider.driver.Inheritance.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.clusterapi.maas.planning.Params;
import io.clusterapi.maas.planning.PartKinds;
import io.clusterapi.model.Mapper;
import io.clusterapi.provider.driver.Inheritance;
import io.clusterapi.provider.driver.LimitedCalls;
import io.clusterapi.provider.driver.PartTry;
import io.clusterapi.provider.part.Account;
import io.clusterapi.provider.part.PartOutcome;
import io.clusterapi.provider.part.PartSpec;
import io.clusterapi.provider.part.UpstreamObject;
import io.smallrye.mutiny.Uni;
import java.util.List;

/** Finds the machines and the name that upstream has made. It leaves no mark on either. */
public final class MaasInheritance implements Inheritance {
  private final MaasClient maas;
  private final MachinesApi machines;
  private final HostOwnership ownership;

  public MaasInheritance(MaasClient maas) {
    this.maas = maas;
    this.machines = new MachinesApi(maas);
    this.ownership = new HostOwnership(maas);
  }

  @Override
  public List<Named> findNamed(UpstreamObject upstreamObject) {
    return upstreamObject.providerId().isEmpty()
        ? findName(upstreamObject)
        : List.of(findHost(upstreamObject));
  }

  private Named findHost(UpstreamObject upstreamObject) {
    String id =
        upstreamObject.providerId().substring(upstreamObject.providerId().lastIndexOf('/') + 1);
    HostView host =
        id.matches("[A-Za-z0-9-]+")
            ? await(LimitedCalls.absentIfUnknown(machines.read(upstreamObject.account(), id)))
            : null;
    if (host == null || !await(isClaimable(upstreamObject.account(), host))) {
      throw Inheritance.refusal(
          ("spec.providerID is %s, but MAAS shows %s."
                  + " Give the target management plane the API key of the MAAS user that the upstream"
                  + " provider uses, or delete the Machine")
              .formatted(
                  upstreamObject.providerId(),
                  host == null
                      ? "no such machine"
                      : "it as "
                          + host.state()
                          + (host.user().isEmpty() ? "" : " for the user " + host.user())));
    }
    return Named.of(
        PartKinds.KEY_MACHINE, PartKinds.MACHINE, PartOutcome.ready(id, host.attributes()));
  }

  /** Upstream reports the name that it keeps. Any other endpoint is the user's. */
  private List<Named> findName(UpstreamObject upstreamObject) {
    String fqdn = Mapper.toTree(upstreamObject.object()).at("/status/network/dnsName").asText();
    if (fqdn.isEmpty()) {
      return List.of();
    }
    JsonNode found =
        await(
                maas.get(
                    upstreamObject.account(),
                    "Listing the DNS name " + fqdn,
                    "dnsresources/",
                    Form.of("fqdn", fqdn)))
            .path(0);
    if (found.isMissingNode()) {
      throw Inheritance.refusal(
          ("status.network.dnsName is %s, but MAAS has no such DNS name."
                  + " Wait until upstream Cluster API has recreated the DNS name before you migrate the cluster")
              .formatted(fqdn));
    }
    return List.of(
        new Named(
            PartSpec.of(
                PartKinds.KEY_DNS_NAME,
                PartKinds.DNS_NAME,
                new Params.DnsName(fqdn, DnsAddresses.of(found), List.of())),
            PartOutcome.ready(found.path("id").asText(), DnsNameDriver.attributes(found))));
  }

  @Override
  public Uni<Void> claim(PartTry attempt, String id) {
    return switch (attempt.request().kind()) {
      case PartKinds.MACHINE -> claimHost(attempt, id);
      case PartKinds.DNS_NAME -> claimName(attempt, id);
      default -> Uni.createFrom().voidItem();
    };
  }

  /**
   * A machine that was released since the survey stays unmarked, and the driver reports its loss.
   */
  private Uni<Void> claimHost(PartTry attempt, String id) {
    return machines
        .read(attempt.account(), id)
        .call(found ->
            isClaimable(attempt.account(), found)
                .flatMap(claimable ->
                    claimable ? machines.mark(attempt, found) : Uni.createFrom().item(found)))
        .replaceWithVoid();
  }

  /** MAAS lets only a machine's own user set its owner data. */
  private Uni<Boolean> isClaimable(Account account, HostView host) {
    return host.state().equals(HostView.DEPLOYED)
        ? ownership.hasOurUser(account, host)
        : Uni.createFrom().item(false);
  }

  private Uni<Void> claimName(PartTry attempt, String id) {
    String fqdn = attempt.parameters(Params.DnsName.class).fqdn();
    return maas.get(
            attempt.account(),
            "Reading the DNS name " + fqdn,
            "dnsresources/" + id + "/",
            Form.NONE)
        .flatMap(found ->
            DnsNameDriver.owners(found).contains(attempt.owner().mark())
                ? Uni.createFrom().voidItem()
                : maas.post(
                        attempt.account(),
                        "Adding the ownership record to the DNS name " + fqdn,
                        "dnsresourcerecords/",
                        DnsNameDriver.mark(fqdn, attempt))
                    .replaceWithVoid());
  }
}
