package io.clusterapi.cluster.operation;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.cluster.planning.extension.ExtensionRegistry;
import io.clusterapi.http.InternalCall;
import io.clusterapi.http.ServiceClient;
import io.clusterapi.http.inplace.UpdaterClient;
import io.clusterapi.http.protocol.ApiFailure;
import io.clusterapi.model.Groups;
import io.clusterapi.model.Kinds;
import io.clusterapi.model.LabelSelectors;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.runtime.ExtensionConfig;
import io.clusterapi.topology.extension.Answers;
import io.clusterapi.topology.extension.ExtensionFailure;
import io.clusterapi.topology.extension.Hook;
import io.fabric8.kubernetes.api.model.Namespace;
import io.smallrye.mutiny.Uni;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.List;
import java.util.Map;

/**
 * Calls a hook of updates in place for machine-svc or controlplane-svc. As upstream, it allows one
 * handler for each hook.
 */
@ApplicationScoped
class UpdaterCall implements InternalCall {
  private final ExtensionClient client;
  private final ServiceClient services;

  UpdaterCall(ExtensionClient client, ServiceClient services) {
    this.client = client;
    this.services = services;
  }

  @Override
  public String name() {
    return UpdaterClient.CALL;
  }

  @Override
  public Uni<ObjectNode> answer(JsonNode call) {
    Hook hook =
        Hook.find(call.path("hook").asText())
            .filter(Hook::isOfUpdates)
            .orElseThrow(() -> ApiFailure.badRequest("hook: expected an in-place update hook"));
    ObjectNode request = hook.newRequest().setAll(call.withObjectProperty("objects"));
    String namespace = call.path("namespace").asText();
    return services
        .find(Kinds.of(Namespace.class), Groups.V1, "", namespace)
        .map(found ->
            found
                .map(tree -> Mapper.fromTree(tree, Namespace.class).getMetadata().getLabels())
                .orElse(Map.of()))
        .chain(labels -> client.list().map(all -> findHandlers(all, hook, namespace, labels)))
        .chain(handlers -> callTheOnly(handlers, hook, request))
        .onFailure(ServiceClient.Failure.class)
        .recoverWithItem(failure -> problem(failure.getMessage()));
  }

  private static List<String> findHandlers(
      List<ExtensionConfig> all, Hook hook, String namespace, Map<String, String> labels) {
    return all.stream()
        .filter(extension ->
            LabelSelectors.isEmpty(extension.getSpec().namespaceSelector)
                || ExtensionRegistry.selects(
                    extension.getSpec().namespaceSelector, namespace, labels))
        .flatMap(extension -> ExtensionRegistry.findHandlers(extension, hook::equals).stream())
        .sorted()
        .toList();
  }

  private Uni<ObjectNode> callTheOnly(List<String> handlers, Hook hook, ObjectNode request) {
    if (handlers.isEmpty()) {
      return Uni.createFrom().item(request.objectNode());
    }
    if (handlers.size() > 1) {
      return Uni.createFrom()
          .item(
              problem(
                  ("expected exactly one in-place update handler, found %s; remove all but one of these"
                          + " extensions, or narrow spec.namespaceSelector of their ExtensionConfigs")
                      .formatted(Answers.shorten(String.join(", ", handlers)))));
    }
    String handler = handlers.getFirst();
    return client
        .read(ExtensionRegistry.extensionOf(handler))
        .chain(extension -> client.call(extension, handler, hook, request))
        .map(answer ->
            ((ObjectNode) answer)
                .put("message", Answers.shorten(answer.path("message").asText(""))))
        .map(answer -> request.objectNode().<ObjectNode>set("answer", answer))
        .onFailure(ExtensionFailure.class)
        .recoverWithItem(failure ->
            problem("the extension %s failed: %s".formatted(handler, failure.getMessage())));
  }

  private static ObjectNode problem(String message) {
    return Mapper.json().createObjectNode().put("problem", message);
  }
}
