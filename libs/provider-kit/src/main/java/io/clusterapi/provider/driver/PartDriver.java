package io.clusterapi.provider.driver;

import io.clusterapi.provider.part.Account;
import io.clusterapi.provider.part.PartOutcome;
import io.clusterapi.provider.part.PartWatchRequest;
import io.clusterapi.provider.part.Sighting;
import io.smallrye.mutiny.Uni;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * One kind of part on one cloud. Failed Unis carry {@link
 * io.clusterapi.loop.operation.OperationFailure}. Every method may be called again after a crash or
 * a lost answer.
 *
 * <p>To make a part, the kit calls {@link #find}, if there is none {@link #create}, and then {@link
 * #configure}. The creation is a single call, which also sets the marks (owner tags, token).
 * Everything after it is configuration and can be repeated.
 */
public interface PartDriver {
  /** As in {@link io.clusterapi.provider.part.PartSpec#kind}. */
  String kind();

  /** How a repeated creation is kept from making a second resource. */
  default Uniqueness uniqueness() {
    return Uniqueness.LOOKUP;
  }

  /**
   * The identifier of the resource that this owner created for this part. Search by the owner's
   * mark, never by a name, which somebody else may have chosen too.
   */
  Uni<Optional<String>> find(PartTry attempt);

  /** Creates it and answers its identifier. */
  Uni<String> create(PartTry attempt);

  /**
   * Whether {@link #create} only derives the identifier, and {@link #configure} makes the creating
   * call. The identifier then does not prove that a resource exists.
   */
  default boolean createsInConfigure() {
    return false;
  }

  /** Changes an existing part where it differs from what is wanted, and answers its state. */
  Uni<PartOutcome> configure(PartTry attempt, String id);

  /**
   * Whether {@link #configure} writes only what differs from a read that may lag. Then an update
   * waits for {@link Absences#BELIEVED_AFTER} after the part's previous operation.
   */
  default boolean comparesWithLateReads(PartTry attempt) {
    return false;
  }

  /**
   * Deletes a part. If the cloud does not know it, the outcome is {@link PartOutcome#gone}. If
   * something still uses it, that is a transient failure whose message names the user.
   *
   * <p>If the cloud can give the identifier to another resource, read the ownership tag first, and
   * treat another owner's resource as gone. Delete a resource that this read does not show only if
   * {@link PartTry#mayBeUnlisted}.
   */
  Uni<PartOutcome> delete(PartTry attempt, String id);

  /** False for a part that stands for a setting or a relation. A preview leaves it out. */
  default boolean isResource() {
    return true;
  }

  /**
   * Lists what a deletion of the part destroys along with it, and what it leaves behind. It only
   * reads, and is also asked about parts that are only looked up. {@link #delete} must decide by
   * the same list, and may destroy nothing else.
   */
  default Uni<Collateral> collateral(PartTry attempt, String id) {
    return Uni.createFrom().item(Collateral.NONE);
  }

  /** Finds what uses a part whose deletion the cloud keeps refusing. It only reads. */
  default Uni<List<Blocker>> blockers(PartTry attempt, String id, CloudFailure refusal) {
    return Uni.createFrom().item(List.of());
  }

  /**
   * Reads the state of many parts in one call. Parts that the cloud does not know are {@code
   * UNKNOWN}.
   */
  default Uni<List<Sighting>> observe(Account account, List<PartWatchRequest> parts) {
    return Uni.createFrom().item(List.of());
  }

  /** Whether {@link #observeFaults} would show a failure or the end of this ready part. */
  default boolean showsFaults(PartWatchRequest part) {
    return false;
  }

  /**
   * Like {@link #observe}, but the cloud may leave out healthy parts. A part without a sighting
   * counts as unchanged.
   */
  default Uni<List<Sighting>> observeFaults(Account account, List<PartWatchRequest> parts) {
    return observe(account, parts);
  }

  /**
   * Whether another part's {@link Sighting#proven} tells all that {@link #observe} would. A ready
   * part is then read only if that proof fails to come. Both kinds need the same {@link
   * #intervalsPerObservation}, above 1.
   */
  default boolean isProvenByOthers() {
    return false;
  }

  /** Attributes that change without any management plane, so a restore does not compare them. */
  default Set<String> incidentalAttributes() {
    return Set.of();
  }

  /** The most parts for one {@link #observe}. */
  default int batch() {
    return 100;
  }

  /**
   * How many observation intervals pass between two observations of a ready part. Choose more than
   * 1 for parts whose changes from outside nobody waits for, or if {@link #observe} needs a call
   * for each cluster: a thousand clusters would be a thousand calls a minute. The clusters are
   * spread over the intervals. Parts that are broken or not ready are observed earlier. In a large
   * account the share of {@link io.clusterapi.provider.limit.Urgency} stretches the intervals.
   */
  default int intervalsPerObservation() {
    return 1;
  }

  /** How a repeated creation is kept from making a second resource. */
  enum Uniqueness {
    /** The cloud takes an idempotency token: the same call twice creates one resource. */
    TOKEN,
    /** The cloud refuses a second resource (same name, same address range). */
    NAME,
    /**
     * Only looking it up first. After an attempt with unknown outcome, the provider looks for the
     * resource for a while before it creates it again, since clouds show new resources with a
     * delay.
     */
    LOOKUP
  }

  /** False if the part is an object of the management plane, such as a Secret. */
  default boolean writesOutside() {
    return true;
  }
}
