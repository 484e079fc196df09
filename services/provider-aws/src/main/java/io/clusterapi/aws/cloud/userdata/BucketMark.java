package io.clusterapi.aws.cloud.userdata;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.aws.planning.BucketParts;
import io.clusterapi.aws.planning.PoolParams;
import io.clusterapi.model.Mapper;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * The content of an owner's mark in a bucket. The bucket's policy follows from all marks.
 *
 * @param namespace of the cluster; empty in a mark of release 0.3, which has no content
 * @param readers the instance profiles that may read each folder
 * @param flat whether the cluster used the bucket in release 0.3. Its roles then also read the
 *     folders at the top, where machines of that time have their configs
 */
record BucketMark(String namespace, Map<String, List<String>> readers, boolean flat) {
  private static final BucketMark OF_RELEASE_0_3 = new BucketMark("", Map.of(), true);

  static BucketMark parse(String content) {
    return PoolParams.read(content, BucketMark.class).orElse(OF_RELEASE_0_3);
  }

  String content() {
    return Mapper.valueToTree(this).toString();
  }

  boolean namesNoNamespace() {
    return namespace.isEmpty();
  }

  /**
   * Demands TLS, and lets each role read its folder of its namespace. A profile's role has its
   * name.
   */
  static String policy(
      String bucket, Collection<BucketMark> marks, String partition, String accountId) {
    String arn = "arn:%s:s3:::%s/".formatted(partition, bucket);
    ObjectNode policy = JsonNodeFactory.instance.objectNode().put("Version", "2012-10-17");
    ArrayNode statements = policy.putArray("Statement");
    statements
        .addObject()
        .put("Effect", "Deny")
        .put("Principal", "*")
        .put("Action", "s3:*")
        .put("Resource", arn + "*")
        .withObject("/Condition/Bool")
        .put("aws:SecureTransport", "false");
    Map<String, Set<String>> readers = new TreeMap<>();
    marks.forEach(mark -> mark.addTo(readers));
    readers.forEach((folder, profiles) -> {
      for (String profile : profiles) {
        statements
            .addObject()
            .put("Effect", "Allow")
            .put("Action", "s3:GetObject")
            .put("Resource", arn + folder + "/*")
            .putObject("Principal")
            .put("AWS", "arn:%s:iam::%s:role/%s".formatted(partition, accountId, profile));
      }
    });
    return policy.toString();
  }

  private void addTo(Map<String, Set<String>> all) {
    readers.forEach((folder, profiles) ->
        Stream.of(BucketParts.prefix(namespace) + folder, folder)
            .limit(flat ? 2 : 1)
            .forEach(path -> all.computeIfAbsent(path, _ -> new TreeSet<>()).addAll(profiles)));
  }
}
