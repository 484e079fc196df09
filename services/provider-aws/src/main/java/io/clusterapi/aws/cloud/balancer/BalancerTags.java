package io.clusterapi.aws.cloud.balancer;

import io.clusterapi.aws.cloud.client.AwsCalls;
import io.clusterapi.aws.cloud.driver.Retagging;
import io.clusterapi.provider.driver.PartTry;
import io.smallrye.mutiny.Uni;
import java.util.List;
import java.util.Map;
import software.amazon.awssdk.services.elasticloadbalancing.model.TagKeyOnly;

/** Gives existing load balancers and their parts the declared tags. */
final class BalancerTags {
  private BalancerTags() {}

  /** For a network load balancer, a target group or a listener. */
  static Uni<Void> elb(AwsCalls calls, PartTry attempt, String arn, Map<String, String> wanted) {
    return Retagging.apply(
        attempt,
        keys ->
            calls.elb(
                attempt.account(),
                AwsCalls.WRITE,
                "RemoveTags from " + arn,
                elb -> elb.removeTags(r -> r.resourceArns(arn).tagKeys(keys))),
        () ->
            calls.elb(
                attempt.account(),
                AwsCalls.WRITE,
                "AddTags to " + arn,
                elb ->
                    elb.addTags(r -> r.resourceArns(arn).tags(LoadBalancerDriver.tags(wanted)))));
  }

  static Uni<Void> classic(
      AwsCalls calls, PartTry attempt, String name, Map<String, String> wanted) {
    return Retagging.apply(
        attempt,
        keys -> {
          List<TagKeyOnly> tags =
              keys.stream().map(key -> TagKeyOnly.builder().key(key).build()).toList();
          return calls.classic(
              attempt.account(),
              AwsCalls.WRITE,
              "RemoveTags from " + name,
              elb -> elb.removeTags(r -> r.loadBalancerNames(name).tags(tags)));
        },
        () ->
            calls.classic(
                attempt.account(),
                AwsCalls.WRITE,
                "AddTags to " + name,
                elb ->
                    elb.addTags(r ->
                        r.loadBalancerNames(name).tags(ClassicLoadBalancerDriver.tags(wanted)))));
  }
}
