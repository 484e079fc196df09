package io.clusterapi.aws.planning;

import io.clusterapi.model.infrastructure.aws.AWSManagedControlPlaneSpec.AccessEntry;
import io.clusterapi.model.infrastructure.aws.AWSManagedControlPlaneSpec.IAMAuthenticatorConfig;
import io.clusterapi.model.infrastructure.aws.AWSManagedControlPlaneSpec.RoleMapping;
import io.clusterapi.provider.part.PartPhase;
import io.clusterapi.provider.part.PartState;
import io.clusterapi.provider.part.Parts;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The workers of an EKS cluster, and the rights that they need. A declared right to register Nodes
 * stays after its declaration while workers have the role.
 *
 * @param profiles the instance profiles of the cluster's machines and pools
 * @param members the parts of each node group and Fargate profile
 */
public record EksWorkers(Set<String> profiles, List<Parts> members) {
  /** The group in which a role of aws-auth may register Nodes. */
  public static final String NODES = "system:nodes";

  /** The groups of a role that aws-auth admits for Nodes. */
  public static final List<String> GROUPS = List.of("system:bootstrappers", NODES);

  /** Those, and the groups of Fargate's and Windows' Nodes. */
  private static final Set<String> KEPT_GROUPS =
      Set.of("system:bootstrappers", NODES, "system:node-proxier", "eks:kube-proxy-windows");

  /** EKS matches the roles of aws-auth without their path. */
  public static String withoutPath(String roleArn) {
    return roleArn.replaceFirst(":role/.*/", ":role/");
  }

  /** The value of {@link EksParams.NodeRole#leaving}. */
  List<String> findLeaving(Parts plane) {
    return Stream.concat(
            members.stream().flatMap(parts -> parts.ofKind(NodeGroupParams.KIND)),
            plane.ofKind(EksKinds.ACCESS_ENTRY))
        .filter(part -> part.id() != null && isLeaving(part))
        .map(PartState::id)
        .sorted()
        .toList();
  }

  /**
   * The applied entries of the workers' roles that are not declared, without groups and policies.
   */
  List<AccessEntry> keepEntries(Parts plane, List<AccessEntry> declared) {
    Set<String> roles = findRoles(plane);
    return plane
        .ofKind(EksKinds.ACCESS_ENTRY)
        .filter(
            part -> part.id() != null && !isLeaving(part) && roles.contains(withoutPath(part.id())))
        .flatMap(part -> PoolParams.read(part.parameters(), EksParams.AccessEntry.class).stream())
        .map(EksParams.AccessEntry::declared)
        .filter(applied -> applied.type != null && !applied.type.equals("standard"))
        .filter(applied ->
            declared.stream().noneMatch(one -> one.principalARN.equals(applied.principalARN)))
        .map(applied -> {
          AccessEntry kept = new AccessEntry();
          kept.principalARN = applied.principalARN;
          kept.type = applied.type;
          return kept;
        })
        .toList();
  }

  /**
   * The declared mappings, and the applied ones of the workers' roles with only the Nodes' groups.
   *
   * @param declared null for none
   */
  IAMAuthenticatorConfig keepMappings(Parts plane, IAMAuthenticatorConfig declared) {
    Set<String> roles = findRoles(plane);
    List<RoleMapping> kept =
        plane.part(EksKinds.KEY_WORKLOAD).stream()
            .flatMap(part -> PoolParams.read(part.parameters(), EksParams.Workload.class).stream())
            .flatMap(applied -> roleMappings(applied.mappings()))
            .filter(applied -> roles.contains(applied.rolearn) && applied.groups.contains(NODES))
            .filter(applied ->
                roleMappings(declared).noneMatch(one -> one.rolearn.equals(applied.rolearn)))
            .map(EksWorkers::forNodesOnly)
            .toList();
    if (kept.isEmpty()) {
      return declared;
    }
    IAMAuthenticatorConfig all = new IAMAuthenticatorConfig();
    all.mapUsers = declared == null ? null : declared.mapUsers;
    all.mapRoles = Stream.concat(roleMappings(declared), kept.stream()).toList();
    return all;
  }

  private static Stream<RoleMapping> roleMappings(IAMAuthenticatorConfig config) {
    return config == null || config.mapRoles == null ? Stream.empty() : config.mapRoles.stream();
  }

  private static RoleMapping forNodesOnly(RoleMapping applied) {
    RoleMapping kept = new RoleMapping();
    kept.rolearn = applied.rolearn;
    kept.username = applied.username;
    kept.groups = applied.groups.stream().filter(KEPT_GROUPS::contains).toList();
    return kept;
  }

  boolean haveRole(Parts plane, String roleArn) {
    return findRoles(plane).contains(withoutPath(roleArn));
  }

  /** The ARNs of the workers' roles, without paths. */
  private Set<String> findRoles(Parts plane) {
    return Stream.concat(
            plane.ofKind(EksKinds.NODE_ROLE).map(part -> part.attribute(EksParams.ROLE)),
            members.stream()
                .flatMap(parts ->
                    Stream.concat(parts.ofKind(EksKinds.ROLE), parts.ofKind(EksKinds.OWN_ROLE)))
                .map(PartState::id))
        .filter(role -> role != null && !role.isEmpty())
        .map(EksWorkers::withoutPath)
        .collect(Collectors.toSet());
  }

  private static boolean isLeaving(PartState part) {
    return part.phase() == PartPhase.DELETING || part.phase() == PartPhase.TERMINATING;
  }
}
