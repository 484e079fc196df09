package io.clusterapi.simulator.cloud;

import java.util.Collection;
import java.util.List;
import java.util.Optional;

/**
 * How closely the clouds hold a caller to their rules. By default they are lenient, so that any
 * client can work with them.
 */
public interface Strictness {
  Strictness LENIENT = new Strictness() {};

  /** A request without its headers. */
  record Request(String method, String path, String query, String body) {
    @Override
    public String toString() {
      return method + " " + path;
    }
  }

  /** Ways in which an AWS account differs from one that is ready for clusters. */
  enum Trait {
    /** Only the instance types of the Free Tier can be launched. */
    FREE_PLAN,
    /** AWS Support has not enabled load balancers. */
    NO_LOAD_BALANCERS,
    /**
     * clusterawsadm ran without a configuration. The control plane's role has the provider's
     * permissions, and the roles of EKS node groups and Fargate are missing.
     */
    DEFAULT_IAM_STACK
  }

  default boolean has(Trait trait) {
    return false;
  }

  /** Whether lists have short and empty pages. */
  default boolean cutsPages() {
    return false;
  }

  /** The lag of the reads that lag in the real clouds. */
  default Optional<LateReads> lateReads() {
    return Optional.empty();
  }

  /** The buckets from which AWS takes the tokens of each call. */
  default Optional<TokenBuckets> requestLimits() {
    return Optional.empty();
  }

  /** Whether AWS checks requests by its service models, which must then be on the class path. */
  default boolean checksModels() {
    return false;
  }

  /** Hears of a request that only the service model has refused. */
  default void malformed(String problem) {}

  /** Sees each request to Resource Manager, except those to addresses that Azure gave. */
  default void inspect(Request request) {}

  /** Whether the caller has a right: an action of IAM or of Azure, or a privilege of vSphere. */
  default boolean allows(String right) {
    return true;
  }

  /** The rights as Azure lists them to the caller; {@code *} stands for any text. */
  default Collection<String> listRights() {
    return List.of("*");
  }

  /** Whether IAM shows the caller an action on the resource with this ARN. */
  default boolean allowsOn(String action, String arn) {
    return allows(action);
  }

  /** Whether vCenter shows the caller a privilege on the objects of a type. */
  default boolean holds(String privilege, String type) {
    return allows(privilege);
  }
}
