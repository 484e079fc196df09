package io.clusterapi.aws;

import io.clusterapi.model.infrastructure.aws.AWSCluster;
import io.clusterapi.model.infrastructure.aws.AWSClusterSpec;
import io.clusterapi.provider.contract.Surroundings;
import io.clusterapi.provider.secret.BootstrapData;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;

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
  public Optional<List<HasMetadata>> overFailureDomains() {
    AWSCluster cluster = withBucket();
    cluster.getSpec().network = null;
    return Optional.of(List.of(cluster, template()));
  }

  @Override
  BootstrapData bootstrapData(Surroundings around) {
    return (namespace, secret) ->
        around
            .bootstrapData()
            .read(namespace, secret)
            .map(_ -> data.getBytes(StandardCharsets.UTF_8));
  }
}
