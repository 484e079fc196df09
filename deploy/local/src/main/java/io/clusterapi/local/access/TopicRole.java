package io.clusterapi.local.access;

import io.clusterapi.schemas.KafkaPrefix;
import io.clusterapi.schemas.Topic;
import io.clusterapi.schemas.Topics;
import java.util.List;
import java.util.stream.Stream;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;

/** What a topic user may do. No role reads commands, dead letters or submitted manifests. */
public enum TopicRole {
  /** Reads the states and the history of all namespaces. */
  reader,
  /** Submits manifests, and reads their results. */
  submitter,
  /** Reads the audit log. */
  auditor;

  /** The role's ACLs for a login. */
  List<AclBinding> acls(String login, KafkaPrefix prefix) {
    Stream<Topic> readable =
        switch (this) {
          case reader ->
              Topics.ALL.stream()
                  .filter(
                      topic -> topic.kind() == Topic.Kind.STATE || topic.equals(Topics.HISTORY));
          case submitter -> Stream.of(Topics.MANIFEST_RESULTS);
          case auditor -> Stream.of(Topics.AUDIT);
        };
    Stream<AclBinding> reads =
        readable
            .map(Topic::name)
            .flatMap(name -> Stream.of(name, name.replaceFirst("^capi", "capi.mirror")))
            .map(name -> allow(login, AclOperation.READ, prefix.add(name)));
    return Stream.concat(
            reads,
            Stream.of(
                allow(login, AclOperation.READ, prefix.add(Topics.SCHEMAS)),
                definingAcl(login, prefix)))
        .distinct()
        .toList();
  }

  /** The ACL that only this role has, in every release. */
  AclBinding definingAcl(String login, KafkaPrefix prefix) {
    return switch (this) {
      case reader -> allow(login, AclOperation.READ, prefix.add(Topics.CLUSTER_OBSERVED.name()));
      case submitter -> allow(login, AclOperation.WRITE, prefix.add(Topics.MANIFESTS.name()));
      case auditor -> allow(login, AclOperation.READ, prefix.add(Topics.AUDIT.name()));
    };
  }

  private static AclBinding allow(String login, AclOperation operation, String topic) {
    return allow(
        login, operation, new ResourcePattern(ResourceType.TOPIC, topic, PatternType.LITERAL));
  }

  static AclBinding allow(String login, AclOperation operation, ResourcePattern resource) {
    return new AclBinding(
        resource, new AccessControlEntry("User:" + login, "*", operation, AclPermissionType.ALLOW));
  }
}
