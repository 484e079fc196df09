package io.clusterapi.gateway.host.source;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterapi.gateway.host.source.CopyPlan.OwnedBy;
import io.clusterapi.gateway.host.source.CopyPlan.State;
import io.clusterapi.gateway.host.source.CopyPlan.Step;
import io.clusterapi.gateway.reference.Source;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CopyPlanTest {
  /**
   * States are {@code uid/version[<copy of uid/version][!]}, with a mark for what a service made.
   */
  @ParameterizedTest(name = "{0}: {1} in the host, {2} stored, named {3}, leaving {4}: {5}")
  @CsvSource({
    "aws, h/1, , true, false, IMPORT",
    "aws, h/1, , false, false, NOTHING",
    "aws, h/1, s/5<h/1, true, false, NOTHING",
    "aws, h/2, s/5<h/1, true, false, IMPORT",
    "aws, i/9, s/5<h/1, true, false, REPLACE",
    "aws, h/1, s/5<h/1, false, false, FORGET",
    "aws, , s/5<h/1, true, false, FORGET",
    "aws, , s/5<h/1, true, true, NOTHING",
    "aws, , s/5<h/1, false, true, FORGET",
    "aws, , s/5, true, false, NOTHING",
    "aws, h/1, s/5, true, false, REPLACE",
    "demo-ca, h/1, s/5!, true, false, NOTHING",
    "demo-ca, h/1, s/5, true, false, NOTHING",
    "demo-ca, , s/5!, true, false, NOTHING",
    "registry-ca, h/1, s/5, true, false, REPLACE",
    "demo-user-kubeconfig, , s/5!, false, false, PUBLISH",
    "demo-user-kubeconfig, , s/5, false, false, NOTHING",
    "other-kubeconfig, , s/5!, false, false, NOTHING",
    "demo-kubeconfig, , s/5!, true, false, PUBLISH",
    "demo-kubeconfig, , s/5!, true, true, NOTHING",
    "demo-kubeconfig, h/1<s/5, s/5!, true, false, NOTHING",
    "demo-kubeconfig, h/1<s/5, s/6!, true, false, PUBLISH",
    "demo-kubeconfig, h/1, s/5!, true, false, NOTHING",
    "demo-kubeconfig, h/1, , true, false, IMPORT",
    "demo-kubeconfig, h/1<s/5, , true, false, NOTHING",
  })
  void whatIsDoneFollowsFromBothSides(
      String name, String host, String stored, boolean named, boolean leaving, Step step) {
    assertThat(
            CopyPlan.step(
                new CopyPlan.Facts(
                    Source.secret("default", name),
                    state(host),
                    state(stored),
                    named,
                    List.of("demo-ca", "demo-kubeconfig").contains(name),
                    false,
                    leaving ? CopyPlan.NamespaceState.TERMINATING : CopyPlan.NamespaceState.ACTIVE,
                    Optional.empty())))
        .isEqualTo(step);
  }

  @ParameterizedTest
  @CsvSource({
    ", s/5!, PUBLISH",
    "h/1<s/5, s/5!, NOTHING",
    "h/1<s/5, s/6!, PUBLISH",
    "h/1, s/5!, NOTHING",
    ", s/5, NOTHING"
  })
  void foreignProvidersGetOnlyGeneratedSecrets(String host, String stored, Step step) {
    Source source = Source.secret("default", "demo-ca");
    CopyPlan.Facts facts =
        new CopyPlan.Facts(
            source,
            state(host),
            state(stored),
            true,
            true,
            true,
            CopyPlan.NamespaceState.ACTIVE,
            Optional.empty());
    assertThat(CopyPlan.step(facts)).isEqualTo(step);
  }

  private static Optional<State> state(String text) {
    if (text == null) {
      return Optional.empty();
    }
    String[] parts = text.replace("!", "").split("<");
    String[] id = parts[0].split("/");
    return Optional.of(
        new State(
            id[0],
            id[1],
            parts.length > 1 ? parts[1] : "",
            "demo",
            text.endsWith("!") ? OwnedBy.CLUSTER : OwnedBy.NOBODY));
  }
}
