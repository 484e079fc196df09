package io.clusterapi.benchmarks.hops;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.loop.runtime.TestCluster;
import io.clusterapi.loop.runtime.TestCluster.Reconciliation;
import io.clusterapi.machine.config.MachineService;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.core.MachineDeployment;
import java.io.IOException;
import java.util.concurrent.TimeUnit;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Level;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;

/** The planners of machine-svc over one cluster in memory, to their fixed point. */
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.MICROSECONDS)
public class PlanningHop {
  private static final String DEPLOYMENT =
      """
      {"apiVersion":"cluster.x-k8s.io/v1beta2","kind":"MachineDeployment",
       "metadata":{"name":"md","namespace":"default"},
       "spec":{"clusterName":"c1","replicas":%d,
        "selector":{"matchLabels":{"cluster.x-k8s.io/cluster-name":"c1"}},
        "template":{"metadata":{"labels":{"cluster.x-k8s.io/cluster-name":"c1"}},
         "spec":{"clusterName":"c1","version":"v1.35.3",
          "bootstrap":{"configRef":{"apiGroup":"bootstrap.cluster.x-k8s.io","kind":"KubeadmConfigTemplate","name":"workers"}},
          "infrastructureRef":{"apiGroup":"infrastructure.cluster.x-k8s.io","kind":"AWSMachineTemplate","name":"workers"}}}}}
      """;

  /** A cluster whose machines do not exist yet. */
  @State(Scope.Thread)
  public static class Asking {
    @Param({"3", "30"})
    public int machines;

    TestCluster cluster;

    /** Runs before each invocation, because a reconciliation leaves no work for the next. */
    @Setup(Level.Invocation)
    public void ask() {
      cluster = asking(machines);
    }
  }

  /** A cluster that has been reconciled, so that no work is left. */
  @State(Scope.Thread)
  public static class Settled {
    @Param({"3", "30"})
    public int machines;

    TestCluster cluster;

    @Setup
    public void settle() {
      cluster = asking(machines);
      cluster.reconcile();
    }
  }

  private static TestCluster asking(int machines) {
    TestCluster cluster = new TestCluster(new MachineService(), Facts.NAMESPACE, Facts.CLUSTER);
    cluster.publish(Facts.desired());
    cluster.publish(Facts.observed());
    try {
      cluster.put(
          Mapper.fromTree(
              (ObjectNode) Mapper.json().readTree(DEPLOYMENT.formatted(machines)),
              MachineDeployment.class));
    } catch (IOException e) {
      throw new IllegalStateException("the manifest of the benchmark cannot be read", e);
    }
    return cluster;
  }

  /** Plans a MachineDeployment into its MachineSet, Machines and commands. */
  @Benchmark
  public Reconciliation planMachines(Asking asking) {
    return asking.cluster.reconcile();
  }

  /** Plans a settled cluster again, which changes nothing. */
  @Benchmark
  public Reconciliation planWithoutNews(Settled settled) {
    return settled.cluster.reconcile();
  }
}
