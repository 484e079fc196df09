package io.clusterapi.azure.cloud;

import io.clusterapi.azure.planning.Capability;
import io.clusterapi.azure.planning.OfferedSize;
import io.clusterapi.azure.planning.Params;
import io.clusterapi.azure.planning.PartKeys;
import io.clusterapi.azure.planning.SimilarSizes;
import io.clusterapi.azure.planning.SizeSeries;
import io.clusterapi.model.check.Diagnosis;
import io.clusterapi.provider.check.planning.Alternatives;
import io.clusterapi.provider.driver.CloudException;
import io.clusterapi.provider.driver.CloudFailure.Category;
import io.clusterapi.provider.driver.LookedUpDriver;
import io.clusterapi.provider.driver.PartTry;
import io.clusterapi.provider.part.Account;
import io.clusterapi.provider.part.PartOutcome;
import io.smallrye.mutiny.Uni;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/** Checks that the subscription may use a size, and that the size has what the machine needs. */
final class SizeDriver extends LookedUpDriver {

  private final Offers offers;

  SizeDriver(Offers offers) {
    this.offers = offers;
  }

  @Override
  public String kind() {
    return PartKeys.SIZE;
  }

  @Override
  public Uni<Optional<String>> find(PartTry attempt) {
    return find(attempt.account(), attempt.parameters(Params.Size.class));
  }

  Uni<Optional<String>> find(Account account, Params.Size wanted) {
    return offers
        .of(account, wanted.location())
        .map(offer -> {
          OfferedSize size = size(offer, wanted);
          checkZone(offer, wanted);
          check(size, wanted, offer);
          return Optional.of(wanted.size());
        });
  }

  private static OfferedSize size(Offers.Offer offer, Params.Size wanted) {
    return Optional.ofNullable(offer.sizes().get(wanted.size().toLowerCase(Locale.ROOT)))
        .orElseThrow(() ->
            refused(
                wanted,
                Diagnosis.of(
                        "the region %s does not offer this VM size".formatted(wanted.location()))
                    .fix("choose another size%s".formatted(suggest(wanted, offer)))));
  }

  @Override
  public Uni<PartOutcome> configure(PartTry attempt, String id) {
    Params.Size wanted = attempt.parameters(Params.Size.class);
    return offers
        .of(attempt.account(), wanted.location())
        .map(offer ->
            PartOutcome.ready(
                id,
                Map.of(
                    PartKeys.ACCELERATED,
                    Boolean.toString(
                        size(offer, wanted).can(Capability.ACCELERATED_NETWORKING, "")),
                    PartKeys.FAULT_DOMAINS,
                    offer.faultDomains())));
  }

  /** Another size would not help here. */
  private static void checkZone(Offers.Offer offer, Params.Size wanted) {
    if (!wanted.zone().isEmpty() && !offer.zones().contains(wanted.zone())) {
      String remedy =
          offer.zones().isEmpty()
              ? "remove the failure domain"
              : "choose one of the zones " + String.join(", ", offer.zones());
      throw AzureFailures.exception(
          Category.NO_CAPACITY,
          "NotAvailableForSubscription",
          "%1$s in failure domain %2$s: %3$s does not offer zone %2$s to this subscription: %4$s"
              .formatted(wanted.describe(), wanted.zone(), wanted.location(), remedy));
    }
  }

  private static void check(OfferedSize size, Params.Size wanted, Offers.Offer offer) {
    least(size.cpus(), OfferedSize.LEAST_CPUS, "processors", wanted);
    least(size.memoryGb(), OfferedSize.LEAST_MEMORY_GB, "GB of memory", wanted);
    allowed(size, wanted, offer);
    List<String> ultraZones = size.ultraZones().stream().filter(size.zones()::contains).toList();
    wanted
        .needs()
        .forEach((capability, field) -> {
          if (!size.can(capability, wanted.zone())) {
            throw refused(
                wanted,
                Diagnosis.of(
                        "this VM size does not support %s%s, which %s needs"
                            .formatted(
                                capability.words(),
                                wanted.zone().isEmpty() ? "" : " in zone " + wanted.zone(),
                                field))
                    .fix(
                        "choose another size%s"
                            .formatted(
                                ultraZones.isEmpty() || capability != Capability.ULTRA_DISKS
                                    ? suggest(wanted, offer)
                                    : " or one of the zones " + String.join(", ", ultraZones))));
          }
        });
  }

  private static void least(double found, double least, String what, Params.Size wanted) {
    if (found > 0 && found < least) {
      throw refused(
          wanted,
          Diagnosis.of(
                  "this VM size has %.1f %s, but Kubernetes needs at least %.0f"
                      .formatted(found, what, least))
              .fix("choose a larger size"));
    }
  }

  // The subscription may get access later, so the machine waits and reports it.
  private static void allowed(OfferedSize size, Params.Size wanted, Offers.Offer offer) {
    String where = "";
    if (!size.allowed()) {
      where = wanted.location();
    } else if (!wanted.zone().isEmpty() && !size.zones().contains(wanted.zone())) {
      where = "zone %s of %s".formatted(wanted.zone(), wanted.location());
    }
    if (!where.isEmpty()) {
      throw AzureFailures.exception(
          Category.NO_CAPACITY,
          "NotAvailableForSubscription",
          "%s: the subscription is not allowed to use this VM size in %s: %s%s"
              .formatted(
                  wanted.describe(),
                  where,
                  SizeSeries.isRestricted(wanted.size())
                      ? "choose a size of a newer series"
                      : "ask Azure support for access, or choose another region, zone or size",
                  suggest(wanted, offer)));
    }
  }

  private static String suggest(Params.Size wanted, Offers.Offer offer) {
    return Alternatives.suchAs(SimilarSizes.to(wanted, offer.sizes()).map(OfferedSize::name));
  }

  private static RuntimeException refused(Params.Size wanted, Diagnosis why) {
    return CloudException.of(Category.INVALID, why.within(wanted.describe()));
  }
}
