package io.clusterapi.azure.cloud;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.azure.planning.ArmType;
import io.clusterapi.azure.planning.Params;
import io.clusterapi.provider.driver.Absences;
import io.clusterapi.provider.driver.CloudFailure.Category;
import io.clusterapi.provider.driver.PartTry;
import io.smallrye.mutiny.Uni;
import java.util.Collection;

/** Gives a new public address its zones. Azure cannot change them, so they are never compared. */
final class AddressDriver extends DocumentDriver {
  private final Offers offers;

  AddressDriver(ArmCalls calls, Absences absences, Offers offers) {
    super(calls, ArmType.PUBLIC_ADDRESS, absences);
    this.offers = offers;
  }

  @Override
  protected Uni<ObjectNode> document(PartTry attempt) {
    Params.Document wanted = attempt.parameters(Params.Document.class);
    ObjectNode body = wanted.body();
    if (body.has("zones") || body.has("extendedLocation")) {
      return Uni.createFrom().item(body);
    }
    return offers
        .of(attempt.account(), body.path("location").asText())
        .map(offer -> inZones(wanted, offer));
  }

  private static ObjectNode inZones(Params.Document wanted, Offers.Offer offer) {
    if (offer.sizes().isEmpty()) {
      throw AzureFailures.exception(
          Category.NOT_YET,
          "",
          "Azure lists no VM sizes in the region, so the zones for a new IP address cannot be"
              + " determined: check spec.location");
    }
    ObjectNode body = wanted.body().deepCopy();
    if (!offer.zones().isEmpty()) {
      Collection<String> zones = wanted.zones().isEmpty() ? offer.zones() : wanted.zones();
      zones.forEach(body.putArray("zones")::add);
    }
    return body;
  }
}
