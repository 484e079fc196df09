package io.clusterapi.e2e.snapshots;

import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.clusterctl.ApiClient;
import io.clusterapi.e2e.real.DrillSite;
import io.clusterapi.e2e.stack.Settings;
import io.clusterapi.e2e.stack.SimulatedClouds;
import io.clusterapi.e2e.stack.Stack;
import io.clusterapi.e2e.stack.TestCluster;
import io.clusterapi.local.Component;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.concurrent.Callable;

/** A cluster in the simulated AWS. */
public record SimulatedSite(
    Stack stack, SimulatedClouds clouds, TestCluster cluster, ApiClient workload)
    implements DrillSite {

  private interface CloudCall {
    void run() throws IOException, InterruptedException;
  }

  @Override
  public ApiClient api() {
    return stack.api();
  }

  @Override
  public String clusterName() {
    return cluster.name();
  }

  @Override
  public List<ObjectNode> controlPlane() {
    return cluster.controlPlaneMachines();
  }

  @Override
  public List<ObjectNode> workers() {
    return cluster.workerMachines();
  }

  @Override
  public void until(String fact, Callable<Boolean> holds) {
    await(fact).atMost(Settings.patience()).ignoreExceptions().until(holds);
  }

  @Override
  public void destroy(JsonNode machine) {
    String[] zoneAndId = machine.at("/spec/providerID").asText().replace("aws:///", "").split("/");
    String region = zoneAndId[0].replaceFirst("[a-z]$", "");
    String form = "Action=TerminateInstances&Version=2016-11-15&InstanceId.1=" + zoneAndId[1];
    call(() -> clouds.callAws(region, "ec2", form));
  }

  @Override
  public void restartControlPlaneService() {
    stack.local().kill(Component.CONTROL_PLANE);
    stack.local().startService(Component.CONTROL_PLANE);
    until(
        "controlplane-svc answers",
        () -> !api().names("v1", "Secret", cluster.namespace()).isEmpty());
  }

  @Override
  public void holdBoots(boolean held) {
    if (held) {
      clouds.rule("ec2:RunInstances", "error");
    }
    call(held ? clouds::begin : clouds::end);
  }

  @Override
  public boolean runsContainers() {
    return false;
  }

  private static void call(CloudCall call) {
    try {
      call.run();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException(e);
    }
  }
}
