package io.clusterapi.aws;

import io.clusterapi.aws.cloud.AwsCalls;
import io.clusterapi.aws.cloud.AwsDrivers;
import io.clusterapi.model.infrastructure.aws.AWSCluster;
import io.clusterapi.model.infrastructure.aws.AWSClusterSpec;
import io.clusterapi.provider.contract.Surroundings;
import io.clusterapi.provider.driver.PartDriver;
import io.clusterapi.provider.limit.SteadyClock;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.nio.charset.StandardCharsets;
import java.util.List;

/** AWS with a bucket, where every machine boots by Ignition. */
final class AwsIgnitionFixture extends AwsFixture {
  static final String BUCKET = "cluster-api-provider-aws-demo";
  static final String PROFILE = "control-plane.cluster-api-provider-aws.sigs.k8s.io";

  /** The bootstrap data of every machine. */
  volatile String data = config("2.3.0");

  /** A config that writes the file /etc/booted. */
  static String config(String version) {
    return """
        {"ignition":{"version":"%s"},"storage":{"files":[
          {"filesystem":"root","path":"/etc/booted","contents":{"source":"data:,top-secret"}}]}}
        """
        .formatted(version);
  }

  static AWSCluster withBucket() {
    AWSCluster cluster = oneZone();
    cluster.getSpec().s3Bucket = new AWSClusterSpec.S3Bucket();
    cluster.getSpec().s3Bucket.name = BUCKET;
    cluster.getSpec().s3Bucket.controlPlaneIAMInstanceProfile = PROFILE;
    cluster.getSpec().s3Bucket.nodesIAMInstanceProfiles = List.of(PROFILE);
    return cluster;
  }

  @Override
  public List<HasMetadata> declared() {
    return List.of(withBucket(), template());
  }

  @Override
  public List<PartDriver> drivers(Surroundings around) {
    return AwsDrivers.all(
        new AwsCalls(clients(around.simulator()), around.limiter()),
        (namespace, secret) ->
            around
                .bootstrapData()
                .read(namespace, secret)
                .map(usual -> data.getBytes(StandardCharsets.UTF_8)),
        around.blocking(),
        SteadyClock.with(around.clock()));
  }
}
