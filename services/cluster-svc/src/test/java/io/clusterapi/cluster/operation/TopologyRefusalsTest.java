package io.clusterapi.cluster.operation;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterapi.http.ServiceClient.Failure;
import io.clusterapi.http.ServiceClient.Problem;
import io.clusterapi.loop.operation.OperationFailure.Kind;
import org.junit.jupiter.api.Test;

class TopologyRefusalsTest {
  @Test
  void anInvalidObjectIsNotSentAgainWhateverTheRefusalQuotes() {
    Failure invalid = new Failure(Problem.Refused, "Invalid value: \"exceeded quota\"", null);

    assertThat(ApplyTopology.classify(invalid).kind()).isEqualTo(Kind.TERMINAL);
  }

  @Test
  void aForbiddenObjectIsSentAgain() {
    Failure full = new Failure(Problem.Forbidden, "the namespace has no room", null);

    assertThat(ApplyTopology.classify(full).kind()).isEqualTo(Kind.TRANSIENT);
  }
}
