package io.clusterapi.aws.planning;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterapi.model.infrastructure.aws.AWSCluster;
import io.clusterapi.model.infrastructure.aws.AWSClusterSpec;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class EndpointHostTest {
  @ParameterizedTest
  @CsvSource({
    "demo-apiserver-1234567890.eu-central-1.elb.amazonaws.com, true",
    "demo-apiserver-0123456789abcdef.elb.eu-central-1.amazonaws.com, true",
    "internal-demo-1.cn-north-1.elb.amazonaws.com.cn, true",
    "192.0.2.10, true",
    "2001:db8::1, true",
    "api.example.com, false",
    "elb.example.com, false",
    "'', false"
  })
  void onlyTheUsersOwnNameCanLeadToAnotherLoadBalancer(String host, boolean fixed) {
    AWSCluster cluster = new AWSCluster();
    cluster.setSpec(new AWSClusterSpec());
    cluster.getSpec().controlPlaneEndpoint = new AWSClusterSpec.ControlPlaneEndpoint();
    cluster.getSpec().controlPlaneEndpoint.host = host;

    assertThat(Balancer.isHostFixed(cluster)).isEqualTo(fixed);
  }
}
