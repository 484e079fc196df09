package io.clusterapi.maas;

import io.clusterapi.model.infrastructure.maas.MaasCluster;
import io.clusterapi.model.infrastructure.maas.MaasMachine;
import io.clusterapi.model.infrastructure.maas.MaasMachineSpec;
import io.clusterapi.model.infrastructure.maas.MaasMachineTemplate;
import io.clusterapi.provider.contract.OnSimulator;
import io.clusterapi.provider.contract.ProviderRun;
import io.clusterapi.simulator.maas.MaasCloud;
import java.util.Set;
import java.util.function.Consumer;

/** Common steps of tests with a simulated MAAS. */
abstract class MaasOnSimulator extends OnSimulator<MaasFixture> {
  MaasOnSimulator() {
    this(new MaasFixture());
  }

  MaasOnSimulator(MaasFixture fixture) {
    super(fixture);
  }

  ProviderRun provisioned() {
    return provisioned(MaasFixture.cluster(), MaasFixture.template());
  }

  static MaasCluster cluster(ProviderRun run) {
    return run.object(MaasCluster.class, MaasFixture.NAME);
  }

  static MaasMachine machine(ProviderRun run, String name) {
    return run.object(MaasMachine.class, name);
  }

  static boolean attached(ProviderRun run, String name) {
    return run.provisioned(name) && Boolean.TRUE.equals(machine(run, name).getStatus().dnsAttached);
  }

  static void untilFailed(ProviderRun run, String name) {
    run.until(
        "it is a failure",
        () ->
            machine(run, name).getStatus() != null
                && machine(run, name).getStatus().failureReason != null);
  }

  /** The machines to which the API server's name points. */
  Set<String> behindTheName(ProviderRun run) {
    return cloud
        .simulator()
        .endpoints()
        .targets(cluster(run).getStatus().network.dnsName, 6443)
        .orElse(Set.of());
  }

  String rest(String method, String path, String... body) {
    return restAs(MaasCloud.API_KEY, method, path, body);
  }

  String restAs(String apiKey, String method, String path, String... body) {
    return fixture.send(cloud.simulator().uri(), apiKey, method, path, String.join("&", body));
  }

  /** Requests the worker {@code w-0} from a changed template. */
  ProviderRun requestWorker(Consumer<MaasMachineSpec> change) {
    MaasMachineTemplate template = MaasFixture.template();
    change.accept(template.getSpec().template.spec);
    ProviderRun run = provisioned(MaasFixture.cluster(), template);
    run.provision("w-0", false, "");
    return run;
  }

  /** Returns the system ID. */
  static String untilProvisioned(ProviderRun run, String name) {
    run.until(name + " is provisioned", () -> run.provisioned(name));
    return machine(run, name).getSpec().systemID;
  }

  void operate(String apiKey, String id, String operation, String... body) {
    restAs(apiKey, "POST", "machines/" + id + "/?op=" + operation, body);
  }

  int calls(String action) {
    return cloud.simulator().faults().calls().getOrDefault("maas:" + action, 0);
  }
}
