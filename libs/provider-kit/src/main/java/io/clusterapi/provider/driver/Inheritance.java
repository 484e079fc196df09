package io.clusterapi.provider.driver;

import io.clusterapi.provider.part.PartOutcome;
import io.clusterapi.provider.part.PartSpec;
import io.clusterapi.provider.part.Parts;
import io.clusterapi.provider.part.UpstreamObject;
import io.smallrye.mutiny.Uni;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Finds and claims the resources that upstream's provider has made (ADR 0052). They lack our marks,
 * so {@link PartDriver#find} does not see them. The searches block and change nothing.
 */
public interface Inheritance {
  /** Of a provider that takes nothing over. */
  Inheritance NONE =
      new Inheritance() {
        @Override
        public List<Named> findNamed(UpstreamObject upstreamObject) {
          throw refusal(
              "this provider cannot take over resources that upstream Cluster API created");
        }

        @Override
        public Uni<Void> claim(PartTry attempt, String id) {
          return Uni.createFrom().voidItem();
        }
      };

  /** A part that an object names, and its resource. */
  record Named(PartSpec spec, PartOutcome found) {
    /** A part whose parameters are not known yet. */
    public static Named of(String key, String kind, PartOutcome found) {
      return new Named(new PartSpec(key, kind, Set.of(), Set.of(), "", false, false, true), found);
    }
  }

  /**
   * The parts that decide which others are wanted, such as a machine's host.
   *
   * @throws CloudException when one is missing, or is not the cluster's
   */
  List<Named> findNamed(UpstreamObject upstreamObject);

  /**
   * The resource of a wanted part, with the attributes that other parts read.
   *
   * @param driver of the part
   */
  default Optional<PartOutcome> find(
      UpstreamObject upstreamObject, PartTry attempt, PartDriver driver) {
    return findAsUsual(attempt, driver);
  }

  /** Whether parts of a kind may be missing, because they are no resources in the cloud. */
  default boolean mayBeMade(String kind) {
    return false;
  }

  /** Describes the object's resources that no part stands for. A deletion would leave them. */
  default List<String> findOthers(UpstreamObject upstreamObject, Parts parts) {
    return List.of();
  }

  /** Gives a resource the mark of its owner, in place of an earlier one. May be repeated. */
  Uni<Void> claim(PartTry attempt, String id);

  /** Asks the driver, for parts that need no mark: rules, registrations. */
  static Optional<PartOutcome> findAsUsual(PartTry attempt, PartDriver driver) {
    return await(driver.find(attempt)).map(id -> PartOutcome.ready(id, Map.of()));
  }

  static <T> T await(Uni<T> call) {
    return call.await().atMost(Duration.ofSeconds(60));
  }

  static CloudException refusal(String message) {
    return new CloudException(
        new CloudFailure(CloudFailure.Category.INVALID, "", message, Optional.empty()), null);
  }
}
