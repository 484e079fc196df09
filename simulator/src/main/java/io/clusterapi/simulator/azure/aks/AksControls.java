package io.clusterapi.simulator.azure.aks;

import static io.clusterapi.simulator.azure.aks.Refusals.require;
import static io.clusterapi.simulator.cloud.Documents.object;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.simulator.azure.ArmCall;
import io.clusterapi.simulator.azure.ArmError;
import io.clusterapi.simulator.azure.ArmId;
import io.clusterapi.simulator.azure.Operations;
import io.clusterapi.simulator.cloud.Resource;
import io.clusterapi.simulator.cloud.World;
import io.clusterapi.simulator.http.CloudApi;
import io.clusterapi.simulator.http.CloudRequest;
import io.clusterapi.simulator.http.CloudResponse;
import io.clusterapi.simulator.workload.store.Json;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;

/**
 * Lets a test do the things that AKS or another person does to a cluster, also by {@code PUT
 * /aks/{cluster}}. Each method takes the cluster's name in Azure, and throws AKS' refusal.
 */
public final class AksControls implements CloudApi {
  private static final String PATH = "/aks/";
  private static final String USAGE =
      "PUT a JSON object with pool and count, or with one of version, busy, fail, stopped and rotate.";

  private final World world;
  private final Work work;
  private final ManagedClusters clusters;

  AksControls(World world, Work work, ManagedClusters clusters) {
    this.world = world;
    this.work = work;
    this.clusters = clusters;
  }

  /** The autoscaler changes the scale set, so AKS shows no operation. */
  public void autoscale(String cluster, String pool, int count) {
    write(
        cluster,
        (call, _) -> {
          ArmId id = call.id().child("agentPools", pool);
          Resource before = call.find(id).orElseThrow(() -> Refusals.notFound(id));
          JsonNode limits = Fields.of(before);
          require(
              count >= limits.path("minCount").asInt()
                  && count <= limits.path("maxCount").asInt(-1),
              "InvalidParameter",
              "The pool's autoscaling does not allow this count.");
          Resource after =
              call.transaction()
                  .put(Fields.edit(before, properties -> properties.put("count", count)));
          if (Operations.atRest(after)) {
            work.advance(call.to(id, object()), after);
          }
        });
  }

  /** Begins an automatic upgrade of the control plane and all pools. */
  public void upgrade(String cluster, String version) {
    write(
        cluster,
        (call, found) -> {
          ObjectNode document = Answers.cluster(call, found);
          document
              .withObjectProperty("properties")
              .put("kubernetesVersion", version)
              .path("agentPoolProfiles")
              .forEach(pool -> ((ObjectNode) pool).put("orchestratorVersion", version));
          clusters.put(call.to(call.id(), document));
        });
  }

  /** During background work, the cluster looks idle and refuses writes. */
  public void busy(String cluster, boolean busy) {
    work.setBackground(cluster, busy);
  }

  /**
   * Fails the next step of an operation of the cluster or its pools. The cluster may come later.
   */
  public void failNext(String cluster, String code) {
    work.failNext(cluster, code);
  }

  public void stop(String cluster) {
    write(cluster, (call, found) -> clusters.power(call, found, false));
  }

  public void start(String cluster) {
    write(cluster, (call, found) -> clusters.power(call, found, true));
  }

  /** Gives the cluster a new authority, so that earlier kubeconfigs stop working. */
  public void rotateCertificates(String cluster) {
    write(cluster, clusters::rotateCertificates);
  }

  private void write(String name, BiConsumer<ArmCall, Resource> act) {
    world.write(transaction -> {
      List<Resource> found =
          clusters.all().stream().filter(one -> one.text("name").equals(name)).toList();
      if (found.size() != 1) {
        throw new ArmError(404, "NotFound", found.size() + " AKS clusters are named " + name + ".");
      }
      act.accept(ArmCall.on(found.getFirst(), transaction), found.getFirst());
      return null;
    });
  }

  /** A signed request is for a bucket of this name. */
  @Override
  public boolean serves(CloudRequest request) {
    return request.path().startsWith(PATH)
        && request.query().isEmpty()
        && request.header("Authorization").isEmpty();
  }

  @Override
  public CompletionStage<CloudResponse> answer(CloudRequest request) {
    try {
      require(request.method().equals("PUT"), "BadRequest", USAGE);
      control(
          request.path().substring(PATH.length()),
          Json.read(request.body().getBytes(StandardCharsets.UTF_8), false));
      return text(200, "ok");
    } catch (IOException _) {
      return text(400, USAGE);
    } catch (ArmError refusal) {
      return text(refusal.status(), refusal.getMessage());
    }
  }

  private void control(String cluster, JsonNode order) {
    switch (order.properties().stream()
        .map(Map.Entry::getKey)
        .sorted()
        .collect(Collectors.joining(" "))) {
      case "count pool" ->
          autoscale(cluster, order.get("pool").asText(), order.get("count").asInt());
      case "version" -> upgrade(cluster, order.get("version").asText());
      case "busy" -> busy(cluster, order.get("busy").asBoolean());
      case "fail" -> failNext(cluster, order.get("fail").asText());
      case "stopped" ->
          write(
              cluster,
              (call, found) -> clusters.power(call, found, !order.get("stopped").asBoolean()));
      case "rotate" -> rotateCertificates(cluster);
      default -> throw ArmError.invalid("BadRequest", USAGE);
    }
  }

  private static CompletionStage<CloudResponse> text(int status, String message) {
    return CompletableFuture.completedFuture(
        new CloudResponse(status, "text/plain; charset=UTF-8", message + "\n", Map.of()));
  }
}
