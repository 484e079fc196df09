package io.clusterapi.cluster.operation;

import com.google.common.base.Suppliers;
import io.clusterapi.cluster.chart.AllowedSources;
import io.clusterapi.cluster.chart.ChartInputs;
import io.clusterapi.cluster.chart.HelmFolders;
import io.clusterapi.cluster.chart.HelmProcess;
import io.clusterapi.cluster.chart.HelmTurns;
import io.clusterapi.cluster.chart.PlaneObjects;
import io.clusterapi.cluster.chart.ReleaseChange;
import io.clusterapi.cluster.chart.Repositories;
import io.clusterapi.cluster.planning.addon.AddonReason;
import io.clusterapi.cluster.planning.addon.HelmWork;
import io.clusterapi.cluster.planning.state.StoredJson;
import io.clusterapi.failure.ProductFault;
import io.clusterapi.http.ServiceClient;
import io.clusterapi.http.outbound.OutboundSettings;
import io.clusterapi.loop.operation.OperationFailure;
import io.clusterapi.loop.operation.OperationHandler;
import io.clusterapi.loop.operation.OperationResult;
import io.clusterapi.loop.operation.OperationTry;
import io.clusterapi.loop.plan.ClusterKey;
import io.clusterapi.workload.WorkloadConnection;
import io.clusterapi.workload.api.WorkloadException;
import io.smallrye.mutiny.Uni;
import io.smallrye.mutiny.infrastructure.Infrastructure;
import io.vertx.core.Vertx;
import jakarta.annotation.PreDestroy;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Produces;
import jakarta.inject.Singleton;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import org.eclipse.microprofile.config.inject.ConfigProperty;
import org.jboss.logging.Logger;

/** The handlers of {@link HelmWork}. They block a worker thread each, so all are bounded. */
@ApplicationScoped
class HelmOperations {
  private static final int LOOKUPS_AT_ONCE = 2;
  private static final int CHECKS_AT_ONCE = 4;
  private final ServiceClient services;
  private final WorkloadAccess workloads;
  private final Supplier<Repositories> repositories;
  private final HelmProcess helm;
  private final HelmTurns turns;
  private final int processes;

  HelmOperations(
      ServiceClient services,
      WorkloadAccess workloads,
      Vertx vertx,
      @ConfigProperty(name = "capi.addons.allowed-repositories") Optional<List<String>> allowed,
      @ConfigProperty(name = "capi.addons.mirrors") Optional<List<String>> mirrors,
      @ConfigProperty(name = "capi.addons.helm-at-once", defaultValue = "4") int processes,
      @ConfigProperty(name = "capi.addons.helm-mebibytes", defaultValue = "384") int mebibytes,
      @ConfigProperty(name = "capi.addons.helm-processor-time", defaultValue = "60S")
          Duration processorTime) {
    if (processes < 1) {
      throw new IllegalArgumentException("capi.addons.helm-at-once must be at least 1");
    }
    this.services = services;
    this.workloads = workloads;
    this.processes = processes;
    AllowedSources sources =
        new AllowedSources(allowed.orElse(List.of()), mirrors.orElse(List.of()));
    this.repositories =
        Suppliers.memoize(
            () -> new Repositories(vertx, sources, OutboundSettings.current().withProxy()));
    this.helm =
        new HelmProcess(
            new HelmFolders(Path.of(System.getProperty("java.io.tmpdir")).toAbsolutePath()),
            mebibytes,
            processorTime);
    this.turns = new HelmTurns(processes);
  }

  @PreDestroy
  void close() throws IOException {
    helm.folders().close();
  }

  private record Handler<R>(
      String type, int atOnce, Class<R> request, BiFunction<ClusterKey, R, Object> work)
      implements OperationHandler {
    @Override
    public Uni<OperationResult> run(OperationTry attempt) {
      return Uni.createFrom()
          .item(() ->
              work.apply(
                  attempt.clusterKey(), StoredJson.read(attempt.intent().request(), request)))
          .runSubscriptionOn(Infrastructure.getDefaultWorkerPool())
          .map(result -> OperationResult.of(StoredJson.text(result)))
          .onFailure()
          .transform(this::explain);
    }

    /** Only a wait for a turn is repeated without the planner. */
    private Throwable explain(Throwable failure) {
      if (failure instanceof OperationFailure) {
        return failure;
      }
      return OperationFailure.terminal(
          AddonReason.HelmInstallOrUpgradeFailed.name(),
          failure instanceof WorkloadException || failure instanceof ServiceClient.Failure
              ? failure.getMessage()
              : ProductFault.report(
                  "run the operation " + type,
                  failure,
                  Logger.getLogger(HelmOperations.class)::warn));
    }
  }

  @Produces
  @Singleton
  OperationHandler resolveChart() {
    return new Handler<>(
        HelmWork.RESOLVE,
        LOOKUPS_AT_ONCE,
        HelmWork.Resolve.class,
        (key, request) ->
            new ChartInputs(objectsOf(key), request.chart()).resolve(repositories.get()));
  }

  @Produces
  @Singleton
  OperationHandler renderValues() {
    return new Handler<>(
        HelmWork.RENDER,
        LOOKUPS_AT_ONCE,
        HelmWork.Render.class,
        (key, request) ->
            new ChartInputs(objectsOf(key), request.chart()).render(key.cluster(), request));
  }

  /** The limit holds for each chart. */
  @Produces
  @Singleton
  OperationHandler changeRelease() {
    return new Handler<>(
        HelmWork.CHANGE, Math.max(1, processes / 2), HelmWork.Change.class, this::change);
  }

  @Produces
  @Singleton
  OperationHandler checkRelease() {
    return new Handler<>(HelmWork.CHECK, CHECKS_AT_ONCE, HelmWork.Check.class, this::check);
  }

  private Object change(ClusterKey key, HelmWork.Change change) {
    ChartInputs inputs = new ChartInputs(objectsOf(key), change.chart());
    Set<HelmWork.Place> places = new HashSet<>(change.obsolete());
    places.add(change.place());
    return turns.run(
        key,
        places,
        beforeWait -> {
          String kubeconfig = ChartInputs.readKubeconfig(objectsOf(key), key.cluster());
          try (WorkloadConnection workload = workloads.connect(key, kubeconfig)) {
            return new ReleaseChange(
                    inputs,
                    repositories.get(),
                    helm,
                    workload,
                    workload.writeKubeconfig(kubeconfig),
                    beforeWait)
                .run(key.cluster(), change);
          }
        });
  }

  private String check(ClusterKey key, HelmWork.Check check) {
    try (WorkloadConnection workload =
        workloads.connect(key, ChartInputs.readKubeconfig(objectsOf(key), key.cluster()))) {
      return workload
          .helmRecords(check.place().namespace(), check.place().name())
          .findUnready(check.jobs())
          .orElse("");
    }
  }

  private PlaneObjects objectsOf(ClusterKey key) {
    return (kind, name) ->
        services.find(kind, kind.storageVersion(), key.namespace(), name).await().indefinitely();
  }
}
