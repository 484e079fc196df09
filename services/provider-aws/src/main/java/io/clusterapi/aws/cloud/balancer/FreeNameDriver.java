package io.clusterapi.aws.cloud.balancer;

import io.clusterapi.aws.cloud.client.AwsCalls;
import io.clusterapi.aws.planning.Params;
import io.clusterapi.aws.planning.PartKinds;
import io.clusterapi.provider.driver.LimitedCalls;
import io.clusterapi.provider.driver.LookedUpDriver;
import io.clusterapi.provider.driver.PartTry;
import io.smallrye.mutiny.Uni;
import java.util.Optional;

/** Fails while a load balancer has the name that a new cluster will need. */
public final class FreeNameDriver extends LookedUpDriver {
  private final AwsCalls calls;

  public FreeNameDriver(AwsCalls calls) {
    this.calls = calls;
  }

  @Override
  public String kind() {
    return PartKinds.FREE_NAME;
  }

  @Override
  public Uni<Optional<String>> find(PartTry attempt) {
    Params.FreeName wanted = attempt.parameters(Params.FreeName.class);
    String name = wanted.name();
    String action = "DescribeLoadBalancers " + name;
    Uni<Boolean> taken =
        wanted.kind().equals(PartKinds.CLASSIC_LOAD_BALANCER)
            ? calls
                .classic(
                    attempt.account(),
                    AwsCalls.READ,
                    action,
                    elb -> elb.describeLoadBalancers(r -> r.loadBalancerNames(name)))
                .map(answer -> !answer.loadBalancerDescriptions().isEmpty())
            : calls
                .elb(
                    attempt.account(),
                    AwsCalls.READ,
                    action,
                    elb -> elb.describeLoadBalancers(r -> r.names(name)))
                .map(answer -> !answer.loadBalancers().isEmpty());
    return LimitedCalls.absentIfUnknown(taken)
        .map(found -> {
          if (Boolean.TRUE.equals(found)) {
            throw BalancingDriver.namesake(attempt, "load balancer", name);
          }
          return Optional.of(name);
        });
  }
}
