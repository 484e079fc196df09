package io.clusterapi.provider.contract;

import static io.clusterapi.embedded.test.Patience.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;

import io.clusterapi.provider.driver.CloudCallLog;
import io.clusterapi.provider.driver.PartDriver;
import io.clusterapi.provider.part.PartWatchRequest;
import io.clusterapi.simulator.cloud.Fault;
import io.clusterapi.simulator.cloud.Faults;
import io.smallrye.mutiny.Multi;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.IntSupplier;
import java.util.regex.Pattern;

/** How a provider treats a slow cloud, and what it logs of its calls. */
final class CallCases {
  private static final int BURST = 100;

  private CallCases() {}

  /** A gateway's timeout stands for the client's own, which would take real time. */
  static void aSlowCloudGetsFewerCalls(ProviderRun run) {
    run.create();
    PartWatchRequest watch = findHostWatch(run);
    PartDriver driver = run.process.driver(watch.kind());
    Faults faults = run.surroundings().simulator().faults();
    faults.replace(
        List.of(
            new Fault("*", Fault.Kind.ERROR, null, 0, null, 0, 504, "GatewayTimeout", null, null)));
    IntSupplier calls = () -> faults.list().getFirst().hits();

    Multi.createFrom()
        .range(0, BURST)
        .onItem()
        .transformToUniAndMerge(
            _ -> driver.observe(watch.account(), List.of(watch)).onFailure().recoverWithNull())
        .collect()
        .last()
        .await()
        .atMost(PATIENCE);
    int burst = calls.getAsInt();
    assertThat(burst)
        .as("calls for %d reads at once", BURST)
        .isBetween(1, run.fixture().callsInFlight());

    run.machines().forEach(run::deprovision);
    run.during(Duration.ofMinutes(3));
    assertThat(calls.getAsInt() - burst).as("calls in the next three minutes").isBetween(1, 12);
    faults.replace(List.of());
    run.delete();
  }

  private static PartWatchRequest findHostWatch(ProviderRun run) {
    return run
        .snapshot()
        .watchRequests(run.machineObject("w-0").getMetadata().getUid())
        .values()
        .stream()
        .filter(PartWatchRequest.class::isInstance)
        .map(PartWatchRequest.class::cast)
        .filter(watch -> watch.key().equals(run.fixture().hostPart()))
        .findFirst()
        .orElseThrow();
  }

  /** The log has the libraries' entries too, as with {@code capi.log.level=DEBUG}. */
  static void everyCallIsLoggedWithoutASecret(ProviderFixture fixture) {
    Optional<LoginFixture> login = fixture.logins().stream().findFirst();
    try (SimulatedCloud cloud = new SimulatedCloud(fixture);
        DebugLog log = new DebugLog()) {
      ProviderRun run = ProviderRun.of(fixture, cloud, fixture.declared());
      int before = countCalls(run);
      Trouble trouble =
          Trouble.in(run)
              .once(fixture.hostCalls().get(0), Fault.Kind.ERROR)
              .once(fixture.hostCalls().get(1), Fault.Kind.FAIL_BEFORE);
      run.create();
      trouble.over();
      run.delete();

      assertThat(log.of(CloudCallLog.class.getName()))
          .hasSizeGreaterThanOrEqualTo(countCalls(run) - before)
          .allMatch(line -> line.matches(".+: (status \\d{3}|no response.*), \\d+ ms.*"))
          .anyMatch(line -> line.contains("status 5"))
          .anyMatch(line -> line.contains("no response"))
          .anyMatch(line ->
              line.contains("status 200")
                  && line.contains(fixture.requestId().map(name -> name + "=").orElse("")));
      Pattern secret =
          Pattern.compile(
              "(?i)bearer |signature=|sig=|oauth_|soap_session|canonical request|kubeadm init"
                  // The bootstrap data in Base64, and a hex dump.
                  + "|I2Nsb3VkLWNvbmZpZw|\\|00000000\\|"
                  + login
                      .map(known -> "|(?-i)\\b" + Pattern.quote(known.right()) + "\\b")
                      .orElse(""));
      assertThat(log.of("").stream().filter(secret.asPredicate()).limit(3)).isEmpty();
    }
  }

  private static int countCalls(ProviderRun run) {
    return CallLog.calls(run).values().stream().mapToInt(Integer::intValue).sum();
  }
}
