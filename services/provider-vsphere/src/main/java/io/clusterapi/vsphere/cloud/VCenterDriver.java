package io.clusterapi.vsphere.cloud;

import io.clusterapi.provider.driver.LookedUpDriver;
import io.clusterapi.provider.driver.PartTry;
import io.clusterapi.provider.part.Account;
import io.clusterapi.provider.part.PartOutcome;
import io.clusterapi.provider.part.PartWatchRequest;
import io.clusterapi.provider.part.Sighting;
import io.clusterapi.provider.part.Sighting.Presence;
import io.clusterapi.vsphere.cloud.client.VSphereCalls;
import io.clusterapi.vsphere.cloud.client.XmlNode;
import io.clusterapi.vsphere.planning.PartKinds;
import io.smallrye.mutiny.Uni;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Checks that vCenter is reachable and accepts the credentials, and reads its version. */
final class VCenterDriver extends LookedUpDriver {
  private final VSphereCalls calls;

  VCenterDriver(VSphereCalls calls) {
    this.calls = calls;
  }

  @Override
  public String kind() {
    return PartKinds.VCENTER;
  }

  @Override
  public Uni<Optional<String>> find(PartTry attempt) {
    return calls.about(attempt.account()).map(about -> Optional.of(about.at("instanceUuid")));
  }

  @Override
  public Uni<PartOutcome> configure(PartTry attempt, String id) {
    return calls.about(attempt.account()).map(about -> PartOutcome.ready(id, attributes(about)));
  }

  /** All clusters of an account share one question. */
  @Override
  public Uni<List<Sighting>> observe(Account account, List<PartWatchRequest> parts) {
    return calls
        .about(account)
        .map(about ->
            parts.stream()
                .map(part -> Sighting.of(part.id(), Presence.READY, attributes(about)))
                .toList());
  }

  @Override
  public Set<String> incidentalAttributes() {
    return Set.of("version", PartKinds.VCENTER_UUID);
  }

  private static Map<String, String> attributes(XmlNode about) {
    return Map.of(
        "version", about.at("apiVersion"), PartKinds.VCENTER_UUID, about.at("instanceUuid"));
  }
}
