package io.clusterapi.vsphere.cloud.machine;

import io.clusterapi.provider.driver.CloudFailure.Category;
import io.clusterapi.provider.part.Account;
import io.clusterapi.provider.part.PartOutcome;
import io.clusterapi.vsphere.cloud.client.VSphereCalls;
import io.clusterapi.vsphere.cloud.client.VSphereFailures;
import io.clusterapi.vsphere.planning.Params;
import io.clusterapi.vsphere.planning.PartKinds;
import io.clusterapi.vsphere.planning.VCenterAccount;
import io.smallrye.mutiny.Uni;
import java.util.HashMap;
import java.util.Map;

/** Asks a machine's server whether it is the vCenter of the zone. A vCenter may have many names. */
record ZoneServerCheck(VSphereCalls calls) {
  /** Refuses a clone on another vCenter. */
  Uni<Void> require(Account account, Params.ZoneServer wanted) {
    if (wanted == null) {
      return Uni.createFrom().voidItem();
    }
    return isAnother(account, wanted)
        .invoke(another -> {
          if (another) {
            throw VSphereFailures.exception(
                Category.INVALID,
                ("spec.server is %s, but failure domain %s is on another vCenter, %s: leave spec.server"
                        + " out in a new template")
                    .formatted(
                        VCenterAccount.of(account).server(), wanted.zone(), wanted.server()));
          }
        })
        .replaceWithVoid();
  }

  /** Adds the answer to the attributes of an existing virtual machine. */
  Uni<PartOutcome> report(Account account, Params.ZoneServer wanted, PartOutcome outcome) {
    if (wanted == null) {
      return Uni.createFrom().item(outcome);
    }
    return isAnother(account, wanted)
        .map(another -> {
          Map<String, String> attributes = new HashMap<>(outcome.attributes());
          attributes.put(PartKinds.ON_ANOTHER_VCENTER, another.toString());
          return new PartOutcome(outcome.id(), outcome.complete(), attributes);
        });
  }

  private Uni<Boolean> isAnother(Account account, Params.ZoneServer wanted) {
    return calls
        .about(account)
        .map(about -> !about.at("instanceUuid").equals(wanted.instanceUuid()));
  }
}
