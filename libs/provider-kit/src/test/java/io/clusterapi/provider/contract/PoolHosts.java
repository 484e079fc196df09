package io.clusterapi.provider.contract;

import io.clusterapi.events.MachinePoolDesired;
import io.clusterapi.events.Meta;
import io.clusterapi.events.PoolLaunch;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Plays each machine as a pool of one host. The declared pools come and go with the cluster. */
final class PoolHosts implements Hosts {
  private final ProviderRun run;
  private final ManagedFixture fixture;
  private final List<PoolRun> first = new ArrayList<>();
  private final Map<String, PoolRun> machines = new HashMap<>();

  PoolHosts(ProviderRun run, ManagedFixture fixture, List<? extends HasMetadata> declared) {
    this.run = run;
    this.fixture = fixture;
    declared.stream().filter(PoolHosts::isPool).forEach(pool -> first.add(start(pool)));
  }

  static boolean isPool(HasMetadata object) {
    return object.getKind().endsWith("MachinePool");
  }

  private PoolRun start(HasMetadata object) {
    Meta meta = Declaring.meta("MachinePool", object.getMetadata().getName());
    meta.setCluster(run.snapshot().cluster());
    PoolRun pool = new PoolRun(run, object);
    pool.change(request ->
        request
            .setMeta(meta)
            .setCapacity(1)
            .setLaunch(
                PoolLaunch.newBuilder(PoolRun.launch("", ""))
                    .setVersion(fixture.version())
                    .build()));
    run.snapshot()
        .publish(
            MachinePoolDesired.newBuilder()
                .setMeta(meta)
                .setReplicas(1)
                .setVersion(fixture.version())
                .build());
    return pool;
  }

  @Override
  public void provision(String name, boolean controlPlane, String failureDomain) {
    machines.computeIfAbsent(name, _ -> start(fixture.declarePool(run.snapshot().cluster(), name)));
  }

  @Override
  public void deprovision(String name) {
    machines.get(name).change(request -> request.setDiscarded(true));
  }

  @Override
  public void deleteFirst() {
    first.forEach(pool -> pool.change(request -> request.setDiscarded(true)));
  }

  @Override
  public List<HasMetadata> objects() {
    return run.snapshot().list(HasMetadata.class).stream()
        .filter(object -> isPool(object) && machines.containsKey(object.getMetadata().getName()))
        .toList();
  }

  @Override
  public Optional<String> findProviderId(HasMetadata object) {
    return machines.get(object.getMetadata().getName()).ids().stream().findFirst();
  }
}
