package io.clusterapi.provider.contract;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;

/** Shows that the suites notice a right that the provider's policy lacks. */
public abstract class PolicyContract<F extends ProviderFixture> extends OnSimulator<F> {
  private final String right;
  private final String refusal;

  /**
   * @param right is needed to create a cluster with machines
   * @param refusal words of the cloud's own error
   */
  protected PolicyContract(F fixture, String right, String refusal) {
    super(fixture);
    this.right = right;
    this.refusal = refusal;
  }

  @Test
  void aClusterIsNotMadeWhenOneRightIsTakenOut() {
    cloud.withhold(right);
    ProviderRun run = ProviderRun.of(fixture, cloud, fixture.declared());

    assertThatThrownBy(run::create)
        .isInstanceOf(AssertionError.class)
        .hasMessageContaining(right + ", which the policy lacks")
        .hasMessageContaining(refusal);
  }
}
