package io.clusterapi.vsphere.cloud.inventory;

import io.clusterapi.provider.image.CloudImage;
import io.clusterapi.provider.image.ImageQuery;
import io.clusterapi.provider.image.ImageSource;
import io.clusterapi.vsphere.cloud.client.VSphereCalls;
import io.smallrye.mutiny.Uni;
import java.time.Clock;
import java.util.List;

/** Tells whether vCenter has the template that a machine names. The parameter is the datacenter. */
public final class VSphereImageSource implements ImageSource {
  private final VSphereCalls calls;
  private final Clock clock;

  public VSphereImageSource(VSphereCalls calls, Clock clock) {
    this.calls = calls;
    this.clock = clock;
  }

  @Override
  public Uni<Found> list(ImageQuery query) {
    // A cached path would hide the deletion.
    Inventory inventory = new Inventory(calls, clock);
    String name = query.label();
    return inventory
        .datacenter(query.account(), query.parameters(String.class))
        .flatMap(center -> inventory.hasTemplate(query.account(), center, name))
        .map(exists ->
            new Found(name, exists ? List.of(new CloudImage(name, name, null, true)) : List.of()));
  }
}
