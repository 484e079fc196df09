package io.clusterapi.cluster.operation;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.cluster.planning.extension.ExtensionRegistry;
import io.clusterapi.http.ServiceClient;
import io.clusterapi.loop.operation.OperationFailure;
import io.clusterapi.model.Groups;
import io.clusterapi.model.Kinds;
import io.clusterapi.model.LabelSelectors;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.core.Cluster;
import io.clusterapi.model.core.ClusterClass;
import io.clusterapi.model.runtime.ExtensionConfig;
import io.clusterapi.topology.extension.ClassVariables;
import io.clusterapi.topology.extension.ExtensionFailure;
import io.clusterapi.topology.extension.ExternalPatches;
import io.clusterapi.topology.extension.ExternalPatches.Call;
import io.clusterapi.topology.plan.CurrentTopology;
import io.clusterapi.topology.plan.TemplateKey;
import io.clusterapi.topology.plan.TopologyPlan;
import io.clusterapi.topology.plan.TopologyPlanner;
import io.fabric8.kubernetes.api.model.LabelSelector;
import io.fabric8.kubernetes.api.model.Namespace;
import io.smallrye.mutiny.Uni;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Supplier;

/** Plans a topology, and makes the calls that its external patches need in between. */
@ApplicationScoped
class ExtendedPlanning {
  private final TopologyThreads threads;
  private final ExtensionClient client;
  private final ServiceClient services;

  ExtendedPlanning(TopologyThreads threads, ExtensionClient client, ServiceClient services) {
    this.threads = threads;
    this.client = client;
    this.services = services;
  }

  Uni<TopologyPlan> plan(
      Cluster cluster,
      ClusterClass clusterClass,
      Map<TemplateKey, ObjectNode> templates,
      List<ObjectNode> stored) {
    Optional<String> obstacle = ClassVariables.findObstacle(clusterClass);
    if (obstacle.isPresent()) {
      return Uni.createFrom()
          .failure(OperationFailure.transientProblem("VariablesNotReady", obstacle.get(), null));
    }
    String namespace = cluster.getMetadata().getNamespace();
    ExternalPatches external = new ExternalPatches(clusterClass);
    return client
        .list()
        .chain(registered ->
            planUntilAnswered(
                namespace,
                external,
                () ->
                    TopologyPlanner.plan(
                        cluster,
                        ClassVariables.completeSpec(clusterClass),
                        templates,
                        CurrentTopology.of(stored),
                        !registered.isEmpty(),
                        external)))
        .call(() -> callEach(external.listValidations(), namespace, (_, _) -> {}));
  }

  /**
   * Plans the state after the upgrade. Extensions are asked again, since they see other versions.
   */
  Uni<TopologyPlan> planFinalState(
      Cluster cluster,
      ClusterClass clusterClass,
      Map<TemplateKey, ObjectNode> templates,
      List<ObjectNode> stored) {
    ExternalPatches external = new ExternalPatches(clusterClass);
    return planUntilAnswered(
        cluster.getMetadata().getNamespace(),
        external,
        () ->
            TopologyPlanner.planFinalState(
                cluster,
                ClassVariables.completeSpec(clusterClass),
                templates,
                CurrentTopology.of(stored),
                external));
  }

  /**
   * Each round answers the route of the upgrade, or a patch for at least one template, so the
   * rounds end.
   */
  private Uni<TopologyPlan> planUntilAnswered(
      String namespace, ExternalPatches external, Supplier<TopologyPlan> planner) {
    return threads
        .run(namespace, planner)
        .onFailure(ExternalPatches.Unanswered.class)
        .recoverWithUni(() ->
            callEach(external.takeCalls(), namespace, external::accept)
                .chain(() -> planUntilAnswered(namespace, external, planner)));
  }

  /** No event tells that an extension is repaired, so each of its failures is tried again. */
  private Uni<Void> callEach(
      List<Call> calls, String namespace, BiConsumer<Call, JsonNode> accept) {
    Uni<Void> all = Uni.createFrom().voidItem();
    for (Call call : calls) {
      all =
          all.call(() ->
              findExtension(call.handler(), namespace)
                  .chain(extension ->
                      client.call(extension, call.handler(), call.hook(), call.request()))
                  .invoke(answer -> accept.accept(call, answer))
                  .onFailure(ExtensionFailure.class)
                  .transform(failure ->
                      OperationFailure.transientProblem(
                          "ExtensionFailed",
                          "%s, %s: the extension %s failed: %s"
                              .formatted(
                                  call.describeCause(),
                                  call.hook(),
                                  call.handler(),
                                  failure.getMessage()),
                          null)));
    }
    return all;
  }

  private Uni<ExtensionConfig> findExtension(String handler, String namespace) {
    return client
        .read(ExtensionRegistry.extensionOf(handler))
        .call(extension -> requireSelected(extension.getSpec().namespaceSelector, namespace))
        .onFailure(ExtensionFailure.class)
        .transform(
            _ -> new ExtensionFailure(ExtensionRegistry.describeMissing(handler, namespace)));
  }

  private Uni<?> requireSelected(LabelSelector selector, String namespace) {
    if (LabelSelectors.isEmpty(selector)) {
      return Uni.createFrom().voidItem();
    }
    return services
        .find(Kinds.of(Namespace.class), Groups.V1, "", namespace)
        .map(found ->
            found
                .map(tree -> Mapper.fromTree(tree, Namespace.class).getMetadata().getLabels())
                .filter(labels -> ExtensionRegistry.selects(selector, namespace, labels))
                .orElseThrow(() ->
                    new ExtensionFailure(
                        "spec.namespaceSelector of the handler's ExtensionConfig does not select the Cluster's namespace")));
  }
}
