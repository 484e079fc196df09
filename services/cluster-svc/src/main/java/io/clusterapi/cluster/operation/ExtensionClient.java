package io.clusterapi.cluster.operation;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.failure.PlainWords;
import io.clusterapi.http.WholeAnswer;
import io.clusterapi.http.outbound.WebhookCalls;
import io.clusterapi.loop.persistence.ResourceQuery;
import io.clusterapi.loop.persistence.ResourceStore;
import io.clusterapi.model.Kind;
import io.clusterapi.model.Kinds;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.runtime.ExtensionConfig;
import io.clusterapi.model.runtime.ExtensionConfigStatus.Handler;
import io.clusterapi.topology.extension.Answers;
import io.clusterapi.topology.extension.ExtensionFailure;
import io.clusterapi.topology.extension.Hook;
import io.quarkus.runtime.Startup;
import io.smallrye.mutiny.Uni;
import io.vertx.core.Vertx;
import jakarta.enterprise.context.ApplicationScoped;
import java.io.IOException;
import java.net.URI;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import javax.net.ssl.SSLException;
import org.eclipse.microprofile.config.inject.ConfigProperty;

/** Calls runtime extensions in upstream's wire format. */
@ApplicationScoped
@Startup
class ExtensionClient {
  private static final Kind KIND = Kinds.of(ExtensionConfig.class);

  private final ResourceStore store;
  private final WebhookCalls calls;
  private final ServiceAddresses addresses;

  ExtensionClient(
      ResourceStore store,
      Vertx vertx,
      @ConfigProperty(name = ServiceAddresses.SETTING) Optional<List<String>> addresses,
      @ConfigProperty(name = ClientCertificate.CERTIFICATE) Optional<String> certificate,
      @ConfigProperty(name = ClientCertificate.KEY) Optional<String> key) {
    this.addresses = new ServiceAddresses(addresses.orElse(List.of()));
    this.store = store;
    this.calls =
        new WebhookCalls(vertx, "capi-cluster-svc", ClientCertificate.read(certificate, key));
  }

  Uni<List<ExtensionConfig>> list() {
    return store
        .list(new ResourceQuery(KIND, Optional.empty(), 0, Optional.empty()))
        .map(page ->
            page.items().stream()
                .map(stored -> Mapper.fromTree(stored.object(), ExtensionConfig.class))
                .toList());
  }

  Uni<ExtensionConfig> read(String name) {
    return store
        .find(KIND, "", name)
        .map(found ->
            Mapper.fromTree(
                found
                    .orElseThrow(
                        () -> new ExtensionFailure("ExtensionConfig " + name + " does not exist"))
                    .object(),
                ExtensionConfig.class));
  }

  /** Asks for the handlers. Fails with {@link ExtensionFailure}. */
  Uni<JsonNode> discover(ExtensionConfig extension) {
    return post(
            extension,
            Hook.Discovery.path(""),
            Answers.DEFAULT_TIMEOUT_SECONDS,
            Hook.Discovery.newRequest())
        .invoke(Answers::requireSuccess);
  }

  /**
   * Calls a handler. Fails with {@link ExtensionFailure}. The policy Ignore turns a call without a
   * usable answer into an empty success.
   *
   * @param name of the handler, as the status has it
   * @param request its own settings override those of the ExtensionConfig
   */
  Uni<JsonNode> call(ExtensionConfig extension, String name, Hook hook, ObjectNode request) {
    Optional<Handler> found =
        Stream.ofNullable(extension.getStatus())
            .flatMap(status -> Stream.ofNullable(status.handlers))
            .flatMap(List::stream)
            .filter(handler ->
                handler.name.equals(name) && handler.requestHook.hook.equals(hook.name()))
            .findFirst();
    if (found.isEmpty()) {
      return Uni.createFrom()
          .failure(
              new ExtensionFailure(
                  "the ExtensionConfig does not list this handler for the hook " + hook));
    }
    Handler handler = found.get();
    ObjectNode sent = request.objectNode().setAll(request);
    if (extension.getSpec().settings != null) {
      ObjectNode settings = Mapper.valueToTree(extension.getSpec().settings);
      request
          .path("settings")
          .properties()
          .forEach(own -> settings.set(own.getKey(), own.getValue()));
      sent.set("settings", settings);
    }
    // Templates without their patches, or without the defaults of variables, would replace
    // Machines. An upgrade cannot go on without its route.
    boolean ignorable =
        hook != Hook.GeneratePatches
            && hook != Hook.DiscoverVariables
            && hook != Hook.GenerateUpgradePlan;
    int seconds =
        Objects.requireNonNullElse(handler.timeoutSeconds, Answers.DEFAULT_TIMEOUT_SECONDS);
    return post(extension, hook.path(name.replaceFirst("\\..*", "")), seconds, sent)
        .onFailure(_ -> ignorable && "Ignore".equals(handler.failurePolicy))
        .recoverWithItem(request.objectNode().put("status", "Success"))
        .invoke(answer -> Answers.redactMessage(answer, sent))
        .invoke(Answers::requireSuccess);
  }

  private Uni<JsonNode> post(
      ExtensionConfig extension, String path, int seconds, ObjectNode request) {
    JsonNode config = Mapper.valueToTree(extension.getSpec().clientConfig);
    URI url = URI.create(WebhookCalls.address(config).replaceFirst("/+$", "") + path);
    return Uni.createFrom()
        .completionStage(() ->
            calls
                .post(
                    url,
                    addresses.find(config),
                    config.path("caBundle").asText(""),
                    seconds,
                    Mapper.toBytes(request))
                .toCompletionStage())
        .onFailure()
        .transform(ExtensionClient::describe)
        .map(ExtensionClient::parse);
  }

  private static ExtensionFailure describe(Throwable failure) {
    return new ExtensionFailure(
        failure instanceof SSLException
            ? "the TLS handshake failed; check spec.clientConfig.caBundle of the ExtensionConfig, the"
                + " host names in the extension's certificate, and the setting "
                + ClientCertificate.CERTIFICATE
            : Answers.shorten(PlainWords.of(failure)));
  }

  private static JsonNode parse(WholeAnswer answer) {
    if (answer.code() != 200) {
      throw new ExtensionFailure("it returned HTTP " + answer.code());
    }
    try {
      return Mapper.json().readTree(answer.body().getBytes());
    } catch (IOException _) {
      // The parser's message quotes the answer, which may hold keys.
      throw new ExtensionFailure("its response is not JSON");
    }
  }
}
