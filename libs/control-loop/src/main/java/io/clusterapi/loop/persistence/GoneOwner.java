package io.clusterapi.loop.persistence;

import io.fabric8.kubernetes.api.model.HasMetadata;
import java.time.Instant;

/**
 * A deleted object whose dependants are to be collected.
 *
 * @param createdUntil an object that was created later stays. A backup has restored it with the
 *     owners that it had, and a new owner may adopt it
 */
public record GoneOwner(String uid, Instant createdUntil) {

  /** An owner whose end this process has just seen. */
  public static GoneOwner justNow(String uid) {
    return new GoneOwner(uid, Instant.MAX);
  }

  /** An owner of a kind that no planner reads. Nothing could orphan its dependants, so all stay. */
  public static GoneOwner withoutDependants(String uid) {
    return new GoneOwner(uid, Instant.MIN);
  }

  /** Whether an object that names only this owner goes with it. */
  public boolean takes(HasMetadata dependant) {
    String created = dependant.getMetadata().getCreationTimestamp();
    return !(created == null ? Instant.EPOCH : Instant.parse(created)).isAfter(createdUntil);
  }
}
