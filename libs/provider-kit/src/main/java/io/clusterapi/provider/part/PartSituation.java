package io.clusterapi.provider.part;

import io.clusterapi.loop.plan.ClusterSnapshot;
import io.clusterapi.loop.plan.OperationState;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * The input of a plan for the parts of one owner.
 *
 * @param owner of the parts
 * @param account where and with which identity to call the cloud
 * @param remembered the stored states of the parts
 * @param operations all operations that were begun for the owner and not forgotten
 * @param sightings the latest sightings since this process started, by part key
 * @param accounts the latest findings since this process started
 * @param now the time of planning
 */
public record PartSituation(
    PartOwner owner,
    Account account,
    Parts remembered,
    List<OperationState> operations,
    Function<String, Optional<Sighting>> sightings,
    AccountFindings accounts,
    Instant now) {

  public static PartSituation of(
      PartOwner owner, Account account, Parts remembered, ClusterSnapshot snapshot) {
    return new PartSituation(
        owner,
        account,
        remembered,
        snapshot.operations(owner.uid()),
        key -> snapshot.observation(Sighting.class, Sighting.observationKey(owner.uid(), key)),
        AccountFindings.of(snapshot),
        snapshot.now());
  }

  long millis() {
    return now.toEpochMilli();
  }
}
