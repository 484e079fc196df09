package io.clusterapi.aws;

import io.clusterapi.aws.cloud.client.AwsClients;
import io.clusterapi.model.infrastructure.aws.AWSCluster;
import io.clusterapi.model.infrastructure.aws.AWSMachine;
import io.clusterapi.model.infrastructure.aws.LoadBalancer;
import io.clusterapi.provider.contract.ProviderRun;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import software.amazon.awssdk.services.elasticloadbalancingv2.model.Listener;

/** Declares the second load balancer of a running cluster, and reads it from the cloud. */
record SecondBalancer(ProviderRun run, AwsClients clients) {
  /**
   * @param yaml null removes the load balancer
   */
  void declare(String yaml) {
    AWSCluster declared =
        EksFixture.admit(
            AWSCluster.class,
            AwsFixture.NAME,
            "{region: eu-central-1, secondaryControlPlaneLoadBalancer: %s}".formatted(yaml));
    run.edit(
        cluster(),
        next ->
            next.getSpec().secondaryControlPlaneLoadBalancer =
                declared.getSpec().secondaryControlPlaneLoadBalancer);
    run.restart();
    run.during(Duration.ofSeconds(30));
  }

  AWSCluster cluster() {
    return run.object(AWSCluster.class, AwsFixture.NAME);
  }

  LoadBalancer status() {
    return cluster().getStatus().networkStatus.secondaryAPIServerELB;
  }

  void awaitReady() {
    run.until("nothing is wrong", () -> run.complaints().isEmpty());
  }

  /** Waits until a port leads to exactly these machines. */
  void awaitTargets(int port, String... machines) {
    run.until(
        port + " leads to " + List.of(machines),
        () ->
            status() != null
                && targets(port)
                    .equals(List.of(machines).stream().map(this::instance).sorted().toList()));
  }

  String instance(String machine) {
    return String.valueOf(run.object(AWSMachine.class, machine).getSpec().instanceID);
  }

  private List<String> targets(int port) {
    var elb = clients.loadBalancing(AwsFixture.ACCOUNT);
    List<Listener> listeners = new ArrayList<>();
    elb.describeListenersPaginator(r -> r.loadBalancerArn(status().arn))
        .listeners()
        .subscribe(listeners::add)
        .join();
    return listeners.stream()
        .filter(listener -> listener.port() == port)
        .map(listener -> listener.defaultActions().getFirst().targetGroupArn())
        .map(group -> elb.describeTargetHealth(r -> r.targetGroupArn(group)).join())
        .flatMap(answer -> answer.targetHealthDescriptions().stream())
        .filter(one -> !"draining".equals(one.targetHealth().stateAsString()))
        .map(one -> one.target().id())
        .sorted()
        .toList();
  }
}
