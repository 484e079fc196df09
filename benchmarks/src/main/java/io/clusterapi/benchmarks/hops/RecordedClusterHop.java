package io.clusterapi.benchmarks.hops;

import io.clusterapi.aws.AwsService;
import io.clusterapi.cluster.config.ClusterService;
import io.clusterapi.controlplane.config.ControlPlaneService;
import io.clusterapi.loop.persistence.ClusterRows;
import io.clusterapi.loop.plan.ServiceDefinition;
import io.clusterapi.loop.runtime.TestCluster;
import io.clusterapi.loop.runtime.TestCluster.Reconciliation;
import io.clusterapi.machine.config.MachineService;
import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.apache.avro.specific.SpecificRecord;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;

/**
 * Measures each service's planners on a ready cluster with one control-plane machine and one
 * worker. They find nothing to do, as in most reconciliations.
 */
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.MICROSECONDS)
public class RecordedClusterHop {
  private static final int MOST_TURNS = 5;

  /** The services whose tables have to be recorded. */
  public static final List<String> SERVICES =
      List.of("cluster-svc", "machine-svc", "controlplane-svc", "provider-aws");

  /** A service at rest. */
  @State(Scope.Thread)
  public static class AtRest {
    @Param({"cluster-svc", "machine-svc", "controlplane-svc", "provider-aws"})
    public String service;

    private RecordedCluster recorded;
    private ServiceDefinition definition;
    private ClusterRows.Rows rows;
    private TestCluster cluster;
    private List<SpecificRecord> states;
    private int next;

    @Setup
    public void settle() throws IOException {
      recorded = RecordedCluster.given();
      definition = definition(service);
      rows = recorded.own(definition);
      cluster = recorded.cluster(definition);
      states = rows.views().stream().map(ClusterRows.ViewRow::state).toList();
      if (rows.objects().isEmpty() || states.isEmpty()) {
        throw new IllegalStateException("nothing was recorded of " + service);
      }
      // Observations are not stored, so the first reconciliation plans without them.
      for (int turn = 0; !cluster.reconcile().isIdle(); turn++) {
        if (turn == MOST_TURNS) {
          throw new IllegalStateException("planning of " + service + " does not come to rest");
        }
      }
      if (!cluster.faults().isEmpty()) {
        throw new IllegalStateException("planners failed: " + cluster.faults());
      }
    }

    SpecificRecord nextState() {
      next = (next + 1) % states.size();
      return states.get(next);
    }
  }

  static ServiceDefinition definition(String service) {
    return switch (service) {
      case "cluster-svc" -> new ClusterService();
      case "machine-svc" -> new MachineService();
      case "controlplane-svc" -> new ControlPlaneService();
      case "provider-aws" -> new AwsService();
      default -> throw new IllegalArgumentException("no such service: " + service);
    };
  }

  /** Every object planned, as after a start. */
  @Benchmark
  public Reconciliation planEverything(AtRest atRest) {
    return atRest.cluster.reconcile();
  }

  /** Reconciles after one repeated state of another service. Each call takes the next state. */
  @Benchmark
  public Reconciliation planOneState(AtRest atRest) {
    return atRest.cluster.reconcile(List.of(), List.of(atRest.nextState()), Set.of(), false);
  }

  /** Builds the cluster's snapshot from its stored rows. */
  @Benchmark
  public TestCluster readSlice(AtRest atRest) {
    return atRest.recorded.cluster(atRest.definition);
  }
}
