package io.clusterapi.model.infrastructure.aws.descriptor;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.model.move.MovingObjects;
import io.clusterapi.model.move.UpstreamLayout;
import java.util.stream.Stream;

/** Upstream finds our resources by the identifiers in the spec and by its tags, which we set. */
final class AwsLayout implements UpstreamLayout {
  @Override
  public String clusterKind() {
    return "AWSCluster";
  }

  @Override
  public void arrive(MovingObjects objects) {
    refuseOptions(objects);
    for (ObjectNode machine : objects.ofKind("AWSMachine")) {
      if (machine.at("/spec/cloudInit/secretCount").asInt() > 0) {
        objects.refuse(
            machine,
            "has spec.cloudInit.secretCount, so AWS still stores its bootstrap data.\nWait"
                + " until upstream Cluster API has deleted that data.");
      }
    }
  }

  @Override
  public void depart(MovingObjects objects) {
    refuseOptions(objects);
    for (ObjectNode cluster : objects.ofKind(clusterKind())) {
      // Upstream shortens a long name by another hash, and would make a second load balancer.
      String balancer = cluster.at("/status/networkStatus/apiServerElb/name").asText();
      if (balancer.endsWith("-k8s")) {
        cluster.withObject("/spec/controlPlaneLoadBalancer").put("name", balancer);
      }
    }
  }

  /**
   * Each side keeps other things for these fields, which the other would not find or never delete.
   */
  private void refuseOptions(MovingObjects objects) {
    for (ObjectNode cluster : objects.ofKind(clusterKind())) {
      Stream.of("spec.s3Bucket", "spec.network.vpc.ipv6")
          .filter(field -> !cluster.at("/" + field.replace('.', '/')).isMissingNode())
          .forEach(field ->
              objects.refuse(
                  cluster,
                  "has %s.\nA cluster with this field cannot be moved from or to upstream Cluster API."
                      .formatted(field)));
    }
  }
}
