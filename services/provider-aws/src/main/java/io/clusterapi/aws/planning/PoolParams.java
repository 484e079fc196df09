package io.clusterapi.aws.planning;

import com.fasterxml.jackson.core.JsonProcessingException;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.infrastructure.aws.AWSMachineSpec;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Parameters and attributes of the parts of a pool. They are stored as JSON. */
public final class PoolParams {
  /** Attribute of the launch template: the revision of its latest version. */
  public static final String REVISION = "revision";

  /** Attribute of the launch template: the number of its latest version. */
  public static final String VERSION = "version";

  /** Attribute of the group: a {@link GroupState} as JSON. */
  public static final String STATE = "state";

  /** Attribute of the group: the names of the lifecycle hooks that were applied, with commas. */
  public static final String HOOKS = "hooks";

  private PoolParams() {}

  /**
   * @param revision a hash of the settings and of the bootstrap data without its token
   * @param secret has the bootstrap data; empty for none
   * @param instanceTags tags of instances and their volumes
   * @param pinned whether a node group names a version, so that old ones must stay; null for no
   * @param ignition null unless the pool declares it
   */
  public record LaunchTemplate(
      String name,
      String revision,
      Settings settings,
      String secret,
      Map<String, String> tags,
      Map<String, String> instanceTags,
      Boolean pinned,
      Ignition ignition) {}

  /**
   * @param object key of the part that stores the config; null if the config is the user data
   */
  public record Ignition(String object, AWSMachineSpec.Ignition declared) {}

  /** Filters of the EC2 API, all of which a subnet of the VPC must match. */
  public record SubnetSearch(String vpc, List<Params.Filter> filters) {}

  /**
   * A change of these settings replaces the instances. So a new component must be null unless the
   * user sets it.
   *
   * @param image key of the image's part; null if EKS chooses the image
   * @param primaryIpv6 whether instances get an IPv6 address that never changes; null for no
   */
  public record Settings(
      String image,
      String type,
      List<String> securityGroups,
      String keyName,
      String profile,
      Params.Metadata metadata,
      Params.Disk rootDisk,
      List<Params.Disk> disks,
      Params.Spot spot,
      Params.PrivateName privateName,
      Boolean primaryIpv6) {}

  /**
   * @param autoscaled whether the capacity applies only to a new group
   * @param subnets empty to keep the present ones
   * @param released providerIDs of the instances to terminate
   * @param mixed null for none
   * @param hooks null for none
   * @param removedHooks names of hooks that are no longer declared and may exist; null for none
   */
  public record ScalingGroup(
      String name,
      int minSize,
      int maxSize,
      int capacity,
      boolean autoscaled,
      List<String> subnets,
      int coolDown,
      int warmup,
      List<String> released,
      Map<String, String> tags,
      MixedInstances mixed,
      List<Hook> hooks,
      List<String> removedHooks) {}

  /**
   * A mixed instances policy with all defaults, since AWS keeps a value that an update leaves out.
   *
   * @param types empty for the type of the launch template
   */
  public record MixedInstances(
      List<String> types,
      String onDemandStrategy,
      String spotStrategy,
      int onDemandBase,
      int onDemandPercentage) {}

  /** A lifecycle hook with all defaults. Target, role and metadata are null for none. */
  public record Hook(
      String name,
      String transition,
      int heartbeatSeconds,
      String defaultResult,
      String target,
      String role,
      String metadata) {}

  /**
   * @param problem why the last launch failed, while instances are missing; else null
   */
  public record GroupState(String arn, int capacity, List<Member> members, String problem) {}

  /**
   * An instance of a group.
   *
   * @param state EC2's word for it
   * @param terminating whether the group is ending it
   * @param addresses by type of address
   * @param ipv6 its IPv6 address; null for none
   * @param image the ID of its AMI; null in what release 0.7 has stored
   */
  public record Member(
      String id,
      String zone,
      String state,
      boolean terminating,
      String revision,
      String version,
      Map<String, String> addresses,
      String ipv6,
      String image) {}

  /** Reads stored parameters or an attribute; empty if the text is empty. */
  public static <T> Optional<T> read(String json, Class<T> type) {
    try {
      return json.isEmpty() ? Optional.empty() : Optional.of(Mapper.json().readValue(json, type));
    } catch (JsonProcessingException e) {
      throw new IllegalStateException("a stored " + type.getSimpleName() + " is unreadable", e);
    }
  }
}
