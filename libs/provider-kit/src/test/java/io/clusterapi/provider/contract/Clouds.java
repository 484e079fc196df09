package io.clusterapi.provider.contract;

/** A simulated cloud for many runs. It is replaced when a run leaves something behind. */
final class Clouds implements AutoCloseable {
  /** Each run reads the whole ledger at its end, so the ledger must not grow without end. */
  private static final int RUNS_OF_A_CLOUD = 12;

  private final ProviderFixture fixture;
  private SimulatedCloud cloud;
  private int runs;

  Clouds(ProviderFixture fixture) {
    this.fixture = fixture;
  }

  /** A cloud without resources. */
  SimulatedCloud empty() {
    if (cloud == null || runs >= RUNS_OF_A_CLOUD || !cloud.isAsNew()) {
      close();
      cloud = new SimulatedCloud(fixture);
      runs = 0;
    }
    return asItIs();
  }

  /** The cloud that was returned last, in its present state. */
  SimulatedCloud asItIs() {
    runs++;
    return cloud;
  }

  @Override
  public void close() {
    if (cloud != null) {
      cloud.close();
    }
    cloud = null;
  }
}
